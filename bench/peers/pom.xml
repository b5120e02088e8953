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

  <artifactId>balsa-peers</artifactId>
  <packaging>pom</packaging>
  <name>Balsa Peers</name>
  <description>Adapters for other replicated systems, which are compared with Balsa. Each has its own module, because their dependencies conflict.</description>

  <modules>
    <module>aeron</module>
    <module>etcd</module>
    <module>ignite</module>
    <module>jraft</module>
    <module>postgres</module>
    <module>ranges</module>
    <module>ratis</module>
    <module>rocksdb</module>
  </modules>

  <properties>
    <project.home>${project.basedir}/../../..</project.home>
    <aeron.version>1.51.0</aeron.version>
    <ignite.version>3.1.0</ignite.version>
    <jetcd.version>0.8.7</jetcd.version>
    <jraft.version>1.4.1</jraft.version>
    <postgresql.version>42.7.15</postgresql.version>
    <ratis.version>3.3.0</ratis.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-bench</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- All adapters share one test, which runs in each module. -->
    <testSourceDirectory>${project.basedir}/../src/test/java</testSourceDirectory>
    <pluginManagement>
      <plugins>
        <!-- Writes target/classpath.txt, with which `scripts/bench peers` starts the system. Its age shows when the module was built. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <executions>
            <execution>
              <id>classpath</id>
              <phase>process-classes</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <pathconvert property="runtime.classpath" refid="maven.runtime.classpath"/>
                  <echo file="${project.build.directory}/classpath.txt" message="${runtime.classpath}"/>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- Compiles the adapters and their test, but starts no system. -->
    <profile>
      <id>idle-peers</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
