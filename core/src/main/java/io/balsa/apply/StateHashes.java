package io.balsa.apply;

import java.util.Arrays;

/**
 * Takes hashes of the state at regular indexes of the log, and keeps the newest ones. All nodes take them at the same indexes, so they can
 * find replicas that differ.
 *
 * <p>The agent ends a batch of entries at {@link #nextIndex}. So applying an entry costs no more than without hashes.
 *
 * <p>Threading: the thread that runs the {@link ApplyAgent}. Allocates nothing after construction.
 */
public final class StateHashes {
    /** Result if there is no hash. */
    public static final long NONE = 0;
    /** Number of hashes to keep. At a million entries per second, these cover the last half second. */
    private static final int KEPT = 64;

    private final MachineCalls calls;
    private final int commandVersion;
    private final long[] indexes = new long[KEPT];
    private final long[] hashes = new long[KEPT];
    private long interval;
    private long nextIndex = Long.MAX_VALUE;
    private long newestIndex;

    /** @param commandVersion newest command version that the state machine can apply */
    StateHashes(final MachineCalls calls, final int commandVersion) {
        this.calls = calls;
        this.commandVersion = commandVersion;
    }

    /**
     * Sets the interval. Called before the agent applies its first entry; without this call, no hashes are taken.
     *
     * @param entries number of entries between two hashes, 0 for none
     */
    public void takeEvery(final long entries) {
        interval = entries;
    }

    /** Returns the newest command version that the state machine can apply. Another build may compute other hashes. */
    public int commandVersion() {
        return commandVersion;
    }

    /** Returns the index of the newest hash, 0 if there is none. */
    public long newestIndex() {
        return newestIndex;
    }

    /** Returns the hash at an index, or {@link #NONE} if none was taken there or if it is no longer kept. */
    public long at(final long index) {
        final int slot = slotOf(index);
        return indexes[slot] == index ? hashes[slot] : NONE;
    }

    /** Returns the index at which the next hash is taken. No later entry may be applied before {@link #onApplied} was called. */
    long nextIndex() {
        return nextIndex;
    }

    /** Forgets all hashes, because the state was replaced by the state at the given index. */
    void restart(final long appliedIndex) {
        Arrays.fill(indexes, 0);
        newestIndex = 0;
        planAfter(appliedIndex);
    }

    void onApplied(final long appliedIndex) {
        if (appliedIndex != nextIndex) {
            return;
        }
        final long hash = calls.quickHash();
        if (hash != NONE) {
            final int slot = slotOf(appliedIndex);
            indexes[slot] = appliedIndex;
            hashes[slot] = hash;
            newestIndex = appliedIndex;
        }
        planAfter(appliedIndex);
    }

    private void planAfter(final long index) {
        nextIndex = interval == 0 ? Long.MAX_VALUE : (index / interval + 1) * interval;
    }

    private int slotOf(final long index) {
        return interval == 0 ? 0 : (int) (index / interval % KEPT);
    }
}
