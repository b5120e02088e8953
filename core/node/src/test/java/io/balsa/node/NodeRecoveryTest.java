package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryType;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.log.directory.NodeStorage;
import io.balsa.node.host.HostFiles;
import io.balsa.node.host.PartSettings;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeRecoveryTest {
    private static final int ENTRIES = 5;
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);

    private final SimDisk disk = new SimDisk();
    private final SteppedEnvironment environment =
            new SteppedEnvironment(disk, SystemNanoClock.INSTANCE, () -> 1, SelectorProvider.provider());
    private final NodeConfig config = config(settings -> settings);

    /**
     * A node that has applied a membership knows which entries were committed. After a repair, or in a copy that was made while the node
     * ran, the log may contain other entries at these indexes (paper, 5.3). The node must not apply them. The first release did not store a
     * term.
     */
    @Thorough
    @ParameterizedTest
    @CsvSource({"0, 4, 1, 4", "0, 4, 2, 0", "0, 9, 1, 0", "9, 4, 1, 0", "0, 4, 0, 4", "0, 9, 0, 5", "9, 9, 0, 0"})
    void shouldUseTheCommitIndexOnlyIfTheLogContainsTheEntry(
            final long lostIndex, final long notedIndex, final long notedTerm, final long committedIndex) {
        try (NodeStorage storage = HostFiles.openNode(environment, config, () -> {})) {
            final NodeRecovery first = NodeRecovery.open(disk, PartSettings.replicaConfig(config), storage);
            for (int index = 1; index <= ENTRIES; index++) {
                storage.files().append(index, 1, EntryType.NO_OP, EMPTY, 0, 0);
            }
            storage.files().force();
            first.state().writeMembership(notedIndex, notedTerm);
            if (lostIndex > 0) {
                first.state().writeLoss(lostIndex);
            }
        }

        try (NodeStorage storage = HostFiles.openNode(environment, config, () -> {})) {
            final NodeRecovery recovery = NodeRecovery.open(disk, PartSettings.replicaConfig(config), storage);
            assertThat(recovery.recoveredState().commitIndex()).isEqualTo(committedIndex);
        }
    }

    /**
     * The node stopped before its log was replaced, and the old log uses the space for an empty one. The log may continue after the
     * snapshot.
     */
    @ParameterizedTest
    @ValueSource(longs = {1_000, 400, 150})
    void shouldInstallAReceivedSnapshotWhenTheDiskIsFull(final long snapshotIndex) throws IOException {
        final NodeConfig small = config(config -> config.set(NodeSetting.SEGMENT_BYTES, 128 << 10));
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[1_000]);
        try (NodeStorage storage = HostFiles.openNode(environment, small, () -> {})) {
            final NodeRecovery first = NodeRecovery.open(disk, PartSettings.replicaConfig(small), storage);
            for (int index = 1; index <= 400; index++) {
                storage.files().append(index, 1, EntryType.COMMAND, payload, 0, payload.capacity());
            }
            storage.files().force();
            try (SnapshotWriter writer = SnapshotWriter.create(
                    first.snapshots(), first.snapshots().nextHead(snapshotIndex, 2, Membership.ofVoters(1)))) {
                writer.publish();
            }
        }
        disk.leaveRoom(0);

        try (NodeStorage storage = HostFiles.openNode(environment, small, () -> {})) {
            final NodeRecovery recovery = NodeRecovery.open(disk, PartSettings.replicaConfig(small), storage);
            assertThat(recovery.log().lastIndex()).isEqualTo(snapshotIndex);
            assertThat(recovery.recoveredState().commitIndex()).isEqualTo(snapshotIndex);
        }
    }

    @Slow
    @Test
    void shouldRememberItsVote() {
        try (NodeStorage storage = HostFiles.openNode(environment, config, () -> {})) {
            NodeRecovery.open(disk, PartSettings.replicaConfig(config), storage)
                    .state()
                    .store(5, 2);
            storage.sync().request(1);
            storage.sync().doWork();
        }

        try (NodeStorage storage = HostFiles.openNode(environment, config, () -> {})) {
            assertThat(NodeRecovery.open(disk, PartSettings.replicaConfig(config), storage)
                            .recoveredState())
                    .extracting(RecoveredState::term, RecoveredState::votedFor)
                    .containsExactly(5L, 2);
        }
    }

    private static NodeConfig config(final UnaryOperator<NodeConfig.Builder> settings) {
        return settings.apply(NodeConfig.builder()
                        .clusterId(7)
                        .nodeId(1)
                        .dataDirectory(Path.of("/data"))
                        .members(LocalCluster.membersOnFreePorts(1)))
                .build();
    }
}
