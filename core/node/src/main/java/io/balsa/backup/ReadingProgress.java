package io.balsa.backup;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Prints once a second how many bytes have been read so far. Prints nothing in the first two seconds. This class is internal.
 *
 * <p>Threading: one owner.
 */
public final class ReadingProgress implements LongConsumer {
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<String> notes;
    private final NanoClock clock;
    private final long startNs;
    private long nextNs;
    private long bytes;

    /** Starts to measure the reading time. */
    public ReadingProgress(final Consumer<String> notes) {
        this(notes, SystemNanoClock.INSTANCE);
    }

    /** Starts to measure the reading time with this clock. */
    public ReadingProgress(final Consumer<String> notes, final NanoClock clock) {
        this.notes = notes;
        this.clock = clock;
        startNs = clock.nanoTime();
        nextNs = startNs + SILENCE_NS;
    }

    /** Adds the number of bytes that were just read. */
    @Override
    public void accept(final long more) {
        bytes += more;
        final long nowNs = clock.nanoTime();
        if (nowNs - nextNs >= 0) {
            nextNs = nowNs + INTERVAL_NS;
            notes.accept("read " + megabytes(bytes) + " MB in " + TimeUnit.NANOSECONDS.toSeconds(nowNs - startNs)
                    + " s ...");
        }
    }

    private static String megabytes(final long count) {
        return String.format(Locale.ROOT, "%,.1f", count / 1e6);
    }
}
