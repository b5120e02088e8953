package io.balsa.apply;

import io.balsa.client.EgressRing;
import io.balsa.log.LogCursor;
import io.balsa.snapshot.SnapshotHead;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@link ApplyAgent} beside the duty cycle. The cycle lends the agent to the {@link ApplyThread} for one <em>turn</em>: a batch of
 * entries and queries, or the start of a snapshot. Between two turns, the cycle owns the agent. So the state needs no locks.
 *
 * <p>During a turn, the cycle replicates, commits, confirms reads and fills the {@link EntryRing}. Work that needs the state waits for the
 * end of the turn, but the cycle never does. That work includes the admission of commands, so a slow state machine slows its clients down.
 *
 * <p>Threading: the duty cycle, except where a method says otherwise.
 */
public final class ApplyTurns {
    /** A leader admits no commands while this many batches are committed but not applied. */
    private static final int MOST_BATCHES_BEHIND = 4;

    private record MembershipEntry(long index, byte[] payload) {}

    private final ApplyAgent agent;
    private final ApplyThread thread;
    private final LogCursor log;
    private final MembershipHandler memberships;
    private final EgressRing egress;
    private final Runnable batch;
    private final ArrayDeque<MembershipEntry> membershipEntries = new ArrayDeque<>(1);

    private boolean isLent;
    private boolean isWanted;
    private long lentTicks;
    /** An earlier commit index. When it is applied, the current commit index replaces it. */
    private long awaitedIndex;

    private long awaitedTicks;
    /** The time for which the previous {@link #awaitedIndex} has waited. */
    private long lastAwaitedTicks;
    /** Index of the last entry that was put into the ring; -1 before the first cycle. */
    private long fedIndex = -1;
    /** Whether the entry at the log's cursor has found no room in the ring. */
    private boolean isEntryWaiting;

    private @Nullable Consumer<@Nullable AppliedSnapshot> snapshotTaker;
    private @Nullable SnapshotHead snapshotHead;
    private @Nullable AppliedSnapshot snapshot;

    /** The applied term at the start of the turn. */
    long appliedTerm;
    /** The active command version at the start of the turn. */
    int commandVersion;

    ApplyTurns(
            final ApplyAgent agent,
            final ApplyThread thread,
            final LogCursor log,
            final MembershipHandler memberships,
            final EgressRing egress) {
        this.agent = agent;
        this.thread = thread;
        this.log = log;
        this.memberships = memberships;
        this.egress = egress;
        batch = agent::doWork;
    }

    /** Returns whether a turn has ended, and {@link #takeBack} is due. */
    public boolean isPending() {
        return isLent && !thread.hasTurn();
    }

    /** Takes the agent back if its turn has ended. Returns the amount of work. */
    public int takeBack() {
        if (!isPending()) {
            return 0;
        }
        isLent = false;
        lentTicks = 0;
        egress.release();
        while (!membershipEntries.isEmpty()) {
            applyMembership(membershipEntries.remove());
        }
        final Consumer<@Nullable AppliedSnapshot> taker = snapshotTaker;
        if (taker != null) {
            final AppliedSnapshot taken = snapshot;
            snapshotTaker = null;
            snapshotHead = null;
            snapshot = null;
            taker.accept(taken);
        }
        return 1;
    }

    /** Fills the ring, and starts a turn if the agent is free and has work. Returns the amount of work. */
    public int lend() {
        if (agent.isAwaitingRestore()) {
            return 0;
        }
        final int fed = feed();
        if (isLent) {
            return fed;
        }
        final SnapshotHead head = snapshotHead;
        if (head != null) {
            start(() -> snapshot = agent.beginSnapshot(head));
        } else if (isWanted) {
            isWanted = false;
            return 1;
        } else if (agent.hasWork(fedIndex)) {
            // No response may leave the node before onBatchEnd.
            egress.hold();
            start(batch);
        }
        return isLent ? 1 : fed;
    }

    private void start(final Runnable work) {
        appliedTerm = agent.appliedTerm();
        commandVersion = agent.commandVersion();
        isLent = true;
        thread.start(work);
    }

    private int feed() {
        if (!isLent && agent.appliedIndex() >= fedIndex) {
            // Free the last record: a long entry may wait for its buffer.
            thread.entries.seek(agent.appliedIndex() + 1);
            if (agent.appliedIndex() > fedIndex) {
                // The node has started, or has loaded a snapshot.
                fedIndex = agent.appliedIndex();
                isEntryWaiting = false;
                log.seek(fedIndex + 1);
            }
        }
        final long untilIndex = Math.min(agent.commitIndex(), agent.rights().lastSafeIndex());
        int count = 0;
        while (count < thread.batchLimit && (isEntryWaiting || log.tryNext(untilIndex))) {
            isEntryWaiting = !thread.entries.offer(log);
            if (isEntryWaiting) {
                break;
            }
            fedIndex++;
            count++;
        }
        return count;
    }

    void tick() {
        lentTicks += isLent ? 1 : 0;
        final long appliedIndex = agent.appliedIndex();
        if (appliedIndex < awaitedIndex) {
            awaitedTicks++;
        } else {
            awaitedIndex = agent.commitIndex();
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

    boolean isLent() {
        return isLent;
    }

    boolean isFarBehind() {
        return agent.commitIndex() - agent.appliedIndex() >= (long) MOST_BATCHES_BEHIND * thread.batchLimit;
    }

    /** If the agent is lent, keeps it for one whole cycle after this turn. */
    void want() {
        isWanted |= isLent;
    }

    /** Makes the next turn begin a snapshot. That turn must start in this cycle. */
    void beginSnapshot(final SnapshotHead head, final Consumer<@Nullable AppliedSnapshot> taker) {
        snapshotHead = head;
        snapshotTaker = taker;
    }

    /** Lets the responses of a batch leave, even if a slow query follows. Threading: the apply thread. */
    void onBatchEnded() {
        egress.release();
    }

    /** Keeps a membership entry until the end of the turn, because only the cycle may call the core. Threading: the apply thread. */
    void onMembershipEntry(final long index, final DirectBuffer buffer, final int offset, final int length) {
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

    /** Closes a snapshot that the cycle has not taken. Both threads must have ended. */
    public void close() {
        CloseHelper.close(snapshot);
    }
}
