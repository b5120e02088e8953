package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.SessionOpenPayload;
import io.balsa.log.SyncPolicy;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No setting may change the stored data of replicas, or the answer to a repeated command. Each setting is changed on one node, which
 * then follows and leads. Then it is changed on all nodes. Each change is a restart.
 */
class SettingChangeTest {
    /** These limits are so small that the nodes often evict sessions, take snapshots and start new segments. */
    private static final Map<NodeSetting, Long> USUAL = Map.of(
            NodeSetting.SEGMENT_BYTES, 1L << 18,
            NodeSetting.APPEND_BUFFER_BYTES, 1L << 18,
            NodeSetting.INGRESS_RING_BYTES, 1L << 20,
            NodeSetting.EGRESS_RING_BYTES, 1L << 20,
            NodeSetting.READ_QUEUE_BYTES, 1L << 20,
            NodeSetting.MAX_SESSIONS, 6L,
            NodeSetting.SESSION_REPLY_BYTES, 1L << 17,
            NodeSetting.MAX_RESPONSE_BYTES, 1L << 15,
            NodeSetting.SNAPSHOT_ENTRIES, 30L,
            NodeSetting.LOG_TAIL_ENTRIES, 10L);

    private static final Path ARCHIVE = Path.of("/archive");

    /** A node refuses to start after a change of the setting {@code witness}, see {@link WitnessNodeTest}. */
    @Thorough
    @ParameterizedTest
    @EnumSource(value = NodeSetting.class, names = "WITNESS", mode = EnumSource.Mode.EXCLUDE)
    void shouldStoreAndAnswerTheSameWhenANumberIsChanged(final NodeSetting setting) {
        final List<Long> others = otherValues(setting);
        assertThat(others).as("values to change it to").isNotEmpty();

        changeAndCompare(
                config -> config.set(setting, others.get(0)),
                config -> config.set(setting, others.get(Math.min(1, others.size() - 1))));
    }

    @Test
    void shouldStoreAndAnswerTheSameWithoutWaitingForTheDisk() {
        changeAndCompare(config -> config.syncPolicy(SyncPolicy.NEVER), config -> config.syncPolicy(SyncPolicy.NEVER));
    }

    @Test
    void shouldStoreAndAnswerTheSameWithPreferredLeaders() {
        changeAndCompare(config -> config.preferredLeaders(2), config -> config.preferredLeaders(1, 3));
    }

    @Test
    void shouldStoreAndAnswerTheSameWithOtherAddresses() {
        changeAndCompare(
                config -> config.advertise("127.0.0.2").bind("127.0.0.2"),
                config -> config.advertise("127.0.0.3").bind("127.0.0.3"));
    }

    @Test
    void shouldStoreAndAnswerTheSameWithAnArchive() {
        changeAndCompare(config -> config.archiveDirectory(ARCHIVE), config -> config.archiveDirectory(ARCHIVE)
                .set(NodeSetting.ARCHIVE_BYTES, 1 << 20));
    }

    @Test
    void shouldStoreTheSameWhenAClusterStartsWithoutAMember() {
        try (SteppedCluster cluster = new SteppedCluster(config -> USUAL.forEach(config::set))) {
            cluster.stop(3);
            cluster.stop(2);
            cluster.start(2, config -> config.set(NodeSetting.MAX_RESPONSE_BYTES, 1 << 12));
            cluster.write();

            cluster.start(3, config -> config.set(NodeSetting.MAX_RESPONSE_BYTES, 1 << 13));
            cluster.assertAlike();
        }
    }

    /** The missing member could have the first release, which ignores the limit in the log. */
    @Test
    void shouldNotSetAFirstLimitWhenAMemberIsMissing() {
        try (SteppedCluster cluster = new SteppedCluster(config -> USUAL.forEach(config::set))) {
            assertThat(cluster.responseLimitIn(cluster.open())).isEqualTo(1 << 15);

            cluster.stop(3);
            assertThat(cluster.responseLimitIn(cluster.open())).isEqualTo(SessionOpenPayload.conditional(1 << 15));

            cluster.start(3, config -> {});
            cluster.assertAlike();
            assertThat(cluster.responseLimitIn(cluster.open())).isEqualTo(1 << 15);
        }
    }

    /**
     * The identity of a node cannot change, and its directory and the list of members only say where things are. Threads and encryption need
     * real processes: {@code ProcessRunTest} and {@code TlsClusterTest} change them. Each other setting has a test here.
     */
    @Test
    void shouldHaveATestForEachSetting() {
        final List<String> keys = new ArrayList<>(NodeConfig.keys());
        for (final NodeSetting setting : NodeSetting.values()) {
            keys.remove(setting.key());
        }

        assertThat(keys)
                .containsExactlyInAnyOrder(
                        "cluster.id",
                        "node.id",
                        "members",
                        "first.members",
                        "advertise",
                        "bind",
                        "data.dir",
                        "archive.dir",
                        "threading.mode",
                        "leader.preferred",
                        "sync.policy",
                        "tls.mode",
                        "tls.certificate",
                        "tls.key",
                        "tls.authorities");
    }

    private static void changeAndCompare(
            final Consumer<NodeConfig.Builder> onOne, final Consumer<NodeConfig.Builder> onAll) {
        try (SteppedCluster cluster = new SteppedCluster(config -> USUAL.forEach(config::set))) {
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.disk(nodeId).createDirectory(ARCHIVE);
            }
            cluster.write();
            cluster.assertAlike();
            final Map<String, String> answers = cluster.repeat();

            cluster.stop(2);
            cluster.start(2, onOne);
            assertThat(cluster.repeat()).isEqualTo(answers);
            cluster.write();
            cluster.lead(2);
            cluster.write();
            cluster.assertAlike();
            final Map<String, String> moreAnswers = cluster.repeat();

            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.stop(nodeId);
            }
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.start(nodeId, onAll);
            }
            assertThat(cluster.repeat()).isEqualTo(moreAnswers);
            cluster.write();
            cluster.assertAlike();
        }
    }

    /** Returns valid values near the default, so that a new setting needs no entry here. */
    private static List<Long> otherValues(final NodeSetting setting) {
        final long usual = USUAL.getOrDefault(setting, setting.defaultValue());
        return LongStream.of(2 * usual, usual / 2, usual + 1, usual - 1)
                .filter(value -> value != usual && canStartWith(setting, value))
                .boxed()
                .toList();
    }

    private static boolean canStartWith(final NodeSetting setting, final long value) {
        final NodeConfig.Builder config = NodeConfig.builder()
                .clusterId(42)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", 7001, 8001))
                .dataDirectory(Path.of("/"));
        try {
            USUAL.forEach(config::set);
            config.set(setting, value).build();
            return true;
        } catch (final IllegalArgumentException e) {
            return false;
        }
    }
}
