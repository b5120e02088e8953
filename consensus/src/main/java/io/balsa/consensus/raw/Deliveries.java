package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Delivers committed entries to the state machine, and takes its changes of the members back in the same order. */
final class Deliveries {
    /** A delivered change. {@code before} has the members of a snapshot that lies between the previous change and this one. */
    private record Change(
            long index, MembershipChange change, @Nullable Membership before) {}

    private final ChangeReports changes;
    private final EntryLog log;
    private final Queue<Change> unapplied = new ArrayDeque<>(1);
    private long committedIndex;
    private long deliveredIndex;
    private long snapshotIndex;
    private @Nullable Membership snapshotMembers;
    /** The members as the state machine knows them. After a snapshot, the core is ahead of a slow state machine. */
    private Membership members;

    Deliveries(final ChangeReports changes, final EntryLog log, final Membership members, final long appliedIndex) {
        this.changes = changes;
        this.log = log;
        deliveredIndex = appliedIndex;
        this.members = members;
    }

    void onCommit(final long index) {
        committedIndex = index;
    }

    void onSnapshot(final Snapshot snapshot) {
        snapshotIndex = snapshot.index();
        deliveredIndex = snapshot.index();
        snapshotMembers = snapshot.membership();
    }

    long deliveredIndex() {
        return deliveredIndex;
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
                unapplied.add(new Change(entry.index(), entry.confChange().change(), snapshotMembers));
                snapshotMembers = null;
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
        final Membership before = next.before == null ? members : next.before;
        members = isAccepted ? MembershipChanger.applyIfAllowed(before, next.change) : before;
        if (next.index > snapshotIndex) {
            changes.onApplied(entry, members);
        }
        return members;
    }
}
