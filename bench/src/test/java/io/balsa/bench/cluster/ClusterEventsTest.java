package io.balsa.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.StatusReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterEventsTest {
    private static final long SECOND = 1_000_000_000;

    private final ClusterEvents events = new ClusterEvents(10 * SECOND, false);

    @Test
    void shouldFindSnapshotsAndChangesOfSegments() {
        final ClusterEvents found = new ClusterEvents(0, false);
        found.onLook(0, List.of(new Reports().log(0, 64).of(1)));
        found.onLook(1_000_000_000, List.of(new Reports().log(0, 128).of(1)));
        found.onLook(2_000_000_000, List.of(new Reports().log(9, 128).of(1)));

        assertThat(found.events())
                .containsExactly(
                        new ClusterEvent(ClusterEvent.Kind.SEGMENT, 1, 0, 1, 1, 0),
                        new ClusterEvent(ClusterEvent.Kind.SNAPSHOT, 1, 1, 2, 1, 0));
    }

    @Test
    void shouldKeepTheSumsOfADayInFewEvents() {
        for (int second = 0; second <= 86_400; second += 4) {
            events.onLook(
                    (10 + second) * SECOND,
                    List.of(new Reports().collections(second).of(1)));
        }

        assertThat(events.events()).hasSizeBetween(250, 2_000);
        assertThat(events.events().stream().mapToLong(ClusterEvent::count).sum())
                .isEqualTo(86_400);
    }

    @Test
    void shouldReportNoEventsAfterTheFirstQuery() {
        events.onLook(
                10 * SECOND,
                List.of(new Reports().collections(5).slowSyncs(9, 1).of(1)));

        assertThat(events.events()).isEmpty();
    }

    @Test
    void shouldReportTheNodeAndTimeOfACollection() {
        events.onLook(10 * SECOND, List.of(new Reports().of(1), new Reports().of(2)));
        events.onLook(11 * SECOND, List.of(new Reports().of(1), new Reports().of(2)));
        events.onLook(
                12 * SECOND,
                List.of(new Reports().of(1), new Reports().collections(2).of(2)));

        assertThat(events.events()).containsExactly(new ClusterEvent(ClusterEvent.Kind.COLLECTION, 2, 1, 2, 2, 0));
    }

    @Test
    void shouldReportTheDurationOfSlowSyncs() {
        events.onLook(10 * SECOND, List.of(new Reports().slowSyncs(1, 11).of(3)));
        events.onLook(11 * SECOND, List.of(new Reports().slowSyncs(4, 71).of(3)));

        assertThat(events.events()).containsExactly(new ClusterEvent(ClusterEvent.Kind.SLOW_SYNC, 3, 0, 1, 3, 60));
    }

    @Test
    void shouldReportAnElectionOnceWhenSomeNodesLearnOfItLater() {
        events.onLook(10 * SECOND, List.of(new Reports().of(1), new Reports().of(2)));
        events.onLook(
                11 * SECOND,
                List.of(new Reports().of(1), new Reports().leader(4, 2).of(2)));
        events.onLook(
                12 * SECOND,
                List.of(
                        new Reports().leader(4, 2).of(1),
                        new Reports().leader(4, 2).of(2)));

        assertThat(events.events()).containsExactly(new ClusterEvent(ClusterEvent.Kind.ELECTION, 2, 0, 1, 1, 0));
    }

    @Test
    void shouldCompareWithNothingWhenANodeIsAnotherProcess() {
        events.onLook(
                10 * SECOND, List.of(new Reports().process(8).collections(3).of(1)));
        events.onLook(
                11 * SECOND, List.of(new Reports().process(9).collections(5).of(1)));
        events.onLook(
                12 * SECOND, List.of(new Reports().process(9).collections(6).of(1)));

        assertThat(events.events()).containsExactly(new ClusterEvent(ClusterEvent.Kind.COLLECTION, 1, 1, 2, 1, 0));
    }

    @Test
    void shouldReportACollectionOnceWhenAllNodesShareTheProcess() {
        final ClusterEvents shared = new ClusterEvents(0, true);
        shared.onLook(
                0,
                List.of(new Reports().process(8).of(1), new Reports().process(8).of(2)));
        shared.onLook(
                SECOND,
                List.of(
                        new Reports().process(8).collections(1).of(1),
                        new Reports().process(8).collections(1).of(2)));

        assertThat(shared.events()).hasSize(1);
    }

    @Test
    void shouldAddProcessorTimeUpUnlessTheProcessIsShared() {
        final List<StatusReport> reports = List.of(
                new Reports().used(5, 7, 2).of(1), new Reports().used(6, 8, 3).of(2));

        final Map<Integer, Long> allocated = Map.of(1, 7L, 2, 8L);
        assertThat(ClusterUsage.of(reports, false)).isEqualTo(new ClusterUsage(1, 11, allocated, 5, 0));
        assertThat(ClusterUsage.of(reports, true)).isEqualTo(new ClusterUsage(1, 6, allocated, 5, 0));
    }

    @Test
    void shouldCountAllocationsOfTheNewLeaderWhenTheLeaderChanged() {
        final ClusterUsage before = ClusterUsage.of(
                List.of(
                        new Reports().leader(1, 1).used(0, 1_000, 0).of(1),
                        new Reports().leader(1, 1).used(0, 10, 0).of(2)),
                false);
        final ClusterUsage after = ClusterUsage.of(
                List.of(
                        new Reports().leader(2, 2).used(0, 1_500, 0).of(1),
                        new Reports().leader(2, 2).used(0, 40, 0).of(2)),
                false);

        assertThat(after.since(before).leaderAllocatedBytes()).isEqualTo(30);
        assertThat(after.since(before).meanAllocatedBytes()).hasValue((500 + 30) / 2.0);
    }

    @Test
    void shouldTellAMissingCounterFromANodeThatAllocatesNothing() {
        final ClusterUsage counted = ClusterUsage.of(
                List.of(
                        new Reports().used(0, 900, 0).of(1),
                        new Reports().used(0, 800, 0).of(2)),
                false);
        final ClusterUsage uncounted = ClusterUsage.of(
                List.of(
                        new Reports().used(0, 900, 0).of(1),
                        new Reports().used(0, 0, 0).of(2)),
                false);

        assertThat(counted.since(counted).meanAllocatedBytes()).hasValue(0);
        assertThat(List.of(uncounted.since(uncounted), uncounted.since(counted), counted.since(uncounted)))
                .allMatch(used -> used.meanAllocatedBytes().isEmpty());
    }
}
