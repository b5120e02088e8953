package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.host.HostThreads;
import io.balsa.node.host.PartSettings;
import io.balsa.node.status.PublishedStatus;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeStatusTest {
    private static final int READS_PER_ROUND = 10_000;

    @TempDir
    private Path directory;

    private final HostThreads threads = new HostThreads(Thread::new, 1);
    private final NodeStatus status = new NodeStatus(
            new PublishedStatus(
                    PartSettings.timing(NodeConfig.builder()
                            .clusterId(7)
                            .nodeId(1)
                            .members(new Member(1, "unused", 1, 2))
                            .dataDirectory(Path.of("unused"))
                            .build()),
                    SystemNanoClock.INSTANCE),
            List::of,
            threads);
    private long sum;

    @Test
    void shouldAllocateNoMemoryWhenRead() throws Exception {
        threads.onAgentThread(Thread.currentThread());
        threads.onAgentThread(new Thread());

        final long fewestBytes = Allocation.leastBytesPerRound(this::runRound);

        assertThat(fewestBytes).isZero();
        assertThat(sum).isPositive();
    }

    @Slow
    @Test
    void shouldReturnTheSameValuesInTheProcessAndToClients() {
        try (LocalCluster cluster = new LocalCluster(
                        directory, 1, ThreadingMode.SHARED, config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 1_000));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(2_000, 64) >= 0 && client.endedCount() == 2_000);
            final NodeStatus own = cluster.node(1).status();

            Spin.until(() -> own.snapshotIndex() > 0 && watched(own).equals(watched(cluster.clientAddresses())));
            final StatusReport report = StatusProbe.ask(cluster.clientAddresses(), 42, Duration.ofSeconds(10));
            assertThat(report.commitTimes().count()).isGreaterThanOrEqualTo(2_000);
            assertThat(report.syncTimes().count()).isPositive();
            assertThat(report.stateAgeNs()).isNotNegative();
            assertThat(own).asString().startsWith("role=LEADER, term=").endsWith("voters=(1)");
        }
    }

    @Test
    void shouldShowANewMembershipBeforeItsRequestIsAnswered() {
        try (SteppedCluster cluster = new SteppedCluster(config -> {})) {
            cluster.lead(1);
            final RaftNode leader = cluster.node(1);
            cluster.change(MembershipChange.of(Operation.REMOVE, 3));

            final CompletableFuture<Membership> shown = leader.changeMembership(
                            MembershipChange.of(Operation.ADD_LEARNER, 3))
                    .thenApply(done -> leader.status().membership());

            cluster.await(shown::isDone);
            assertThat(Spin.join(shown).isLearner(3)).isTrue();
        }
    }

    @Test
    void shouldShowTheNextLeaderBeforeATransferIsAnswered() {
        try (SteppedCluster cluster = new SteppedCluster(config -> {})) {
            cluster.lead(1);
            final RaftNode leader = cluster.node(1);

            final CompletableFuture<Integer> shown = leader.transferLeadership(2)
                    .thenApply(done -> leader.status().leaderId());

            cluster.await(shown::isDone);
            assertThat(Spin.join(shown)).isEqualTo(2);
        }
    }

    /** The most important values in addition to the leader. */
    private static List<Long> watched(final NodeStatus status) {
        return List.of(
                status.commitIndex(),
                status.appliedIndex(),
                status.snapshotIndex(),
                status.failedSnapshotIndex(),
                status.syncs(),
                status.slowSyncs(),
                status.slowSyncNs());
    }

    private static List<Long> watched(final String address) {
        final StatusReport report = StatusProbe.ask(address, 42, Duration.ofSeconds(10));
        return List.of(
                report.commitIndex(),
                report.appliedIndex(),
                report.snapshotIndex(),
                report.failedSnapshotIndex(),
                report.syncs(),
                report.slowSyncs(),
                report.slowSyncNs());
    }

    private void runRound() {
        for (int i = 0; i < READS_PER_ROUND; i++) {
            sum += status.allocatedBytes() + status.cpuNs() + status.gcCount();
        }
    }
}
