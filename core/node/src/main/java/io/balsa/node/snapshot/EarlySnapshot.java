package io.balsa.node.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * A snapshot before its time, which only shortens the next start. It is due when the replica is idle, or when its host stops. This object
 * exists only while the replay of the log would take long, compared with the snapshot. So most replicas have no clock for it.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class EarlySnapshot {
    /** A replica is idle if it has applied only a few entries for this long. */
    static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

    /** Fewer entries are replayed within a fraction of a second. */
    static final int LEAST_ENTRIES = 10_000;

    /** The same for large entries. */
    private static final long LEAST_LOG_BYTES = 128L << 20;

    /** A snapshot writes at most about this many bytes for each entry that it saves from the replay. */
    static final int MOST_BYTES_PER_ENTRY = 1024;

    private final SnapshotThread thread;
    private final Runnable wakeReplica;
    private final boolean isAwaitedByStop;
    private long busyNs;
    private boolean isIdle;

    /** @param lengthBytes length of the newest snapshot. A stop does not begin a snapshot that cannot end in time */
    EarlySnapshot(final SnapshotThread thread, final Runnable wakeReplica, final long lengthBytes) {
        this.thread = thread;
        this.wakeReplica = wakeReplica;
        isAwaitedByStop = lengthBytes <= LastSnapshots.MOST_BYTES
                && thread.lastSnapshots().tryAdd(wakeReplica);
    }

    /** Returns whether a start would take long to replay the entries after an index. A state on disk replays only its last entries. */
    static boolean isWorthwhile(final LocalReplica replica, final long afterIndex) {
        final long appliedIndex = replica.apply().appliedIndex();
        final long lengthBytes = replica.snapshotBytes();
        return replica.apply().diskState() == null
                && (appliedIndex - afterIndex >= Math.max(LEAST_ENTRIES, lengthBytes / MOST_BYTES_PER_ENTRY)
                        || replica.log().firstIndexWithin(Math.max(LEAST_LOG_BYTES, lengthBytes), appliedIndex)
                                > afterIndex + 1);
    }

    void onBusy() {
        busyNs = thread.clock.nanoTime();
    }

    void tick() {
        isIdle |= thread.clock.nanoTime() - busyNs >= IDLE_NS;
    }

    /** Returns through how many ticks the replica can sleep. */
    long quietTicks() {
        return isIdle
                ? Long.MAX_VALUE
                : Math.max(0, busyNs + IDLE_NS - thread.clock.nanoTime()) / thread.policy.tickNs();
    }

    boolean isDue() {
        return isIdle || (isAwaitedByStop && thread.lastSnapshots().isAsked());
    }

    void close() {
        thread.lastSnapshots().remove(wakeReplica);
    }
}
