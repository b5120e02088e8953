package io.balsa.kv;

import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.HashMap;
import java.util.Map;

/** Timers that expire when a test moves the clock. */
public final class ManualTimers implements Timers {
    private final Map<Long, Long> expiries = new HashMap<>();
    private long timeMs = 1_000_000;
    /** Number of calls of {@link #schedule} so far. */
    int scheduled;
    /** Term of the current leader. */
    long term = 1;

    /** Moves the clock in one step, as the first entry of a new leader does. */
    public void jump(final TimedStateMachine machine, final long ms) {
        timeMs += ms;
        while (true) {
            final Map.Entry<Long, Long> first = expiries.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .orElse(null);
            if (first == null || first.getValue() > timeMs) {
                return;
            }
            expiries.remove(first.getKey());
            machine.onTimer(first.getKey(), first.getValue());
        }
    }

    /** Moves the clock in small steps, as a leader does. */
    void advance(final TimedStateMachine machine, final long ms) {
        for (long i = 0; i < ms; i += 100) {
            jump(machine, 100);
        }
    }

    @Override
    public long timeMs() {
        return timeMs;
    }

    @Override
    public void schedule(final long timerId, final long expiryMs) {
        expiries.put(timerId, expiryMs);
        scheduled++;
    }

    @Override
    public boolean cancel(final long timerId) {
        return expiries.remove(timerId) != null;
    }

    @Override
    public long expiryMs(final long timerId) {
        return expiries.getOrDefault(timerId, NOT_SCHEDULED);
    }

    @Override
    public long expiryTerm() {
        return term;
    }

    @Override
    public int count() {
        return expiries.size();
    }
}
