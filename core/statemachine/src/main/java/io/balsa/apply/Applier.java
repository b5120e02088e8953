package io.balsa.apply;

import io.balsa.apply.call.BorrowedViews;
import io.balsa.apply.call.ThrownExceptions;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.log.LogCursor;
import org.jspecify.annotations.Nullable;

/**
 * Runs one turn of a replica's state: a waiting reply, a batch of entries, queries, and events. It visits only the parts that have set
 * their {@linkplain OpenWork mark}. With {@code -Dbalsa.checks=true}, it fails if a part has work and no mark.
 *
 * <p>Threading: the owner of the state. This is the object that {@link ApplyTurns} lends to an apply thread.
 */
final class Applier {
    final ApplyProgress progress;
    final ApplyMemory memory;
    final EntryBatches entries;
    final PendingReply reply;
    final WorkLimit limit;

    private final ReplicatedState state;
    private final RightsGuard rights;
    final ReadQueue reads;
    private @Nullable ApplyPool pool;
    private Runnable wakeCycle = () -> {};
    /** Null until the first query, unless the memory is reserved. */
    private volatile @Nullable QueryRunner queries;

    Applier(
            final ReplicatedState state,
            final LogCursor cursor,
            final MembershipHandler memberships,
            final ReadQueue reads,
            final PendingReply reply,
            final ApplyMemory memory) {
        this.state = state;
        progress = state.progress;
        rights = state.rights;
        this.reads = reads;
        this.reply = reply;
        this.memory = memory;
        limit = new WorkLimit(memory.batchLimit);
        entries = new EntryBatches(state, cursor, memberships, reply, memory.maxResponseLength);
        reads.announceIn(progress);
        if (memory.limits.reservesMemory()) {
            state.hashes.reserve();
            queries();
        }
    }

    /** Runs a turn on the thread of a scratch, and returns the amount of work. */
    int doWork(final ApplyScratch scratch) {
        if (progress.isAwaitingRestore()) {
            return 0;
        }
        progress.throwIfFailed();
        checkMarks();
        if (progress.takeRetry()) {
            entries.writeChanges();
        }
        if (entries.isPaused()) {
            return 0;
        }
        int flushed = progress.has(OpenWork.SPLIT) ? entries.endSplit() : 0;
        if (progress.has(OpenWork.REPLIES)) {
            if (!reply.flush()) {
                return 0;
            }
            flushed = 1;
        }
        if (pool != null) {
            reply.beginStaging();
        }
        // After a confirmation, queries and snapshots get a turn before the next entry can put the state in doubt
        // again.
        final boolean isConfirmed =
                progress.has(OpenWork.EXCEPTIONS) && exceptions().takeConfirmation();
        final int applied = isConfirmed ? 1 : entries.applyCommitted(limit, scratch);
        final boolean isSettled = !isInDoubt() && !progress.has(OpenWork.SPLIT);
        if (isSettled && !progress.lacksRoom()) {
            entries.writeChanges();
        }
        if (entries.timer != null && progress.appliedIndex() >= progress.commitIndex()) {
            entries.timer.onIdle();
        }
        if (pool != null) {
            // The responses leave now, even if a slow query follows.
            reply.endStaging();
        }
        return flushed
                + applied
                + (isSettled && !entries.isSplitUnwritten() && progress.has(OpenWork.QUERIES | OpenWork.EVENTS)
                        ? serve()
                        : 0);
    }

    private int serve() {
        final long index = progress.appliedIndex();
        final QueryRunner runner = queries();
        final int answered;
        try {
            answered = runner.run(index, limit);
        } catch (final Error e) {
            throw progress.fail(
                    FailedEntry.exception("query failed: appliedIndex=" + index, "its state is unknown", e));
        }
        if (pool == null) {
            runner.trim();
        }
        return answered + runner.sendEvents(limit);
    }

    /** Returns whether {@link #doWork} would do anything, if it could read the entries up to an index. */
    boolean hasWork(final long readableIndex) {
        checkMarks();
        if (progress.hasFailed() || entries.isPaused()) {
            return progress.hasFailed() || progress.has(OpenWork.RETRY);
        }
        final long index = progress.appliedIndex();
        return (index < readableIndex && entries.hasRoom())
                || progress.has(OpenWork.CURSOR | OpenWork.SPLIT | OpenWork.REPLIES | OpenWork.RETRY)
                || (progress.has(OpenWork.EXCEPTIONS) && exceptions().isJustConfirmed())
                || (progress.has(OpenWork.QUERIES | OpenWork.EVENTS)
                        && !isInDoubt()
                        && queries().hasWork(index));
    }

