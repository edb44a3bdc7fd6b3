<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- The parent of the other examples switches Error Prone and NullAway off, so this one has the root as its parent. -->
  <parent>
    <groupId>io.github.election4j</groupId>
    <artifactId>election-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>example-postgresql</artifactId>
  <name>election4j example with PostgreSQL</name>
  <description>A periodic job and an outbox poller. Its test needs PostgreSQL: .ci/postgresql runs it.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- The rule against dependencies is for the library, and would refuse the driver. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-core</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-socket</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <version>42.7.15</version>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The test asks for the status, and makes leaders resign, with the command. -->
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- With target/classes, target/dependency is the class path of the program. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
