package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import org.agrona.MutableDirectBuffer;

/**
 * Deletes one key or a range of keys.
 *
 * <p>Threading: only one thread may use this object until the operation is encoded.
 */
public final class KvDelete implements KvOperation {
    /**
     * Maximum number of keys that the ranges of one transaction may delete. Deleting more would block all nodes for so long that the leader
     * would lose leadership. To delete more keys, use several transactions.
     */
    public static final int MAX_KEYS = 50_000;

    private final KvRange range;
    private int flags;

    private KvDelete(final KvRange range) {
        this.range = range;
    }

    /** Creates an operation that deletes all keys of a range. The range may contain at most {@link #MAX_KEYS} keys. */
    public static KvDelete of(final KvRange range) {
        return new KvDelete(range);
    }

    /** Makes the result include the deleted records. */
    public KvDelete withPrevious() {
        flags |= KvItemLayout.WITH_PREVIOUS;
        return this;
    }

    KvRange range() {
        return range;
    }

    @Override
    public int length() {
        return KvItemLayout.HEADER_LENGTH + range.length();
    }

    @Override
    public void encode(final MutableDirectBuffer buffer, final int offset) {
        KvItemLayout.putItem(buffer, offset, KvItemLayout.DELETE, flags, 0, range, 0, 0);
    }
}
