package io.balsa.kv.store;

import io.balsa.kv.store.page.FrozenMemory;
import io.balsa.kv.store.page.StorePages;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The leases of a store: how long each one lives, and which keys are attached to it.
 *
 * <p>Threading: the store's thread. Ownership: buffers are borrowed for the call.
 */
public final class LeaseTable {
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    /**
     * Maps the id of each lease to its time to live, which is stored as the version of the entry. The value of the entry is the
     * {@code lostMs} argument of {@link #put}, followed by the owner unless that is 0. The value is empty if the lease has ended.
     */
    private final BPlusTree leases;
    /** Contains an entry for each key with a lease: the id of the lease, and the key. */
    private final BPlusTree keys;

    private final TreeCursor leaseCursor;
    private final TreeCursor keyCursor;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[BPlusTree.MAX_KEY_LENGTH]);
    private final UnsafeBuffer value = new UnsafeBuffer(new byte[2 * Long.BYTES]);

    LeaseTable(final StorePages memory) {
        leases = new BPlusTree(memory);
        keys = new BPlusTree(memory);
        leaseCursor = leases.newCursor();
        keyCursor = keys.newCursor();
    }

    /** Returns the number of leases, including those that have ended but still have keys. */
    public long size() {
        return leases.size();
    }

    /** Returns whether there is a lease with this id. A lease that has ended but still has keys also counts. */
    public boolean exists(final long id) {
        putId(id);
        return leases.seek(name, 0, Long.BYTES);
    }

    /** Returns the time to live of a lease in milliseconds. Returns 0 if the lease does not exist or has ended. */
    public long ttlMs(final long id) {
        return exists(id) && leases.valueLength() > 0 ? leases.version() : 0;
    }

    /** Returns the {@code lostMs} that was passed to {@link #put} for this lease. The lease must not have ended. */
    public long lostMs(final long id) {
        exists(id);
        return valueAt(0);
    }

    /** Returns the owner of a lease. Returns 0 if the lease has no owner, does not exist or has ended. */
    public long owner(final long id) {
        return exists(id) && leases.valueLength() > Long.BYTES ? valueAt(Long.BYTES) : 0;
    }

    private long valueAt(final int offset) {
        leases.copyValue(offset, value, 0, Long.BYTES);
        return value.getLong(0, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Adds or changes a lease.
     *
     * @param ttlMs time to live in milliseconds, at least 1
     * @param lostMs total time for which leases were paused so far; this class only stores the value
     * @param owner identifies the user who created the lease, 0 for none
     */
    public void put(final long id, final long ttlMs, final long lostMs, final long owner) {
        putId(id);
        value.putLong(0, lostMs, ByteOrder.LITTLE_ENDIAN);
        value.putLong(Long.BYTES, owner, ByteOrder.LITTLE_ENDIAN);
        leases.put(name, 0, Long.BYTES, value, 0, owner == 0 ? Long.BYTES : 2 * Long.BYTES, ttlMs);
    }

    /** Ends a lease that still has keys. No key can be attached to it any more. */
    public void end(final long id) {
        exists(id);
        leases.put(name, 0, Long.BYTES, EMPTY, 0, 0, leases.version());
    }

    /** Removes a lease. Its keys must be removed first. */
    public void remove(final long id) {
        exists(id);
        leases.remove();
    }

    /**
     * Finds the first key of a lease that is greater than a given key, and copies it to {@code target}.
     *
     * @param target contains the given key, and is overwritten with the next key
     * @param length length of the given key in bytes, 0 to get the first key of the lease
     * @return length of the next key, 0 if there is none
     */
    public int nextKey(final long id, final MutableDirectBuffer target, final int length) {
        return copyKey(keyCursor.seekAfter(name, 0, putName(id, target, 0, length)), target);
    }

    /**
     * Finds the first key of a lease that is not less than the key in {@code target}, and copies it to {@code target}. See
     * {@link #nextKey}.
     */
    public int keyFrom(final long id, final MutableDirectBuffer target, final int length) {
        return copyKey(keyCursor.seek(name, 0, putName(id, target, 0, length)), target);
    }

    private int copyKey(final boolean exists, final MutableDirectBuffer target) {
        if (!exists || !keyCursor.keyStartsWith(name, 0, Long.BYTES)) {
            return 0;
        }
        final int length = keyCursor.keyLength() - Long.BYTES;
        target.putBytes(0, keyCursor.keyBuffer(), keyCursor.keyOffset() + Long.BYTES, length);
        return length;
    }

    /**
     * Returns the lowest lease id above the given id, or 0 if there is none. Ids are compared as unsigned numbers. No lease has the id 0.
     * Leases that have ended are omitted.
     */
    public long nextId(final long id) {
        putId(id);
        boolean more = leaseCursor.seekAfter(name, 0, Long.BYTES);
        while (more && leaseCursor.valueLength() == 0) {
            more = leaseCursor.next();
        }
        return more ? leaseCursor.keyBuffer().getLong(leaseCursor.keyOffset(), ByteOrder.BIG_ENDIAN) : 0;
    }

    /** Moves a key from one lease to another. 0 means no lease. */
    void move(final DirectBuffer key, final int offset, final int length, final long oldId, final long newId) {
        if (oldId != 0) {
            keys.seek(name, 0, putName(oldId, key, offset, length));
            keys.remove();
        }
        if (newId != 0) {
            keys.put(name, 0, putName(newId, key, offset, length), EMPTY, 0, 0, 1);
        }
    }

    private int putName(final long id, final DirectBuffer key, final int offset, final int length) {
        putId(id);
        name.putBytes(Long.BYTES, key, offset, length);
        return Long.BYTES + length;
    }

    private void putId(final long id) {
        name.putLong(0, id, ByteOrder.BIG_ENDIAN);
    }

    /** Returns the tree that stores the leases. It does not contain their keys. */
    BPlusTree tree() {
        return leases;
    }

    FrozenTree freeze(final FrozenMemory frozen) {
        return leases.freeze(frozen);
    }
}
