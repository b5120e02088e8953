package io.balsa.ranges;

import io.balsa.client.ClientException;
import io.balsa.ranges.backup.Pages;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store at one moment, for reads that take longer than a transaction may. The store keeps deleted keys, and the values of that moment,
 * while a snapshot is open. So close it soon. If its client is cut off for a minute, or an operator ends it, reads fail with a
 * {@link ClientException}.
 */
public interface Snapshot extends KeyReader, AutoCloseable {
    /**
     * Returns all keys of a range with their values, in ascending order. The stream and its iterator read a page at a time, on the calling
     * thread, so the range may be larger than the memory.
     *
     * @param untilExclusive end of the range; null for no end
     */
    default Stream<Map.Entry<byte[], byte[]>> stream(final byte[] from, final byte @Nullable [] untilExclusive) {
        return new Pages(this, from, untilExclusive, false, Long.MAX_VALUE).stream();
    }

    /** Like {@link #stream}, in descending order. */
    default Stream<Map.Entry<byte[], byte[]>> streamBackward(
            final byte[] from, final byte @Nullable [] untilExclusive) {
        return new Pages(this, from, untilExclusive, true, Long.MAX_VALUE).stream();
    }

    @Override
    void close();
}
