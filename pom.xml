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
    <!-- The version of all modules. A release overrides it with -Drevision (see RELEASING.md). -->
    <revision>0.1.0-SNAPSHOT</revision>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed timestamp makes the jars of two builds byte-identical. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!--
      Options for short-lived JVMs, including those of most tests. Such a JVM exits before the optimising JIT compiler
      pays off, so the options disable that compiler.
    -->
    <quick.jvm>-XX:VMOptionsFile=${maven.multiModuleProjectDirectory}/.mvn/quick.options</quick.jvm>
    <quiet.log>-Djava.util.logging.config.file=${maven.multiModuleProjectDirectory}/.mvn/logging.properties</quiet.log>
    <tests.jvm>"${quick.jvm}" "${quiet.log}"</tests.jvm>
    <argLine>${tests.jvm}</argLine>
    <!--
      JVM options for the simulations. In the default build, the simulations also end before the optimising JIT compiler
      pays off.
    -->
    <proof.jvm>"${quick.jvm}"</proof.jvm>

    <junit.version>6.1.3</junit.version>

    <!--
      The phases of the plugin executions that only a release needs. "none" disables these executions, and the profile
      "release" sets real phases.
    -->
    <release.phase>none</release.phase>
    <release.last.phase>none</release.last.phase>
    <image.skip>false</image.skip>
    <!--
      Building the ahead-of-time caches of the command's runtime image takes as long as testing the image, so the
      default build skips the caches. The profiles "for-use" (-DskipTests) and "thorough" (CI) build them.
    -->
    <cache.skip>true</cache.skip>

    <!-- A module with a fuzz target sets fuzzing.target, and sets this property to false. -->
    <fuzzing.skip>true</fuzzing.skip>

    <!-- The default build skips tests with these JUnit tags. They run in the profile "thorough", which CI uses. -->
    <left.out>thorough,real-time</left.out>

    <!--
      After test.timeout, JUnit prints all threads and interrupts the test. A test may set its own limit with @Timeout.
      Surefire ends a JVM after surefire.timeout seconds, which stops a test that ignores the interrupt.
    -->
    <test.timeout>3m</test.timeout>
    <surefire.timeout>1200</surefire.timeout>

    <!--
      How many test classes run side by side in one JVM. Most tests wait most of the time, so this exceeds the number of
      processors. A class that must run alone says @Isolated.
    -->
    <parallel.classes>4</parallel.classes>

    <!-- The compiled classes of .mvn/test-jvm, which are on the class path of every test JVM. -->
    <test.jvm.classes>${maven.multiModuleProjectDirectory}/target/test-jvm</test.jvm.classes>
    <test.jvm.sources>StandardErrorFile.java</test.jvm.sources>

    <!-- Whether Surefire prints the result and duration of each test class. Failures are always printed. -->
    <each.test.class>false</each.test.class>

    <!--
      The default build skips the formatter. "mvn -N -Dformat validate" formats all Java files, and the profile
      "thorough" checks their format.
    -->
    <format.goal>check</format.goal>
    <format.skip>true</format.skip>
  </properties>

  <!-- List only published artifacts here, because election-bom exports this list to users. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.github.election4j</groupId>
        <artifactId>election-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <!--
        The test kit (package io.github.election4j.testkit). To use it, a module only declares this dependency with type
        "test-jar" and scope "test". No module-info.java requires the kit, so Maven puts the kit on the test class path.
        There the kit can access the exported packages of election-api, and the patched module under test can read the
        kit.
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
    <!--
      Every module gets LICENSE and NOTICE, even a module that has only tests. Copying the files creates target/classes,
      and the compiler warns if that directory is missing.
    -->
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
      <!-- Pins the version of every plugin that is bound to a lifecycle phase. -->
      <plugins>
        <!--
          Mutation tests, which the profile "mutation" of election-api and election-core runs. PIT changes single
          instructions of a package, and runs that package's tests, without the simulations, against each change. A
          mutation that makes a test time out counts as detected. The build fails if the tests detect fewer than 90% of
          the mutations.
        -->
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.2</version>
          <configuration>
            <!--
              PIT runs tests on the class path, so tests of module descriptors and of separate processes are unsuitable
              for mutation testing.
            -->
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
            <compilerArgs>
              <!-- The "path" warning is disabled because the module module-info-docs has no main classes. -->
              <arg>-Xlint:all,-path</arg>
              <!--
                Compile string concatenation without invokedynamic. Otherwise each concatenation is linked when it first
                runs, which can slow down a failover.
              -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <excludedGroups>${left.out}</excludedGroups>
            <printSummary>${each.test.class}</printSummary>
            <additionalClasspathElements>
              <element>${test.jvm.classes}</element>
            </additionalClasspathElements>
            <!--
              Do not use a junit-platform.properties. Before the phase "package", the file would also configure the
              modules that depend on this module's tests, so "mvn test" and "mvn verify" would differ.
            -->
            <systemPropertyVariables>
              <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
              <junit.jupiter.extensions.autodetection.include>io.github.election4j.testjvm.*</junit.jupiter.extensions.autodetection.include>
              <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
              <junit.jupiter.execution.parallel.mode.classes.default>concurrent</junit.jupiter.execution.parallel.mode.classes.default>
              <!-- The tests of one class run in turn, because they use the same ids and addresses. -->
              <junit.jupiter.execution.parallel.mode.default>same_thread</junit.jupiter.execution.parallel.mode.default>
              <junit.jupiter.execution.parallel.config.executor-service>WORKER_THREAD_POOL</junit.jupiter.execution.parallel.config.executor-service>
              <junit.jupiter.execution.parallel.config.strategy>fixed</junit.jupiter.execution.parallel.config.strategy>
              <junit.jupiter.execution.parallel.config.fixed.parallelism>${parallel.classes}</junit.jupiter.execution.parallel.config.fixed.parallelism>
              <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <!--
                  Writes the version to the manifest, which is the only source of the version when the jar is on the
                  class path.
                -->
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
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <!--
              The "missing" check is disabled because this plugin would also demand comments in packages that are not
              exported. The profile "thorough" runs the check on the exported packages.
            -->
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
          Generates the published POM. It omits the parent, the build section and the test dependencies, and has the
          actual version in place of the property "revision".
        -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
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
          <version>3.22.0</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- The parent POM is not published, because the published POMs are flattened and do not refer to a parent. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>

      <!--
        Fails the build if Maven or the JDK is too old, or if a module has a third-party dependency outside the test scope.
        This plugin comes first, because the other plugins fail on old tools without naming the cause. The script
        "election" repeats each "Missing:" message.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <!-- Later versions do not run on Maven 3.8, so they cannot tell its users which Maven to install. -->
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
                  <version>3.10</version>
                  <message>Missing: Maven 3.10 or newer. This is Maven ${maven.version}; put a newer mvn first on the PATH.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>25</version>
                  <message>Missing: a JDK of 25 or newer. Maven runs on JDK ${java.version}; set JAVA_HOME to a newer one.</message>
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

      <!-- This plugin and the next build .mvn/test-jvm, once for all modules. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>test-jvm</id>
            <phase>process-test-resources</phase>
            <inherited>false</inherited>
            <goals>
              <goal>testResources</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>.mvn/test-jvm/resources</directory>
                </resource>
              </resources>
              <outputDirectory>${test.jvm.classes}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>test-jvm</id>
            <phase>test-compile</phase>
            <inherited>false</inherited>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>${project.basedir}/.mvn/test-jvm/java</compileSourceRoots>
              <testIncludes>${test.jvm.sources}</testIncludes>
              <!-- The incremental check warns that this project has no target/classes. -->
              <useIncrementalCompilation>false</useIncrementalCompilation>
              <outputDirectory>${test.jvm.classes}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Downloads google-java-format, which the next plugin runs on all Java files. -->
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
                  <version>2.0.0</version>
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
              <executable>${java.home}/bin/java</executable>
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
    </plugins>
  </build>

  <profiles>
    <!-- Prints the count of the selected tests, so that a misspelt -Dtest is noticed. -->
    <profile>
      <id>selected-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <each.test.class>true</each.test.class>
      </properties>
    </profile>

    <!-- -Drepeat=5: runs the selected tests five times in one JVM. -->
    <profile>
      <id>repeat</id>
      <activation>
        <property>
          <name>repeat</name>
        </property>
      </activation>
      <properties>
        <test.jvm.sources>*.java</test.jvm.sources>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <version>${junit.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <junit.platform.launcher.interceptors.enabled>true</junit.platform.launcher.interceptors.enabled>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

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

    <!--
      mvn -DskipTests package: a build without tests is assumed to be for real use, so it also builds the ahead-of-time
      caches of the runtime image.
    -->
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
      mvn -Pthorough verify: runs all checks of CI. In addition to the default build, it runs the tests tagged
      "thorough" or "real-time", builds the examples, checks the format, and runs Error Prone with NullAway as part of
      each module's compilation.
    -->
    <profile>
      <id>thorough</id>
      <modules>
        <module>module-info-docs/examples</module>
      </modules>
      <properties>
        <left.out>none</left.out>
        <test.timeout>15m</test.timeout>
        <surefire.timeout>3600</surefire.timeout>
        <each.test.class>true</each.test.class>
        <!--
          In this profile, simulation and exploration run long enough to benefit from the optimising JIT compiler. They
          have no dominant hot spots, so with less inlining they run equally fast, and JIT compilation takes a third of
          the time.
        -->
        <proof.jvm>-XX:+UseSerialGC -Xms1g -XX:FreqInlineSize=60 -XX:InlineSmallCode=500</proof.jvm>
        <cache.skip>false</cache.skip>
        <format.skip>false</format.skip>
        <errorprone.main>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.github.election4j -Xep:InlineFormatString:OFF -Xep:VoidUsed:OFF -Xep:InlineMeSuggester:OFF</errorprone.main>
        <!-- Tests are exempt from NullAway and from the Error Prone checks that protect the users of an API. -->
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
                  <version>2.54.0</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.4</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <!-- Error Prone needs these options, and the access to javac that .mvn/jvm.config grants. -->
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
                    <!--
                      The "missing" check is disabled because only exported types need comments, and a separate javadoc
                      run checks those types.
                    -->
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
      Builds everything that a release needs in addition to the jars, but uploads nothing: "deploy" writes to
      target/staging. The script .ci/stage runs this profile, and then tests the staged artifacts with an application.
    -->
    <profile>
      <id>release</id>
      <properties>
        <!-- Tests are skipped, because a release is built from a commit that has already passed them. -->
        <maven.test.skip>true</maven.test.skip>
        <image.skip>true</image.skip>
        <!--
          "deploy" also runs "install", which would put a staged but unpublished version into the local Maven
          repository.
        -->
        <maven.install.skip>true</maven.install.skip>
        <release.phase>package</release.phase>
        <release.last.phase>pre-integration-test</release.last.phase>
        <staging>${maven.multiModuleProjectDirectory}/target/staging</staging>
        <altDeploymentRepository>staging::file://${staging}</altDeploymentRepository>
      </properties>
    </profile>

    <!--
      mvn -Prelease,sign deploy: signs the artifacts with GnuPG's default key, which must be the key that users will
      verify the release with.
    -->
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
      mvn -Pfuzzing test -DskipTests -Dfuzzing.seconds=300: fuzzes each parser, guided by coverage. The fuzzer runs for
      fuzzing.seconds in each module that sets fuzzing.target. The default build runs only the seeded tests of the
      parsers. The fuzzer runs on the class path, because it is not a module and instruments the classes.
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
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <!-- The fuzzer writes the inputs that cause failures to this directory. -->
                  <workingDirectory>${project.build.directory}/fuzzing</workingDirectory>
                  <commandlineArgs>-Xmx512m -cp %classpath com.code_intelligence.jazzer.Jazzer --target_class=${fuzzing.target} --instrumentation_includes=io.github.election4j.** -max_total_time=${fuzzing.seconds} -timeout=10 -rss_limit_mb=2048 -max_len=4096</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!--
      The plugins for every module that has main sources. The root project has none, so this profile does not apply to
      it.
    -->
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
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>add-licence-to-documentation</id>
                <phase>${release.last.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/jar</executable>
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
