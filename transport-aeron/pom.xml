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

  <artifactId>transport-aeron</artifactId>
  <name>Quorate transport-aeron</name>
  <description>Peers, clients and heartbeats over Aeron.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <test.jit>${test.jit.transports}</test.jit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>consensus-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>consensus-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>own-jvm</excludedGroups>
            </configuration>
          </execution>
          <!--
            Whether the compiler keeps the iterators of the driver's pollers off the heap depends on
            what else those pollers went through in that JVM, such as ports that nobody listens at.
          -->
          <execution>
            <id>own-jvm</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>own-jvm &amp; (${test.tags})</groups>
              <reuseForks>false</reuseForks>
              <reportNameSuffix>own-jvm</reportNameSuffix>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
