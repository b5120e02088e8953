package io.balsa.consensus;

/**
 * Passes committed entries to the state machine, in order and each one once.
 *
 * <p>A follower passes only entries that are durable on its own disk. A leader may pass up to {@link RaftConfig#maxApplyAheadEntries}
 * entries before they are durable, but never a membership change. If the change were applied before it is durable, a power failure could
 * undo it on this node. The node would then ask the old members for votes, and those members may no longer exist.
 *
 * <p>No entries are passed before the current term is durable. Otherwise, after a crash, the node could have some of these entries while
 * its stored term is older. It could then accept a leader of that older term, whose log has other entries at the same indexes.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class EntriesToApply {
    private final RaftState state;
    private long takenIndex;

    /** Membership entries up to this index need no further mark; see {@link RaftOutput#onMembershipMark}. */
    private long markedIndex;

    private long markSequence;

    /** @param appliedIndex index of the last entry that the state machine has already applied */
    EntriesToApply(final RaftState state, final long appliedIndex) {
        this.state = state;
        takenIndex = appliedIndex;
        markedIndex = state.commitIndex();
    }

    /** Handles the deletion of the log up to {@code index}, and checks that these entries were applied. */
    void onCompacted(final long index) {
        if (index > takenIndex) {
            throw new InvariantViolation("entries that are not applied must stay in the log: index=" + index
                    + ", appliedIndex<=" + takenIndex);
        }
    }

    /** Records that a snapshot has replaced the entries up to {@code index}. */
    void onSnapshotInstalled(final long index) {
        takenIndex = Math.max(takenIndex, index);
    }

    boolean drain(final RaftOutput output) {
        if (state.commitIndex() <= takenIndex) {
            return false;
        }
        final long index = Math.min(state.commitIndex(), limit());
        if (index <= takenIndex || !state.isHardStateDurable()) {
            return false;
        }
        final boolean isMarking = drainMarks(output, index);
        return offer(output, isMarkDurable() ? index : Math.min(index, markedIndex - 1)) || isMarking;
    }

    private boolean isMarkDurable() {
        return state.persistence().isDurable(markSequence);
    }

    /** Requests the marks of the membership entries up to an index, one write at a time. */
    private boolean drainMarks(final RaftOutput output, final long untilIndex) {
        while (isMarkDurable() && state.memberships().firstAfter(markedIndex) <= untilIndex) {
            markedIndex = state.memberships().firstAfter(markedIndex);
            final long term = state.terms().termAt(markedIndex);
            if (output.onMembershipMark(state.persistence().nextSequence(), markedIndex, term)) {
                markSequence = state.persistence().issue();
                return true;
            }
        }
        return false;
    }

    private boolean offer(final RaftOutput output, final long index) {
        if (index <= takenIndex) {
            return false;
        }
        final long taken = output.onCommit(index);
        if (taken > index) {
            throw new InvariantViolation(
                    "the output accepted more entries than it was offered: taken=" + taken + ", commitIndex=" + index);
        }
        final boolean told = taken > takenIndex;
        takenIndex = Math.max(takenIndex, taken);
        return told;
    }

    private long limit() {
        final long persistedIndex = state.persistedIndex();
        final boolean mayBeAhead =
                state.role() == Role.LEADER && state.memberships().newest() <= persistedIndex;
        return mayBeAhead ? persistedIndex + state.config().maxApplyAheadEntries() : persistedIndex;
    }
}
