package io.balsa.node.replica;

import io.balsa.apply.Split;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.SplitHandler.Stage;
import io.balsa.statemachine.ApplyException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A split in which this replica waits. It decides when the host stores the child, and when the parent continues.
 *
 * <p><b>The parent continues only when a majority has stored the child's state.</b> Until then, its log is the second copy of that state.
 * If it continued earlier, a follower could skip the split by a snapshot, or be removed, and one disk would have the only copy.
 *
 * <p>A replica that may be late first asks the others. If the split is long complete, the child may have moved or may have been removed.
 * The replica then stores nothing, and a child that needs this host sends an invitation.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class OpenSplit {

    final long index;
    private final int childId;
    private final RaftStatus raft;
    private final boolean mayHaveExisted;
    private final Supplier<CompletableFuture<Void>> store;
    private final Split split;

    /** The highest stage that a member has reported. */
    private Stage heard = Stage.OPEN;
    /** One bit for the slot of each member that has stored the child. */
    private long storedMask;

    private long failedMask;

    private @Nullable CompletableFuture<Void> storing;
    private @Nullable Throwable failure;
    private boolean isStored;
    private int waitTicks;
    private long failedTicks;

    /**
     * @param asksFirst whether to wait for an answer before storing the child
     * @param store begins to store the child
     */
    OpenSplit(
            final Split split,
            final long index,
            final RaftStatus raft,
            final boolean mayHaveExisted,
            final boolean asksFirst,
            final Supplier<CompletableFuture<Void>> store) {
        this.split = split;
        this.index = index;
        this.raft = raft;
        this.mayHaveExisted = mayHaveExisted;
        this.store = store;
        childId = split.groupId();
        waitTicks = asksFirst ? raft.config().electionTicks() : 0;
    }

    Stage stage() {
        return isStored ? Stage.STORED : failure != null && split.isTaken() ? Stage.FAILED : Stage.OPEN;
    }

    void onReport(final int memberId, final Stage stage) {
        heard = stage.compareTo(heard) > 0 ? stage : heard;
        final int slot = raft.membership().slotOf(memberId);
        if (slot >= 0) {
            final long bit = 1L << slot;
            storedMask = stage.compareTo(Stage.STORED) >= 0 ? storedMask | bit : storedMask & ~bit;
            failedMask = stage == Stage.FAILED ? failedMask | bit : failedMask & ~bit;
        }
        // Another follower may be just as late as this one.
        if (failure == null && (stage != Stage.OPEN || memberId == raft.leaderId() || raft.role() == Role.LEADER)) {
            waitTicks = 0;
        }
    }

    void tick() {
        waitTicks = Math.max(0, waitTicks - 1);
        failedTicks += stage() == Stage.FAILED ? 1 : 0;
    }

    /** Returns whether this replica has been unable to store the child for this many election timeouts. */
    boolean hasFailedFor(final int timeouts) {
        return failedTicks >= (long) timeouts * raft.config().electionTicks();
    }

    /** Takes the next step. Returns whether the parent may give up the handed state. */
    boolean proceed() {
        if (storing != null && !tryEnd(storing)) {
            return false;
        }
        final boolean isComplete = heard.compareTo(Stage.COMPLETE) >= 0
                || JointQuorum.vote(raft.membership(), storedMask, 0) == VoteResult.WON;
        final boolean isUnwanted = heard == Stage.GONE || (heard == Stage.COMPLETE && mayHaveExisted);
        if (isComplete && (isStored || isUnwanted || failure != null)) {
            return true;
        }
        if (stage() == Stage.OPEN && waitTicks == 0) {
            failure = null;
            storing = store.get();
        }
        return false;
    }

    /**
     * Stops the replica if no voter could write the child. A restart applies the command again. One voter would be enough, because its child
     * invites the others.
     */
    void requireHope() {
        final long voters = raft.membership().incomingMask() | raft.membership().outgoingMask();
        if (failure != null && stage() == Stage.FAILED && (voters & ~failedMask) == 0) {
            throw new ApplyException(
                    "a split could not create its group: newGroup=" + childId + ", index=" + index + ", cause="
                            + failure,
                    failure);
        }
    }

    private boolean tryEnd(final CompletableFuture<Void> attempt) {
        if (!attempt.isDone()) {
            return false;
        }
        storing = null;
        try {
            attempt.join();
            isStored = true;

        } catch (final CompletionException e) {
            failure = Objects.requireNonNull(e.getCause());
            NodeEvents.splitWaits(raft.config().nodeId(), childId, failure);
            waitTicks = raft.config().electionTicks();
        }
        onReport(raft.config().nodeId(), stage());
        return true;
    }
}
