<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.balsa</groupId>
    <artifactId>balsa</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>balsa-dist</artifactId>
  <packaging>pom</packaging>
  <name>Balsa Package</name>
  <description>The package for operators: target/balsa-VERSION.tar.gz runs a cluster, its tools and the benchmarks with a Java runtime only.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-bench</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-etcd</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-ranges</artifactId>
    </dependency>
    <!-- The licence of JMH requires its source code beside it. The sources of jopt-simple contain its licence, which its jar lacks. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
      <classifier>sources</classifier>
    </dependency>
    <dependency>
      <groupId>net.sf.jopt-simple</groupId>
      <artifactId>jopt-simple</artifactId>
      <version>5.0.4</version>
      <classifier>sources</classifier>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The package has no source code and no results. In its pages, links to such files become plain paths. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>pages</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/pages"/>
                <copy todir="${project.build.directory}/pages">
                  <fileset dir="${project.basedir}/.." includes="README.md,docs/**"/>
                </copy>
                <replaceregexp match="\[([^\[\]]+)\]\((?!https?:|docs/)([^)#]+)[^)]*\)" replace="\1 (`\2` in the source)" flags="g" encoding="UTF-8">
                  <fileset dir="${project.build.directory}/pages" includes="README.md"/>
                </replaceregexp>
                <replaceregexp match="\[([^\[\]]+)\]\(\.\./(?!README)([^)#]+)[^)]*\)" replace="\1 (`\2` in the source)" flags="g" encoding="UTF-8">
                  <fileset dir="${project.build.directory}/pages" includes="docs/*.md"/>
                </replaceregexp>
                <replaceregexp match="\[([^\[\]]+)\]\(\.\./\.\./(?!README)([^)#]+)[^)]*\)" replace="\1 (`\2` in the source)" flags="g" encoding="UTF-8">
                  <fileset dir="${project.build.directory}/pages" includes="docs/*/*.md"/>
                </replaceregexp>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>package</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/package.xml</descriptor>
              </descriptors>
              <finalName>balsa-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
