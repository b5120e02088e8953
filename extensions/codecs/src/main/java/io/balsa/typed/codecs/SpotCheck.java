package io.balsa.typed.codecs;

import io.balsa.monitoring.Logs;
import io.balsa.typed.Codec;
import io.balsa.typed.RoundTrip;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Decodes some of the values that a codec has encoded, and warns if one has changed. The value is not rejected: the change may not matter
 * to the service, and a service whose state is rejected could take no snapshot.
 *
 * <p>Threading: any thread.
 */
final class SpotCheck {
    private static final System.Logger LOG = Logs.named("io.balsa.typed");
    /** Number of values that are all checked. After them, one of {@link #INTERVAL} is checked. */
    private static final int FIRST = 64;

    private static final int INTERVAL = 1024;
    /** Length of the longest value that is checked. The check may run in the duty cycle of a node. */
    private static final int MOST_BYTES = 16 * 1024;

    private final String type;
    private final AtomicLong count = new AtomicLong();
    private volatile boolean hasWarned;

    SpotCheck(final String type) {
        this.type = type;
    }

    <T> void onEncoded(final Codec<T> codec, final T value, final byte[] bytes) {
        if (hasWarned || bytes.length > MOST_BYTES) {
            return;
        }
        final long number = count.getAndIncrement();
        final String change = number < FIRST || number % INTERVAL == 0 ? change(codec, value, bytes) : null;
        if (change != null) {
            hasWarned = true;
            LOG.log(
                    Level.WARNING,
                    "an object changes when it is encoded as JSON and decoded: type=" + type + ", " + change
                            + "; declare the exact class, such as TreeMap, LinkedHashSet or Long, or a sealed interface");
        }
    }

    /** Never throws. Each node checks other values, so an exception from the service's {@code equals} would make the nodes differ. */
    private static <T> @Nullable String change(final Codec<T> codec, final T value, final byte[] bytes) {
        try {
            return RoundTrip.change(codec, value, bytes, true);
        } catch (final Exception | StackOverflowError e) {
            return "comparing throws " + e;
        }
    }
}
