<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>quorate-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/quorate</directory>
      <outputDirectory>/</outputDirectory>
      <excludes>
        <exclude>bin/*</exclude>
        <!-- That directory keeps what earlier builds and runs have left in it. -->
        <exclude>docs/**</exclude>
        <exclude>lib/classes-*</exclude>
      </excludes>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/quorate/bin</directory>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </fileSet>
    <!-- Only the operators' pages: the others link to sources and recorded runs. DocsPagesTest
         checks that these link to nothing outside the archive. -->
    <fileSet>
      <directory>${project.basedir}/..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>CHANGELOG.md</include>
        <include>docs/concepts.md</include>
        <include>docs/operate/*</include>
        <include>docs/reference/metrics-and-exit-codes.md</include>
        <include>docs/reference/protocol.md</include>
        <include>docs/reference/settings.md</include>
        <include>examples/python/*.py</include>
      </includes>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
</assembly>
