package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvResultLayout;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client's position in a read that the node has deferred. The client passes through the range in slices: first to count the keys, and
 * then to collect the records. The node ends each slice after a limited amount of work, and names the key at which the next one starts.
 *
 * <p>Threading: one thread at a time.
 */
final class KvSlices {
    private byte[] position = new byte[0];
    private boolean isCounting;
    private long count;

    KvSlices(final boolean needsCount) {
        isCounting = needsCount;
    }

    /** @param rest a read of the missing records, which this method may change */
    byte[] nextQuery(final KvRead rest, final long changeCount) {
        return (isCounting ? rest.countOnly() : rest.withSortValues())
                .with(KvItemLayout.SLICE)
                .toQuery(changeCount, position);
    }

    /** Moves to the next slice. Returns false at the end of a pass through the range. */
    boolean advance(final byte[] response) {
        final DirectBuffer buffer = new UnsafeBuffer(response);
        final int result = KvResultLayout.HEADER_LENGTH;
        count += KvResultLayout.count(buffer, result);
        position = Arrays.copyOfRange(response, result + KvResultLayout.resultLength(buffer, result), response.length);
        isCounting &= position.length > 0;
        return position.length > 0;
    }

    boolean isCounting() {
        return isCounting;
    }

    long count() {
        return count;
    }
}
