<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.election4j</groupId>
    <artifactId>election-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>election-jmx</artifactId>
  <name>election4j for JMX</name>
  <description>Shows members of an election as JMX beans.</description>

  <properties>
    <!-- The tests use InMemoryCluster. Its module is resolved, because it provides a transport. -->
    <argLine>
      --add-reads=io.github.election4j.jmx=io.github.election4j.transport.inmemory
      ${tests.jvm}
    </argLine>
    <!-- Each test class must run alone, because all use the JVM's MBean server. -->
    <parallel.classes>1</parallel.classes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-inmemory</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>thorough</id>
      <dependencies>
        <!-- A test scrapes a member with it, as documented. -->
        <dependency>
          <groupId>io.prometheus.jmx</groupId>
          <artifactId>jmx_prometheus_javaagent</artifactId>
          <version>1.0.1</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
