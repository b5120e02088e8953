package io.balsa.ranges;

/**
 * What the function of {@link RangeStore#run} reads and writes with. Its reads see its own writes. Others see them when it has committed.
 *
 * <p>Ownership: borrowed until the function ends. Errors: if a read has failed, or the transaction has exceeded its size or time, it does not
 * commit, even if the function catches the exception.
 */
public interface Transaction extends KeyReader {
    /**
     * Sets the value of a key.
     *
     * @throws LimitExceededException if the key, the value or the whole transaction is too large
     */
    void put(byte[] key, byte[] value);

    /** Deletes a key, if it exists. */
    void delete(byte[] key);
}
