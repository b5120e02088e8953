package io.balsa.apply.progress;

import io.balsa.statemachine.ApplyException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * How far a replica has applied its log, which thread owns its state, and which parts have {@linkplain OpenWork work}. Each turn reads all
 * three. They share one object, because on a host with many groups each object costs a cache miss.
 *
 * <pre>
 *                        lend                    awaitRestore
 *   apply thread   &lt;-------------   duty cycle   -------------&gt;   snapshot thread
 *                  -------------&gt;   "at hand"    &lt;-------------
 *                     takeBack                     onRestored
 * </pre>
 *
 * <p>Threading: the owner of the state, unless a method names another thread.
 */
public final class ApplyProgress {
    private static final VarHandle COMMIT_INDEX = field("commitIndex", long.class);
    private static final VarHandle APPLIED_INDEX = field("appliedIndex", long.class);
    private static final VarHandle COMMAND_COUNT = field("commandCount", long.class);
    private static final VarHandle MARKS = field("marks", int.class);

    private volatile long commitIndex;
    private volatile long appliedIndex;
    private volatile long commandCount;
    private volatile int marks = OpenWork.CURSOR;
    private volatile boolean isAwaitingRestore;
    private boolean isLent;
    private long appliedTerm;
    private long timeMs;
    private int commandVersion;
    private long termAtLending;
    private int versionAtLending;
    private @Nullable ApplyException failure;

    /** Any thread may call this. */
    public long commitIndex() {
        return commitIndex;
    }

    /** Threading: the duty cycle, at any time. The release store publishes the entries of the log. */
    public void onCommit(final long index) {
        if (index < commitIndex) {
            throw new IllegalArgumentException(
                    "commit index decreases: index=" + index + ", commitIndex=" + commitIndex);
        }
        COMMIT_INDEX.setRelease(this, index);
    }

    /** Any thread may call this. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the term of the last applied entry. */
    public long appliedTerm() {
        return appliedTerm;
    }

    /** Called after an entry, and after a snapshot was loaded. */
    public void onApplied(final long index, final long term) {
        appliedTerm = term;
        APPLIED_INDEX.setRelease(this, index);
    }

    /** Returns the number of commands applied since the start, not counting duplicates. Any thread may call this. */
    public long commandCount() {
        return commandCount;
    }

    /** Counts a command that the state machine has applied. */
    public void onCommand() {
        COMMAND_COUNT.setRelease(this, commandCount + 1);
    }

    /** Returns the time that the log has set. */
    public long timeMs() {
        return timeMs;
    }

    /** Called for a time entry, and for a snapshot. */
    public void timeMs(final long newTimeMs) {
        timeMs = newTimeMs;
    }

    /** Returns the command version that the log has set. */
    public int commandVersion() {
        return commandVersion;
    }

    /** Called for a version entry, and for a snapshot. */
    public void commandVersion(final int version) {
        commandVersion = version;
    }

    /** Returns whether any of these marks is set. Any thread may call this. */
    public boolean has(final int work) {
        return (marks & work) != 0;
    }

    /** Sets a mark. Two threads may change different marks at the same time. */
    public void mark(final int work) {
        if (!has(work)) {
            final int unused = (int) MARKS.getAndBitwiseOr(this, work);
        }
    }

    /** Clears a mark. */
    public void unmark(final int work) {
        if (has(work)) {
            final int unused = (int) MARKS.getAndBitwiseAnd(this, ~work);
        }
    }

    /** Returns whether the disk had no room for the state. Any thread may call this. */
    public boolean lacksRoom() {
        return has(OpenWork.NO_ROOM);
    }

    /** Returns whether the next attempt to find room is due; true once for each {@link OpenWork#RETRY}. */
    public boolean takeRetry() {
        if (!has(OpenWork.RETRY)) {
            return false;
        }
        unmark(OpenWork.RETRY);
        return lacksRoom();
    }

    /** Returns whether {@link #fail} was called. */
    public boolean hasFailed() {
        return failure != null;
    }

    /** Stops the replica for good, so that no entry is ever skipped. Returns the argument. */
    public ApplyException fail(final ApplyException cause) {
        failure = cause;
        return cause;
    }

    /** Throws the argument of an earlier {@link #fail} again. */
    public void throwIfFailed() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Passes the state to an apply thread. Threading: the duty cycle. */
    public void lend() {
        keepForCycle();
        isLent = true;
    }

    private void keepForCycle() {
        termAtLending = appliedTerm;
        versionAtLending = commandVersion;
    }

    /** Threading: the duty cycle, after the apply thread has ended its turn. */
    public void takeBack() {
        isLent = false;
    }

    /** Threading: the duty cycle, at any time. */
    public boolean isLent() {
        return isLent;
    }

    /** Returns the applied term as of when the cycle last had the state. Threading: the duty cycle, at any time. */
    public long termOnCycle() {
        return isAtHand() ? appliedTerm : termAtLending;
    }

    /** Returns the command version as of when the cycle last had the state. Threading: the duty cycle, at any time. */
    public int versionOnCycle() {
        return isAtHand() ? commandVersion : versionAtLending;
    }

    /** Passes the state to the snapshot thread. Threading: the duty cycle. */
    public void awaitRestore() {
        // The snapshot replaces a batch that waits for room.
        unmark(OpenWork.NO_ROOM);
        keepForCycle();
        isAwaitingRestore = true;
    }

    /** Returns the state to the duty cycle. The volatile store publishes all that was loaded. */
    public void onRestored() {
        isAwaitingRestore = false;
    }

    /** Any thread may call this. */
    public boolean isAwaitingRestore() {
        return isAwaitingRestore;
    }

    /** Returns whether the duty cycle owns the state. Threading: the duty cycle, at any time. */
    public boolean isAtHand() {
        return !isLent && !isAwaitingRestore;
    }

    private static VarHandle field(final String name, final Class<?> type) {
        try {
            return MethodHandles.lookup().findVarHandle(ApplyProgress.class, name, type);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }
}
