package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group with slow disks must also be able to elect a leader: an existing leader could work with such disks. */
class SlowSyncElectionTest {
    /** Both the candidate and its voters need a sync. The election timeout is 10 to 20 ticks. */
    @ParameterizedTest
    @ValueSource(ints = {5, 14, 20, 30, 50, 100})
    void shouldElectALeaderWhenAllSyncsTakeLongerThanTheElectionTimeout(final int syncTicks) {
        assertThat(isLedAfterSomeSyncs(syncTicks, syncTicks)).isTrue();
    }

    /** The first candidate does not know how long its voters need. */
    @ParameterizedTest
    @ValueSource(ints = {5, 14, 20, 30, 50, 100})
    void shouldElectALeaderWhenOnlyOneNodeHasAFastDisk(final int syncTicks) {
        assertThat(isLedAfterSomeSyncs(0, syncTicks)).isTrue();
    }

    /** When their sync is complete, most nodes have to answer several candidates. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldElectALeaderOfSevenNodesWhenSyncsTakeLongerThanTheElectionTimeout(final long seed) {
        final Random random = new Random(seed);
        final DirectGroup group = new DirectGroup(7);
        boolean isCommitted = false;
        for (int tick = 0; tick < 20 * 200 && !isCommitted; tick++) {
            for (int nodeId = 1; nodeId <= 7; nodeId++) {
                group.slowSyncs(nodeId, 50 + random.nextInt(300));
            }
            group.tick();
            group.exchange();
            isCommitted = IntStream.rangeClosed(1, 7).anyMatch(nodeId -> group.applied(nodeId) > 0);
        }

        assertThat(isCommitted).isTrue();
    }

    private static boolean isLedAfterSomeSyncs(final int firstSyncTicks, final int otherSyncTicks) {
        final DirectGroup group = new DirectGroup(3);
        group.slowSyncs(1, firstSyncTicks);
        group.slowSyncs(2, otherSyncTicks);
        group.slowSyncs(3, otherSyncTicks);
        for (int tick = 0; tick < 20 * otherSyncTicks; tick++) {
            group.tick();
            group.exchange();
        }
        return IntStream.of(1, 2, 3).anyMatch(nodeId -> group.node(nodeId).isLeader());
    }
}