    /** Returns the index up to which entries may be applied. Threading: the duty cycle, at any time. */
    long readableIndex() {
        return Math.min(progress.commitIndex(), rights.lastSafeIndex());
    }

    /** Returns whether the egress ring lets a turn continue. */
    boolean canSend() {
        return reply.hasRoom() && !(progress.has(OpenWork.EVENTS) && queries().isEventBlocked());
    }

    /** Returns whether a query that arrives now could be answered. */
    boolean canAnswer() {
        return !entries.isPaused() && queries().isReady();
    }

    /** Called when a snapshot has replaced the state. */
    void onRestored() {
        entries.onRestored();
        final QueryRunner runner = queries;
        if (runner != null) {
            runner.reviewEventRequests();
        }
    }

    void quarantine(final boolean isOn) {
        reply.quarantine(isOn);
        final QueryRunner runner = queries;
        if (runner != null) {
            runner.reviewEventRequests();
        }
    }

    /** Makes the later turns fit for the threads of a pool; null for the duty cycle. */
    void runOn(final @Nullable ApplyPool newPool) {
        pool = newPool;
        limit.allowLongBatches(false);
        final QueryRunner runner = queries;
        if (runner != null) {
            runner.runOn(newPool);
        }
    }

    /**
     * Gives a replica that is behind longer turns on its apply thread. It gets one turn per duty cycle. So with the same turns as its leader, a
     * follower on a busier host would never catch up. Threading: the duty cycle, at any time.
     */
    void onBehind(final boolean isBehind) {
        limit.allowLongBatches(isBehind && pool != null);
    }

    /** Called by a thread before and after its turn. */
    void use(final ApplyScratch scratch) {
        state.calls.use(scratch.calls);
    }

    void wakeWith(final Runnable action) {
        wakeCycle = action;
    }

    /** Wakes the duty cycle. Any thread may call this. */
    void wake() {
        wakeCycle.run();
    }

    /** Returns the runner if a query is open, and otherwise null. Threading: the duty cycle, while the state is not lent. */
    @Nullable
    QueryRunner openQueries() {
        return progress.has(OpenWork.QUERIES) ? queries() : null;
    }

    /** Returns null unless late answers may be open. Any thread may call this. */
    @Nullable
    LateAnswers lateAnswers() {
        final QueryRunner runner = progress.has(OpenWork.QUERIES) ? queries : null;
        return runner == null ? null : runner.late();
    }

    /** Any thread may call this. */
    long queryCount() {
        final QueryRunner runner = queries;
        return runner == null ? 0 : runner.count();
    }

    /** Any thread may call this. */
    long missedEventCount() {
        final QueryRunner runner = queries;
        return runner == null ? 0 : runner.missedEventCount();
    }

    /** Returns all shared memory. */
    void close() {
        reads.clear();
        final QueryRunner runner = queries;
        if (runner != null) {
            runner.close();
        }
        reply.clear();
    }

    QueryRunner queries() {
        QueryRunner runner = queries;
        if (runner == null) {
            runner = new QueryRunner(reads, state, reply, memory, limit::nowNs, this::wake);
            runner.runOn(pool);
            queries = runner;
        }
        return runner;
    }

    private ThrownExceptions exceptions() {
        return state.calls.exceptions();
    }

    private boolean isInDoubt() {
        return progress.has(OpenWork.EXCEPTIONS) && exceptions().isInDoubt();
    }

    private void checkMarks() {
        if (!BorrowedViews.REVOKED) {
            return;
        }
        final QueryRunner runner = queries;
        checkMark(!reads.isEmpty() || (runner != null && !runner.isIdle()), OpenWork.QUERIES, "queries");
        checkMark(runner != null && runner.hasDueEvents(), OpenWork.EVENTS, "events");
        checkMark(!reply.isSent(), OpenWork.REPLIES, "replies");
        checkMark(exceptions().isInDoubt() || exceptions().isJustConfirmed(), OpenWork.EXCEPTIONS, "exceptions");
        checkMark(state.splits.isUnderWay(), OpenWork.SPLIT, "split");
        checkMark(state.clock.count() > 0, OpenWork.TIMERS, "timers");
    }

    private void checkMark(final boolean hasWork, final int mark, final String part) {
        if (hasWork && !progress.has(mark)) {
            throw new IllegalStateException("a part has work, but has not set its mark: part=" + part);
        }
    }
}
