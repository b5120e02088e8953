package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Delivers committed entries to the state machine, and takes its changes of the members back in the same order. */
final class Deliveries {
    private record Change(long index, MembershipChange change) {}

    private final ChangeReports changes;
    private final EntryLog log;
    private final MemberHistory history;
    private final Queue<Change> unapplied = new ArrayDeque<>(1);
    private long committedIndex;
    private long deliveredIndex;
    private long snapshotIndex;

    Deliveries(final ChangeReports changes, final EntryLog log, final MemberHistory history) {
        this.changes = changes;
        this.log = log;
        this.history = history;
        deliveredIndex = history.firstIndex();
    }

    void onCommit(final long index) {
        committedIndex = index;
    }

    void onSnapshot(final Snapshot snapshot) {
        snapshotIndex = snapshot.index();
        deliveredIndex = snapshot.index();
        history.put(snapshotIndex, snapshot.membership());
    }

    /** Returns the highest index that the state machine can have applied. */
    long maxAppliedIndex() {
        return unapplied.isEmpty() ? deliveredIndex : unappliedIndex() - 1;
    }

    boolean hasNext() {
        return deliveredIndex < committedIndex;
    }

    List<Entry> next() {
        if (!hasNext()) {
            return EntrySlice.EMPTY;
        }
        final List<Entry> entries = log.readToApply(deliveredIndex + 1, committedIndex);
        deliveredIndex += entries.size();
        for (final Entry entry : entries) {
            if (entry.confChange() != null) {
                unapplied.add(new Change(entry.index(), entry.confChange().change()));
            }
        }
        return entries;
    }

    /** Returns the index of the oldest change that was delivered but not applied, 0 for none. */
    long unappliedIndex() {
        return unapplied.isEmpty() ? 0 : unapplied.element().index;
    }

    Membership apply(final Entry entry, final boolean isAccepted) {
        if (unapplied.isEmpty() || entry.index() != unappliedIndex()) {
            throw new IllegalStateException("this is not the next change of the members: found=" + entry
                    + ", expected index=" + (unapplied.isEmpty() ? "none" : unappliedIndex())
                    + "; pass each change in committedEntries once, in order");
        }
        if (!isAccepted && unapplied.element().change.leavesJoint()) {
            throw new IllegalStateException("the end of a joint membership cannot be rejected: index=" + entry.index()
                    + "; pass it to applyConfChange");
        }
        final Change next = unapplied.remove();
        final Membership before = history.at(next.index - 1);
        final Membership members = isAccepted ? MembershipChanger.applyIfAllowed(before, next.change) : before;
        history.put(next.index, members);
        // After a snapshot from the leader, the core is ahead of a slow state machine.
        if (next.index > snapshotIndex) {
            changes.onApplied(entry, members);
        }
        return members;
    }

    Snapshot createSnapshot(final Entry last, final byte[] data) {
        if (last.index() < history.firstIndex() || last.index() > maxAppliedIndex()) {
            throw new IllegalStateException("a snapshot must end at an applied entry: index=" + last.index() + ", min="
                    + history.firstIndex() + ", max=" + maxAppliedIndex()
                    + "; pass the last entry that the state machine has applied");
        }
        return new Snapshot(last.index(), last.term(), history.at(last.index()), data);
    }
}
