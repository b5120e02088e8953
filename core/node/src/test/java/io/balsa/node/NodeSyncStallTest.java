package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.WatchedDisk;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A leader with a blocked disk steps down, and a node with a working disk becomes leader. */
@Slow
class NodeSyncStallTest {
    private static final int NUMBERS = 2_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    private final AtomicInteger stalledNode = new AtomicInteger();
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile String stalledFile = ".log";

    @Thorough
    @Test
    void shouldStepDownWhenASyncTakesTooLong() {
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.SYNC_STALL_MS, 50),
                        nodeId -> WatchedDisk.of((operation, file) -> stall(nodeId, operation, file)));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS / 2, 16) >= 0 && client.endedCount() == NUMBERS / 2);
            final int leaderId = cluster.leaderId();
            stalledNode.set(leaderId);

            Spin.until(
                    () -> client.step(NUMBERS, 16) >= 0 && cluster.leaderId() != leaderId && cluster.leaderId() != 0);
            Spin.until(() -> client.step(NUMBERS, 16) >= 0 && client.endedCount() == NUMBERS);
            assertThat(client.failedCount()).isZero();

            released.countDown();
            Spin.until(() -> cluster.machine(leaderId).count() == NUMBERS);
        }
    }

    /** The duty cycle can only notice the stall if it does not wait for that sync itself. */
    @Thorough
    @Test
    void shouldKeepRunningWhileTheSyncOfAMarkStalls() {
        stalledFile = "membership";
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.SYNC_STALL_MS, 500),
                        nodeId -> WatchedDisk.of((operation, file) -> stall(nodeId, operation, file)));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS, 16) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            final NodeStatus status = cluster.node(leaderId).status();
            stalledNode.set(leaderId);

            final CompletableFuture<?> change = cluster.node(leaderId)
                    .changeMembership(MembershipChange.builder()
                            .addLearner(1 + leaderId % 3)
                            .build());

            Spin.until(() -> !events.linesWith("because its disk is too slow").isEmpty());
            assertThat(status.membership().voters())
                    .as("before the mark is durable")
                    .hasSize(3);
            released.countDown();
            Spin.until(() -> change.isDone() && status.membership().voters().length == 2);
        }
    }

    /** No thread can check the sync while it runs. Its duration is checked afterwards. */
    @Test
    void shouldStepDownWhenASyncInTheDutyCycleTookTooLong() {
        final AtomicLong aheadNs = new AtomicLong();
        final AtomicBoolean slow = new AtomicBoolean();
        final Member member = LocalCluster.membersOnFreePorts(1)[0];
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(member)
                .dataDirectory(directory)
                .threadingMode(ThreadingMode.SHARED_INLINE_SYNC)
                // The real syncs count too, so the limit is far above those of a busy disk.
                .set(NodeSetting.SYNC_STALL_MS, 20_000)
                .build();
        final Disk disk = WatchedDisk.of((operation, file) -> {
            if (operation.equals("force") && slow.getAndSet(false)) {
                aheadNs.addAndGet(TimeUnit.SECONDS.toNanos(21));
            }
        });
        try (RaftNode node = RaftNode.launch(
                        new MachineEnvironment(disk, () -> System.nanoTime() + aheadNs.get()),
                        config,
                        new NumberLog(100),
                        FatalErrorPolicy.log());
                NumberClient client = new NumberClient(member.clientAddress())) {
            Spin.until(() -> client.step(50, 1) >= 0 && client.endedCount() == 50);
            final long term = node.status().term();
            slow.set(true);

            Spin.until(() -> client.step(100, 1) >= 0 && client.endedCount() == 100);

            assertThat(events.linesWith("because its disk is too slow")).hasSize(1);
            assertThat(node.status().term()).isGreaterThan(term);
        }
    }

    private void stall(final int nodeId, final String operation, final DiskFile file) {
        if (nodeId == stalledNode.get()
                && operation.equals("force")
                && file.path().toString().endsWith(stalledFile)) {
            try {
                released.await();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
