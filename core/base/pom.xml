<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.balsa</groupId>
    <artifactId>balsa-parts</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../.mvn/parts</relativePath>
  </parent>

  <artifactId>balsa-base</artifactId>
  <name>Balsa Base</name>
  <description>Byte layouts, access to the disk, memory and metrics.</description>

  <properties>
    <sbe.source>${project.basedir}/src/main/sbe</sbe.source>
    <sbe.output>${project.build.directory}/generated-sources/sbe</sbe.output>
    <sbe.stamp>${project.build.directory}/sbe.stamp</sbe.stamp>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-consensus</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!--
        Flyweights for every schema in src/main/sbe (fragments that schemas include live in a folder below it). They are
        made again only when a schema, a fragment or this file is newer than the stamp: unchanged sources keep their
        times, so that nothing is recompiled.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>sbe</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <uptodate property="sbe.fresh" targetfile="${sbe.stamp}">
                  <srcresources>
                    <fileset dir="${sbe.source}" includes="**/*.xml"/>
                    <file file="${project.basedir}/pom.xml"/>
                  </srcresources>
                </uptodate>
                <sequential unless:set="sbe.fresh">
                  <!-- First, so that an interrupted run is repeated. -->
                  <delete file="${sbe.stamp}" quiet="true"/>
                  <delete dir="${sbe.output}" quiet="true"/>
                  <mkdir dir="${sbe.output}"/>
                  <apply executable="${java.home}/bin/java" parallel="true" resultproperty="sbe.result" errorproperty="sbe.errors">
                    <arg line="${jvm.flags}"/>
                    <arg value="-Dsbe.output.dir=${sbe.output}"/>
                    <arg value="-Dsbe.target.language=Java"/>
                    <arg value="-Dsbe.java.generate.interfaces=false"/>
                    <arg value="-Dsbe.generate.ir=false"/>
                    <arg value="-Dsbe.xinclude.aware=true"/>
                    <arg value="-Dsbe.validation.stop.on.error=true"/>
                    <arg value="-Dsbe.validation.warnings.fatal=true"/>
                    <arg value="-cp"/>
                    <arg pathref="maven.plugin.classpath"/>
                    <arg value="uk.co.real_logic.sbe.SbeTool"/>
                    <fileset dir="${sbe.source}" includes="*.xml"/>
                  </apply>
                  <fail message="A schema in ${sbe.source} is refused: ${sbe.errors}">
                    <condition>
                      <not>
                        <equals arg1="${sbe.result}" arg2="0"/>
                      </not>
                    </condition>
                  </fail>
                  <touch file="${sbe.stamp}" verbose="false"/>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency>
            <groupId>uk.co.real-logic</groupId>
            <artifactId>sbe-tool</artifactId>
            <version>${sbe.version}</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>flyweights</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${sbe.output}</source>
              </sources>
            </configuration>
          </execution>
          <execution>
            <id>test-helpers</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.home}/core/consensus/src/test/shared</source>
                <source>${project.home}/core/base/src/test/shared</source>
                <source>${fixtures}/disk</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
