package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.PrintableText;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A key with its value at some revision.
 *
 * <p>Ownership: the caller owns the arrays.
 *
 * @param value the value; empty if only keys were requested. It is truncated if it does not fit into a response
 * @param valueLength length of the whole value in bytes
 * @param createRevision revision that created the key
 * @param modRevision revision of the last change
 * @param changeCount number of changes since the key was created, including its creation
 * @param leaseId lease that the key is attached to, 0 for none
 */
public record KvRecord(
        byte[] key,
        byte[] value,
        int valueLength,
        long createRevision,
        long modRevision,
        long changeCount,
        long leaseId) {
    /** Returns whether this record contains the whole value. */
    boolean isWhole() {
        return value.length >= valueLength;
    }

    KvRecord with(final byte[] newValue) {
        return new KvRecord(key, newValue, valueLength, createRevision, modRevision, changeCount, leaseId);
    }

    /** Returns the key decoded as UTF-8. */
    public String keyText() {
        return new String(key, UTF_8);
    }

    /** Returns the value decoded as UTF-8. */
    public String valueText() {
        return new String(value, UTF_8);
    }

    /** Returns the first bytes of key and value as quoted text, or as hexadecimal digits if they are not text. */
    @Override
    public String toString() {
        return PrintableText.bytes(new UnsafeBuffer(key), 0, key.length) + "="
                + PrintableText.bytes(new UnsafeBuffer(value), 0, value.length) + ", revision=" + modRevision;
    }
}
