package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.protocol.KvText;
import org.agrona.DirectBuffer;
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
    /**
     * Decodes a record in the layout of {@link KvResultLayout}.
     *
     * @hidden only the store uses it
     */
    public static KvRecord decode(final DirectBuffer buffer, final int offset) {
        final byte[] key = new byte[KvResultLayout.keyLength(buffer, offset)];
        final byte[] value = new byte[KvResultLayout.heldLength(buffer, offset)];
        buffer.getBytes(offset + KvResultLayout.RECORD_HEADER_LENGTH, key);
        buffer.getBytes(offset + KvResultLayout.RECORD_HEADER_LENGTH + key.length, value);
        return new KvRecord(
                key,
                value,
                KvResultLayout.valueLength(buffer, offset),
                KvResultLayout.createRevision(buffer, offset),
                KvResultLayout.modRevision(buffer, offset),
                KvResultLayout.changeCount(buffer, offset),
                KvResultLayout.leaseId(buffer, offset));
    }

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
        return KvText.bytes(new UnsafeBuffer(key), 0, key.length) + "="
                + KvText.bytes(new UnsafeBuffer(value), 0, value.length) + ", revision=" + modRevision;
    }
}
