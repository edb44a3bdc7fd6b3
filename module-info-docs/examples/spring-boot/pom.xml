<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.0</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>example-spring-boot</artifactId>
  <version>1</version>
  <description>The Spring Boot recipe of the manual. It is not a module of the build: .ci/spring runs it.</description>

  <properties>
    <java.version>21</java.version>
  </properties>

  <dependencies>
    <!-- The jars of the working tree, so that nothing is installed. An application declares ordinary dependencies. -->
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <version>${election4j.version}</version>
      <scope>system</scope>
      <systemPath>${election4j.root}/election-api/target/election-api-${election4j.version}.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-core</artifactId>
      <version>${election4j.version}</version>
      <scope>system</scope>
      <systemPath>${election4j.root}/election-core/target/election-core-${election4j.version}.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-socket</artifactId>
      <version>${election4j.version}</version>
      <scope>system</scope>
      <systemPath>${election4j.root}/transport-socket/target/election-transport-socket-${election4j.version}.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-inmemory</artifactId>
      <version>${election4j.version}</version>
      <scope>system</scope>
      <systemPath>${election4j.root}/transport-inmemory/target/election-transport-inmemory-${election4j.version}.jar</systemPath>
    </dependency>

    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- All recipes share ElectionMetrics. -->
    <sourceDirectory>../frameworks/src/test/java</sourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/ElectionMetrics.java</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
