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

  <artifactId>election-core</artifactId>
  <name>election4j core</name>
  <description>The election algorithm and its runtime.</description>

  <properties>
    <!--
      The tests use InMemoryCluster. Its module is resolved, because it provides a transport, but no
      descriptor of the core requires it.
    -->
    <argLine>
      --add-reads=io.github.election4j.core=io.github.election4j.transport.inmemory
      ${tests.jvm}
    </argLine>
    <fuzzing.skip>false</fuzzing.skip>
    <fuzzing.target>io.github.election4j.core.store.VoteSlotFuzzTarget</fuzzing.target>
    <!-- This module has the most tests that wait for an election. -->
    <parallel.classes>14</parallel.classes>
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
      <artifactId>election-transport-inmemory</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- For election-simulation. A release compiles no tests, so it neither makes nor publishes this jar. -->
          <execution>
            <id>simulation-parts</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/github/election4j/core/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      mvn -Pmutation -pl election-core -am verify runs the mutation tests of core.machine, of core.records with
      core.schedule, and of the api's package wire.
      The run takes about half an hour on two busy cores.
      The tests of core.machine detect 90.1% of 2,665 mutations.
    -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <executions>
              <execution>
                <id>mutation</id>
                <phase>verify</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <configuration>
                  <targetClasses>
                    <param>io.github.election4j.core.machine.*</param>
                  </targetClasses>
                  <targetTests>
                    <param>io.github.election4j.core.machine.*</param>
                  </targetTests>
                  <!-- Seconds for each mutant that the others have let live, and seldom a kill. -->
                  <excludedTestClasses>
                    <param>io.github.election4j.core.machine.ConnectivityTest</param>
                  </excludedTestClasses>
                </configuration>
              </execution>
              <execution>
                <id>mutation-of-jobs</id>
                <phase>verify</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <configuration>
                  <targetClasses>
                    <param>io.github.election4j.core.records.*</param>
                    <param>io.github.election4j.core.schedule.*</param>
                  </targetClasses>
                  <targetTests>
                    <param>io.github.election4j.core.records.*</param>
                    <param>io.github.election4j.core.schedule.*</param>
                  </targetTests>
                  <reportsDirectory>${project.build.directory}/pit-reports/jobs</reportsDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
