package io.balsa.apply.call;

import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Records for which entries the state machine has thrown exceptions, so that the node can ask whether the other replicas threw them too.
 *
 * <p>From an exception until {@link #confirm}, the state is <em>in doubt</em>: it may lack a change that the others have. The node then
 * answers no query, sends no event and takes no snapshot. It also holds back the reply to the command, and applies no further entry.
 *
 * <p>A client that repeats a failing command must not slow the cluster down to one entry per round trip. So the entries that are already
 * committed at a confirmation are applied and answered without a wait. Their exceptions are confirmed together.
 *
 * <p>Threading: the owner of the state. Any thread may call {@link #totalCount}.
 */
public final class ThrownExceptions {
    /** Result of {@link #countIn} for entries that this node has not applied since its start, or has forgotten. */
    public static final long UNKNOWN = -1;
    /** Number of entries with exceptions that are remembered. */
    private static final int KEPT = 4096;
    /** The node waits at the latest after this many exceptions, so that the other nodes still remember the first one. */
    private static final int MOST_IN_DOUBT = KEPT / 8;

    /** What all replicas share that have had no exception. It never changes. */
    private static final History NONE = new History();

    private final ApplyProgress progress;
    private volatile History history = NONE;
    private long restoredIndex;
    private boolean isCompared;

    private static final class History {
        private volatile long totalCount;
        /** A ring of the indexes of entries with exceptions. It grows with them. */
        private long[] indexes = {};
        /** The number of exceptions of each entry. One entry may expire many timers. */
        private int[] counts = {};

        private int newestSlot;
        private long forgottenIndex;

        private @Nullable Exception firstInDoubt;
        private long firstIndex;
        /** Index up to which entries are applied although the state is in doubt. */
        private long waitIndex;

        private long doubtCount;
        private boolean isJustConfirmed;

        private void remember(final long index) {
            if (newestSlot + 1 >= indexes.length && indexes.length < KEPT) {
                indexes = Arrays.copyOf(indexes, Math.max(2, 2 * indexes.length));
                counts = Arrays.copyOf(counts, indexes.length);
            }
            if (indexes[newestSlot] != index) {
                newestSlot = (newestSlot + 1) % KEPT;
                forgottenIndex = indexes[newestSlot];
                indexes[newestSlot] = index;
                counts[newestSlot] = 0;
            }
            counts[newestSlot]++;
        }
    }

    ThrownExceptions(final ApplyProgress progress) {
        this.progress = progress;
    }

    /** Makes exceptions put the state in doubt. The caller must then {@link #confirm} them. */
    public void requireConfirmation() {
        isCompared = true;
    }

    /** Records an exception for the entry that is being applied. */
    void add(final Exception thrown) {
        final long index = progress.appliedIndex() + 1;
        final History own = own();
        final long count = own.totalCount + 1;
        own.totalCount = count;
        if (!isCompared) {
            return;
        }
        progress.mark(OpenWork.EXCEPTIONS);
        own.remember(index);
        if (own.firstInDoubt == null) {
            own.firstInDoubt = thrown;
            own.firstIndex = index;
            own.doubtCount = 0;
        }
        own.doubtCount++;
        own.waitIndex = own.doubtCount % MOST_IN_DOUBT == 0 ? index : Math.max(own.waitIndex, index);
    }

    private History own() {
        if (history == NONE) {
            history = new History();
        }
        return history;
    }

    /** Called when a snapshot has replaced the state. */
    public void onRestored(final long index) {
        restoredIndex = index;
        if (isInDoubt()) {
            history.firstInDoubt = null;
        }
    }

    /** Returns whether the state machine has thrown an exception that is not confirmed yet. */
    public boolean isInDoubt() {
        return history.firstInDoubt != null;
    }

    /** Returns whether the next entry must wait for {@link #confirm}. */
    public boolean isWaiting() {
        return isInDoubt() && progress.appliedIndex() >= history.waitIndex;
    }

    /** Returns whether the node will wait after the entry that is being applied. */
    public boolean waitsAfterEntry() {
        return isInDoubt() && progress.appliedIndex() + 1 >= history.waitIndex;
    }

    /** Returns the first exception that is in doubt, or null. */
    public @Nullable Exception first() {
        return history.firstInDoubt;
    }

    /** Returns the index of the entry of {@link #first}. */
    public long firstIndex() {
        return history.firstIndex;
    }

    /** Returns the number of exceptions that are in doubt. */
    public long doubtCount() {
        return history.doubtCount;
    }

    /** Lets the node apply the entries up to an index. The state stays in doubt. */
    public void continueTo(final long commitIndex) {
        own().waitIndex = commitIndex;
    }

    /**
     * Ends the doubt.
     *
     * @param commitIndex index up to which the node now applies entries without another wait
     */
    public void confirm(final long commitIndex) {
        own().firstInDoubt = null;
        history.waitIndex = commitIndex;
        history.isJustConfirmed = true;
        progress.mark(OpenWork.EXCEPTIONS);
    }

    /** Returns what {@link #takeConfirmation} would return. */
    public boolean isJustConfirmed() {
        return history.isJustConfirmed;
    }

    /** Returns true once after each {@link #confirm}. */
    public boolean takeConfirmation() {
        final boolean wasConfirmed = history.isJustConfirmed;
        if (wasConfirmed) {
            history.isJustConfirmed = false;
        }
        if (!isInDoubt()) {
            progress.unmark(OpenWork.EXCEPTIONS);
        }
        return wasConfirmed;
    }

    /** Returns the index of the last snapshot that was loaded, 0 for none. */
    public long restoredIndex() {
        return restoredIndex;
    }

    /** Returns the number of exceptions for a range of applied entries, including both ends, or {@link #UNKNOWN}. */
    public long countIn(final long fromIndex, final long toIndex) {
        if (fromIndex <= Math.max(restoredIndex, history.forgottenIndex)) {
            return UNKNOWN;
        }
        long count = 0;
        for (int slot = 0; slot < history.indexes.length; slot++) {
            count += history.indexes[slot] >= fromIndex && history.indexes[slot] <= toIndex ? history.counts[slot] : 0;
        }
        return count;
    }

    /** Returns the number of exceptions since the start of the node. */
    public long totalCount() {
        return history.totalCount;
    }
}
