package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ServiceCall;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import java.util.Arrays;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Takes hashes of the state at regular indexes of the log, and keeps the newest ones. All nodes take them at the same indexes, so they can
 * find replicas that differ.
 *
 * <p>The hash is {@link StateMachine#quickHash}. If the state machine has no quick hash, {@link StateMachine#stateHash}
 * is used, but only at the indexes that {@link HashPace} allows. The highest bits of a hash from {@code stateHash} are
 * set to a fixed value. This mark ensures that such a hash is never compared with a quick hash. Another node may report quick hashes if it
 * runs a newer build of the state machine.
 *
 * <p>The agent ends a batch of entries at {@link #nextIndex}, and takes the hash between batches. So the agent need not check after each
 * entry whether a hash is due.
 *
 * <p>Threading: the owner of the state. Allocates nothing after {@link #reserve}.
 */
public final class StateHashes {
    /** Result if there is no hash. */
    public static final long NONE = 0;
    /** Number of hashes to keep. At a million entries per second, the kept hashes cover the last half second. */
    private static final int KEPT = 64;

    private static final int MARK_SHIFT = 48;
    private static final long MARK = 0xB5A1;

    private static final long[] EMPTY = {};

    private final StateMachine stateMachine;
    private final MachineCalls calls;
    private final int commandVersion;
    private NanoClock clock = () -> 0;
    private long maxNs;
    /** Null until the first hash or snapshot. */
    private @Nullable HashPace pace;

    private long[] indexes = EMPTY;
    private long[] hashes = EMPTY;
    private long interval;
    private long nextIndex = Long.MAX_VALUE;
    private int newestSlot;
    private @Nullable Runnable beforeFirstStateHash;
    private boolean isInCycle = true;
    private boolean isPostponed;

    StateHashes(final StateMachine stateMachine, final MachineCalls calls) {
        this.stateMachine = stateMachine;
        this.calls = calls;
        commandVersion = stateMachine.commandVersion();
    }

    /**
     * Sets the interval. Called before the agent applies its first entry; without this call, no hashes are taken.
     *
     * @param entries number of entries between two hashes, 0 for none
     * @param newMaxNs how long one call of {@link StateMachine#stateHash} may take; with 0, that method is never called
     */
    public void takeEvery(final long entries, final NanoClock newClock, final long newMaxNs) {
        interval = entries;
        clock = newClock;
        maxNs = newMaxNs;
        if (pace != null) {
            pace.limitTime(clock, maxNs);
        }
    }

    /** Sets an action that runs one duty cycle before the first call of {@link StateMachine#stateHash}, whose duration is unknown. */
    public void beforeFirstStateHash(final Runnable action) {
        beforeFirstStateHash = action;
    }

    /** A slow hash on an apply thread does not pause the duty cycle, so that action is left out there. */
    void runInCycle(final boolean isOn) {
        isInCycle = isOn;
    }

    /**
     * Returns the newest command version that the state machine can apply. A build with a different version may compute different hashes
     * for the same state.
     */
    public int commandVersion() {
        return commandVersion;
    }

    /** Returns the index of the newest hash, 0 if there is none. */
    public long newestIndex() {
        return indexes.length == 0 ? 0 : indexes[newestSlot];
    }

    /**
     * Returns the hash at a log index, which must be above 0. Returns {@link #NONE} if no hash was taken there, or if
     * the hash is no longer kept.
     */
    public long at(final long index) {
        for (int slot = 0; slot < indexes.length; slot++) {
            if (indexes[slot] == index) {
                return hashes[slot];
            }
        }
        return NONE;
    }

    /** Returns the lowest index above the given one at which a hash is kept, 0 for none. */
    public long indexAfter(final long index) {
        long lowest = 0;
        for (final long kept : indexes) {
            lowest = kept > index && (lowest == 0 || kept < lowest) ? kept : lowest;
        }
        return lowest;
    }

    /** Returns whether two hashes exist and are of the same kind: both are quick hashes, or both come from {@code stateHash}. */
    public static boolean areComparable(final long hash, final long other) {
        return hash != NONE && other != NONE && isWhole(hash) == isWhole(other);
    }

    /** Returns whether a hash comes from {@code stateHash}, and so covers the whole state. */
    public static boolean isWhole(final long hash) {
        return hash >>> MARK_SHIFT == MARK;
    }

    /** Allocates the memory for the hashes. Otherwise the first hash does that. */
    void reserve() {
        if (indexes.length == 0) {
            indexes = new long[KEPT];
            hashes = new long[KEPT];
            pace().reserve();
        }
    }

    /** Returns the index at which the next hash is taken. No later entry may be applied before {@link #onApplied} was called. */
    public long nextIndex() {
        return nextIndex;
    }

    /** Records the size of the state, in bytes, when a snapshot is being loaded. */
    void onLoading(final long lengthBytes) {
        pace().onLoaded(lengthBytes);
    }

    /** Forgets all hashes, because the state was replaced by the state at the given index. */
    void restart(final long appliedIndex) {
        Arrays.fill(indexes, 0);
        planAfter(appliedIndex);
    }

    void onApplied(final long appliedIndex) {
        if (appliedIndex != nextIndex) {
            return;
        }
        final long hash = tryHash(appliedIndex / interval);
        if (isPostponed) {
            isPostponed = false;
            return;
        }
        if (hash != NONE) {
            reserve();
            newestSlot = (newestSlot + 1) % KEPT;
            indexes[newestSlot] = appliedIndex;
            hashes[newestSlot] = hash;
        }
        planAfter(appliedIndex);
    }

    private long tryHash(final long number) {
        calls.running().begin(ServiceCall.HASH);
        try {
            final long quick = stateMachine.quickHash();
            return quick == NONE ? tryStateHash(number) : quick;
        } catch (final Throwable e) {
            calls.onHashFailed(e);
            return NONE;
        } finally {
            calls.running().end();
        }
    }

    private long tryStateHash(final long number) {
        final Runnable action = beforeFirstStateHash;
        beforeFirstStateHash = null;
        if (action != null && isInCycle) {
            action.run();
            isPostponed = true;
            return NONE;
        }
        if (!pace().tryBegin(number)) {
            return NONE;
        }
        try {
            final long hash = stateMachine.stateHash();
            final long shortened = StateHash.mix(StateHash.SEED, hash) >>> (Long.SIZE - MARK_SHIFT);
            return hash == NONE ? NONE : (MARK << MARK_SHIFT) | shortened;
        } finally {
            pace().end();
        }
    }

    private HashPace pace() {
        if (pace == null) {
            pace = new HashPace();
            pace.limitTime(clock, maxNs);
        }
        return pace;
    }

    private void planAfter(final long index) {
        nextIndex = interval == 0 ? Long.MAX_VALUE : (index / interval + 1) * interval;
    }
}
