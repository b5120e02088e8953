package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ChildGroup;
import io.balsa.apply.Split;
import io.balsa.consensus.Raft;
import io.balsa.node.events.NodeEvents;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.statemachine.ApplyException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the host create the groups that split off from this replica, see {@link Splits}.
 *
 * <p>A new group has the membership of its parent at the split, with its learners, and joint if that one is. A host that became a member of
 * the parent later discards the handed state.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ReplicaSplits {
    private final ReplicaParts parts;
    private final Function<NewGroup, CompletableFuture<Void>> host;
    private final PastSplits past;
    /** The request that the host is working on. */
    private @Nullable CompletableFuture<Void> creation;

    private int retryTicks;
    private int campaignTicks;

    /** @param host creates a group, unless the host has or had it; the future completes when the group is durable */
    ReplicaSplits(final ReplicaParts parts, final Function<NewGroup, CompletableFuture<Void>> host) {
        this.parts = parts;
        this.host = host;
        past = new PastSplits(
                parts.config().nodeId(), parts.raft().status(), parts.recovery().state());
        parts.apply().splits().allow(parts.groupId());
        if (parts.log().lastIndex() == 0 && parts.origin().awaitedNumber() != 0) {
            // Two members that have skipped a split must not elect each other, and start the group without its state.
            parts.raft().onCommittedElsewhere(1);
        }
    }

    /** Starts a replica that a split has just created. Beside the parent's leader, it asks for votes until the other hosts have the group. */
    public void startAsChild(final NewGroup split, final SnapshotReader firstSnapshot) {
        parts.snapshots().load(firstSnapshot);
        // In a later term, a joined replica that this one replaces may have confirmed a lease.
        if (!split.mayHaveExisted() && parts.raft().term() == parts.log().baseTerm()) {
            parts.raft().onFirstStart();
        }
        if (Objects.requireNonNull(split.start()).leads()) {
            campaignTicks = parts.raft().status().config().electionTicks();
        }
    }

    boolean isCampaigning() {
        return campaignTicks > 0;
    }

    void tick() {
        retryTicks = Math.max(0, retryTicks - 1);
        final Raft raft = parts.raft();
        if (campaignTicks > 0 && !parts.apply().isAwaitingRestore()) {
            campaignTicks = raft.term() > parts.log().baseTerm() ? 0 : campaignTicks - 1;
            if (campaignTicks > 0) {
                raft.campaign();
            }
        }
    }

    int doWork() {
        past.update();
        final ApplyAgent apply = parts.apply();
        if (!apply.isAtHand() || retryTicks > 0) {
            return 0;
        }
        final ChildGroup listed = apply.splits().unsettled();
        if (listed != null) {
            return tryCreate(listed, null) ? 1 : 0;
        }
        final Split split = apply.splits().awaited();
        if (split == null) {
            return 0;
        }
        if (apply.exceptions().isInDoubt()) {
            // The new group would keep a wrong state. So ask the other members now, not after further entries.
            apply.exceptions().continueTo(apply.appliedIndex());
            return 0;
        }
        final ChildGroup child = new ChildGroup(
                split.groupId(),
                apply.appliedIndex(),
                IntStream.of(parts.raft().membership().members()).boxed().toList());
        return tryCreate(child, split) ? 1 : 0;
    }

    /** Starts or continues the creation of a group. Returns whether it has ended. */
    private boolean tryCreate(final ChildGroup child, final @Nullable Split split) {
        final int nodeId = parts.config().nodeId();
        if (child.memberIds().contains(nodeId) && (split != null || !isFromBackup(child))) {
            final CompletableFuture<Void> asked = creation == null ? ask(child, split) : creation;
            creation = asked;
            if (!asked.isDone()) {
                return false;
            }
            creation = null;
            try {
                asked.join();
            } catch (final CompletionException e) {
                onFailure(child, split, Objects.requireNonNull(e.getCause()));
                return false;
            }
            past.add(child.index());
        }
        parts.apply().splits().onSettled(child);
        return true;
    }

    /** A restored log begins, and gets its origin, after the splits of the old cluster. The restore has placed their groups anew. */
    private boolean isFromBackup(final ChildGroup child) {
        return creation == null
                && child.index()
                        <= parts.recovery().state().readOrigin().origin().index();
    }

    private CompletableFuture<Void> ask(final ChildGroup child, final @Nullable Split split) {
        final CompletableFuture<Void> asked = host.apply(new NewGroup(
                parts.groupId(),
                child,
                past.mayInclude(child.index()),
                split == null ? null : startOf(split, child.index())));
        final CompletableFuture<Void> unused =
                asked.whenComplete((none, error) -> parts.schedule().wakeUp());
        return asked;
    }

    private NewGroup.Start startOf(final Split split, final long index) {
        final SnapshotHead head = parts.recovery()
                .snapshots()
                .nextHead(index, parts.apply().appliedTerm(), parts.raft().membership());
        return new NewGroup.Start(head.term(), parts.raft().isLeader(), directory -> parts.snapshots()
                .writeChild(split, head, directory));
    }

    private void onFailure(final ChildGroup child, final @Nullable Split split, final Throwable cause) {
        if (split != null && split.isTaken()) {
            // The handed state can be written only once. A restart applies the command again.
            throw new ApplyException(
                    "a split could not create its group: newGroup=" + child.groupId() + ", index=" + child.index()
                            + ", cause=" + cause,
                    cause);
        }
        NodeEvents.splitWaits(parts.config().nodeId(), child.groupId(), cause);
        retryTicks = parts.raft().status().config().electionTicks();
    }
}
