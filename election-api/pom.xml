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

  <artifactId>election-api</artifactId>
  <name>election4j API</name>
  <description>The API for programs, transports and vote stores.</description>

  <properties>
    <!-- The contracts of the test kit are run by JUnit, though no class that is named a test is in their package. -->
    <argLine>${tests.jvm} --add-opens=io.github.election4j/io.github.election4j.testkit=ALL-UNNAMED</argLine>
    <fuzzing.skip>false</fuzzing.skip>
    <fuzzing.target>io.github.election4j.wire.WireFuzzTarget</fuzzing.target>
  </properties>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>..</directory>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!--
            The test kit, published for authors of transports and vote stores. It holds its own
            package alone: another package of the tests is also a package of the module, and a
            class on the class path of a package that a module has is never found.
          -->
          <execution>
            <id>test-kit</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/github/election4j/testkit/**</include>
                <include>META-INF/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- With -Dmaven.test.skip only the test kit is compiled, because it is published and the other modules depend on it. -->
    <profile>
      <id>test-kit-alone</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <configuration>
              <skip>false</skip>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skip>false</skip>
              <testIncludes>
                <include>io/github/election4j/testkit/**</include>
              </testIncludes>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <skip>false</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>release</id>
      <properties>
        <!-- The test kit is compiled with the tests, which are not run. -->
        <maven.test.skip>false</maven.test.skip>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <id>sources-of-test-kit</id>
                <phase>package</phase>
                <goals>
                  <goal>test-jar-no-fork</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>io/github/election4j/testkit/**</include>
                    <include>META-INF/**</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      mvn -Pmutation -pl election-api -am verify runs the mutation tests of the package wire.
      The tests detect 90.7% of 540 mutations.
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
                    <param>io.github.election4j.wire.*</param>
                  </targetClasses>
                  <targetTests>
                    <param>io.github.election4j.wire.*</param>
                  </targetTests>
                  <!-- More random bytes find nothing that the other tests do not, and take hours here. -->
                  <jvmArgs>
                    <jvmArg>-Dcodec.mutations=100</jvmArg>
                  </jvmArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
