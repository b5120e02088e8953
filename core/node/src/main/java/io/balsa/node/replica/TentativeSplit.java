package io.balsa.node.replica;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.SplitVerdict;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.log.LogCursor;
import io.balsa.log.ReplicaLog;
import io.balsa.node.replica.peers.SplitHandler.Stage;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A split that waits for its {@link SplitVerdict}. Each host checks the child's id, and the leader writes the verdict from their reports.
 *
 * <p><b>Only the log decides, and no host stores the child before that.</b> So a leader may write either verdict at any time, and a refused
 * split leaves nothing behind. The replica has applied no entry after the command, and so reads ahead in its log.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class TentativeSplit {
    private static final int ENTRIES_PER_TURN = 256;

    final long index;
    private final Raft raft;
    private final RaftStatus status;
    private final ReplicaLog log;
    private final LogCursor cursor;
    private final Supplier<CompletableFuture<Stage>> claim;

    /** The committed refusals of later splits. One restart serves them all. */
    private final Set<Long> refusals = new HashSet<>();

    // The last entry that was read.
    private long readIndex;
    private long readTerm;
    /** Index of the first change of the members after the command, 0 for none. */
    private long changeIndex;
    /** Index of the verdict, 0 for none. */
    private long verdictIndex;

    private boolean isRefused;

    private @Nullable CompletableFuture<Stage> claiming;
    private boolean hasCheckedAgain;
    private long checkedMask;
    private long claimedMask;
    private boolean isBarred;
    private boolean isTaken;
    private int ticks;

    /** @param claim begins to check the id on this host */
    TentativeSplit(
            final long index, final Raft raft, final ReplicaLog log, final Supplier<CompletableFuture<Stage>> claim) {
        this.index = index;
        this.raft = raft;
        this.log = log;
        this.claim = claim;
        status = raft.status();
        cursor = log.newCursor();
        rewind();
    }

    private void rewind() {
        readIndex = index;
        readTerm = status.termAt(index);
        changeIndex = 0;
        verdictIndex = 0;
    }

    /** Reads further entries. Returns whether all that matter were read. */
    boolean tryRead() {
        if (readIndex > status.lastIndex() || status.termAt(readIndex) != readTerm) {
            // Another leader has replaced them.
            rewind();
        }
        cursor.seek(readIndex + 1);
        for (int left = ENTRIES_PER_TURN; left > 0; left--) {
            if ((verdictIndex != 0 && !isRefused) || readIndex >= status.lastIndex()) {
                return true;
            }
            if (!cursor.tryNext(status.lastIndex())) {
                return false;
            }
            readIndex = cursor.index();
            readTerm = cursor.term();
            if (cursor.type() == EntryType.SPLIT_VERDICT) {
                onVerdict(SplitVerdict.decode(cursor.buffer(), cursor.payloadOffset(), cursor.payloadLength()));
            } else if (cursor.type() == EntryType.MEMBERSHIP && changeIndex == 0) {
                changeIndex = readIndex;
            }
        }
        return false;
    }

    /** Returns whether {@link #tryRead} has stopped at an entry that the disk must read first. The log then wakes the replica. */
    boolean awaitsEntry() {
        return readIndex < status.lastIndex() && !log.isReadable(readIndex + 1);
    }

    private void onVerdict(final SplitVerdict verdict) {
        if (verdict.index() == index) {
            verdictIndex = readIndex;
            isRefused = verdict.isRefused();
        } else if (verdict.isRefused() && readIndex <= status.commitIndex()) {
            refusals.add(verdict.index());
        }
    }

    /**
     * Returns whether the verdict is committed. After a restart, the members that could confirm that may have left. Two changes of the
     * members then prove it, because a leader has applied the first one.
     *
     * @param wasDecided whether this replica has seen the commit before its restart
     */
    boolean isDecided(final boolean wasDecided) {
        return verdictIndex != 0
                && (verdictIndex <= status.commitIndex()
                        || wasDecided
                        || (changeIndex != 0 && changeIndex < status.unappliedMembershipIndex()));
    }

    boolean isRefused() {
        return isRefused;
    }

    /** Returns the indexes of the refused splits, including this one. */
    Set<Long> refusals() {
        refusals.add(index);
        return refusals;
    }

    Stage stage() {
        return claiming == null ? Stage.OPEN : claiming.getNow(Stage.OPEN);
    }

    void onReport(final int memberId, final Stage stage) {
        final int slot = status.membership().slotOf(memberId);
        final long member = slot < 0 ? 0 : 1L << slot;
        checkedMask |= stage.isClaim() ? member : 0;
        claimedMask |= stage == Stage.CLAIMED ? member : 0;
        isBarred |= stage == Stage.BARRED;
        isTaken |= stage == Stage.TAKEN;
    }

    void tick() {
        ticks++;
    }

    /**
     * Takes the next step after {@link #tryRead}. Returns whether this replica has appended the verdict.
     *
     * @param presentMask the other members that are connected, and not silent
     */
    boolean proceed(final long presentMask) {
        if (verdictIndex != 0) {
            return false;
        }
        if (claiming == null) {
            claiming = claim.get();
        }
        // Another thread completes the check, so its result is read once.
        final Stage own = stage();
        onReport(status.config().nodeId(), own);
        // A member names a new group only with its next tick. So if its report is late, the leader checks again.
        final boolean awaitsMember = (presentMask & ~checkedMask) != 0 && !hasCheckedAgain;
        final boolean isLate = ticks >= status.config().heartbeatTicks();
        if (awaitsMember && isLate && raft.isLeader() && own != Stage.OPEN) {
            hasCheckedAgain = true;
            claiming = claim.get();
        }
        final boolean accepts = !isTaken
                && !awaitsMember
                && own != Stage.OPEN
                && JointQuorum.vote(status.membership(), claimedMask, 0) == VoteResult.WON;
        // The other hosts get some time to outvote one that has only removed a replica.
        final boolean refuses = isTaken || (isBarred && ticks >= status.config().electionTicks());
        return (accepts || refuses) && raft.isLeader() && tryAppend(new SplitVerdict(index, !accepts));
    }

    private boolean tryAppend(final SplitVerdict verdict) {
        final long at = log.canTake(EntryFrame.alignedLength(SplitVerdict.LENGTH)) ? raft.propose(1) : 0;
        if (at > 0) {
            log.append(at, raft.term(), EntryType.SPLIT_VERDICT, verdict.encode(), 0, SplitVerdict.LENGTH);
        }
        return at > 0;
    }
}
