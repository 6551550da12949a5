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

  <artifactId>quorate-tools</artifactId>
  <name>Quorate tools</name>
  <description>The verbs for Quorate's authors: gate, publish, endure and history.</description>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>benchmarks</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>quorate-tools</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.quorate.tools.Main</mainClass>
            </manifest>
            <manifestEntries>
              <Class-Path>../../target/benchmarks.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
