package io.balsa.kv;

import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.kv.protocol.KvLockKeys;
import io.balsa.monitoring.Logs;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lock that this client holds. If the lock is used for an election, its holder is the leader. The lease of the lock is renewed in the
 * background until the lock is closed.
 *
 * <p>The lock with the name N is held by the oldest key that begins with {@code N/}. Each client creates a key with this prefix, and
 * attaches the key to its own lease. Then the client waits until all older keys are deleted. If a client disappears, its lease ends and its
 * key is deleted. Locks of etcd work in the same way.
 *
 * <p>A client can lose a lock without noticing it at once, for example during a long pause of its process. So the resource that the lock
 * protects must check the {@link #token}. If the lock protects keys of this store, add {@link #isHeld} to each transaction.
 *
 * <p>Threading: any thread.
 */
public final class KvLock implements AutoCloseable {
    /** Time between two reads of a client that waits without a watch. */
    private static final long POLL_NS = 100_000_000;

    private final KvClient client;
    private final KvRange key;
    private final long token;
    private final KvRenewal renewal;

    private KvLock(final KvClient client, final KvRange key, final long token, final KvRenewal renewal) {
        this.client = client;
        this.key = key;
        this.token = token;
        this.renewal = renewal;
    }

    /** Returns null if the lock could not be taken in time. See {@link KvClient#lock}. */
    static @Nullable KvLock take(
            final KvClient client, final String name, final byte[] value, final Duration ttl, final Duration maxWait)
            throws InterruptedException {
        final long endNs = System.nanoTime() + maxWait.toNanos();
        final KvRenewal renewal = new KvRenewal(client, ttl);
        boolean isTaken = false;
        try {
            final KvLockKeys keys = new KvLockKeys(name);
            final byte[] key = keys.key(renewal.leaseId());
            final long token = client.transact(
                            KvTxn.create().then(KvPut.of(key, value).lease(renewal.leaseId())))
                    .revision();
            isTaken = awaitTurn(client, keys, key, token, endNs);
            return isTaken ? new KvLock(client, KvRange.key(key), token, renewal) : null;
        } finally {
            if (!isTaken) {
                release(renewal);
            }
        }
    }

    /** Checks that the client's key still exists. If the key was deleted, the next waiting client may already hold the lock. */
    private static void checkKey(final KvClient newest, final byte[] key, final long token) {
        final KvRecords own = newest.read(KvLockKeys.own(key, token));
        if (own.records().isEmpty()) {
            throw new KvException(
                    KvStatus.LEASE_NOT_FOUND, "the lease has ended while the client waited for the lock; try again");
        }
    }

    /** Waits until the lock has no key that is older than this client's key. Returns false if {@code endNs} is reached first. */
    private static boolean awaitTurn(
            final KvClient client, final KvLockKeys keys, final byte[] key, final long token, final long endNs)
            throws InterruptedException {
        // Use linearizable reads: a node that is behind the leader may not have the older keys of the lock yet.
        final KvClient newest = client.reading(ReadMode.LINEARIZABLE);
        while (true) {
            final KvRecords older = newest.read(keys.previous(token));
            if (older.records().isEmpty()) {
                checkKey(newest, key, token);
                return true;
            }
            if (!awaitChange(client, KvRange.key(older.records().get(0).key()), older.revision() + 1, endNs)) {
                return false;
            }
        }
    }

    /** Waits until a key may have changed. Returns false if {@code endNs} is reached first. */
    private static boolean awaitChange(
            final KvClient client, final KvRange key, final long fromRevision, final long endNs)
            throws InterruptedException {
        final CountDownLatch changed = new CountDownLatch(1);
        try (KvWatch watch = tryWatch(client, key, fromRevision, new Wakeup(changed))) {
            final long leftNs = endNs - System.nanoTime();
            final long waitNs = watch != null ? leftNs : Math.min(leftNs, POLL_NS);
            return changed.await(waitNs, TimeUnit.NANOSECONDS) || waitNs < leftNs;
        }
    }

    /** Starts a watch. Returns null if the store keeps no history, and the user may not turn it on. */
    private static @Nullable KvWatch tryWatch(
            final KvClient client, final KvRange key, final long fromRevision, final KvWatcher watcher) {
        if (!client.reading(ReadMode.LINEARIZABLE).state().limits().keepSomething()
                && !mayDoEverything(client.users().readOwn())) {
            return null;
        }
        return client.watch(key, fromRevision, watcher);
    }

    private static boolean mayDoEverything(final KvRights own) {
        return own.users().keySet().stream().allMatch(own::isRoot);
    }

    /** Wakes the waiting thread at the first change of a key. */
    private record Wakeup(CountDownLatch latch) implements KvWatcher {
        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            latch.countDown();
            return true;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            latch.countDown();
        }
    }

    /** Returns the fencing token: a number that is higher for each later holder of the lock. */
    public long token() {
        return token;
    }

    /** Returns the key that represents this holder. Its create revision is the {@link #token}. */
    public byte[] key() {
        return key.from().clone();
    }

    /** Returns a condition that holds as long as this client has the lock. Add it to each transaction that depends on the lock. */
    public KvCompare isHeld() {
        return KvCompare.number(key, KvCompare.Property.CREATE_REVISION, KvCompare.Relation.EQUAL, token);
    }

    /**
     * Returns whether the lock is known to be lost. False does not prove that the client holds the lock: the client may not have noticed
     * the loss yet.
     */
    public boolean isLost() {
        return renewal.isLost();
    }

    /**
     * Sets the value that other clients see in {@link KvClient#holder}.
     *
     * @return false if the lock is lost
     */
    public boolean publish(final byte[] value) {
        return client.transact(KvTxn.create()
                        .when(isHeld())
                        .then(KvPut.of(key.from(), value).keepingLease()))
                .isThen();
    }

    /** Releases the lock. If the cluster cannot be reached, the lock is released when its lease ends. */
    @Override
    public void close() {
        release(renewal);
    }

    private static void release(final KvRenewal renewal) {
        try {
            renewal.close();
        } catch (final ClientException e) {
            Logs.named("io.balsa.kv")
                    .log(System.Logger.Level.DEBUG, "releasing the lock failed; it is freed when its lease ends", e);
        }
    }
}
