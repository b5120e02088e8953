package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.OpenWork;
import io.balsa.codec.SplitVerdict;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The splits of one replica: the groups that it has created, and the split that it waits for.
 *
 * <p>After a command has split the group, the handed state exists only in memory. Until a majority has stored it, the replica applies
 * nothing, answers nothing, writes no batch, and neither takes nor installs a snapshot. So after a crash, it applies the command again.
 *
 * <p>Until the log has its {@link SplitVerdict}, the split is <em>tentative</em>. A refusal cannot be undone in the state machine. So the
 * replica then starts again, as after a crash, and this time knows the refusal when it applies the command.
 *
 * <p>Threading: the owner of the state.
 */
public final class Splits {
    private static final int NO_GROUP = -1;

    private final MachineCalls calls;
    private final SessionTable sessions;
    private final ReplicatedClock clock;
    private int ownId = NO_GROUP;
    private volatile List<ChildGroup> children = List.of();

    /** The indexes of the commands whose splits are known to be refused. */
    private Set<Long> refused = Set.of();

    private @Nullable Split pending;
    private boolean isTentative;
    /** The group of the pending split, once this replica may give up its state. */
    private @Nullable ChildGroup durable;

    Splits(final MachineCalls calls, final SessionTable sessions, final ReplicatedClock clock) {
        this.calls = calls;
        this.sessions = sessions;
        this.clock = clock;
    }

    /** Lets commands split the group with this id, except for the commands at some indexes. */
    public void allow(final int groupId, final Set<Long> refusedIndexes) {
        ownId = groupId;
        refused = refusedIndexes;
    }

    /** See {@link CommittedCommand#split}. A refusal depends only on the replicated state and on the log. */
    void begin(
            final CommittedCommand command,
            final boolean needsVerdict,
            final int groupId,
            final StateSnapshot part,
            final long[] timerIds) {
        Objects.requireNonNull(part, "part");
        if (ownId == NO_GROUP) {
            throw new CommandRejectedException("only a group of a RaftHost can split");
        }
        if (pending != null) {
            throw new CommandRejectedException("a command may split its group only once: newGroup=" + groupId);
        }
        if (groupId < 0
                || groupId == ownId
                || children.stream().anyMatch(child -> child.groupId() == groupId)
                || refused.contains(command.index())) {
            throw new CommandRejectedException("the id of the new group is negative or was used before: group=" + ownId
                    + ", newGroup=" + groupId + "; choose an id that no group has had");
        }
        final int version = command.version();
        final int maxResponseBytes = sessions.maxResponseBytes();
        final SessionTable noSessions = new SessionTable(0);
        pending = new Split(
                groupId,
                head -> (part instanceof Split.PartFiles ? head.withFiles() : head).with(maxResponseBytes, version),
                clock.handOver(timerIds),
                SessionImage.of(noSessions, new SessionEvents(noSessions, calls), List.of()),
                part);
        isTentative = needsVerdict;
        calls.progress().mark(OpenWork.SPLIT);
    }

    /** Returns whether the last applied command may still be applied in another way, so that its result must not be compared. */
    public boolean isTentative() {
        return isTentative;
    }

    /** Reports that the log accepts the pending split. */
    public void onAccepted() {
        isTentative = false;
    }

    /** Applies the entry of a verdict. The replica has obeyed it before, unless an older release has applied the command. */
    void onVerdict(final SplitVerdict verdict) {
        if (verdict.isRefused() && children.stream().anyMatch(child -> child.index() == verdict.index())) {
            throw new IllegalStateException("an older release has carried out a refused split: index=" + verdict.index()
                    + "; remove this replica and its child from the host, and join the group again");
        }
    }

    /** Returns whether the last applied command has split the group, and the replica has not continued yet. */
    public boolean isUnderWay() {
        return pending != null;
    }

    /** Returns the split that waits for {@link #onSettled}, or null. */
    public @Nullable Split awaited() {
        return durable == null ? pending : null;
    }

    /** Ends the split after {@link #onSettled}, and returns its group. */
    ChildGroup end() {
        final ChildGroup child = Objects.requireNonNull(durable);
        discard();
        pending = null;
        durable = null;
        calls.progress().unmark(OpenWork.SPLIT);
        add(child);
        return child;
    }

    void add(final ChildGroup child) {
        children = Stream.concat(children.stream(), Stream.of(child)).toList();
    }

    void restore(final List<ChildGroup> loaded) {
        children = loaded;
    }

    /** Returns the groups that this group has created, oldest first. Any thread may call this. */
    public List<ChildGroup> children() {
        return children;
    }

    /** Reports that the {@link #awaited} split no longer needs the handed state. */
    public void onSettled(final ChildGroup child) {
        durable = child;
    }

    /** Closes a handed state that was not written. */
    public void discard() {
        if (pending != null) {
            pending.discard();
        }
    }
}
