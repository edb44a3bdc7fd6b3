<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>service</artifactId>
  <version>1</version>
  <description>One service, with a profile for each library. It is not a module of the build: system-tests/shedlock/run builds it.</description>

  <properties>
    <java.version>25</java.version>
    <shedlock.version>7.12.0</shedlock.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/Service.java</include>
            <include>**/Work.java</include>
            <include>**/${jobs}.java</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>Election4j</id>
      <properties>
        <jobs>Election4jJobs</jobs>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.github.election4j</groupId>
          <artifactId>election-spring-boot-starter</artifactId>
          <version>${election4j.version}</version>
        </dependency>
      </dependencies>
    </profile>

    <profile>
      <id>ShedLock</id>
      <properties>
        <jobs>ShedLockJobs</jobs>
      </properties>
      <dependencies>
        <dependency>
          <groupId>net.javacrumbs.shedlock</groupId>
          <artifactId>shedlock-spring</artifactId>
          <version>${shedlock.version}</version>
        </dependency>
        <dependency>
          <groupId>net.javacrumbs.shedlock</groupId>
          <artifactId>shedlock-provider-jdbc-template</artifactId>
          <version>${shedlock.version}</version>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-jdbc</artifactId>
        </dependency>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>postgresql</artifactId>
        </dependency>
      </dependencies>
    </profile>

    <profile>
      <id>db-scheduler</id>
      <properties>
        <jobs>DbSchedulerJobs</jobs>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.github.kagkarlsson</groupId>
          <artifactId>db-scheduler-spring-boot-4-starter</artifactId>
          <version>16.12.0</version>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-jdbc</artifactId>
        </dependency>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>postgresql</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
