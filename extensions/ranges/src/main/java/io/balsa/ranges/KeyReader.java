package io.balsa.ranges;

import io.balsa.client.ClientException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads the store as it was at one moment. Keys are sorted as unsigned bytes. A read never waits for a writer.
 *
 * <p>Threading: any thread. The futures complete on a thread of the client, where code must not block. Ownership: arguments are copied before
 * a call returns; returned arrays belong to the caller.
 *
 * <p>Errors: a {@link LimitExceededException} for a key that is too long, and a {@link ClientException} if a range does not answer.
 */
public interface KeyReader {
    /** Returns the moment, as the number of transactions that had written before it. */
    long version();

    /** Returns the value of a key, or null if it has none. */
    byte @Nullable [] get(byte[] key);

    /**
     * Returns the lowest keys of a range with their values, in ascending order. To continue, append a zero byte to the last key.
     *
     * @param untilExclusive end of the range; null for no end
     * @param limit most keys, at least 1. The result has fewer only if the range has no more
     */
    List<Map.Entry<byte[], byte[]>> scan(byte[] from, byte @Nullable [] untilExclusive, int limit);

    /** Like {@link #scan}, but returns the highest keys, in descending order. To continue, pass the last key as the end. */
    List<Map.Entry<byte[], byte[]>> scanBackward(byte[] from, byte @Nullable [] untilExclusive, int limit);

    /** Like {@link #get}, but does not wait. Start several reads before you wait, and they take the time of one. */
    CompletableFuture<byte @Nullable []> getAsync(byte[] key);

    /** Like {@link #scan}, but does not wait. */
    CompletableFuture<List<Map.Entry<byte[], byte[]>>> scanAsync(
            byte[] from, byte @Nullable [] untilExclusive, int limit);

    /** Like {@link #scanBackward}, but does not wait. */
    CompletableFuture<List<Map.Entry<byte[], byte[]>>> scanBackwardAsync(
            byte[] from, byte @Nullable [] untilExclusive, int limit);
}
