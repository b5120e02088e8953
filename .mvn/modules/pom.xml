<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.balsa</groupId>
    <artifactId>balsa</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>balsa-modules</artifactId>
  <packaging>pom</packaging>
  <name>Balsa Module List</name>
  <description>Lists the modules, or runs the performance suite instead.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <checkstyle.skip>true</checkstyle.skip>
    <!-- Any command of scripts/bench: `mvn -Pbench verify -Dverb=elections`. The other properties are those of Versus. -->
    <verb/>
  </properties>

  <!-- A profile cannot remove modules. But it turns off the default profile of its POM, so this POM must have no further profiles. -->
  <profiles>
    <profile>
      <id>all</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <!-- Maven builds two modules at a time, see .mvn/maven.config. Those that take longest are first. -->
        <module>../../core/consensus</module>
        <module>../../bench/rig</module>
        <module>../../bench/fixtures</module>
        <module>../parts</module>
        <module>../../core/base</module>
        <module>../../core/log</module>
        <module>../../core/transport</module>
        <module>../../core/statemachine</module>
        <module>../../core/node</module>
        <module>../../core/tools</module>
        <module>../../core/kv</module>
        <module>../../core</module>
        <module>../../compare</module>
        <module>../../bench</module>
        <module>../../extensions/etcd</module>
        <module>../../core/simulator</module>
        <module>../../core/testkit</module>
        <module>../../extensions/rocksdb</module>
        <module>../../extensions/ranges</module>
        <module>../../bench/faults</module>
        <module>../../examples</module>
        <module>../../extensions/protobuf</module>
        <module>../../extensions/codecs</module>
        <module>../../extensions/micrometer</module>
        <module>../../dist</module>
      </modules>
    </profile>
    <!-- Builds the suite in a quiet Maven of its own, if a source has changed, and runs it. As modules, its parts would print 200 lines. -->
    <profile>
      <id>bench</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>build</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>bash</executable>
                  <arguments>
                    <argument>${project.basedir}/build-bench</argument>
                    <argument>${java.home}</argument>
                    <argument>${maven.home}</argument>
                    <argument>${settings.localRepository}</argument>
                    <argument>offline=${session.request.offline}</argument>
                    <argument>${session.request.userSettingsFile.absolutePath}</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>bench</id>
                <phase>verify</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>io.balsa.bench.MavenRun</mainClass>
                  <additionalClasspathElements>${project.parent.basedir}/bench/target/benchmarks.jar</additionalClasspathElements>
                  <commandlineArgs>"${project.parent.basedir}" "${project.parent.basedir}/bench/target/benchmarks.jar" "${jvm.flags}" ${verb}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
