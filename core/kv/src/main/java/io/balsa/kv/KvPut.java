package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import org.agrona.MutableDirectBuffer;

/**
 * Sets the value and the lease of a key.
 *
 * <p>Threading: one thread until it is encoded. Ownership: arrays are not copied and must not change.
 */
public final class KvPut implements KvOperation {
    private static final byte[] NONE = new byte[0];

    private final KvRange key;
    private final byte[] value;
    private long leaseId;
    private int flags;

    private KvPut(final byte[] key, final byte[] value, final int flags) {
        this.key = KvRange.key(key);
        this.value = value;
        this.flags = flags;
    }

    /** Creates a put without a lease. */
    public static KvPut of(final byte[] key, final byte[] value) {
        return new KvPut(key, value, 0);
    }

    /** Creates a put that changes only the lease. The transaction fails with {@link KvStatus#NOT_FOUND} if the key does not exist. */
    public static KvPut keepingValue(final byte[] key) {
        return new KvPut(key, NONE, KvItemLayout.KEEP_VALUE);
    }

    /** Attaches the key to a lease: the key is deleted when the lease ends. 0 means no lease. */
    public KvPut lease(final long id) {
        leaseId = id;
        return this;
    }

    /** Keeps the lease of the key. The transaction fails with {@link KvStatus#NOT_FOUND} if the key does not exist. */
    public KvPut keepingLease() {
        flags |= KvItemLayout.KEEP_LEASE;
        return this;
    }

    /** Makes the result include the previous record. */
    public KvPut withPrevious() {
        flags |= KvItemLayout.WITH_PREVIOUS;
        return this;
    }

    KvRange range() {
        return key;
    }

    @Override
    public int length() {
        return KvItemLayout.HEADER_LENGTH + key.length() + value.length;
    }

    @Override
    public void encode(final MutableDirectBuffer buffer, final int offset) {
        final int at = KvItemLayout.putItem(buffer, offset, KvItemLayout.PUT, flags, 0, key, value.length, leaseId);
        buffer.putBytes(at, value);
    }
}
