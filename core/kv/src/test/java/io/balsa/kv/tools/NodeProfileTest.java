package io.balsa.kv.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.node.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProfileTest {
    @TempDir
    Path profiles;

    private Path folder;

    @BeforeEach
    void makeFolder() throws IOException {
        folder = Files.createDirectory(profiles.resolve("fast"));
    }

    @Test
    void shouldReadFlagsAndSettingsWhenAProfileExists() throws IOException {
        Files.writeString(folder.resolve("jvm.args"), "# memory\n-Xmx1g\n\n  -XX:+UseParallelGC  \n");
        Files.writeString(folder.resolve("node.properties"), "sync.policy = NEVER\ntick.ms = 20\n");

        final NodeProfile profile = NodeProfile.load(profiles, "fast");

        assertThat(profile.jvmArguments()).containsExactly("-Xmx1g", "-XX:+UseParallelGC");
        assertThat(profile.nodeProperties())
                .containsEntry("sync.policy", "NEVER")
                .containsEntry("tick.ms", "20");
    }

    @Test
    void shouldIncludeDefaultsWhenAllSettingsAreRequested() throws IOException {
        Files.writeString(folder.resolve("node.properties"), "segment.bytes = 8m\n");

        final Properties effective = NodeProfile.load(profiles, "fast").effectiveProperties();

        assertThat(effective)
                .containsEntry("segment.bytes", "8388608")
                .containsEntry("threading.mode", "SHARED_ADAPTIVE_SYNC")
                .containsEntry("idle.spin.us", "0")
                .doesNotContainKeys("node.id", "cluster.id", "members", "data.dir");
    }

    /** An older release rejects settings that it does not know, also with their defaults. */
    @Test
    void shouldWriteOnlyWhatTheProfileSaysIntoTheSettingsOfANode() throws IOException {
        Files.writeString(folder.resolve("node.properties"), "segment.bytes = 8m\n");
        final Path cluster = profiles.resolve("cluster");

        ClusterProcesses.create(cluster, 1, 20_000, NodeProfile.load(profiles, "fast"));

        assertThat(SettingsFile.read(cluster.resolve("node-1").resolve("node.properties")))
                .containsOnlyKeys("cluster.id", "node.id", "members", "first.members", "data.dir", "segment.bytes");
    }

    @Test
    void shouldKeepTheZoneOfEachNodeWhenTheClusterStartsAgain() throws IOException {
        final Path cluster = profiles.resolve("cluster");
        ClusterProcesses.create(cluster, 3, 20_000, NodeProfile.ofDefaults());
        Files.writeString(cluster.resolve("node-1/node.properties"), "zone=1\n");
        Files.writeString(cluster.resolve("node-2/node.properties"), "zone=2\n");

        ClusterProcesses.create(
                cluster, 3, 20_000, ClusterProcesses.find(cluster).orElseThrow().profile());

        assertThat(SettingsFile.read(cluster.resolve("node-2/node.properties"))).containsEntry("zone", "2");
        assertThat(SettingsFile.read(cluster.resolve("node-3/node.properties"))).doesNotContainKey("zone");
    }

    /** Comments that a user adds to these files are lost at the next start. */
    @Test
    void shouldSayInTheFilesOfANodeWhereCommentsBelong() {
        final Path cluster = profiles.resolve("cluster");

        final ClusterProcesses created = ClusterProcesses.create(cluster, 1, 20_000, NodeProfile.ofDefaults());

        assertThat(created.profile()).isEqualTo(NodeProfile.ofDefaults());
        for (final String file : List.of("node.properties", "jvm.args")) {
            assertThat(cluster.resolve("node-1").resolve(file))
                    .content()
                    .startsWith("# The cluster command writes this file at each start.")
                    .contains("cluster start --profile NAME");
        }
    }

    @Test
    void shouldNameTheRangeWhenASettingIsOutsideIt() throws IOException {
        Files.writeString(folder.resolve("node.properties"), "idle.spin.us = 1000001\n");

        final NodeProfile profile = NodeProfile.load(profiles, "fast");

        assertThatThrownBy(profile::effectiveProperties)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("idle.spin.us=1000001")
                .hasMessageContaining("use 0 to 1000000");
    }

    @Test
    void shouldUseTheDefaultsWhenFilesAreMissing() {
        final NodeProfile profile = NodeProfile.load(profiles, "fast");

        assertThat(profile.jvmArguments()).isEqualTo(NodeProfile.ofDefaults().jvmArguments());
        assertThat(profile.nodeProperties()).isEmpty();
    }

    @Test
    void shouldListTheProfilesWhenTheNameIsUnknown() {
        assertThatThrownBy(() -> NodeProfile.load(profiles, "slow"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unknown profile: name=slow")
                .hasMessageContaining("use one of [fast]");
        assertThatThrownBy(() -> NodeProfile.load(profiles, "../" + profiles.getFileName() + "/fast"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldRejectAFileWhenItHasAnUnknownKeyOrFlag() throws IOException {
        Files.writeString(folder.resolve("node.properties"), "tick.millis = 20\n");
        assertThatThrownBy(() -> NodeProfile.load(profiles, "fast"))
                .hasMessageContaining("unknown setting")
                .hasMessageContaining("key=tick.millis");

        Files.writeString(folder.resolve("node.properties"), "node.id = 2\n");
        assertThatThrownBy(() -> NodeProfile.load(profiles, "fast")).hasMessageContaining("key=node.id");

        Files.writeString(folder.resolve("node.properties"), "");
        for (final String line : List.of(
                "-Xmx1g -Xms1g", "-Dname=value # why", "-Xmx1g \\", "--add-opens java.base/java.nio=ALL-UNNAMED")) {
            Files.writeString(folder.resolve("jvm.args"), line);
            assertThatThrownBy(() -> NodeProfile.load(profiles, "fast"))
                    .hasMessageContaining("line=" + line + "; write one flag per line");
        }

        Files.writeString(folder.resolve("jvm.args"), "Xmx1g\n");
        assertThatThrownBy(() -> NodeProfile.load(profiles, "fast"))
                .hasMessageContaining("not a JVM flag")
                .hasMessageContaining("line=Xmx1g");
    }
}
