package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.apply.JournaledMachine;
import io.balsa.apply.TallyMachine;
import io.balsa.disk.FileDisk;
import io.balsa.disk.Folders;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real node whose state machine keeps its own state. */
@Slow
class DiskStateNodeTest {
    @TempDir
    private Path data;

    private final FileDisk disk = new FileDisk();
    private TallyMachine machine;

    @Test
    void shouldApplyNothingAgainAfterARestart() {
        fill(onDisk(), 20);

        try (RaftNode node = launch(onDisk(), 20)) {
            assertThat(node.appliedIndex()).isGreaterThan(30);
            assertThat(count(node)).isEqualTo(30);
            assertThat(machine.callCount()).as("only calls for sessions").isLessThanOrEqualTo(2);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void shouldMigrateFromMemoryAndRebuildALostFolder(final int snapshotEntries) throws IOException {
        fill(new TallyMachine(), snapshotEntries);
        fill(onDisk(), 0);
        fill(onDisk(), snapshotEntries);
        Folders.delete(disk, data.resolve("state"));

        try (RaftNode node = launch(onDisk(), 0)) {
            assertThat(count(node)).isEqualTo(90);
        }
    }

    @Thorough
    @Test
    void shouldRefuseToReturnToMemoryAfterACheckpoint() {
        fill(onDisk(), 20);

        assertThatThrownBy(() -> launch(new TallyMachine(), 20))
                .hasMessageContaining("only a DiskStateMachine can load it");
    }

    @Thorough
    @Test
    void shouldDeleteRecordsThatGrowFasterThanTheLog() throws IOException {
        final DiskStateMachine state = onDisk();
        try (RaftNode node = launch(state, 1_000_000)) {
            for (int i = 0; i < 70; i++) {
                await(node, node.submit(new byte[] {TallyMachine.LONGEST}));
            }
            awaitSnapshot(node);
            await(node, node.submit(new byte[1]));

            assertThat(state.readRecord(1)).isSameAs(state.readRecord(32));
        }
    }

    private void fill(final StateMachine state, final int snapshotEntries) {
        try (RaftNode node = launch(state, snapshotEntries)) {
            for (int i = 0; i < 30; i++) {
                await(node, node.submit(new byte[1]));
                if (i == 24 && snapshotEntries > 0) {
                    awaitSnapshot(node);
                }
            }
        }
    }

    private DiskStateMachine onDisk() {
        machine = new TallyMachine();
        return new JournaledMachine<>(machine, disk);
    }

    private RaftNode launch(final StateMachine state, final int snapshotEntries) {
        return RaftNode.launch(
                SmallNode.config()
                        .clusterId(7)
                        .nodeId(1)
                        .dataDirectory(data)
                        .members(LocalCluster.membersOnFreePorts(1))
                        .threadingMode(ThreadingMode.INVOKER)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, snapshotEntries)
                        .set(NodeSetting.SNAPSHOT_LOG_BYTES, 4 << 20)
                        .build(),
                state);
    }

    private static void awaitSnapshot(final RaftNode node) {
        Spin.until(() -> node.doWork() == 0 && node.status().snapshotIndex() > 0);
    }

    private static long count(final RaftNode node) {
        return ByteBuffer.wrap(await(node, node.query(new byte[1]))).getLong();
    }

    private static byte[] await(final RaftNode node, final CompletableFuture<byte[]> answer) {
        Spin.until(() -> node.doWork() == 0 && answer.isDone());
        return Spin.join(answer);
    }
}
