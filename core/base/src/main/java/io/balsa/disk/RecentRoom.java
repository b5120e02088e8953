package io.balsa.disk;

import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Caches the free space of a file system for {@link #GOOD_NS}. The leader checks the free space before each command, and some file
 * systems, such as btrfs, are slow to report it.
 *
 * <p>Threading: one owner.
 */
final class RecentRoom implements LongSupplier {
    /**
     * How long the amount of free disk space is cached, in nanoseconds. The value stays nearly correct, because other programs can write
     * only a few megabytes in this time.
     */
    static final long GOOD_NS = 10_000_000L;

    private final LongSupplier room;
    private final NanoClock clock;
    private long askedNs;
    private long bytes;

    RecentRoom(final LongSupplier room, final NanoClock clock) {
        this.room = room;
        this.clock = clock;
        askedNs = clock.nanoTime() - GOOD_NS;
    }

    @Override
    public long getAsLong() {
        final long nowNs = clock.nanoTime();
        if (nowNs - askedNs >= GOOD_NS) {
            askedNs = nowNs;
            bytes = room.getAsLong();
        }
        return bytes;
    }
}
