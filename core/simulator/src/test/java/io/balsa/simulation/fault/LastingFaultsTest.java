package io.balsa.simulation.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults with a duration end after their time, or together with all others. */
class LastingFaultsTest {
    private final SimScheduler scheduler = new SimScheduler();
    private final LastingFaults lasting = new LastingFaults(scheduler);
    private final List<String> told = new ArrayList<>();

    @Test
    void shouldContinueTheEarlierFaultWhenTheLaterOneEnds() {
        final Runnable endFirst = hold("first");
        final Runnable endSecond = hold("second");

        endSecond.run();
        endFirst.run();

        assertThat(told).containsExactly("first", "second", "first", "none");
    }

    @Test
    void shouldContinueTheLaterFaultWhenTheEarlierOneEnds() {
        final Runnable endFirst = hold("first");
        final Runnable endSecond = hold("second");

        endFirst.run();
        endSecond.run();

        assertThat(told).containsExactly("first", "second", "second", "none");
    }

    @Test
    void shouldEndAFaultOnlyOnceWhenAllFaultsEndBefore() {
        lasting.later(10, () -> told.add("ten"));
        lasting.later(20, () -> told.add("twenty"));
        scheduler.runUntil(15);
        assertThat(told).containsExactly("ten");

        lasting.endAll();
        assertThat(told).containsExactly("ten", "twenty");

        scheduler.runUntil(30);
        assertThat(told).hasSize(2);
    }

    private Runnable hold(final String name) {
        return lasting.hold(FaultKind.DROP, this, () -> told.add(name), () -> told.add("none"));
    }
}
