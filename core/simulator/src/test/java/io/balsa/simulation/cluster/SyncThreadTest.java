package io.balsa.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node continues during a sync. */
@ExtendWith(QuietNodes.class)
@Slow
class SyncThreadTest {
    private static final long MILLI_NS = 1_000_000L;

    private final SimCluster cluster = new SimCluster(7, 3, 2, 0, SimLoad.of(2 * MILLI_NS), RunTrace.NONE);

    private static SteppedNode nodeOf(final SimMachine machine) {
        return Objects.requireNonNull(machine.node());
    }

    @Test
    void shouldElectAnotherLeaderWhenTheLeadersDiskDoesNotRespond() {
        cluster.start();
        cluster.scheduler().runUntil(2_000 * MILLI_NS);
        final SimMachine hanging = Objects.requireNonNull(cluster.leader());
        final long persistedIndex = nodeOf(hanging).raft().persistedIndex();
        final long[] ledByAnother = new long[1];

        // A sync now takes at least five seconds, during which the run continues.
        hanging.slowSyncs(100_000);
        cluster.scheduler().after(5_000 * MILLI_NS, () -> {
            final SimMachine now = Objects.requireNonNull(cluster.leader());
            ledByAnother[0] = now == hanging ? 0 : nodeOf(now).raft().commitIndex();
            assertThat(nodeOf(hanging).raft().persistedIndex()).isLessThan(persistedIndex + 100);
        });
        cluster.scheduler().runUntil(7_100 * MILLI_NS);

        assertThat(ledByAnother[0]).isGreaterThan(persistedIndex + 100);
    }

    /** The commits keep the first follower busy. The second one must still get its turn. */
    @Test
    void shouldLetSlowDisksTakeTurns() {
        cluster.start();
        cluster.scheduler().runUntil(2_000 * MILLI_NS);
        final SimMachine leader = Objects.requireNonNull(cluster.leader());
        final List<SimMachine> followers =
                cluster.machines().stream().filter(machine -> machine != leader).toList();
        followers.forEach(machine -> machine.slowSyncs(100));

        for (int step = 0; step < 4; step++) {
            final long commitIndex = nodeOf(leader).raft().commitIndex();
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + 500 * MILLI_NS);
            assertThat(followers)
                    .allSatisfy(machine ->
                            assertThat(nodeOf(machine).raft().persistedIndex()).isGreaterThan(commitIndex));
        }
    }

    @Test
    void shouldEndARunningSyncWhenASlowDiskBecomesFast() {
        cluster.start();
        cluster.scheduler().runUntil(2_000 * MILLI_NS);
        final SimMachine hanging = cluster.machines().stream()
                .filter(machine -> machine != cluster.leader())
                .findFirst()
                .orElseThrow();
        // A sync now takes at least five seconds.
        hanging.slowSyncs(100_000);
        final long[] indexes = new long[3];
        cluster.scheduler().after(1_000 * MILLI_NS, () -> {
            indexes[0] = nodeOf(hanging).raft().persistedIndex();
            indexes[1] = nodeOf(hanging).raft().commitIndex();
            hanging.slowSyncs(1);
        });
        cluster.scheduler()
                .after(
                        1_100 * MILLI_NS,
                        () -> indexes[2] = nodeOf(hanging).raft().persistedIndex());

        cluster.scheduler().runUntil(3_200 * MILLI_NS);

        assertThat(indexes).isSorted().doesNotHaveDuplicates();
    }
}
