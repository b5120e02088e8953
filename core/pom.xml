<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.balsa</groupId>
    <artifactId>balsa</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>balsa-core</artifactId>
  <name>Balsa Core</name>
  <description>The whole library in one jar: log, transport, state machine, nodes and hosts, a key-value store, and the command line.</description>

  <properties>
    <library.sources>${project.basedir}/src/main/java${path.separator}${project.basedir}/consensus/src/main/java${path.separator}${project.basedir}/base/target/generated-sources/sbe${path.separator}${project.basedir}/base/src/main/java${path.separator}${project.basedir}/log/src/main/java${path.separator}${project.basedir}/transport/src/main/java${path.separator}${project.basedir}/statemachine/src/main/java${path.separator}${project.basedir}/node/src/main/java${path.separator}${project.basedir}/tools/src/main/java${path.separator}${project.basedir}/kv/src/main/java</library.sources>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-consensus</artifactId>
    </dependency>
    <!-- The classes of these parts are copied into this jar. So its users get one jar, and one module on the module path. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-base</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-log</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-transport</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-statemachine</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-node</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-tools</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-kv</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- Only the command line uses this. balsa.jar contains it. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- The same, for its JSON output. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-rig</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-fixtures</artifactId>
      <scope>test</scope>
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
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- ArchUnit logs through SLF4J, which complains aloud when nobody listens. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The copies keep their times, so that no other module is compiled again. All are overwritten, because Ant's comparison of
               times warns of each class that is less than a second old. -->
          <execution>
            <id>parts</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <fileset id="uncompiled" dir="${project.basedir}" includes="*/src/main/java/**/*.java"
                         excludes="consensus/**,simulator/**,testkit/**,**/package-info.java">
                  <date datetime="${maven.build.timestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX" when="before" granularity="0"/>
                  <depend targetdir="${project.basedir}">
                    <regexpmapper from="^([^/]*)/src/main/java/(.*)[.]java$" to="\1/target/classes/\2.class" handledirsep="true"/>
                  </depend>
                </fileset>
                <fail message="A module below core has sources that are not compiled; add -am, as in: mvn -pl core -am package">
                  <condition>
                    <resourcecount refid="uncompiled" when="greater" count="0"/>
                  </condition>
                </fail>
                <!-- The compiler would delete the classes on this list, although they may have moved to a part since. -->
                <delete file="${project.build.directory}/maven-status/maven-compiler-plugin/compile/default-compile/createdFiles.lst" quiet="true"/>
                <sync todir="${project.build.outputDirectory}/io" overwrite="true">
                  <fileset dir="${project.basedir}/base/target/classes/io"/>
                  <fileset dir="${project.basedir}/log/target/classes/io"/>
                  <fileset dir="${project.basedir}/transport/target/classes/io"/>
                  <fileset dir="${project.basedir}/statemachine/target/classes/io"/>
                  <fileset dir="${project.basedir}/node/target/classes/io"/>
                  <fileset dir="${project.basedir}/tools/target/classes/io"/>
                  <fileset dir="${project.basedir}/kv/target/classes/io"/>
                  <preserveintarget>
                    <or>
                      <filename name="balsa/package-info.class"/>
                      <present targetdir="${project.basedir}/src/fixtures/java/io">
                        <regexpmapper from="^([^$]*)([$].*)?[.]class$" to="\1.java"/>
                      </present>
                    </or>
                  </preserveintarget>
                </sync>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <!-- These fixtures need the internals of consensus, so no jar that is built earlier can hold them. -->
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>consensus/src/fixtures/java</source>
                <source>consensus/src/test/shared</source>
                <source>base/src/test/shared</source>
                <source>log/src/test/shared</source>
                <source>transport/src/test/shared</source>
                <source>statemachine/src/test/shared</source>
                <source>node/src/test/shared</source>
                <source>tools/src/test/shared</source>
                <source>kv/src/test/shared</source>
              </sources>
            </configuration>
          </execution>
          <!-- The fixtures of the simulator are in this jar, because two jars on the module path cannot share a package. -->
          <execution>
            <id>more-sources</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
          <!-- After the compiler has run, for the jar of sources. -->
          <execution>
            <id>sources-of-parts</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>base/target/generated-sources/sbe</source>
                <source>base/src/main/java</source>
                <source>log/src/main/java</source>
                <source>transport/src/main/java</source>
                <source>statemachine/src/main/java</source>
                <source>node/src/main/java</source>
                <source>tools/src/main/java</source>
                <source>kv/src/main/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!--
        The module descriptor is compiled apart, into META-INF/versions. So the tests, the simulator and the editors of contributors work on the
        class path. ModuleTest checks that the descriptor fits the code.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <useModulePath>false</useModulePath>
            </configuration>
          </execution>
          <execution>
            <id>module-descriptor</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/main/module</compileSourceRoot>
              </compileSourceRoots>
              <multiReleaseOutput>true</multiReleaseOutput>
              <!-- The release names the folder of the descriptor. A project that compiles for an older release would not find it. -->
              <release>17</release>
              <!-- Otherwise its own output counts as a changed dependency, and every build compiles all other modules again. -->
              <useIncrementalCompilation>false</useIncrementalCompilation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Multi-Release>true</Multi-Release>
              <Implementation-Version>${project.version}</Implementation-Version>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!--
        The classes that applications use. The rest of the library is not documented for them. If the page of a package describes its
        internals, src/main/javadoc has another page for applications.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <overview>${project.basedir}/src/main/javadoc/overview.html</overview>
          <!-- The pages "Use" would also list @hidden classes. -->
          <use>false</use>
          <!-- The parts have no pages of their own. -->
          <detectOfflineLinks>false</detectOfflineLinks>
          <!-- With the classes of balsa-consensus, so that links to them work wherever these pages are. -->
          <sourcepath>${library.sources}</sourcepath>
          <additionalOptions>
            <additionalOption>--source-path '${project.basedir}/src/main/javadoc${path.separator}${library.sources}'</additionalOption>
          </additionalOptions>
          <sourceFileIncludes>
            <include>io/balsa/backup/ArchiveBackup.java</include>
            <include>io/balsa/backup/GroupBackups.java</include>
            <include>io/balsa/backup/OfflineBackup.java</include>
            <include>io/balsa/backup/PartialBackupException.java</include>
            <include>io/balsa/backup/ReplayedState.java</include>
            <include>io/balsa/client/BalsaClient.java</include>
            <include>io/balsa/client/ClientConfig.java</include>
            <include>io/balsa/client/ClientException.java</include>
            <include>io/balsa/client/ClusterChange.java</include>
            <include>io/balsa/client/CommandTooLargeException.java</include>
            <include>io/balsa/client/ConnectionRefusedException.java</include>
            <include>io/balsa/client/EventHandler.java</include>
            <include>io/balsa/client/FreePorts.java</include>
            <include>io/balsa/client/GroupClient.java</include>
            <include>io/balsa/client/HostAdmin.java</include>
            <include>io/balsa/client/HostStatus.java</include>
            <include>io/balsa/client/PlacementReport.java</include>
            <include>io/balsa/client/HostSurvey.java</include>
            <include>io/balsa/client/Impairment.java</include>
            <include>io/balsa/client/IndeterminateOutcomeException.java</include>
            <include>io/balsa/client/LeaderDiskFullException.java</include>
            <include>io/balsa/client/NoLeaderException.java</include>
            <include>io/balsa/client/PipelinedClient.java</include>
            <include>io/balsa/client/ReadMode.java</include>
            <include>io/balsa/client/ReplicaReport.java</include>
            <include>io/balsa/client/ReplyHandler.java</include>
            <include>io/balsa/client/RequestRejectedException.java</include>
            <include>io/balsa/client/ResponseLostException.java</include>
            <include>io/balsa/client/ResponseStatus.java</include>
            <include>io/balsa/client/SnapshotPiece.java</include>
            <include>io/balsa/client/SnapshotPromise.java</include>
            <include>io/balsa/client/SnapshotRequest.java</include>
            <include>io/balsa/client/StateDifference.java</include>
            <include>io/balsa/client/StateTooOldException.java</include>
            <include>io/balsa/client/StatusProbe.java</include>
            <include>io/balsa/client/StatusReport.java</include>
            <include>io/balsa/client/UnknownGroupException.java</include>
            <include>io/balsa/codec/sbe/client/ClusterOperation.java</include>
            <include>io/balsa/codec/sbe/client/NodeRole.java</include>
            <include>io/balsa/codec/sbe/client/SyncMode.java</include>
            <include>io/balsa/consensus/*.java</include>
            <include>io/balsa/consensus/membership/*.java</include>
            <include>io/balsa/consensus/raw/*.java</include>
            <include>io/balsa/disk/FileDisk.java</include>
            <include>io/balsa/disk/StorageException.java</include>
            <include>io/balsa/kv/KvChange.java</include>
            <include>io/balsa/kv/KvClient.java</include>
            <include>io/balsa/kv/KvCompare.java</include>
            <include>io/balsa/kv/KvDelete.java</include>
            <include>io/balsa/kv/KvEntry.java</include>
            <include>io/balsa/kv/KvException.java</include>
            <include>io/balsa/kv/KvGateways.java</include>
            <include>io/balsa/kv/KvLease.java</include>
            <include>io/balsa/kv/KvLock.java</include>
            <include>io/balsa/kv/KvOperation.java</include>
            <include>io/balsa/kv/KvPage.java</include>
            <include>io/balsa/kv/KvPassword.java</include>
            <include>io/balsa/kv/KvPut.java</include>
            <include>io/balsa/kv/KvRange.java</include>
            <include>io/balsa/kv/KvRead.java</include>
            <include>io/balsa/kv/KvRecord.java</include>
            <include>io/balsa/kv/KvRecords.java</include>
            <include>io/balsa/kv/KvRenewal.java</include>
            <include>io/balsa/kv/KvResult.java</include>
            <include>io/balsa/kv/KvRights.java</include>
            <include>io/balsa/kv/KvServer.java</include>
            <include>io/balsa/kv/KvSort.java</include>
            <include>io/balsa/kv/KvState.java</include>
            <include>io/balsa/kv/KvStateMachine.java</include>
            <include>io/balsa/kv/KvStatus.java</include>
            <include>io/balsa/kv/KvTxn.java</include>
            <include>io/balsa/kv/KvTxnResult.java</include>
            <include>io/balsa/kv/KvLogin.java</include>
            <include>io/balsa/kv/KvUsers.java</include>
            <include>io/balsa/kv/KvWatch.java</include>
            <include>io/balsa/kv/KvWatcher.java</include>
            <include>io/balsa/kv/KvWrite.java</include>
            <include>io/balsa/kv/history/HistoryLimits.java</include>
            <include>io/balsa/log/LogUsage.java</include>
            <include>io/balsa/log/SyncPolicy.java</include>
            <include>io/balsa/monitoring/Metric.java</include>
            <include>io/balsa/monitoring/TimeDistribution.java</include>
            <include>io/balsa/monitoring/TimeHistogram.java</include>
            <include>io/balsa/node/ChangeException.java</include>
            <include>io/balsa/node/CommandStage.java</include>
            <include>io/balsa/node/FatalErrorPolicy.java</include>
            <include>io/balsa/node/GroupListener.java</include>
            <include>io/balsa/node/LeadershipListener.java</include>
            <include>io/balsa/node/Member.java</include>
            <include>io/balsa/node/NodeConfig.java</include>
            <include>io/balsa/node/NodeRestore.java</include>
            <include>io/balsa/node/NodeSetting.java</include>
            <include>io/balsa/node/NodeStatus.java</include>
            <include>io/balsa/node/RaftGroup.java</include>
            <include>io/balsa/node/RaftHost.java</include>
            <include>io/balsa/node/RaftNode.java</include>
            <include>io/balsa/node/SettingsFile.java</include>
            <include>io/balsa/node/ThreadingMode.java</include>
            <include>io/balsa/snapshot/SnapshotFile.java</include>
            <include>io/balsa/snapshot/SnapshotSink.java</include>
            <include>io/balsa/snapshot/SnapshotSource.java</include>
            <include>io/balsa/statemachine/ApplyException.java</include>
            <include>io/balsa/statemachine/CommandRejectedException.java</include>
            <include>io/balsa/statemachine/CommittedCommand.java</include>
            <include>io/balsa/statemachine/DiskStateMachine.java</include>
            <include>io/balsa/statemachine/Events.java</include>
            <include>io/balsa/statemachine/NoRoomException.java</include>
            <include>io/balsa/statemachine/ResponseWriter.java</include>
            <include>io/balsa/statemachine/SessionEnd.java</include>
            <include>io/balsa/statemachine/SessionStateMachine.java</include>
            <include>io/balsa/statemachine/StateHash.java</include>
            <include>io/balsa/statemachine/StateMachine.java</include>
            <include>io/balsa/statemachine/StateMemory.java</include>
            <include>io/balsa/statemachine/StateSnapshot.java</include>
            <include>io/balsa/statemachine/Subscribers.java</include>
            <include>io/balsa/statemachine/TimedStateMachine.java</include>
            <include>io/balsa/statemachine/Timers.java</include>
            <include>io/balsa/statemachine/UnknownVersionException.java</include>
            <include>io/balsa/tls/TlsConfig.java</include>
            <include>io/balsa/tls/TlsMode.java</include>
            <include>io/balsa/typed/*.java</include>
          </sourceFileIncludes>
          <sourceFileExcludes>
            <exclude>io/balsa/typed/RoundTrip.java</exclude>
          </sourceFileExcludes>
        </configuration>
      </plugin>

      <!-- For the editors of those who use the library: documentation and names of parameters. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <phase>package</phase>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- target/balsa.jar: the library and all it needs in one file, from which the scripts start a JVM without Maven. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>balsa-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/balsa.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/versions/*/OSGI-INF/**</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.balsa.kv.ClusterCommand</mainClass>
                  <manifestEntries>
                    <Add-Opens>java.base/jdk.internal.misc</Add-Opens>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Multi-Release>true</Multi-Release>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The check of the root POM for a misspelt test, but a test of any part counts. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>named-tests</id>
                <configuration>
                  <name>requiresTest</name>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>named-tests</id>
                <phase>test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <fail message="No tests were executed: test=${test}; check the name, and add -am for a test of a part">
                      <condition>
                        <and>
                          <istrue value="${requiresTest}"/>
                          <resourcecount count="0">
                            <fileset dir="${project.basedir}" includes="target/surefire-reports/*.xml,*/target/surefire-reports/*.xml">
                              <date datetime="${maven.build.timestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX" when="after" granularity="0"/>
                            </fileset>
                          </resourcecount>
                        </and>
                      </condition>
                    </fail>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
