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

  <artifactId>election-safety-judge</artifactId>
  <name>election4j safety judge</name>
  <description>Runs clusters of real JVMs under seeded faults, and checks that two leaders are never active at once.</description>

  <!-- The module has only tests, so there is nothing to package, sign or publish. -->
  <properties>
    <gpg.skip>true</gpg.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-socket</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
