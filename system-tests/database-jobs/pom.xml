<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.election4j</groupId>
    <artifactId>election-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>database-jobs</artifactId>
  <description>The manual's Spring jobs on PostgreSQL. It is not a module of the build: system-tests/database-jobs/run runs it.</description>

  <properties>
    <!-- The rule against dependencies is for the library. -->
    <enforcer.skip>true</enforcer.skip>
    <excluded.sources>**/*Batch*.java</excluded.sources>
    <!-- Each test class must run alone, because it starts a database and several services, and keeps real time. -->
    <parallel.classes>1</parallel.classes>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- First, so that Spring Boot's version of JUnit does not replace the parent's. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.ejb</groupId>
      <artifactId>jakarta.ejb-api</artifactId>
      <version>4.0.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Spring's classes have annotations whose jars are optional. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <!-- Adds the job of the page "A nightly job". -->
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${basedir}/src/main/java</root>
                <root>${basedir}/../spring-service/src/test/java</root>
              </compileSourceRoots>
              <includes>
                <include>**/nightly/*.java</include>
              </includes>
              <excludes>
                <exclude>**/*Test.java</exclude>
                <exclude>**/NightlyService.java</exclude>
                <exclude>**/ReportController.java</exclude>
                <exclude>${excluded.sources}</exclude>
              </excludes>
            </configuration>
          </execution>
          <!-- Adds the classes that start PostgreSQL. -->
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${basedir}/src/test/java</root>
                <root>${basedir}/../../module-info-docs/examples/postgresql/src/test/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>**/nightly/*.java</include>
                <include>**/Programs.java</include>
                <include>**/Server.java</include>
              </testIncludes>
              <testExcludes>
                <exclude>${excluded.sources}</exclude>
              </testExcludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The recipe needs Spring Batch 6, which Spring Boot 3.5 lacks. -->
    <profile>
      <id>batch</id>
      <activation>
        <property>
          <name>!without.batch</name>
        </property>
      </activation>
      <properties>
        <excluded.sources>none</excluded.sources>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-batch-jdbc</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
