package io.balsa.kv.machine;

import io.balsa.codec.CommandFrame;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.page.StorePages;
import io.balsa.monitoring.Garbage;
import io.balsa.monitoring.Logs;
import io.balsa.statemachine.StateMemory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Decides whether the store may grow. Logs a message when the store becomes full, and another when the store has room again.
 *
 * <p>The store must leave some memory (the <em>reserved memory</em>) for the rest of the node. An open snapshot also needs memory, because
 * the store copies pages before it changes them. Threading: one owner, unless a method says otherwise.
 */
public final class StoreRoom {
    private static final System.Logger LOG = Logs.named("io.balsa.kv");
    /** Maximum bytes of memory that the store needs per byte of a command. The factor is 2 because a page is half empty after a split. */
    private static final int MOST_GROWTH = 2;

    private static final int RESERVED_SHARE = 16;
    /**
     * Memory that is kept free for the timer of each lease. A timer usually needs about 30 bytes. Renewals and expiries can raise that to
     * this number, and the store cannot reject them.
     */
    private static final int TIMER_BYTES = 200;
    /** Length of the shortest log entry that creates a lease, without its frame. */
    private static final int GRANT_BYTES = CommandFrame.ENTRY_HEAD_LENGTH + KvRequestLayout.HEADER_LENGTH + Long.BYTES;
    /** Maximum memory of compacted changes that is released for one command. This limits the time that the release takes. */
    private static final int MOST_RELEASED_BYTES = 8 << 20;
    /** Steps of {@link RevisionStore#release} in one tick. Together they take about a millisecond. */
    private static final int RELEASES_PER_TICK = 4;
    /** The store may keep free pages up to one in this many bytes of the unused memory. So ordinary ups and downs allocate nothing. */
    private static final int SPARE_SHARE = 4;

    private final LongSupplier freeBytes;
    private final long reservedBytes;
    /** Heap that the objects of the store's pages may use. */
    private final long heapBytes;

    private boolean isFull;
    private boolean allowsTrims;
    private boolean mustTrim;
    private boolean hasWarnedOfTrims;
    private boolean isGivingBack;
    /** Whether a snapshot held memory at the last {@link #publish}. */
    private boolean wasFrozen;
    /** Memory in bytes that the rejected commands needed when the store became full. */
    private long missedBytes;

    private volatile long quotaBytes = Long.MAX_VALUE;
    private boolean isAtQuota;

    // For other threads, as of the last call of publish.
    private final AtomicLong sizeBytes = new AtomicLong();
    private final AtomicLong ownedBytes = new AtomicLong();
    private final AtomicLong heapGrowthBytes = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong leaseTimerBytes = new AtomicLong();

    /** Uses the memory limit of the process. */
    public StoreRoom() {
        this(StateMemory::freeBytes, StateMemory.limitBytes() / RESERVED_SHARE);
    }

    public StoreRoom(final LongSupplier freeBytes, final long reservedBytes) {
        this(freeBytes, reservedBytes, Runtime.getRuntime().maxMemory() / 4 * 3);
    }

    public StoreRoom(final LongSupplier freeBytes, final long reservedBytes, final long heapBytes) {
        this.heapBytes = heapBytes;
        this.freeBytes = freeBytes;
        this.reservedBytes = reservedBytes;
    }

    /** Sets the size at which the store rejects puts and new leases. Any thread may call this. */
    public void limit(final long bytes) {
        quotaBytes = bytes;
    }

    /** Makes the current size visible to other threads. */
    public void publish(final RevisionStore store) {
        wasFrozen = store.memory().isFrozen();
        final long size = store.sizeBytes();
        sizeBytes.setRelease(size);
        ownedBytes.setRelease(size + store.forgottenBytes() + reusableBytes(store.memory()));
        heapGrowthBytes.setRelease(store.memory().growthWithin(heapBytes));
        leaseTimerBytes.setRelease(timerBytes(store));
    }

    /** Returns the published {@link RevisionStore#sizeBytes}. Any thread may call this. */
    public long sizeBytes() {
        return sizeBytes.get();
    }

