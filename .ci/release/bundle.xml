<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>bundle</id>
  <formats>
    <format>zip</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}/target/staging</directory>
      <outputDirectory>.</outputDirectory>
      <excludes>
        <exclude>**/maven-metadata.xml*</exclude>
      </excludes>
    </fileSet>
  </fileSets>
</assembly>
