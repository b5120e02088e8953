package io.balsa.peers.jraft;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.bench.load.YcsbMix;
import io.balsa.bench.peers.system.Requests;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The requests of YCSB A to C, which are reads and updates. A request depends only on its tag, so all systems get the same requests.
 *
 * <pre>
 *            request      answer
 *   read     key          value
 *   update   key, value   one byte
 * </pre>
 *
 * <p>A value starts with the number of its record. The rest is random, so RocksDB cannot compress it.
 *
 * @param records number of records in the store; 0 to fill the store, with one new record for each tag
 */
record YcsbRequests(int records, int readPercent, int valueBytes) implements Requests {
    static final int KEY_LENGTH = 16;
    static final int UPDATED_LENGTH = 1;

    private static final byte[] NOISE = new byte[1 << 20];

    static {
        new SplittableRandom(0).nextBytes(NOISE);
    }

    static boolean isRead(final byte[] request) {
        return request.length == KEY_LENGTH;
    }

    @Override
    public boolean isQuery(final byte[] request) {
        return isRead(request);
    }

    @Override
    public byte[] request(final long tag) {
        final SplittableRandom random = new SplittableRandom(tag);
        final boolean reads = reads(random);
        final long record = records == 0 ? tag : YcsbMix.popularRecord(records, random.nextDouble());
        final byte[] key = HexFormat.of().toHexDigits(YcsbMix.hash(record)).getBytes(US_ASCII);
        if (reads) {
            return key;
        }
        return ByteBuffer.allocate(KEY_LENGTH + valueBytes)
                .put(key)
                .putLong(record)
                .put(NOISE, random.nextInt(NOISE.length - valueBytes), valueBytes - Long.BYTES)
                .array();
    }

    @Override
    public @Nullable String failure(final long tag, final DirectBuffer answer) {
        final SplittableRandom random = new SplittableRandom(tag);
        if (!reads(random)) {
            return answer.capacity() == UPDATED_LENGTH ? null : "an update was not applied";
        }
        final long record = YcsbMix.popularRecord(records, random.nextDouble());
        return answer.capacity() == valueBytes && answer.getLong(0, ByteOrder.BIG_ENDIAN) == record
                ? null
                : "a read did not return the value of its key: record=" + record;
    }

    private boolean reads(final SplittableRandom random) {
        return random.nextInt(100) < readPercent;
    }
}