    /** Returns the size at which a put of this length is rejected, by the quota or for lack of memory. Any thread may call this. */
    public long capacityBytes(final long commandBytes) {
        // A limit for commands that is too generous for this memory must not make an empty store look full.
        return Math.max(0, Math.min(quotaBytes, mostBytes() - MOST_GROWTH * Math.min(commandBytes, reservedBytes)));
    }

    /** Returns by how much the memory lets the store grow. Any thread may call this. */
    public long growthBytes() {
        return mostBytes() - sizeBytes();
    }

    private long mostBytes() {
        return ownedBytes.get()
                + Math.min(freeBytes.getAsLong() - leaseTimerBytes.get() - reservedBytes, heapGrowthBytes.get());
    }

    /** Returns whether {@link #tidy} has work, or the published sizes may change without a command. */
    boolean isUntidy(final RevisionStore store) {
        return wasFrozen || store.canRelease(isUrgent()) || hasTooMuch(store);
    }

    /** Releases some compacted changes, and gives some free pages back. */
    void tidy(final RevisionStore store) {
        for (int step = 0; step < RELEASES_PER_TICK; step++) {
            store.release(isUrgent());
        }
        giveBack(store);
    }

    private boolean isUrgent() {
        return sizeBytes() >= capacityBytes(0);
    }

    /** Gives some free pages back to the process if it needs them. Timers, connections and other stores cannot use them otherwise. */
    public void giveBack(final RevisionStore store) {
        isGivingBack = hasTooMuch(store);
        if (isGivingBack) {
            store.memory().shrink();
            isGivingBack = store.memory().surplusBytes() > 0;
        }
    }

    private boolean hasTooMuch(final RevisionStore store) {
        final long surplusBytes = store.memory().surplusBytes();
        return surplusBytes > 0 && (isGivingBack || surplusBytes > unusedBytes(store) / SPARE_SHARE);
    }

    /** Sets whether the active command version has {@link KvRequestLayout#trimsHistory}. */
    void allowTrims(final boolean isAllowed) {
        allowsTrims = isAllowed;
    }

    /** Called before the checks for a command. */
    public void beginAdmission() {
        mustTrim = false;
    }

    /** Lets a compaction discard the changes of its own revision, too, if the history takes memory that the store would miss. */
    public void admitCompaction(final RevisionStore store) {
        final long roomBytes = Math.min(room(store, reservedBytes), quotaBytes - store.usedBytes());
        mustTrim = allowsTrims && store.historyBytes() > roomBytes / SPARE_SHARE;
    }

    /** Returns whether the last accepted command must discard history to make room. */
    boolean mustTrim() {
        return mustTrim;
    }

    /** Returns whether the store is below its quota. Commands that are not applied yet do not count, so a rejection never lacks its alarm. */
    public boolean isBelowQuota(final RevisionStore store) {
        final long quota = quotaBytes;
        final boolean isBelow = store.usedBytes() < quota || store.sizeBytes() < quota;
        if (isBelow == isAtQuota) {
            isAtQuota = !isBelow;
            LOG.log(
                    isBelow ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                    isBelow
                            ? "the store is below its quota again"
                            : "the store has reached its quota, and rejects puts and new leases: quotaBytes=" + quota
                                    + "; delete keys and compact the history, or raise the quota on all nodes");
        }
        if (!isBelow) {
            // The deleted keys of compacted changes count until they are released.
            store.release(true);
        }
        return isBelow;
    }

