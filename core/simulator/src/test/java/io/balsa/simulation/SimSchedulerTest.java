package io.balsa.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimSchedulerTest {
    private record Event(long timeNs, int number) {}

    @Test
    void shouldRunEventsByTimeAndThenInTheOrderOfScheduling() {
        final SimScheduler scheduler = new SimScheduler();
        final SplittableRandom random = new SplittableRandom(7);
        final List<Event> made = new ArrayList<>();
        final List<Event> happened = new ArrayList<>();
        for (int number = 0; number < 5_000; number++) {
            final Event event = new Event(random.nextInt(1_000), number);
            made.add(event);
            scheduler.at(event.timeNs(), () -> happened.add(event));
        }

        scheduler.runUntil(1_000);

        made.sort(Comparator.comparingLong(Event::timeNs).thenComparingInt(Event::number));
        assertThat(happened).isEqualTo(made);
    }

    @Test
    void shouldRunEachEventOnceWhenEventsScheduleOthers() {
        final SimScheduler scheduler = new SimScheduler();
        final List<Long> times = new ArrayList<>();
        for (int chain = 1; chain <= 3; chain++) {
            repeat(scheduler, chain, times);
        }

        scheduler.runUntil(6);

        assertThat(times).containsExactly(1L, 2L, 2L, 3L, 3L, 4L, 4L, 5L, 6L, 6L, 6L);
    }

    @Test
    void shouldRunOtherEventsWhileAnEventAdvancesTheTime() {
        final SimScheduler scheduler = new SimScheduler();
        final List<String> happened = new ArrayList<>();
        scheduler.at(1, () -> {
            happened.add("begins at " + scheduler.nowNs());
            scheduler.pass(5);
            happened.add("ends at " + scheduler.nowNs());
        });
        final Runnable another = () -> happened.add("another at " + scheduler.nowNs() + " " + scheduler.isPassing());
        scheduler.at(3, another);
        scheduler.at(7, another);

        scheduler.runUntil(2);
        assertThat(scheduler.nowNs()).isEqualTo(6);
        scheduler.runUntil(8);

        assertThat(happened).containsExactly("begins at 1", "another at 3 true", "ends at 6", "another at 7 false");
    }

    @Test
    void shouldRejectTwoEventsThatAdvanceTheTime() {
        final SimScheduler scheduler = new SimScheduler();
        scheduler.at(1, () -> scheduler.pass(5));
        scheduler.at(2, () -> scheduler.pass(5));

        assertThatThrownBy(() -> scheduler.runUntil(10)).isInstanceOf(IllegalStateException.class);

        assertThat(scheduler.isPassing()).isFalse();
    }

    private static void repeat(final SimScheduler scheduler, final long everyNs, final List<Long> times) {
        scheduler.after(everyNs, () -> {
            times.add(scheduler.nowNs());
            repeat(scheduler, everyNs, times);
        });
    }
}
