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

  <artifactId>election-cli</artifactId>
  <name>election4j command</name>
  <description>The command election.</description>

  <properties>
    <fuzzing.skip>false</fuzzing.skip>
    <fuzzing.target>io.github.election4j.cli.supervision.LinesFuzzTarget</fuzzing.target>
    <!-- These tests start few members, so the log of a failed test can have each line at INFO. -->
    <argLine>"${quick.jvm}"</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-transport-socket</artifactId>
    </dependency>
    <!-- For the image. The descriptor does not require it, so the command also starts without this jar. -->
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-kubernetes</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.github.election4j</groupId>
      <artifactId>election-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The image: a runtime with the command in it, in target/image. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>link-image</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${image.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>${quick.jvm}</argument>
                <argument>src/image/Image.java</argument>
                <argument>${project.build.directory}/image</argument>
                <argument>election</argument>
                <argument>io.github.election4j.cli/io.github.election4j.cli.Main,io.github.election4j.core,io.github.election4j.kubernetes</argument>
                <argument>${project.basedir}/../election-api/target/election-api-${project.version}.jar</argument>
                <argument>${project.basedir}/../election-core/target/election-core-${project.version}.jar</argument>
                <argument>${project.basedir}/../transport-socket/target/election-transport-socket-${project.version}.jar</argument>
                <argument>${project.basedir}/../election-kubernetes/target/election-kubernetes-${project.version}.jar</argument>
                <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- Beside it, so that the image stays small: classes as they are after a first election. -->
          <execution>
            <id>make-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${cache.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>${quick.jvm}</argument>
                <argument>src/image/AheadOfTime.java</argument>
                <argument>${project.build.directory}/image</argument>
                <argument>io.github.election4j.cli/io.github.election4j.cli.Main</argument>
                <argument>${project.build.directory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <!-- Some of them start the image. -->
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The default build uses one JVM, because each further JVM would load and compile the same classes again. -->
    <profile>
      <id>thorough</id>
      <properties>
        <!-- The tests with processes wait more than they compute. -->
        <forkCount>3</forkCount>
        <!-- This order starts ShardsLifeProcessTest, the longest class, early and ends with short classes, so that no fork idles. -->
        <surefire.runOrder>alphabetical</surefire.runOrder>
      </properties>
    </profile>
  </profiles>
</project>
