package io.balsa.kv.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvSort;
import java.util.Arrays;

/**
 * The keys of a lock or an election. Each client has one key, and the client with the oldest key holds the lock. The client libraries of
 * etcd use the same keys, so clients of Balsa and clients of etcd can wait for the same lock.
 *
 * <p>Threading: immutable.
 */
public final class KvLockKeys {
    private final KvRange range;

    /** Describes the keys of the lock with the given name. */
    public KvLockKeys(final byte[] name) {
        range = KvRange.prefix(join(name, "/"));
    }

    /** Describes the keys of a lock whose name is given as text. */
    public KvLockKeys(final String name) {
        this(name.getBytes(UTF_8));
    }

    /** Returns the range that contains the keys of all clients that hold or wait for this lock. */
    public KvRange range() {
        return range;
    }

    /** Returns the key of the client that uses the given lease. */
    public byte[] key(final long leaseId) {
        return join(range.from(), Long.toHexString(leaseId));
    }

    /** Returns the read operation that finds the key of the lock's holder. */
    public KvRead holder() {
        return KvRead.of(range).sortedBy(KvSort.CREATE_REVISION, false).limit(1);
    }

    /**
     * Returns the read that finds the previous client in the queue. The client waits until the previous client's key is deleted, and then
     * reads again. If the read finds no key, the client holds the lock. Each client waits only for the previous client, so releasing the
     * lock wakes only one client.
     *
     * @param token create revision of the client's key
     */
    public KvRead previous(final long token) {
        return KvRead.of(range)
                .createRevisions(0, token - 1)
                .sortedBy(KvSort.CREATE_REVISION, true)
                .limit(1)
                .keysOnly();
    }

    /**
     * Returns a read of a client's own key. The read finds no record if the key was deleted, for example because its lease has ended. After
     * waiting for the lock, a client must use this read to check that its key still exists.
     *
     * @param token create revision of the key
     */
    public static KvRead own(final byte[] key, final long token) {
        return KvRead.of(KvRange.key(key)).createRevisions(token, token).keysOnly();
    }

    private static byte[] join(final byte[] start, final String end) {
        final byte[] key = Arrays.copyOf(start, start.length + end.length());
        System.arraycopy(end.getBytes(US_ASCII), 0, key, start.length, end.length());
        return key;
    }
}
