package io.balsa.peers.rocksdb;

import io.balsa.bench.peers.system.Requests;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Requests for {@link Rows}, with random values.
 *
 * @param rows number of rows in the state
 * @param isFilling whether the keys of the writes count up; otherwise they are random
 */
record RowRequests(long rows, int rowsPerCommand, int readPercent, boolean isFilling) implements Requests {
    @Override
    public byte[] request(final long tag) {
        final SplittableRandom random = new SplittableRandom();
        if (reads(tag)) {
            return ByteBuffer.allocate(Long.BYTES)
                    .putLong(random.nextLong(rows))
                    .array();
        }
        final ByteBuffer command = ByteBuffer.allocate(rowsPerCommand * Rows.ROW_BYTES);
        random.nextBytes(command.array());
        for (int i = 0; i < rowsPerCommand; i++) {
            command.putLong(i * Rows.ROW_BYTES, isFilling ? tag * rowsPerCommand + i : random.nextLong(rows));
        }
        return command.array();
    }

    private boolean reads(final long tag) {
        return new SplittableRandom(tag).nextInt(100) < readPercent;
    }

    @Override
    public boolean isQuery(final byte[] request) {
        return request.length == Long.BYTES;
    }

    @Override
    public @Nullable String failure(final long tag, final DirectBuffer answer) {
        return !reads(tag) || answer.capacity() == Rows.ROW_BYTES - Long.BYTES ? null : "a read did not return a value";
    }
}
