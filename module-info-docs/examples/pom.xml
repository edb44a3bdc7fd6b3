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

  <artifactId>election-examples</artifactId>
  <packaging>pom</packaging>
  <name>election4j examples</name>
  <description>Examples to copy: two transports, and programs that elect a leader. Built and tested, not published.</description>

  <modules>
    <module>transport-http</module>
    <module>transport-udp</module>
    <module>programs</module>
    <module>frameworks</module>
    <module>postgresql</module>
  </modules>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>

    <!-- They are others' code, so to say: compiled as others compile theirs. An option that changes nothing. -->
    <errorprone.main>-J-Xshare:auto</errorprone.main>
    <errorprone.tests>-J-Xshare:auto</errorprone.tests>
    <!-- Several test classes start JVMs, which take processor time from each other. -->
    <parallel.classes>2</parallel.classes>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <HTTP_TRANSPORT_SECRET>only-for-the-tests</HTTP_TRANSPORT_SECRET>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
