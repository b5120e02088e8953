package io.balsa.bench.peers.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.balsa.CollectorState;
import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.peers.trial.CollectionCourse.Interval;
import io.balsa.rig.machine.ProcessUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CollectionMeterTest {
    private static final PeerLoad LOAD = PeerLoad.closed(4, 16).in(GroupCase.COLLECTION);
    private static final CollectorState QUIET = new CollectorState(false, 0, 0);

    @Test
    void shouldMarkEachIntervalWithARoundUntilEveryHostHasEndedTwo() throws Exception {
        final Iterator<CollectorState> states = List.of(
                        QUIET,
                        QUIET,
                        new CollectorState(true, 0, 0),
                        new CollectorState(false, 1, 3),
                        new CollectorState(false, 1, 3),
                        new CollectorState(false, 1, 5),
                        new CollectorState(false, 2, 6))
                .iterator();

        final LoadFigures figures = measure(states::next, Duration.ofHours(1));

        assertThat(figures.collection().intervals())
                .extracting(Interval::isCollecting)
                .containsExactly(false, true, true, false, true, true);
    }

    @Test
    void shouldGiveUpWhenTheHostsDoNotCollect() throws Exception {
        final LoadFigures figures = measure(() -> QUIET, Duration.ofMillis(5));

        assertThat(figures.words()).contains("gave up waiting for the collector", "rounds=0, expected=2");
    }

    @Test
    void shouldLeaveTheColdStartOutOfTheRateBefore() {
        final List<Interval> intervals = new ArrayList<>(List.of(new Interval(1, 1, false, 0)));
        for (int second = 2; second <= 11; second++) {
            intervals.add(new Interval(second, 100, false, 0));
        }
        intervals.addAll(List.of(new Interval(13, 80, true, 1), new Interval(14, 70, false, 1)));
        final CollectionCourse course = new CollectionCourse(intervals);

        assertThat(List.of(course.rateBefore(), course.rateDuring(), course.rateSince()))
                .containsExactly(100.0, 40.0, 50.0);
    }

    private static LoadFigures measure(final CollectionMeter.Hosts hosts, final Duration limit) throws Exception {
        return new CollectionMeter(new Echo(), hosts, () -> ProcessUse.NONE).measure(LOAD, Duration.ofMillis(1), limit);
    }

    private static final class Echo extends CallbackClient {
        @Override
        public boolean offer(final long tag) {
            onAnswer(tag, null);
            return true;
        }

        @Override
        public int leader() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
