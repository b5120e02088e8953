package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts names, and adds one to the count of {@code tick} again and again, from the first command on. */
final class Ticking extends Counters implements TimedStateMachine {
    private static final int PERIOD_MS = 5;

    private @Nullable Timers timers;

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public Long apply(final String name, final CommittedCommand entry) {
        if (!counts.containsKey("tick")) {
            onTimer(1, entry.timeMs());
        }
        return super.apply(name, entry);
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        counts.merge("tick", 1L, Long::sum);
        Objects.requireNonNull(timers).schedule(timerId, expiryMs + PERIOD_MS);
    }
}
