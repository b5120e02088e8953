package io.balsa.apply;

import io.balsa.apply.progress.ApplyProgress;
import io.balsa.log.LogCursor;
import io.balsa.pool.Permits;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@link Applier} beside the duty cycle. The cycle lends the state to an {@link ApplyThread} for one <em>turn</em>: a batch of
 * entries and queries, or the start of a snapshot. Between two turns, the cycle owns the state. So it needs no locks.
 *
 * <p>During a turn, the cycle replicates, commits, confirms reads and fills the {@link EntryRing}. Work that needs the state waits for the
 * end of the turn, but the cycle never does. That work includes the admission of commands, so a slow state machine slows its clients down.
 *
 * <p>Threading: the duty cycle, except where a method says otherwise.
 */
public final class ApplyTurns implements ApplyThread.Turn {
    private record MembershipEntry(long index, byte[] payload) {}

    private final Applier applier;
    private final ApplyProgress progress;
    private final ApplyPool pool;
    private final ApplyMemory memory;
    private final Permits.Ticket permit;
    private final LogCursor log;
    private final MembershipHandler memberships;
    private final ArrayDeque<MembershipEntry> membershipEntries = new ArrayDeque<>(1);

    /** Null between two turns, unless the agent {@linkplain ApplyLimits#keepsRing keeps its ring}. */
    private @Nullable EntryRing entries;

    /** The apply thread clears this last, so the duty cycle then sees all that the turn has done. */
    private volatile boolean isRunning;

    private @Nullable Throwable thrown;
    private boolean waitsForRing;
    private boolean isWanted;
    private long lentTicks;
    /** An earlier commit index. When it is applied, the current commit index replaces it. */
    private long awaitedIndex;

    private long awaitedTicks;
    /** The time for which the previous {@link #awaitedIndex} has waited. */
    private long lastAwaitedTicks;
    /** Index of the last entry that was put into the ring; -1 if the log's cursor must be placed first. */
    private long fedIndex = -1;
    /** Whether the entry at the log's cursor has found no room in the ring. */
    private boolean isEntryWaiting;

    private @Nullable Consumer<@Nullable AppliedSnapshot> snapshotTaker;
    private @Nullable Supplier<@Nullable AppliedSnapshot> snapshotStart;
    private @Nullable AppliedSnapshot snapshot;

    ApplyTurns(final Applier applier, final ApplyPool pool) {
        this.applier = applier;
        this.pool = pool;
        progress = applier.progress;
        memory = applier.memory;
        log = applier.entries.cursor();
        memberships = applier.entries.leaveCycle(this::onMembershipEntry);
        applier.runOn(pool);
        permit = pool.permits.newTicket(applier::wake);
    }

    /** Returns whether a turn has ended, and {@link #takeBack} is due. */
    public boolean isPending() {
        return progress.isLent() && !isRunning;
    }

    /** Takes the state back if its turn has ended. Returns the amount of work. */
    public int takeBack() {
        if (!isPending()) {
            return 0;
        }
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
        progress.takeBack();
        lentTicks = 0;
        shareRing();
        final QueryRunner queries = applier.openQueries();
        if (queries != null) {
            queries.trim();
        }
        while (!membershipEntries.isEmpty()) {
            applyMembership(membershipEntries.remove());
        }
        final Consumer<@Nullable AppliedSnapshot> taker = snapshotTaker;
        if (taker != null) {
            final AppliedSnapshot taken = snapshot;
            snapshotTaker = null;
            snapshotStart = null;
            snapshot = null;
            taker.accept(taken);
        }
        return 1;
    }

    /** Fills the ring, and starts a turn if the state is at hand and has work. Returns the amount of work. */
    public int lend() {
        waitsForRing = false;
        if (progress.isLent()) {
            return entries == null || !memory.limits.keepsRing() ? 0 : feed(entries);
        }
        final int work = progress.isAwaitingRestore() ? 0 : tryStart();
        if (!progress.isLent() && !waitsForRing) {
            shareRing();
        }
        return work;
    }

    private int tryStart() {
        if (snapshotStart != null) {
            start();
            return 1;
        }
        if (isWanted) {
            isWanted = false;
            return 1;
        }
        if (!hasWork(applier.readableIndex())) {
            return 0;
        }
        if (entries == null) {
            waitsForRing = !permit.tryTake();
            if (waitsForRing) {
                return 0;
            }
            entries = pool.takeRing();
            applier.entries.readFrom(entries);
        }
        final int fed = feed(entries);
        if (hasWork(fedIndex)) {
            start();
        }
        return progress.isLent() ? 1 : fed;
    }

    /** Entries that wait for a {@link SnapshotBrake} are no work. The end of the snapshot wakes the duty cycle. */
    private boolean hasWork(final long readableIndex) {
        return applier.hasWork(applier.entries.isHeld() ? 0 : readableIndex);
    }

