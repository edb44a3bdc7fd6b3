<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.election4j.benchmarks</groupId>
  <artifactId>benchmarks</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <name>election4j benchmarks</name>
  <description>
    A build of its own, which the library's does not know: one program for each library that is compared, and one for the floor.
    "benchmarks/run" builds and runs them.
  </description>

  <modules>
    <module>members/common</module>
    <module>members/election4j</module>
    <module>members/floor</module>
    <module>members/jgroups</module>
    <module>members/jraft</module>
    <module>members/ratis</module>
    <module>members/curator</module>
    <module>micro</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Everything that is made; "run" says where. -->
    <made>${project.basedir}/target</made>

    <election4j.version>0.1.0-SNAPSHOT</election4j.version>
    <jgroups-raft.version>1.1.6.Final</jgroups-raft.version>
    <jraft.version>1.4.1</jraft.version>
    <ratis.version>3.3.0</ratis.version>
    <curator.version>5.9.0</curator.version>
    <slf4j.version>2.0.20</slf4j.version>
  </properties>

  <build>
    <directory>${made}/members/${project.artifactId}/build</directory>
    <sourceDirectory>${project.basedir}/src</sourceDirectory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <skip>true</skip>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <!-- What a program has to ship that uses the library: its footprint. -->
            <id>closure</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${made}/members/${project.artifactId}/closure</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- What the benchmark alone needs beside it: the scope "provided". -->
            <id>beside</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <outputDirectory>${made}/members/${project.artifactId}/beside</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
