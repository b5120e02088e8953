package io.balsa.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thoroughness;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Busy nodes lose their leader, or seem to. All times are simulated. */
@ExtendWith(QuietNodes.class)
@Slow
class NodeFailoverTest {
    private static final long MILLI_NS = 1_000_000;
    /** Half of the shortest election timeout of a simulated node. */
    private static final int AT_ONCE_MS = 75;

    private SimCluster cluster;
    private int leaderId;
    private long term;

    private void create(final long seed, final int nodes) {
        cluster = new SimCluster(seed, nodes, SimLoad.WRITERS, 0, SimLoad.of(4.0 * MILLI_NS), true, RunTrace.NONE);
    }

    private void start() {
        cluster.start();
        pass(1_500);
        leaderId = Objects.requireNonNull(cluster.leader()).nodeId();
        term = newestTerm();
    }

    private void pass(final long ms) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ms * MILLI_NS);
    }

    private long newestTerm() {
        return cluster.checkers().electionSafety().newestTerm();
    }

    private void firewall(final int followerId) {
        cluster.clientNetwork().firewall(SimSettings.hostOf(leaderId), SimSettings.hostOf(followerId), true);
    }

    private void hideLeader() {
        cluster.machines().forEach(machine -> firewall(machine.nodeId()));
    }

    /** Two followers never split their votes. Four followers rarely do, and then wait for a timeout. */
    @ParameterizedTest
    @CsvSource({"3, 0", "5, 10"})
    void shouldCommitAgainAtOnceAfterAKill(final int nodes, final int mostSplitsPercent) {
        final int kills = Thoroughness.cases(2, 20);
        int splits = 0;
        for (int seed = 1; seed <= kills; seed++) {
            create(seed, nodes);
            cluster.spareFollowers();
            start();

            cluster.machine(leaderId).cutPower(Survival.ALL, 10_000 * MILLI_NS);
            hideLeader();
            pass(AT_ONCE_MS);

            final boolean isSplit = cluster.leader() == null;
            if (isSplit) {
                splits++;
                pass(1_000);
            }
            final SteppedNode next = Objects.requireNonNull(
                    Objects.requireNonNull(cluster.leader(), "seed=" + seed).node());
            assertThat(next.raft().termAt(next.raft().commitIndex()))
                    .as("seed=%d", seed)
                    .isEqualTo(isSplit ? newestTerm() : term + 1);
        }
        assertThat(100 * splits).isLessThanOrEqualTo(mostSplitsPercent * kills);
    }

    @Test
    void shouldKeepALeaderThatOnlyOneFollowerCannotReach() {
        create(1, 3);
        start();

        firewall(leaderId % 3 + 1);
        pass(1_000);

        assertThat(newestTerm()).isEqualTo(term);
        assertThat(cluster.leader()).isSameAs(cluster.machine(leaderId));
    }

    @Test
    void shouldWaitForTheLeaseOfALeaderWithAListener() {
        create(1, 3);
        cluster.addListeners();
        start();

        hideLeader();
        pass(AT_ONCE_MS);
        assertThat(newestTerm()).isEqualTo(term);

        pass(1_000);
        assertThat(newestTerm()).isGreaterThan(term);
        cluster.actingLeader().check();
    }

    /** The slow node has the lower id, so it would win a tie. With listeners, the election follows a timeout. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldElectTheNodeThatHasAppliedItsLog(final boolean hasListeners) {
        for (int seed = 1; seed <= Thoroughness.cases(3, 10); seed++) {
            create(seed, 3);
            cluster.useApplyThreads();
            if (hasListeners) {
                cluster.addListeners();
            }
            start();
            final int slowId = leaderId == 1 ? 2 : 1;
            cluster.machine(slowId).commandTrouble().blockUntil(10_000 * MILLI_NS);
            pass(700);
            cluster.stopClients();
            pass(200);

            hideLeader();
            pass(600);

            assertThat(newestTerm()).as("seed=%d", seed).isEqualTo(term + 1);
            assertThat(cluster.leader()).as("seed=%d", seed).isSameAs(cluster.machine(6 - leaderId - slowId));
        }
    }
}