    /** Returns whether there is room for commands with this total length. */
    public boolean isFor(final RevisionStore store, final long commandBytes) {
        final long neededBytes = MOST_GROWTH * commandBytes;
        final long room = makeRoom(store, reservedBytes, neededBytes);
        final boolean fits = neededBytes <= room;
        if (!fits && !isFull) {
            // The margin keeps a nearly full store from collecting for each command.
            if (Garbage.collect(() -> room(store, reservedBytes) >= neededBytes + reservedBytes)) {
                return true;
            }
            isFull = true;
            missedBytes = neededBytes;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the store has no memory to grow: it rejects writes. Reads and deletes still work."
                            + " Delete keys and compact the history, or give every node more memory"
                            + (store.memory().growthWithin(heapBytes) < unusedBytes(store)
                                    ? " (-Xmx"
                                    : " (-XX:MaxDirectMemorySize")
                            + ", and enough RAM for it in the machine or container): usedBytes="
                            + store.usedBytes() + ", limitBytes="
                            + StateMemory.limitBytes() + ", machineBytes=" + StateMemory.machineBytes() + ", leases="
                            + store.leases().size());
        } else if (isFull && room > Math.max(reservedBytes, missedBytes)) {
            isFull = false;
            hasWarnedOfTrims = false;
            LOG.log(System.Logger.Level.INFO, "the store has memory again: it accepts writes");
        }
        return fits;
    }

    /** Returns whether there is room for a new lease. All commands that are not applied yet may create leases, too. */
    public boolean isForLease(final RevisionStore store, final long commandBytes) {
        // The check doubles this number, which covers the entries in the table of leases, too.
        return isBelowQuota(store) && isFor(store, (commandBytes / GRANT_BYTES + 1) * TIMER_BYTES);
    }

    /**
     * Returns whether the history has room to record delete commands with this total length. Deletes may use half of the reserved memory,
     * so the store still accepts deletes when it rejects puts. The other half is kept for the deletes that happen when a lease expires. The
     * store cannot reject those deletes.
     *
     * <p>The history may always grow while it uses at most a quarter of the reserved memory. So after a compaction, deletes are accepted
     * even if the store is above its memory limit. Beyond that, see {@link #mustTrim}.
     */
    public boolean isForHistoryOfDeletes(final RevisionStore store, final long commandBytes) {
        final long neededBytes = MOST_GROWTH * commandBytes;
        if (neededBytes <= makeRoom(store, reservedBytes / 2, neededBytes)
                || store.historyBytes() <= reservedBytes / 4) {
            return true;
        }
        mustTrim = allowsTrims;
        if (mustTrim && !hasWarnedOfTrims) {
            hasWarnedOfTrims = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the store has no memory to record deletes, so it discards its oldest history: historyBytes="
                            + store.historyBytes() + "; compact the history to make room for puts");
        }
        return mustTrim;
    }

    /**
     * Returns whether discarding the history would free more memory than the given commands use. This requires that the history uses more
     * than a quarter of the reserved memory, and that the commands need at most an eighth.
     */
    public boolean isPaidForBy(final long historyBytes, final long commandBytes) {
        return historyBytes > reservedBytes / 4 && MOST_GROWTH * commandBytes <= reservedBytes / 8;
    }

    /**
     * Releases compacted changes until there is enough room, and returns the room. If the store is full, there may be no later command that
     * releases them.
     */
    private long makeRoom(final RevisionStore store, final long untouchedBytes, final long neededBytes) {
        store.release(isFull);
        long room = room(store, untouchedBytes);
        final long leastUsedBytes = store.usedBytes() - MOST_RELEASED_BYTES;
        long usedBytes = Long.MAX_VALUE;
        while (room < neededBytes && store.usedBytes() < usedBytes && store.usedBytes() > leastUsedBytes) {
            usedBytes = store.usedBytes();
            store.release(true);
            room = room(store, untouchedBytes);
        }
        return room;
    }

    private long room(final RevisionStore store, final long untouchedBytes) {
        final StorePages memory = store.memory();
        final long growthBytes =
                Math.min(unusedBytes(store), memory.growthWithin(heapBytes)) + reservedBytes - untouchedBytes;
        return growthBytes + reusableBytes(memory);
    }

    private long reusableBytes(final StorePages memory) {
        // Only large values can use fragments. Other data takes reserved memory in their place, so only a few count.
        return memory.freeBytes() + Math.min(memory.fragmentBytes(), reservedBytes / 4);
    }

    /** Returns the memory outside the heap that is neither allocated nor kept free. */
    private long unusedBytes(final RevisionStore store) {
        return freeBytes.getAsLong() - timerBytes(store) - reservedBytes;
    }

    private static long timerBytes(final RevisionStore store) {
        return store.leases().size() * TIMER_BYTES;
    }
}
