<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.quorate</groupId>
  <artifactId>quorate-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Quorate</name>
  <description>A fast Raft core for the JVM, and the benchmarks that tell the truth about it.</description>
  <url>${quorate.url}</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Quorate project</name>
    </developer>
  </developers>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
    <url>${quorate.url}</url>
    <connection>scm:git:${quorate.url}.git</connection>
  </scm>

  <modules>
    <module>extensions/bom</module>
    <module>consensus-core</module>
    <module>extensions/simulator</module>
    <module>transport-aeron</module>
    <module>transport-tcp</module>
    <module>storage-chronicle</module>
    <module>extensions/micrometer</module>
    <module>extensions/junit</module>
    <module>extensions/locks</module>
    <module>server</module>
    <module>benchmarks/report</module>
    <module>benchmarks</module>
    <module>benchmarks/tools</module>
    <module>benchmarks/peers</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Where the sources are published. A release names it: -Dquorate.url=... -->
    <quorate.url>https://example.org/quorate</quorate.url>

    <!-- The modules that are published set this to false. -->
    <maven.deploy.skip>true</maven.deploy.skip>

    <!--
      The JVM module flags, here and nowhere else. From here they reach the tests (surefire), the
      manifests of benchmarks.jar and of the server, its archive, the forks, the check at start-up
      (io.quorate.JvmFlags), and the script ./quorate.
    -->
    <jvm.flags>
      --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
      --add-opens=java.base/java.util.zip=ALL-UNNAMED
      --add-opens=java.base/sun.nio.ch=ALL-UNNAMED
      --add-opens=java.base/java.lang.reflect=ALL-UNNAMED
      --add-opens=java.base/jdk.internal.ref=ALL-UNNAMED
      --enable-native-access=ALL-UNNAMED
      --sun-misc-unsafe-memory-access=allow
    </jvm.flags>

    <!-- "mvn -DskipTests install" only builds: no tests, and no check of the format or the calls. -->
    <skipTests>false</skipTests>

    <!-- The quick tier. The profiles "ci" and "long" add the others; see CONTRIBUTING.md. -->
    <test.tags>!ci &amp; !long</test.tags>
    <test.jvms>2</test.jvms>
    <!-- Most test JVMs end before the optimizing compiler pays off. -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.jit>
    <!-- For the tests of allocation, which need that compiler. Empty means the JVM's defaults. -->
    <test.jit.transports>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.jit.transports>
    <!-- In the simulator, that compiler pays off, and a quarter sooner if it inlines less. -->
    <test.jit.simulator>-XX:FreqInlineSize=60 -XX:+UseSerialGC</test.jit.simulator>
    <quorate.long>false</quorate.long>
    <error-prone.excluded>generated-sources|src/test</error-prone.excluded>

    <!-- "mvn verify" checks the format; "mvn -Pfix" fixes it. -->
    <format.phase>verify</format.phase>
    <format.goal>check</format.goal>

    <!-- What Quorate is made of. -->
    <aeron.version>1.54.4</aeron.version>
    <agrona.version>2.7.2</agrona.version>
    <async-profiler.version>4.6</async-profiler.version>
    <chronicle-queue.version>2026.4</chronicle-queue.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-statistics.version>1.2</commons-statistics.version>
    <commons-text.version>1.15.0</commons-text.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <jmh.version>1.37</jmh.version>
    <micrometer.version>1.18.1</micrometer.version>
    <ow2-asm.version>9.11.1</ow2-asm.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <tomlj.version>2.2.0</tomlj.version>

    <!-- What it is compared with: benchmarks/peers alone. -->
    <aeron-cluster.version>1.51.0</aeron-cluster.version>
    <aeron-cluster-agrona.version>2.4.1</aeron-cluster-agrona.version>
    <dropwizard-metrics.version>4.2.40</dropwizard-metrics.version>
    <grpc.version>1.86.0</grpc.version>
    <jraft.version>1.4.1</jraft.version>
    <microraft.version>0.9</microraft.version>
    <!-- SOFAJRaft and ZooKeeper are written for Netty 4.1. -->
    <netty.version>4.1.142.Final</netty.version>
    <ratis.version>3.3.1</ratis.version>
    <ratis-metrics.version>3.3.0</ratis-metrics.version>
    <snappy.version>1.1.10.13</snappy.version>
    <curator.version>5.9.0</curator.version>
    <zookeeper.version>3.10.0</zookeeper.version>

    <!-- What its tests are made of. -->
    <archunit.version>1.5.1</archunit.version>
    <junit.version>6.1.3</junit.version>
    <kubernetes-model.version>8.0.0</kubernetes-model.version>

    <!-- What builds it. -->
    <assembly-plugin.version>3.8.0</assembly-plugin.version>
    <build-helper.version>3.9.1</build-helper.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <checkstyle-plugin.version>3.6.0</checkstyle-plugin.version>
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <deploy-plugin.version>3.2.0</deploy-plugin.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <error-prone.version>2.54.0</error-prone.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <flatten-plugin.version>1.10.2</flatten-plugin.version>
    <forbiddenapis.version>3.11</forbiddenapis.version>
    <gpg-plugin.version>3.2.8</gpg-plugin.version>
    <install-plugin.version>3.2.0</install-plugin.version>
    <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <shade-plugin.version>3.6.2</shade-plugin.version>
    <site-plugin.version>3.22.0</site-plugin.version>
    <source-plugin.version>3.5.0</source-plugin.version>
    <spotless.version>3.12.0</spotless.version>
    <surefire.version>3.7.0</surefire.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-locks</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>consensus-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>consensus-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>transport-aeron</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>transport-tcp</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>storage-chronicle</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>results</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-server</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>benchmarks</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <!-- No class of a node ever loads their annotations. -->
      <dependency>
        <groupId>io.aeron</groupId>
        <artifactId>aeron-client</artifactId>
        <version>${aeron.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.aeron</groupId>
            <artifactId>aeron-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.aeron</groupId>
        <artifactId>aeron-driver</artifactId>
        <version>${aeron.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.aeron</groupId>
            <artifactId>aeron-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!--
        Six jars of Chronicle are enough. The rest is telemetry, a compiler of generated classes,
        native code and thread affinity, which we never call: we force through FileChannel ourselves.
      -->
      <dependency>
        <groupId>net.openhft</groupId>
        <artifactId>chronicle-queue</artifactId>
        <version>${chronicle-queue.version}</version>
        <exclusions>
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>chronicle-analytics</artifactId>
          </exclusion>
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>compiler</artifactId>
          </exclusion>
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>affinity</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.github.jnr</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.ow2.asm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jetbrains</groupId>
            <artifactId>annotations</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-cli</groupId>
            <artifactId>commons-cli</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tomlj</groupId>
        <artifactId>tomlj</artifactId>
        <version>${tomlj.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-text</artifactId>
        <version>${commons-text.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-inference</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.profiler</groupId>
        <artifactId>async-profiler</artifactId>
        <version>${async-profiler.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${ow2-asm.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-core</artifactId>
        <version>${kubernetes-model.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-apps</artifactId>
        <version>${kubernetes-model.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-policy</artifactId>
        <version>${kubernetes-model.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <proc>none</proc>
            <parameters>true</parameters>
            <failOnWarning>true</failOnWarning>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <arg>-Xlint:-missing-explicit-ctor</arg>
              <!-- A third party's manifest may name siblings that we exclude. -->
              <arg>-Xlint:-path</arg>
              <!-- Else each process generates and compiles a hundred classes to join its strings. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <!-- A contract suite hands itself to its helpers before its adapter is there to be asked. -->
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <useModulePath>false</useModulePath>
                <compilerArgs combine.children="append">
                  <arg>-Xlint:-this-escape</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${jvm.flags} ${test.jit}</argLine>
            <!-- Many tests wait for timeouts and disks: a second JVM works meanwhile. -->
            <forkCount>${test.jvms}</forkCount>
            <groups>${test.tags}</groups>
            <systemPropertyVariables>
              <quorate.long>${quorate.long}</quorate.long>
            </systemPropertyVariables>
            <!-- Tests share packages and helpers across modules. -->
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar-plugin.version}</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>${install-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${deploy-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>${site-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${shade-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>${assembly-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>${build-helper.version}</version>
          <executions>
            <!-- The manifest says "java.base/x java.base/y" where the flags say it at length. -->
            <execution>
              <id>manifest-opens</id>
              <goals>
                <goal>regex-property</goal>
              </goals>
              <configuration>
                <name>manifest.opens</name>
                <value>${jvm.flags}</value>
                <regex>\s*?( ?)(?:--add-opens=(\S+)=ALL-UNNAMED|\S+)</regex>
                <replacement>$1$2</replacement>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <!-- The house rules. -->
    <plugins>
      <!-- The format of every Java source, checked before the first module is built. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless.version}</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <phase>${format.phase}</phase>
            <goals>
              <goal>${format.goal}</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <skip>${skipTests}</skip>
          <lineEndings>UNIX</lineEndings>
          <java>
            <includes>
              <include>**/*.java</include>
            </includes>
            <excludes>
              <exclude>**/target/**</exclude>
              <!-- Eclipse would join a module and its annotation. -->
              <exclude>**/module-info.java</exclude>
            </excludes>
            <importOrder>
              <order>\#,</order>
            </importOrder>
            <eclipse>
              <file>.ci/format.properties</file>
            </eclipse>
            <!-- Eclipse would join the lines after an arrow, and those of an annotation. -->
            <toggleOffOn>
              <regex>(?:->|@\w+\(|,(?=\s*\w+ =))(\s*)</regex>
            </toggleOffOn>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <bannedDependencies>
                  <message>Telemetry and native code that Quorate does without.</message>
                  <excludes>
                    <exclude>net.openhft:chronicle-analytics</exclude>
                    <exclude>com.github.jnr:*</exclude>
                    <exclude>net.java.dev.jna:*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- No call may use the default locale, character set or time zone: hosts differ in them. -->
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>${forbiddenapis.version}</version>
        <executions>
          <execution>
            <id>locale</id>
            <phase>process-classes</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <skip>${skipTests}</skip>
          <bundledSignatures>
            <bundledSignature>jdk-unsafe</bundledSignature>
          </bundledSignatures>
          <failOnMissingClasses>false</failOnMissingClasses>
          <excludes>
            <exclude>**/jmh_generated/**</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      "mvn -Prelease" makes the bundle for Maven Central in target/: see CONTRIBUTING.md.
      "mvn -Prelease install" only adds jars of the sources and of the documentation.
    -->
    <profile>
      <id>release</id>
      <modules>
        <module>.ci/release</module>
      </modules>
      <properties>
        <altDeploymentRepository>staging::file://${maven.multiModuleProjectDirectory}/target/staging</altDeploymentRepository>
      </properties>
      <build>
        <defaultGoal>clean deploy</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>${flatten-plugin.version}</version>
            <configuration>
              <flattenMode>oss</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
            <executions>
              <execution>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>${source-plugin.version}</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>${javadoc-plugin.version}</version>
            <executions>
              <execution>
                <id>documentation</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                  <excludePackageNames>io.quorate.internal.*:io.quorate.server.*</excludePackageNames>
                  <doclint>none</doclint>
                  <detectJavaApiLink>false</detectJavaApiLink>
                  <notimestamp>true</notimestamp>
                  <quiet>true</quiet>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The quick tier, and the tests tagged "ci". -->
    <profile>
      <id>ci</id>
      <properties>
        <test.tags>!long</test.tags>
        <test.jit.transports/>
      </properties>
    </profile>

    <!-- For .ci/run: no module waits for the simulator's tests. -->
    <profile>
      <id>simulations</id>
      <modules>
        <module>.ci/simulations</module>
      </modules>
    </profile>

    <!-- All tests, on JVMs with default flags, and with more seeds for those that draw them. -->
    <profile>
      <id>long</id>
      <properties>
        <test.tags>any() | none()</test.tags>
        <test.jit/>
        <test.jit.transports/>
        <quorate.long>true</quorate.long>
        <error-prone.excluded>generated-sources</error-prone.excluded>
      </properties>
    </profile>

    <profile>
      <id>sign</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>${gpg-plugin.version}</version>
            <executions>
              <execution>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>fix</id>
      <properties>
        <format.phase>validate</format.phase>
        <format.goal>apply</format.goal>
      </properties>
      <build>
        <defaultGoal>validate</defaultGoal>
      </build>
    </profile>

    <!-- "mvn -Dlint clean compile" adds the linters. With -Plong, Error Prone checks the tests too. -->
    <profile>
      <id>lint</id>
      <activation>
        <property>
          <name>lint</name>
        </property>
      </activation>
      <modules>
        <module>.ci/checkstyle</module>
      </modules>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <!-- InvalidBlockTag does not know Javadoc's tag @hidden. -->
                  <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/(${error-prone.excluded})/.* -Xep:InvalidBlockTag:OFF -Xep:OperatorPrecedence:OFF -Xep:UnnecessaryParentheses:OFF</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
