package io.balsa.testkit;

import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.Timers;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Starts and stops the timers of a service, and computes a hash of these changes. The hash is used to compare the replicas. */
final class ChangedTimers implements Timers {
    private @Nullable Timers timers;
    private long hash;
    private @Nullable Map<Long, Long> pretended;
    private long pretendedMs;

    /** Sets the node's {@code Timers}, to which this object forwards the calls. */
    void connect(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public long timeMs() {
        return pretended == null ? timers().timeMs() : pretendedMs;
    }

    @Override
    public void schedule(final long timerId, final long timeMs) {
        final long before = hashOf(timerId);
        timers().schedule(timerId, timeMs);
        hash += hashOf(timerId) - before;
    }

    @Override
    public boolean cancel(final long timerId) {
        final long before = hashOf(timerId);
        final boolean wasScheduled = timers().cancel(timerId);
        hash -= before;
        return wasScheduled;
    }

    @Override
    public long expiryMs(final long timerId) {
        return pretended == null ? timers().expiryMs(timerId) : pretended.getOrDefault(timerId, NOT_SCHEDULED);
    }

    @Override
    public long expiryTerm() {
        return timers().expiryTerm();
    }

    @Override
    public int count() {
        return pretended == null ? timers().count() : pretended.size();
    }

    @Override
    public long[] ids() {
        return pretended == null
                ? timers().ids()
                : pretended.keySet().stream().mapToLong(id -> id).toArray();
    }

    /** Returns the expiries of all timers, sorted by id. */
    Map<Long, Long> all() {
        final Map<Long, Long> all = new TreeMap<>();
        for (final long timerId : timers == null ? new long[0] : ids()) {
            all.put(timerId, expiryMs(timerId));
        }
        return all;
    }

    boolean isConnected() {
        return timers != null;
    }

    /** Shows queries another time and other timers, until the next call with null. */
    void pretend(final long timeMs, final @Nullable Map<Long, Long> expiries) {
        pretendedMs = timeMs;
        pretended = expiries;
    }

    /**
     * Returns a hash of all changes, 0 if there are none. The hash is a sum, so that it does not depend on the order in which different
     * timers were changed.
     */
    long hash() {
        return hash;
    }

    /** Restores the hash that was saved with a snapshot. */
    void restart(final long newHash) {
        hash = newHash;
    }

    private long hashOf(final long timerId) {
        final long expiryMs = expiryMs(timerId);
        return expiryMs == NOT_SCHEDULED ? 0 : StateHash.mix(StateHash.mix(StateHash.SEED, timerId), expiryMs);
    }

    private Timers timers() {
        return Objects.requireNonNull(timers);
    }
}
