package io.balsa.ranges.register;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Pin;
import java.util.List;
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

    private record Held(Pin pin, long expiryMs) {}

    /** The last version that was committed at each recent time. */
    private final NavigableMap<Long, Long> versionAt = new TreeMap<>();

    private final NavigableMap<Id, Held> pins = new TreeMap<>();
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
            pins.values().removeIf(held -> held.expiryMs <= nowMs);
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
        return pins.isEmpty()
                ? oldestAttempt
                : Math.min(oldestAttempt, pins.firstKey().version());
    }

    /**
     * Returns {@link Decision#keepBelow} for a commit at this moment. A reader of format 1 does not tell a range that it has a pin, so it needs
     * all values.
     */
    long keepBelow() {
        for (final Held held : pins.values()) {
            if (held.pin.isOfFormatOne()) {
                return Decision.KEEP_ALL;
            }
        }
        return pins.isEmpty() ? 0 : pins.lastKey().version() + 1;
    }

    /** Adds or renews a pin. Fails if the ranges may already have deleted its version, or if there are too many. */
    boolean tryPin(final Pin pin) {
        final Held earlier = pins.get(pin.id());
        if (pin.id().version() < version() || (pins.size() == MAX_PINS && earlier == null)) {
            return false;
        }
        pins.put(pin.id(), new Held(earlier == null ? pin : earlier.pin, nowMs + PIN_MS));
        return true;
    }

    boolean has(final Id pin) {
        return pins.containsKey(pin);
    }

    /** Returns the pins, with the oldest version first. */
    List<Pin> pins() {
        return pins.values().stream().map(Held::pin).toList();
    }

    void unpin(final Id pin) {
        pins.remove(pin);
    }

    void writeTo(final Out out) {
        out.number(oldestAttempt)
                .number(clusterTimeMs)
                .number(nowMs)
                .list(
                        versionAt.entrySet(),
                        (to, mark) -> to.number(mark.getKey()).number(mark.getValue()))
                .list(pins.values(), (to, held) -> to.id(held.pin.id()).number(held.expiryMs));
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
            final Id id = in.id();
            horizon.pins.put(id, new Held(new Pin(id, 0, Key.FIRST), in.number()));
        }
        return horizon;
    }

    /** Sets what format 2 knows about a pin that was read. */
    void describe(final Pin pin) {
        pins.computeIfPresent(pin.id(), (id, held) -> new Held(pin, held.expiryMs));
    }
}
