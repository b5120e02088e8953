package io.balsa.peers.ranges;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.bench.load.YcsbMix;
import io.balsa.bench.peers.system.Account;
import io.balsa.ranges.RangeStore;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Numbered values whose keys have a common first letter. The rest of a key is the hash of its number, so low numbers are spread over all ranges.
 *
 * @param values returns a new value for a number
 */
record Table(char letter, LongFunction<byte[]> values) {
    private static final int BATCH_BYTES = 100_000;
    private static final int OUTSTANDING_BATCHES = 8;
    private static final byte[] NOISE = new byte[1 << 20];

    static {
        new SplittableRandom(0).nextBytes(NOISE);
    }

    static Table accounts() {
        return new Table('a', number -> RangeAccounts.encode(Account.OPENING));
    }

    /** A value of YCSB starts with its number. The rest is random, so RocksDB cannot compress it. */
    static Table records(final int valueBytes) {
        return new Table(
                'y',
                number -> ByteBuffer.allocate(valueBytes)
                        .putLong(number)
                        .put(
                                NOISE,
                                ThreadLocalRandom.current().nextInt(NOISE.length - valueBytes),
                                valueBytes - Long.BYTES)
                        .array());
    }

    byte[] key(final long number) {
        return (letter + HexFormat.of().toHexDigits(YcsbMix.hash(number))).getBytes(US_ASCII);
    }

    byte[] first() {
        return new byte[] {(byte) letter};
    }

    byte[] end() {
        return new byte[] {(byte) (letter + 1)};
    }

    /**
     * Writes the first numbers. The order of their keys is the fastest, because a transaction then has one range.
     *
     * @param isEven whether to write all over the table instead, so that all ranges grow and split alike
     */
    void fill(final RangeStore store, final int count, final boolean isEven) {
        final int[] numbers = isEven ? IntStream.range(0, count).toArray() : inKeyOrder(count);
        final int batch = BATCH_BYTES / (key(0).length + values.apply(0).length);
        final Queue<CompletableFuture<?>> outstanding = new ArrayDeque<>();
        for (int first = 0; first < count; first += batch) {
            final int[] some = Arrays.copyOfRange(numbers, first, Math.min(count, first + batch));
            outstanding.add(store.runAsync(tx -> {
                Arrays.stream(some).forEach(number -> tx.put(key(number), values.apply(number)));
                return CompletableFuture.completedFuture(true);
            }));
            if (outstanding.size() == OUTSTANDING_BATCHES) {
                outstanding.remove().join();
            }
        }
        outstanding.forEach(CompletableFuture::join);
    }

    /** Sorts by the upper half of the hash, which is close enough. */
    private static int[] inKeyOrder(final int count) {
        return IntStream.range(0, count)
                .mapToLong(number -> ((YcsbMix.hash(number) ^ Long.MIN_VALUE) >> Integer.SIZE << Integer.SIZE) | number)
                .sorted()
                .mapToInt(sorted -> (int) sorted)
                .toArray();
    }
}
