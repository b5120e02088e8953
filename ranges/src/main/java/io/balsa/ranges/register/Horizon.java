package io.balsa.ranges.register;

import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Out;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Decides which versions are still needed. An attempt may read and commit while its version was the current one a few seconds ago. A pin keeps
 * a version for longer. Time only moves these limits forward, so a wrong clock causes retries, but no wrong data.
 */
final class Horizon {
    /** The five seconds of a transaction, the step of the clock, and the time of its commit. */
    static final long ATTEMPT_MS = 6_000;

    /** A pin ends unless it is renewed within this time. */
    static final long PIN_MS = 60_000;

    /** The register's time advances by at most this much with one command. So no jump of a clock, and no outage, ends a pin. */
    static final long LONGEST_STEP_MS = 4_000;

    static final int MAX_PINS = 1024;

    /** The last version that was committed at each recent time. */
    private final NavigableMap<Long, Long> versionAt = new TreeMap<>();

    private final NavigableMap<Id, Long> pinExpiryMs = new TreeMap<>();
    private long oldestAttempt;
    private long clusterTimeMs;
    private long nowMs;

    void advance(final long timeMs) {
        if (timeMs > clusterTimeMs) {
            nowMs += Math.min(timeMs - clusterTimeMs, LONGEST_STEP_MS);
            clusterTimeMs = timeMs;
            while (!versionAt.isEmpty() && versionAt.firstKey() <= nowMs - ATTEMPT_MS) {
                oldestAttempt = versionAt.pollFirstEntry().getValue();
            }
            pinExpiryMs.values().removeIf(expiryMs -> expiryMs <= nowMs);
        }
    }

    long nowMs() {
        return nowMs;
    }

    void onCommit(final long version) {
        versionAt.put(nowMs, version);
    }

    /** Returns the lowest version at which an attempt that still may commit has read. */
    long oldestAttempt() {
        return oldestAttempt;
    }

    /** Returns the lowest version that is still read. It never decreases. */
    long version() {
        return pinExpiryMs.isEmpty()
                ? oldestAttempt
                : Math.min(oldestAttempt, pinExpiryMs.firstKey().version());
    }

    /** Adds or renews a pin. Fails if the ranges may already have deleted its version, or if there are too many. */
    boolean tryPin(final Id pin) {
        if (pin.version() < version() || (pinExpiryMs.size() == MAX_PINS && !pinExpiryMs.containsKey(pin))) {
            return false;
        }
        pinExpiryMs.put(pin, nowMs + PIN_MS);
        return true;
    }

    void unpin(final Id pin) {
        pinExpiryMs.remove(pin);
    }

    void writeTo(final Out out) {
        out.number(oldestAttempt)
                .number(clusterTimeMs)
                .number(nowMs)
                .list(versionAt.entrySet(), (to, mark) -> to.number(mark.getKey())
                        .number(mark.getValue()))
                .list(pinExpiryMs.entrySet(), (to, pin) -> to.id(pin.getKey()).number(pin.getValue()));
    }

    static Horizon read(final In in) {
        final Horizon horizon = new Horizon();
        horizon.oldestAttempt = in.number();
        horizon.clusterTimeMs = in.number();
        horizon.nowMs = in.number();
        for (int left = in.integer(); left > 0; left--) {
            horizon.versionAt.put(in.number(), in.number());
        }
        for (int left = in.integer(); left > 0; left--) {
            horizon.pinExpiryMs.put(in.id(), in.number());
        }
        return horizon;
    }
}
