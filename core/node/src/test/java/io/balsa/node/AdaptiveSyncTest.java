package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.consensus.Role;
import io.balsa.disk.DiskFile;
import io.balsa.disk.WatchedDisk;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thoroughness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with real threads. Only the test moves its clock, so the speed of the disk does not matter. */
@Slow
class AdaptiveSyncTest {
    private static final long MILLI_NS = 1_000_000;
    private static final String MAIN = "balsa-1";
    private static final String SYNC = "balsa-sync-1";
    private static final byte[] REQUEST = {1};

    private final AtomicLong nowNs = new AtomicLong(MILLI_NS);
    private final Semaphore disk = new Semaphore(0);
    private final AtomicInteger fatalErrors = new AtomicInteger();
    private RaftNode node;
    private BalsaClient client;
    private BalsaClient reader;
    private volatile String syncedBy = "";
    private volatile String queriedBy = "";
    private volatile boolean stalls;
    private volatile boolean syncFails;
    private volatile boolean cycleFails;
    private volatile long syncNs;

    @BeforeEach
    void start(@TempDir final Path directory) {
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .threadingMode(ThreadingMode.SHARED_ADAPTIVE_SYNC)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 0)
                .build();
        node = RaftNode.launch(
                new MachineEnvironment(WatchedDisk.ofForces(this::onDisk), this::readClock),
                config,
                new Machine(),
                (nodeId, reason) -> fatalErrors.incrementAndGet());
        Spin.until(() -> nowNs.addAndGet(MILLI_NS) > 0
                && node.status().role() == Role.LEADER
                && node.status().commitIndex() > 0);
        client = BalsaClient.of(node);
        reader = BalsaClient.of(node);
        writeUntil(() -> syncedBy.equals(MAIN));
    }

    @AfterEach
    void stop() {
        stalls = false;
        disk.release();
        client.close();
        reader.close();
        node.close();
    }

    @Test
    void shouldAnswerQueriesButNoCommandWhileAnInlineSyncStalls() {
        for (int round = 0; round < Thoroughness.cases(3, 100); round++) {
            final CompletableFuture<?> stalled = stall();
            final CompletableFuture<?> later = client.commandAsync(REQUEST);
            assertThat(queriedBy).isEqualTo(SYNC);
            assertThat(stalled).isNotDone();

            disk.release();

            Spin.join(CompletableFuture.allOf(stalled, later));
        }
    }

    @Test
    void shouldStepDownWhenAnInlineSyncStallsForTooLong() {
        assertThat(stall()).isNotDone();

        nowNs.addAndGet(NodeSetting.SYNC_STALL_MS.defaultValue() * MILLI_NS);

        Spin.until(() -> node.status().role() != Role.LEADER);
    }

    @Test
    void shouldStopWhenAStalledSyncFails() throws InterruptedException {
        assertThat(stall()).isNotDone();
        final long commitIndex = node.status().commitIndex();

        syncFails = true;
        disk.release();
        node.awaitStop();

        // The cycle or the thread that prepares segments may be the first to report the failure.
        assertThat(node.failure()).hasMessageContainingAll("log force failed: planted failure", "check the disk");
        assertThat(fatalErrors).hasValue(1);
        assertThat(node.status().commitIndex()).isEqualTo(commitIndex);
    }

    @Test
    void shouldStopBeforeTheSyncEndsWhenTheCycleFails() throws InterruptedException {
        assertThat(stall()).isNotDone();

        cycleFails = true;
        node.awaitStop();

        assertThat(node.failure()).hasMessage("planted failure");
        assertThat(fatalErrors).hasValue(1);
        assertThat(node.status().role()).isNotEqualTo(Role.LEADER);
    }

    @Test
    void shouldLeaveSlowSyncsToTheSyncThread() {
        syncNs = 3 * MILLI_NS / 2;
        assertNoInlineSyncs(() -> {});
    }

    @Test
    void shouldLeaveRareSyncsToTheSyncThread() {
        assertNoInlineSyncs(() -> nowNs.addAndGet(10 * MILLI_NS));
    }

    @Test
    void shouldLeaveSyncsToTheSyncThreadWhileClientsRead() {
        assertNoInlineSyncs(() -> reader.query(REQUEST));
    }

    @Test
    void shouldAllocateNoMemoryForInlineSyncs() throws Exception {
        // A round spans several of the periods in which the node judges its load.
        final long least = Allocation.leastBytesPerRound(Allocation.ofCommitThreads(), () -> {
            for (int i = 0; i < 50; i++) {
                writeUntil(() -> syncedBy.equals(MAIN));
            }
        });

        assertThat(least).isZero();
    }

    private void assertNoInlineSyncs(final Runnable betweenWrites) {
        for (int i = 0; i < 60; i++) {
            betweenWrites.run();
            writeUntil(() -> true);
            if (i > 45) {
                assertThat(syncedBy).isEqualTo(SYNC);
            }
        }
    }

    private void writeUntil(final BooleanSupplier isDone) {
        Spin.until(() -> {
            nowNs.addAndGet(MILLI_NS);
            client.command(REQUEST);
            return isDone.getAsBoolean();
        });
    }

    /** Writes until the main thread is stuck in a sync, and then waits for a query. Returns the command of that sync. */
    private CompletableFuture<?> stall() {
        stalls = true;
        while (true) {
            nowNs.addAndGet(MILLI_NS);
            final CompletableFuture<?> command = client.commandAsync(REQUEST);
            Spin.until(() -> command.isDone() || !stalls);
            if (!stalls) {
                nowNs.addAndGet(3 * MILLI_NS);
                reader.query(REQUEST);
                return command;
            }
            Spin.join(command);
        }
    }

    private long readClock() {
        if (cycleFails && Thread.currentThread().getName().equals(SYNC)) {
            cycleFails = false;
            throw new IllegalStateException("planted failure");
        }
        return nowNs.get();
    }

    private void onDisk(final String operation, final DiskFile file) throws IOException {
        final String thread = Thread.currentThread().getName();
        if (!(thread.equals(MAIN) || thread.equals(SYNC))) {
            return;
        }
        syncedBy = thread;
        nowNs.addAndGet(syncNs);
        if (stalls && thread.equals(MAIN)) {
            stalls = false;
            disk.acquireUninterruptibly();
        }
        if (syncFails) {
            throw new IOException("planted failure: file=" + file.path());
        }
    }

    private final class Machine implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void close() {}

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            queriedBy = Thread.currentThread().getName();
        }
    }
}
