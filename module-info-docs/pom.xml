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

  <artifactId>election-module-info-docs</artifactId>
  <name>election4j module documentation</name>
  <description>Documentation that is generated from the module descriptors, or compiled and run by tests.</description>

  <properties>
    <!-- Nothing here is for others. -->
    <gpg.skip>true</gpg.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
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
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-inmemory</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-jfr</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-jmx</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-kubernetes</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The tests have a descriptor, so the compiler refuses a folder target/classes without one. -->
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The incremental check warns that this folder is missing. -->
          <useIncrementalCompilation>false</useIncrementalCompilation>
        </configuration>
        <executions>
          <!--
            Compiles FreePorts with the tests. Their module cannot require the test kit, which has no jar before the phase "package".
            StandardErrorFile is compiled with them too, because these tests run without a class path.
          -->
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${basedir}/src/test/java</root>
                <root>${basedir}/../election-api/src/test/java/io/github/election4j/testkit</root>
                <root>${basedir}/../.mvn/test-jvm/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>module-info.java</include>
                <include>io/**/*.java</include>
                <include>FreePorts.java</include>
                <include>StandardErrorFile.java</include>
              </testIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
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

  <profiles>
    <profile>
      <id>thorough</id>
      <dependencies>
        <!-- Only to be built before this module, whose recipe for jlink links the example. -->
        <dependency>
          <groupId>io.github.election4j</groupId>
          <artifactId>example-transport-udp</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <!-- What brings the JDK's logger to SLF4J, and a logger for that. -->
        <dependency>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-jdk-platform-logging</artifactId>
          <version>2.0.20</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-simple</artifactId>
          <version>2.0.20</version>
          <scope>test</scope>
        </dependency>
        <!-- What Kubernetes' manifests may say, made by its makers from the schema that they publish. -->
        <dependency>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java-api</artifactId>
          <version>27.0.1</version>
          <scope>test</scope>
          <exclusions>
            <!-- Nobody is called here, and no other format is read. -->
            <exclusion>
              <groupId>com.fasterxml.jackson.core</groupId>
              <artifactId>jackson-databind</artifactId>
            </exclusion>
            <exclusion>
              <groupId>io.swagger</groupId>
              <artifactId>swagger-annotations</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>org.yaml</groupId>
          <artifactId>snakeyaml</artifactId>
          <version>2.7</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <!--
            The documentation of all modules, in target/javadoc. Whatever is exported has a comment, and every reference
            in a comment is to something that exists.
          -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/javadoc</executable>
                  <arguments>
                    <argument>-J${quick.jvm}</argument>
                    <argument>-d</argument>
                    <argument>${project.build.directory}/javadoc</argument>
                    <argument>--release</argument>
                    <argument>${maven.compiler.release}</argument>
                    <argument>-encoding</argument>
                    <argument>${project.build.sourceEncoding}</argument>
                    <argument>-Xdoclint:all</argument>
                    <argument>-Werror</argument>
                    <argument>-quiet</argument>
                    <argument>-notimestamp</argument>
                    <argument>@javadoc.args</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
