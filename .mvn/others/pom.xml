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

  <artifactId>balsa-others</artifactId>
  <packaging>pom</packaging>
  <name>Balsa Module List</name>
  <description>The modules that the performance suite does not need.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <checkstyle.skip>true</checkstyle.skip>
  </properties>

  <!-- A profile cannot remove modules. But it turns off the default profile of its POM, so this POM must have no further profiles. -->
  <profiles>
    <profile>
      <id>all</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <module>../../etcd</module>
        <module>../../simulator</module>
        <module>../../testkit</module>
        <module>../../rocksdb</module>
        <module>../../ranges</module>
        <module>../../examples</module>
        <module>../../protobuf</module>
        <module>../../codecs</module>
        <module>../../micrometer</module>
        <module>../../dist</module>
      </modules>
    </profile>
    <profile>
      <id>bench</id>
    </profile>
  </profiles>
</project>
