<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.election4j.benchmarks</groupId>
    <artifactId>benchmarks</artifactId>
    <version>1</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>election4j</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <version>${election4j.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-core</artifactId>
      <version>${election4j.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-socket</artifactId>
      <version>${election4j.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.election4j.benchmarks</groupId>
      <artifactId>common</artifactId>
      <version>1</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compileSourceRoots>
            <root>${project.basedir}/src</root>
            <root>${project.basedir}/http</root>
            <root>${project.basedir}/../../../module-info-docs/examples/transport-http/src/main/java/io</root>
          </compileSourceRoots>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
