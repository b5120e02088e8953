package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.KvStateMachine;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultClusterIdTest {
    private static final String TWO = "members=1=10.0.0.1:7400:7401,2=10.0.0.2:7400:7401";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"node", "ranges"})
    void shouldShipNoId(final String name) {
        final Properties packaged = ServerOptions.read(Path.of("../dist/src/conf/" + name + ".properties"));

        assertThat(packaged).doesNotContainKeys("cluster.id", "network.trusted");
        assertThat(idOf("members=" + packaged.getProperty("members"), "network.trusted=0"))
                .isPositive();
    }

    /** The number is frozen: a member that has lost its disk must find it again with any later release. */
    @Test
    void shouldGiveAllMembersTheSameId() {
        final long id = idOf(TWO);

        assertThat(id).isEqualTo(174_477_285_735_728L);
        assertThat(idOf("members=2=10.0.0.2:7400:7401, 1=10.0.0.1:7400:7401", "node.id=2"))
                .isEqualTo(id);
        assertThat(idOf(TWO, "node.id=3", "advertise=10.0.0.3:7400:7401")).isEqualTo(id);
        assertThat(idOf(TWO, "advertise=10.0.0.9")).isEqualTo(id);
        assertThat(idOf(TWO + ",3=three:7400:7401", "first.members=1,2")).isEqualTo(id);
        assertThat(idOf("members=1=[fd00::1]:7400:7401")).isEqualTo(idOf("members=1=[FD00:0::01]:7400:7401"));
    }

    @Test
    void shouldGiveAnotherIdWhenAnyAddressDiffers() {
        assertThat(idOf("members=1=10.0.0.1:7400:7401,2=10.0.0.8:7400:7401")).isNotEqualTo(idOf(TWO));
        assertThat(idOf("members=1=10.0.0.1:7400:7401,2=10.0.0.2:7410:7411")).isNotEqualTo(idOf(TWO));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "members=1=10.0.0.1:7400:7401,2=node2:7400:7401",
                "members=1=0.0.0.0:7400:7401",
                "members=1=127.0.0.1:7400:7401 advertise=10.0.0.1",
                "members=1=localhost:7400:7401 bind=0.0.0.0",
                "members=1=10.0.0.1:7400:7401 first.members=1,2"
            })
    void shouldDemandAnIdWhenOtherInstallationsMayHaveTheSameMembers(final String settings) {
        assertThatThrownBy(() -> idOf(settings.split(" "))).hasMessageContaining("setting missing: cluster.id");
        assertThat(idOf((settings + " cluster.id=9").split(" "))).isEqualTo(9);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheIdOfItsDirectoryWhenTheMembersAreEdited(final boolean isHost) {
        final NodeConfig first = configOf("members=1=127.0.0.1:" + Ports.free() + ":" + Ports.free());
        if (isHost) {
            RaftHost.launch(first, group -> new KvStateMachine()).close();
        } else {
            try (RaftNode node = RaftNode.launch(first, new KvStateMachine())) {
                Spin.until(() -> node.status().commitIndex() > 0);
            }
        }

        assertThat(idOf("members=1=10.0.0.1:7400:7401,2=node2:7400:7401")).isEqualTo(first.clusterId());
    }

    private long idOf(final String... lines) {
        return configOf(lines).clusterId();
    }

    private NodeConfig configOf(final String... lines) {
        final Properties settings = new Properties();
        settings.setProperty("node.id", "1");
        settings.setProperty("data.dir", NodeConfig.settingOf(folder));
        settings.setProperty("network.trusted", "1");
        for (final String line : lines) {
            final String[] parts = line.split("=", 2);
            settings.setProperty(parts[0], parts[1]);
        }
        return ServerOptions.configOf(settings, NodeConfig::fromProperties);
    }
}
