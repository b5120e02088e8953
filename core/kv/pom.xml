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

  <artifactId>balsa-kv</artifactId>
  <name>Balsa Key-Value Store</name>
  <description>The key-value store, with its client and its command line.</description>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-tools</artifactId>
    </dependency>
    <!-- Only the command line uses these. balsa.jar contains them. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-helpers</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.home}/core/consensus/src/test/shared</source>
                <source>${project.home}/core/base/src/test/shared</source>
                <source>${project.home}/core/log/src/test/shared</source>
                <source>${project.home}/core/transport/src/test/shared</source>
                <source>${project.home}/core/statemachine/src/test/shared</source>
                <source>${project.home}/core/node/src/test/shared</source>
                <source>${project.home}/core/tools/src/test/shared</source>
                <source>${project.home}/core/kv/src/test/shared</source>
                <source>${fixtures}/disk</source>
                <source>${fixtures}/log</source>
                <source>${fixtures}/client</source>
                <source>${fixtures}/apply</source>
                <source>${fixtures}/node</source>
                <source>${fixtures}/tools</source>
                <source>${fixtures}/kv</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
