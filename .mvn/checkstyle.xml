<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What the formatter cannot keep: sizes, Javadoc, and words that have no place in the code. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="charset" value="UTF-8"/>
  <property name="fileExtensions" value="java"/>

  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile">
    <property name="lineSeparator" value="lf"/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="[ \t]+$"/>
    <property name="message" value="Trailing space."/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="unfinished"/>
    <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    <property name="message" value="Finish it or open an issue: no notes to self in the code."/>
  </module>

  <!-- The library speaks through counters and the event log; the command line, the benchmarks and the examples print. -->
  <module name="RegexpSingleline">
    <property name="id" value="print"/>
    <property name="format" value="\bSystem\.(out|err)\b|\.printStackTrace\(\)"/>
    <property name="message" value="The library does not print."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="print"/>
    <property name="files" value="[\\/]((bench|compare|examples|faults|fixtures|rig|simulator)[\\/]src|io[\\/]balsa[\\/](kv|etcd[\\/]flags|ranges[\\/]tools)|src[\\/](test|fixtures))[\\/]"/>
  </module>

  <!-- A test waits for a condition, never for a time; the one that counts sleeps has some, of no length. Layout has them as the work of sample libraries. -->
  <module name="RegexpSingleline">
    <property name="id" value="sleep"/>
    <property name="format" value="\bThread\.sleep\(|TimeUnit\.\w+\.sleep\("/>
    <property name="message" value="No sleeping in tests: wait for the condition."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="sleep"/>
    <property name="files" value="[\\/]src[\\/]main[\\/]|[\\/](CountingLoaderTest|compare[\\/]Layout)\.java$"/>
  </module>

  <!-- The common pool may have one thread, which a task of another test can block. -->
  <module name="RegexpSingleline">
    <property name="id" value="common-pool"/>
    <property name="format" value="\bCompletableFuture\.(run|supply)Async\("/>
    <property name="message" value="Run it on a thread of its own: io.balsa.rig.Background."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="common-pool"/>
    <property name="files" value="[\\/]src[\\/]main[\\/]|[\\/]Background\.java$"/>
  </module>

  <module name="SuppressionSingleFilter">
    <property name="checks" value="(MissingJavadoc.*|JavadocStyle|JavadocPackage)"/>
    <property name="files" value="[\\/](src[\\/](test|fixtures)|bench[\\/]fixtures)[\\/]"/>
  </module>
  <!--
    In the simulator, the fault runs and the internal subpackages of core and ranges, a member is public only so that a neighbouring package can use it.
    It needs a comment only if its signature leaves something to say.
  -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="MissingJavadoc.*"/>
    <property name="files" value="[\\/](simulator|faults)[\\/]src[\\/]|[\\/]io[\\/]balsa[\\/]ranges[\\/]\w+[\\/]|[\\/]core[\\/](?!consensus|testkit)\w+[\\/]src[\\/]main[\\/]java[\\/]io[\\/]balsa[\\/]\w+[\\/](?!history|membership|progress)\w+[\\/]"/>
  </module>
  <module name="JavadocPackage"/>

  <module name="TreeWalker">
    <!--
      Counts the lines of code in a file: no comments, imports or empty lines. If a split would tear one idea apart, name the file in a
      SuppressionSingleFilter with this id, and give the reason there.
    -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="file-length"/>
      <property name="format" value="^(?!import |package )\s*\S"/>
      <property name="ignoreComments" value="true"/>
      <property name="maximum" value="600"/>
      <property name="message" value="More than 600 lines of code: split the file, or name it as an exception in .mvn/checkstyle.xml."/>
    </module>
    <module name="MethodLength">
      <property name="max" value="70"/>
    </module>
    <module name="AvoidStarImport"/>
    <!-- Recent compilers warn of these packages, which ends the build. -->
    <module name="IllegalImport">
      <property name="illegalPkgs" value="sun, com.sun.nio"/>
    </module>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="NeedBraces"/>
    <module name="UpperEll"/>
    <module name="MutableException"/>
    <module name="HideUtilityClassConstructor"/>
    <module name="FinalClass"/>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <module name="MissingJavadocMethod">
      <property name="scope" value="public"/>
      <property name="allowMissingPropertyJavadoc" value="false"/>
      <property name="allowedAnnotations" value="Override"/>
      <property name="minLineCount" value="-1"/>
    </module>
    <module name="InvalidJavadocPosition"/>
  </module>
</module>
