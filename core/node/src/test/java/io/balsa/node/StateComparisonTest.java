package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Folders;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clusters that compare their states every 10 entries. */
class StateComparisonTest {
    private static final Consumer<NodeConfig.Builder> UNCHANGED = config -> {};
    private static final int FIRST = 0;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 18)
            .set(NodeSetting.APPEND_BUFFER_BYTES, 1 << 18)
            .set(NodeSetting.SNAPSHOT_ENTRIES, 30)
            .set(NodeSetting.LOG_TAIL_ENTRIES, 10)
            .set(NodeSetting.STATE_COMPARE_ENTRIES, 10));

    @Test
    void shouldReportTheFirstRangeWhenAReplicaDiffers() {
        try (cluster) {
            restart(2, new FillingMachine(0, 35));
            cluster.lead(1);

            cluster.write();
            cluster.write();

            awaitDifferences(1, 2, 1);
            cluster.write();
            assertThat(log.linesWith("their states differ"))
                    .as("each node names each other one once")
                    .hasSize(4)
                    .anyMatch(line -> line.startsWith("node 1 and node 2 have applied the same entries")
                            && line.contains("last equal index=30, first different index=40;"));
        }
    }

    @Test
    void shouldCompareTheSavedStateOfTypedMachines() {
        try (cluster) {
            restart(1, new Label("right"));
            restart(2, new Label("wrong"));
            restart(3, new Label("right"));
            cluster.lead(1);

            cluster.write();

            awaitDifferences(1, 2, 1);
        }
    }

    @Test
    void shouldNotHashAStateThatWasLoadedFromALargeSnapshot() {
        final Consumer<NodeConfig.Builder> impatient = config -> config.set(NodeSetting.STATE_COMPARE_PAUSE_MS, 1);
        final String large = "x".repeat(100_001);
        try (cluster) {
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                restart(nodeId, new Label(large));
            }
            cluster.write();
            cluster.write();
            cluster.await(() -> comparedIndex(3) > 0 && cluster.node(3).status().snapshotIndex() > 0);

            cluster.stop(3);
            cluster.start(3, new Label(""), impatient);
            cluster.write();
            cluster.assertAlike();

            assertThat(comparedIndex(3)).isZero();
        }
    }

    @Test
    void shouldEndTheReportWhenTheReplicaIsReplaced() throws IOException {
        try (cluster) {
            restart(3, new FillingMachine(0, FIRST));
            cluster.lead(1);
            cluster.write();
            awaitDifferences(1, 1, 2);

            cluster.stop(3);
            Folders.delete(cluster.disk(3), Path.of("/node-3"));
            cluster.start(3, UNCHANGED);
            cluster.write();

            awaitDifferences(0, 0, 0);
            assertThat(log.linesWith("have the same state again")).isNotEmpty();
        }
    }

    /** A build with another version may compute another hash of the same state. */
    @Test
    void shouldNotCompareDifferentBuilds() {
        try (cluster) {
            restart(3, new FillingMachine(1, FIRST));
            cluster.write();
            cluster.write();
            assertNoDifference();

            restart(1, new FillingMachine(1, FIRST));
            restart(2, new FillingMachine(1, FIRST));
            cluster.write();

            cluster.await(() -> comparedIndex(1) > 0);
            assertNoDifference();
        }
    }

    @Thorough
    @Test
    void shouldReportNothingWhenNodesRestartAndLoadSnapshots() {
        try (cluster) {
            cluster.open();
            for (int round = 0; round < 4; round++) {
                final int nodeId = 1 + round % SteppedCluster.SIZE;
                cluster.stop(nodeId);
                cluster.write();
                cluster.write();
                cluster.start(nodeId, UNCHANGED);
                cluster.write();
                cluster.assertAlike();
            }

            assertNoDifference();
        }
    }

    private void assertNoDifference() {
        assertThat(log.linesWith("their states differ")).isEmpty();
    }

    private void awaitDifferences(final long... counts) {
        for (int i = 0; i < counts.length; i++) {
            final int nodeId = i + 1;
            final long expected = counts[i];
            cluster.await(() -> cluster.node(nodeId).replica().counters().differentStates() == expected);
        }
    }

    private long comparedIndex(final int nodeId) {
        return cluster.node(nodeId).replica().counters().comparedIndex();
    }

    private void restart(final int nodeId, final StateMachine machine) {
        cluster.stop(nodeId);
        cluster.start(nodeId, machine, UNCHANGED);
    }

    /** A typed service whose state is a text. Commands do not change it. */
    private static final class Label implements TypedStateMachine<byte[], String, String> {
        private String text;

        Label(final String text) {
            this.text = text;
        }

        @Override
        public Codecs<byte[], String, String> codecs() {
            return new Codecs<>(Codec.BYTES, Codec.STRING, Codec.STRING);
        }

        @Override
        public String apply(final byte[] command, final CommittedCommand entry) {
            return "";
        }

        @Override
        public String query(final String query) {
            return text;
        }

        @Override
        public byte[] save() {
            return Codec.STRING.encode(text);
        }

        @Override
        public void load(final byte[] state) {
            text = Codec.STRING.decode(state);
        }
    }
}
