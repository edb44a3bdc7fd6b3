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

  <artifactId>election-transport-socket</artifactId>
  <name>election4j socket transport</name>
  <description>Carries the messages of an election over sockets of the JDK.</description>

  <properties>
    <fuzzing.skip>false</fuzzing.skip>
    <fuzzing.target>io.github.election4j.transport.socket.SocketFuzzTarget</fuzzing.target>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- For election-simulation. A release compiles no tests, so it neither makes nor publishes this jar. -->
          <execution>
            <id>simulated-tcp</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/github/election4j/transport/socket/io/Simulated*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>thorough</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <!-- Attacks, floods and evidence once more, with ten elections at each port. -->
              <execution>
                <id>shared-port</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>AdmissionTest,AttackTest,EvidenceTest,ForeignPeerTest,LimitsTest</include>
                    <include>ListenerFuzzTest,ReconnectTest,RefusalTest,StrangersTest</include>
                  </includes>
                  <reportNameSuffix>shared-port</reportNameSuffix>
                  <systemPropertyVariables>
                    <neighbours>9</neighbours>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
