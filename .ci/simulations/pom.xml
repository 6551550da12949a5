<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>simulations</artifactId>
  <packaging>pom</packaging>
  <name>Quorate simulations</name>
  <description>
    Runs the simulator's tests, which compute for minutes. In their own module they would hold up
    the server and the benchmarks, whose tests mostly wait. Here they run at the same time.
  </description>

  <properties>
    <simulator>${maven.multiModuleProjectDirectory}/extensions/simulator</simulator>
    <test.jit>${test.jit.simulator}</test.jit>
    <test.jvms>1</test.jvms>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>consensus-core</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <jvm>${project.basedir}/bin/java</jvm>
              <environmentVariables>
                <MAVEN_JDK>${java.home}</MAVEN_JDK>
              </environmentVariables>
              <workingDirectory>${simulator}</workingDirectory>
              <testClassesDirectory>${simulator}/target/test-classes</testClassesDirectory>
              <failIfNoTests>true</failIfNoTests>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
