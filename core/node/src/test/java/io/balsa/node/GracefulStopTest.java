package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftStatus;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GracefulStopTest {
    private static final int CYCLES_PER_TICK = 50;

    @TempDir
    private Path directory;

    /** At each check of its quorum, a leader resets the list of active members. */
    @Test
    void shouldTransferLeadershipWhenTheLeaderChecksItsQuorumDuringItsStop() {
        try (LocalCluster cluster =
                new LocalCluster(directory, 3, ThreadingMode.INVOKER, config -> config.set(NodeSetting.TICK_MS, 1))) {
            Spin.until(() -> cluster.doWork() >= 0 && cluster.leaderId() != 0);
            final RaftNode leader = cluster.node(cluster.leaderId());
            final RaftStatus raft = leader.replica().raft().status();
            Spin.until(() -> cluster.doWork() >= 0 && isAnybodyHeard(raft));
            Spin.until(() -> cluster.doWork() >= 0 && !isAnybodyHeard(raft));
            final int ticksBetween = leader.config().getInt(NodeSetting.ELECTION_TICKS);
            for (int cycle = 0; cycle < ticksBetween * CYCLES_PER_TICK - CYCLES_PER_TICK / 2; cycle++) {
                cluster.doWork();
            }
            assertThat(isAnybodyHeard(raft)).isTrue();

            leader.replica().gracefulStop().ask();
            Spin.until(() ->
                    cluster.doWork() >= 0 && !leader.replica().gracefulStop().isAsked());

            assertThat(raft.leaderId()).isNotEqualTo(leader.config().nodeId());
        }
    }

    /** A majority of two nodes is both of them. */
    @Test
    void shouldWaitForACommitOfTheNextLeaderInAClusterOfTwo() {
        try (LocalCluster cluster = new LocalCluster(directory, 2, ThreadingMode.INVOKER, config -> {})) {
            Spin.until(() -> cluster.doWork() >= 0 && cluster.leaderId() != 0);
            final int leaderId = cluster.leaderId();
            final GracefulStop gracefulStop = cluster.node(leaderId).replica().gracefulStop();

            gracefulStop.ask();
            Spin.until(() -> cluster.doWork() >= 0 && !gracefulStop.isAsked());

            final RaftStatus successor =
                    cluster.node(3 - leaderId).replica().raft().status();
            assertThat(successor.leaderId()).isEqualTo(3 - leaderId);
            assertThat(successor.termAt(successor.commitIndex())).isEqualTo(successor.term());
        }
    }

    private static boolean isAnybodyHeard(final RaftStatus raft) {
        for (int slot = 0; slot < 3; slot++) {
            if (slot + 1 != raft.leaderId() && raft.progressAt(slot).isActive()) {
                return true;
            }
        }
        return false;
    }
}
