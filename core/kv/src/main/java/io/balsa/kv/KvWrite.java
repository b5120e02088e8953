package io.balsa.kv;

/**
 * The outcome of a write.
 *
 * @param isApplied false if the write changed nothing: the key to delete did not exist, or the key did not have the expected value or
 *     version
 * @param version version of the key after the write, 0 if it does not exist
 * @param previousVersion version of the key before the write, 0 if it did not exist
 * @param valueLength length of the value after the write, in bytes
 */
public record KvWrite(boolean isApplied, long version, long previousVersion, int valueLength) {}
