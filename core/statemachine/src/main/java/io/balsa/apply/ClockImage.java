package io.balsa.apply;

import io.balsa.apply.timer.PagedArray;
import io.balsa.apply.timer.TimerBuckets;
import io.balsa.apply.timer.TimerSet;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import java.io.IOException;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The part of a snapshot that contains the clock and the timers. It comes before the sessions. A snapshot without a clock does not contain
 * this part.
 *
 * <pre>
 *   0               4               8                16
 *   +---------------+---------------+----------------+
 *   | -1            | timer count   | time           |
 *   +---------------+---------------+----------------+
 *   per timer:
 *   +----------------+----------------+
 *   | id             | expiry         |
 *   +----------------+----------------+
 * </pre>
 *
 * <p>All fields are little endian. This part starts with a negative number. Older releases expect the number of
 * sessions at that position. So older releases reject a snapshot with a clock.
 *
 * <p>Threading: created by the apply thread, then used and closed by one other thread.
 */
final class ClockImage implements AutoCloseable {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int MARK = -1;
    private static final int HEADER_LENGTH = 16;
    private static final int TIMER_LENGTH = 16;
    private static final int TIMERS_PER_WRITE = 4096;

    private final long timeMs;
    private final TimerBuckets timers;
    private final int timerCount;

    private final UnsafeBuffer buffer;
    private int written = -1;
    private int place = TimerBuckets.NONE;

    ClockImage(final long timeMs, final TimerSet queue) {
        this.timeMs = timeMs;
        timers = queue.copyOfTimers();
        timerCount = queue.size();
        buffer = new UnsafeBuffer(new byte[HEADER_LENGTH + Math.min(timerCount, TIMERS_PER_WRITE) * TIMER_LENGTH]);
    }

    /** Returns the most memory that the old versions of the timers can take. Any thread may call this. */
    long keptBytes() {
        return (long) timerCount * ReplicatedClock.BYTES_PER_TIMER;
    }

    /** Writes the next part. Returns whether more parts follow. */
    boolean write(final SnapshotSink sink) throws IOException {
        if (written < 0) {
            buffer.putInt(0, MARK, ORDER);
            buffer.putInt(4, timerCount, ORDER);
            buffer.putLong(8, timeMs, ORDER);
            sink.write(buffer, 0, HEADER_LENGTH);
            written = 0;
        } else {
            final int count = Math.min(TIMERS_PER_WRITE, timerCount - written);
            for (int i = 0; i < count; i++) {
                place = timers.nextOfAll(place);
                buffer.putLong(i * TIMER_LENGTH, timers.idAt(place), ORDER);
                buffer.putLong(i * TIMER_LENGTH + 8, timers.expiryAt(place), ORDER);
            }
            sink.write(buffer, 0, count * TIMER_LENGTH);
            written += count;
        }
        return written < timerCount;
    }

    @Override
    public void close() {
        timers.clear();
    }

    /** Returns whether a snapshot with this header starts with a clock. */
    static boolean isIn(final UnsafeBuffer header) {
        return header.getInt(0, ORDER) == MARK;
    }

    /** Like {@link #load}, but discards the timers, and overwrites the header. */
    static void skip(final SnapshotSource source, final UnsafeBuffer header) {
        for (int left = header.getInt(4, ORDER); left > 0; left--) {
            SessionImage.read(source, header, TIMER_LENGTH);
        }
    }

    /**
     * Loads clock and timers of a snapshot.
     *
     * @param header the first 16 bytes of the snapshot, which the caller has already read
     */
    static void load(final SnapshotSource source, final UnsafeBuffer header, final ReplicatedClock clock) {
        final int count = header.getInt(4, ORDER);
        if (count < 0 || (long) count * TIMER_LENGTH > source.remaining()) {
            throw new IllegalStateException("the snapshot does not contain valid timers: count=" + count);
        }
        final PagedArray timers = new PagedArray();
        try {
            timers.ensureLongs(2L * count);
            final UnsafeBuffer timer = new UnsafeBuffer(new byte[TIMER_LENGTH]);
            for (long i = 0; i < count; i++) {
                source.read(timer, 0, TIMER_LENGTH);
                timers.putLong(2 * i, timer.getLong(0, ORDER));
                timers.putLong(2 * i + 1, timer.getLong(8, ORDER));
            }
            clock.restore(header.getLong(8, ORDER), timers, count);
        } finally {
            timers.clear();
        }
    }
}
