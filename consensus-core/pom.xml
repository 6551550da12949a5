<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>core-layers</artifactId>
  <packaging>pom</packaging>
  <name>Quorate core: layers</name>
  <description>The parent of the core's layers. They are published as one jar, which "all" makes.</description>

  <modules>
    <module>raft</module>
    <module>log</module>
    <module>node</module>
    <module>services</module>
    <module>sim</module>
    <module>all</module>
  </modules>

  <properties>
    <!-- So that "mvn -pl :core-sim -am test -Dtest=..." passes the layers below. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
  </properties>

  <build>
    <plugins>
      <!-- Test helpers, and the contract suites that adapters inherit. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skipIfEmpty>true</skipIfEmpty>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
