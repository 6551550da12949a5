<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What neither the compiler nor the formatter says. Keep it short: one rule, one reason. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="fileExtensions" value="java"/>

  <!-- A file has one job and is as long as that job; so long a file has several. -->
  <module name="FileLength">
    <property name="max" value="600"/>
  </module>
  <module name="LineLength">
    <property name="max" value="100"/>
    <property name="ignorePattern" value="^(package|import) |https?://"/>
  </module>

  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="RegexpSingleline">
    <property name="format" value="\s+$"/>
    <property name="message" value="Space at the end of the line."/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    <property name="message" value="Do it now, or open an issue."/>
  </module>

  <!-- The field's own words: leadership, cleanly, any client, to wait for the leader, status. -->
  <module name="RegexpSingleline">
    <property name="format"
        value="\b(the office|its office|in office|in peace|[Ww]hoever|bears? with|loyalty|gone for good|[Pp]atience|PATIENCE|how (it|they) fares?)\b"/>
    <property name="message" value="Say it in the words of Raft and the JDK."/>
  </module>

  <!-- Libraries report through their callers; only the command line speaks to a person. -->
  <module name="RegexpSingleline">
    <property name="id" value="noConsole"/>
    <property name="format" value="\bSystem\.(out|err)\b|\.printStackTrace\(\)"/>
    <property name="message" value="A library does not print: return it, count it or throw it."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="noConsole"/>
    <property name="files" value="[\\/](benchmarks|server|test)[\\/]"/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="noSleep"/>
    <property name="format" value="\bThread\.sleep\("/>
    <property name="message" value="A test waits for a condition, with a deadline."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="noSleep"/>
    <property name="files" value="[\\/]main[\\/]"/>
  </module>

  <module name="SuppressionSingleFilter">
    <property name="id" value="classComment"/>
    <property name="files" value="[\\/]test[\\/]"/>
  </module>

  <!-- Constructors of an earlier release, which programs call. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="ParameterNumber"/>
    <property name="files" value="[\\/]node[\\/](NodeConfig|MemberStatus)\.java"/>
  </module>

  <module name="TreeWalker">
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="OuterTypeFilename"/>
    <module name="OneTopLevelClass"/>
    <module name="MissingOverride"/>
    <module name="ModifierOrder"/>
    <module name="RedundantModifier"/>
    <module name="ArrayTypeStyle"/>
    <module name="UpperEll"/>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="FallThrough"/>
    <module name="HideUtilityClassConstructor"/>
    <module name="FinalClass"/>
    <module name="MutableException"/>
    <module name="ConstantName"/>
    <module name="MemberName"/>
    <!-- a test of a paper's rule begins with its section -->
    <module name="MethodName">
      <property name="format" value="^(s\d(_\d)+_)?[a-z][a-zA-Z0-9]*$"/>
    </module>
    <module name="ParameterName"/>
    <module name="LocalVariableName"/>
    <module name="LocalFinalVariableName"/>
    <module name="PackageName"/>
    <module name="TypeName"/>
    <!-- Every class says in one sentence what it is responsible for. -->
    <module name="MissingJavadocType">
      <property name="id" value="classComment"/>
      <property name="scope" value="package"/>
    </module>
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="8"/>
    </module>
  </module>
</module>
