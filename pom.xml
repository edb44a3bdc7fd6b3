<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.election4j</groupId>
  <artifactId>election-parent</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>

  <name>election4j</name>
  <description>Leader election for the JVM, without dependencies.</description>
  <url>https://github.com/election4j/election4j</url>
  <inceptionYear>2026</inceptionYear>
  <organization>
    <name>The Election4j Authors</name>
    <url>https://github.com/election4j</url>
  </organization>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Election4j Authors</name>
      <url>https://github.com/election4j</url>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false"
       child.scm.url.inherit.append.path="false">
    <connection>scm:git:https://github.com/election4j/election4j.git</connection>
    <developerConnection>scm:git:git@github.com:election4j/election4j.git</developerConnection>
    <url>https://github.com/election4j/election4j</url>
  </scm>

  <modules>
    <module>election-bom</module>
    <module>election-api</module>
    <module>transport-inmemory</module>
    <module>transport-socket</module>
    <module>election-core</module>
    <module>election-simulation</module>
    <module>election-jfr</module>
    <module>election-jmx</module>
    <module>election-kubernetes</module>
    <module>election-spring-boot-starter</module>
    <module>election-cli</module>
    <module>system-tests/safety-judge</module>
    <module>module-info-docs</module>
    <module>.mvn/summary</module>
  </modules>

  <properties>
    <!-- The version of everything; a release is given its own: see CONTRIBUTING.md. -->
    <revision>0.1.0-SNAPSHOT</revision>

    <maven.compiler.release>21</maven.compiler.release>
    <!-- Which JDKs may compile and test; another range may be given, as the hosted build does. -->
    <toolchain.jdk.version>[21,)</toolchain.jdk.version>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed time makes the jars of two builds byte-identical. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- For each JVM that lives for seconds, the most tests' too: it is over before an optimised method has earned what it cost. -->
    <quick.jvm>-XX:VMOptionsFile=${maven.multiModuleProjectDirectory}/.mvn/quick.options</quick.jvm>
    <quiet.log>-Djava.util.logging.config.file=${maven.multiModuleProjectDirectory}/.mvn/logging.properties</quiet.log>
    <tests.jvm>"${quick.jvm}" "${quiet.log}"</tests.jvm>
    <argLine>${tests.jvm}</argLine>
    <!-- For simulations. Those of the default build end before an optimising compiler has paid off. -->
    <proof.jvm>"${quick.jvm}"</proof.jvm>

    <junit.version>6.1.3</junit.version>

    <!-- The profile "release" has phases for what only a release needs. -->
    <release.phase>none</release.phase>
    <release.last.phase>none</release.last.phase>
    <image.skip>false</image.skip>
    <!-- The caches of the image take as long as its tests. They are made for use, and by CI. -->
    <cache.skip>true</cache.skip>

    <!-- A module that has a target for the fuzzer names it, and does not skip. -->
    <fuzzing.skip>true</fuzzing.skip>

    <!-- Tests with this tag are left to the profile "thorough", which CI has. -->
    <left.out>thorough</left.out>

    <!-- Whether each class of tests prints its result and duration. Failures are always printed. -->
    <each.test.class>false</each.test.class>

    <!-- mvn -N -Dformat validate formats the tree; the profile "thorough" checks it. -->
    <format.goal>check</format.goal>
    <format.skip>true</format.skip>
  </properties>

  <!-- What is published, and nothing else: election-bom hands this list on. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <!--
        The test kit (package io.github.election4j.testkit). A module takes it with
          <type>test-jar</type><scope>test</scope>
        and nothing else: no descriptor requires it, so it is put on the class path of the tests,
        where it sees the exported packages of the api and the patched module under test reads it.
      -->
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-api</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-transport-socket</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-transport-inmemory</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-jfr</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-jmx</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-kubernetes</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Also for modules that have only tests, because the compiler warns if target/classes is missing. -->
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <!-- Every plugin that any lifecycle phase binds is pinned here. -->
      <plugins>
        <!--
          Mutation tests; see the profile "mutation" of the api and the core. PIT changes single instructions of a
          package, and runs that package's tests against each change. The simulations take no part. A mutation that
          makes a test time out counts as detected. The build fails if the tests detect fewer than 90%.
        -->
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.0</version>
          <configuration>
            <!-- Tests run on the class path here: those of modules and processes are not for this. -->
            <parseSurefireArgLine>false</parseSurefireArgLine>
            <threads>2</threads>
            <timestampedReports>false</timestampedReports>
            <outputFormats>
              <outputFormat>XML</outputFormat>
              <outputFormat>CSV</outputFormat>
            </outputFormats>
            <mutationThreshold>90</mutationThreshold>
          </configuration>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>1.2.3</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <failOnWarning>true</failOnWarning>
            <showWarnings>true</showWarnings>
            <fork>true</fork>
            <compilerArgs>
              <!-- path: the documentation has no main classes. -->
              <arg>-Xlint:all,-path</arg>
              <arg>-J${quick.jvm}</arg>
              <!-- Each place that joins texts would otherwise be linked when it is first met: in a failover. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <excludedGroups>${left.out}</excludedGroups>
            <printSummary>${each.test.class}</printSummary>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <!-- On the class path, this is the only place for the version. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <!-- missing: this plugin also asks it of what is not exported; the profile "thorough" asks it of what is. -->
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <notimestamp>true</notimestamp>
            <quiet>true</quiet>
            <additionalJOption>-J${quick.jvm}</additionalJOption>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <!--
          The POM that others see: without the parent, the build and the dependencies of tests, and
          with the version in it that "revision" stands for.
        -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.7.3</version>
          <configuration>
            <flattenMode>ossrh</flattenMode>
            <outputDirectory>${project.build.directory}</outputDirectory>
            <flattenedPomFilename>published-pom.xml</flattenedPomFilename>
          </configuration>
          <executions>
            <execution>
              <id>flatten</id>
              <phase>process-resources</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <outputFormat>json</outputFormat>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- This POM alone is not published: none that is names a parent. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>

      <!-- Maven may run on JDK 17; the JDK that compiles and tests is found on the machine. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <!-- Maven shows this name when none is found. -->
            <id>needs a JDK of 21 or newer: install one</id>
            <phase>validate</phase>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <!-- Also when Maven runs on such a JDK: a tool of the path, like jar, may be of another one. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- All Java files have one format. The formatter runs on the JDK that was found, not on Maven's. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>fetch-formatter</id>
            <phase>validate</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${format.skip}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.googlejavaformat</groupId>
                  <artifactId>google-java-format</artifactId>
                  <version>1.35.0</version>
                  <classifier>all-deps</classifier>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/formatter</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>format</id>
            <phase>validate</phase>
            <inherited>false</inherited>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${format.skip}</skip>
              <executable>java</executable>
              <arguments>
                <argument>${quick.jvm}</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argument>
                <argument>--class-path=${project.build.directory}/formatter/google-java-format-all-deps.jar</argument>
                <argument>.mvn/Format.java</argument>
                <argument>${format.goal}</argument>
                <argument>.</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- The library depends on nothing but itself. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>rules</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.8</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>17</version>
                </requireJavaVersion>
                <bannedDependencies>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                    <exclude>*:*:*:*:provided</exclude>
                    <exclude>*:*:*:*:system</exclude>
                  </excludes>
                  <includes>
                    <include>io.github.election4j:*</include>
                  </includes>
                  <message>The library has no dependencies: only the scope test may name another group.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn -N -Dformat validate: formats all Java files. -->
    <profile>
      <id>format</id>
      <activation>
        <property>
          <name>format</name>
        </property>
      </activation>
      <properties>
        <format.goal>apply</format.goal>
        <format.skip>false</format.skip>
      </properties>
    </profile>

    <!-- mvn -DskipTests package: what is built without tests is built for use. -->
    <profile>
      <id>for-use</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <cache.skip>false</cache.skip>
      </properties>
    </profile>

    <!--
      mvn -Pthorough verify: all that CI checks. Adds to the default build the tests with the tag "thorough", the
      examples, the format, and Error Prone with NullAway, which run in the modules' own compilers.
    -->
    <profile>
      <id>thorough</id>
      <modules>
        <module>module-info-docs/examples</module>
      </modules>
      <properties>
        <left.out>none</left.out>
        <each.test.class>true</each.test.class>
        <!--
          Simulation and exploration run the same code for long. Its profile is flat: with less inlining it runs as fast,
          and is compiled in a third of the time.
        -->
        <proof.jvm>-XX:+UseSerialGC -Xms1g -XX:FreqInlineSize=60 -XX:InlineSmallCode=500</proof.jvm>
        <cache.skip>false</cache.skip>
        <format.skip>false</format.skip>
        <errorprone.main>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.github.election4j -Xep:InlineFormatString:OFF -Xep:VoidUsed:OFF -Xep:InlineMeSuggester:OFF</errorprone.main>
        <!-- What protects users of an API is not asked of tests. -->
        <errorprone.tests>-Xplugin:ErrorProne -Xep:NullAway:OFF -XepOpt:NullAway:AnnotatedPackages=io.github.election4j -Xep:InlineFormatString:OFF -Xep:VoidUsed:OFF -Xep:StringSplitter:OFF -Xep:ArrayRecordComponent:OFF -Xep:AnnotateFormatMethod:OFF</errorprone.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.50.0</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.3</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <!-- What Error Prone needs of the compiler that it runs in. -->
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.main}</arg>
                    <!-- missing: javadoc asks for comments where they are due, on exported types. -->
                    <arg>-Xdoclint:all,-missing</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.tests}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!--
      What a release needs beside the jars, up to the point of upload: "deploy" writes into the folder
      target/staging. ".ci/stage" runs it, and lets a program use what is staged. Maven itself runs on
      JDK 21 or newer here: its javadoc plugin reads the descriptors with Maven's own JDK.
    -->
    <profile>
      <id>release</id>
      <properties>
        <!-- They have run before: a release is made of a commit that has passed them. -->
        <maven.test.skip>true</maven.test.skip>
        <image.skip>true</image.skip>
        <!-- "deploy" comes after "install", which would leave a release that is none in the user's repository. -->
        <maven.install.skip>true</maven.install.skip>
        <release.phase>package</release.phase>
        <release.last.phase>pre-integration-test</release.last.phase>
        <staging>${maven.multiModuleProjectDirectory}/target/staging</staging>
        <altDeploymentRepository>staging::file://${staging}</altDeploymentRepository>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>release-jdk</id>
                <phase>validate</phase>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>21</version>
                      <message>Run Maven on JDK 21 or newer for a release: its javadoc plugin reads module descriptors.</message>
                    </requireJavaVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Prelease,sign deploy: with the key that GnuPG takes by default, and that a release is to be known by. -->
    <profile>
      <id>sign</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>sign</id>
                <phase>verify</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!--
      mvn -Pfuzzing test -DskipTests -Dfuzzing.seconds=300 fuzzes each parser, guided by coverage. It runs
      for that long in each module that sets fuzzing.target. The default build has only the seeded tests of
      the parsers. The fuzzer runs on the class path, because it is not a module and instruments the classes.
    -->
    <profile>
      <id>fuzzing</id>
      <properties>
        <fuzzing.seconds>60</fuzzing.seconds>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>0.30.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>fuzz</id>
                <phase>test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${fuzzing.skip}</skip>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <!-- What is found is written there. -->
                  <workingDirectory>${project.build.directory}/fuzzing</workingDirectory>
                  <commandlineArgs>-Xmx512m -cp %classpath com.code_intelligence.jazzer.Jazzer --target_class=${fuzzing.target} --instrumentation_includes=io.github.election4j.** -max_total_time=${fuzzing.seconds} -timeout=10 -rss_limit_mb=2048 -max_len=4096</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- What every folder with main sources gets, and the root does not. -->
    <profile>
      <id>module</id>
      <activation>
        <file>
          <exists>${basedir}/src/main/java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <phase>${release.phase}</phase>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>${release.phase}</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <!--
            The jar plugin hands a jar with a descriptor to the jar tool of the JDK that Maven runs
            on, and that of JDK 17 refuses a descriptor of release 21. So the jar is first made
            without it, and the jar tool of the JDK that was found adds it.
          -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>default-jar</id>
                <configuration>
                  <excludes>
                    <exclude>module-info.class</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>add-module-descriptor</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <arguments>
                    <argument>${quick.jvm}</argument>
                    <argument>${maven.multiModuleProjectDirectory}/.mvn/AddDescriptor.java</argument>
                    <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
                    <argument>${project.build.outputDirectory}</argument>
                    <argument>${project.build.outputTimestamp}</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>add-licence-to-documentation</id>
                <phase>${release.last.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>jar</executable>
                  <arguments>
                    <argument>--update</argument>
                    <argument>--file=${project.build.directory}/${project.build.finalName}-javadoc.jar</argument>
                    <argument>--date=${project.build.outputTimestamp}</argument>
                    <argument>-C</argument>
                    <argument>${project.build.outputDirectory}</argument>
                    <argument>META-INF/LICENSE</argument>
                    <argument>-C</argument>
                    <argument>${project.build.outputDirectory}</argument>
                    <argument>META-INF/NOTICE</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- After it: the documentation of other modules reads the descriptor in the jar. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>documentation</id>
                <phase>${release.phase}</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