    /** Lets other groups use the ring, unless an unfinished entry is in it. */
    private void shareRing() {
        if (!memory.limits.keepsRing() && (entries == null || !applier.entries.isInEntry())) {
            releaseRing();
        }
    }

    private void releaseRing() {
        if (entries != null) {
            entries.seek(Long.MAX_VALUE);
            pool.release(entries);
            entries = null;
            fedIndex = fedIndex == progress.appliedIndex() ? fedIndex : -1;
        }
        permit.release();
    }

    /** Runs the turn. Threading: an apply thread. */
    @Override
    public void run(final ApplyScratch scratch) {
        applier.use(scratch);
        try {
            if (snapshotStart == null) {
                applier.doWork(scratch);
            } else {
                snapshot = snapshotStart.get();
            }
        } catch (final Throwable e) {
            thrown = e;
        }
        applier.use(memory.applyScratch);
        isRunning = false;
        applier.wake();
    }

    private void start() {
        progress.lend();
        isRunning = true;
        pool.start(this);
    }

    private int feed(final EntryRing ring) {
        if (!progress.isLent() && progress.appliedIndex() >= fedIndex) {
            // Free the last record: a long entry may wait for its buffer.
            ring.seek(progress.appliedIndex() + 1);
            if (progress.appliedIndex() > fedIndex) {
                // The node has started, or has loaded a snapshot.
                fedIndex = progress.appliedIndex();
                isEntryWaiting = false;
                log.seek(fedIndex + 1);
            }
        }
        final long untilIndex = applier.readableIndex();
        int count = 0;
        while (count < memory.batchLimit && (isEntryWaiting || log.tryNext(untilIndex))) {
            isEntryWaiting = !ring.offer(log);
            if (isEntryWaiting) {
                break;
            }
            fedIndex++;
            count++;
        }
        if (isEntryWaiting && !memory.limits.keepsRing()) {
            // The reads of other groups overwrite the cursor's buffer.
            isEntryWaiting = false;
            log.seek(fedIndex + 1);
        }
        return count;
    }

    void tick() {
        lentTicks += progress.isLent() ? 1 : 0;
        final long appliedIndex = progress.appliedIndex();
        // The state machine is not late while it waits for the disk, for a split, or for the other members.
        final boolean isPaused = progress.lacksRoom() || (progress.isAtHand() && applier.entries.isPaused());
        if (appliedIndex < awaitedIndex && !isPaused) {
            awaitedTicks++;
        } else {
            awaitedIndex = progress.commitIndex();
            lastAwaitedTicks = appliedIndex < awaitedIndex ? awaitedTicks : 0;
            awaitedTicks = 0;
        }
    }

    long behindTicks() {
        return Math.max(awaitedTicks, lastAwaitedTicks);
    }

    long lentTicks() {
        return lentTicks;
    }

    /** If the state is lent, keeps it for one whole cycle after this turn. */
    void want() {
        isWanted |= progress.isLent();
    }

    /** Makes the next turn begin a snapshot. That turn must start in this cycle. */
    void beginSnapshot(
            final Supplier<@Nullable AppliedSnapshot> start, final Consumer<@Nullable AppliedSnapshot> taker) {
        snapshotStart = start;
        snapshotTaker = taker;
    }

    /** Keeps a membership entry until the end of the turn, because only the cycle may call the core. Threading: the apply thread. */
    private void onMembershipEntry(final long index, final DirectBuffer buffer, final int offset, final int length) {
        final byte[] payload = new byte[length];
        buffer.getBytes(offset, payload);
        membershipEntries.add(new MembershipEntry(index, payload));
    }

    private void applyMembership(final MembershipEntry entry) {
        try {
            memberships.onMembershipEntry(entry.index, new UnsafeBuffer(entry.payload), 0, entry.payload.length);
        } catch (final RuntimeException e) {
            throw FailedEntry.exception(
                    "membership entry could not be applied: index=" + entry.index, FailedEntry.advice(e), e);
        }
    }

    /** Undoes the constructor, unless a turn must still begin a snapshot. The state must be at hand, and between two entries. */
    boolean tryReturnToCycle() {
        if (snapshotStart != null) {
            return false;
        }
        releaseRing();
        log.seek(progress.appliedIndex() + 1);
        applier.entries.returnToCycle(log, memberships);
        applier.runOn(null);
        return true;
    }

    /** Returns false while a turn is under way. */
    boolean tryClose() {
        if (isRunning) {
            return false;
        }
        releaseRing();
        close();
        return true;
    }

    /** Closes a snapshot that the cycle has not taken. Both threads must have ended. */
    public void close() {
        CloseHelper.close(snapshot);
        snapshot = null;
    }
}
