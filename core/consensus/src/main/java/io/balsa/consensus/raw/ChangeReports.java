package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reports changes of the members to the core. The core takes each change as proof that the previous one is committed.
 *
 * <p>But a leader of etcd 3.4 repeats the end of a joint membership until the first such entry is applied. So a repetition proves nothing,
 * and the next change proves only the first entry. If the state machine rejects that entry and applies a repetition, this node may campaign
 * with the joint membership for longer. That is safe: a joint quorum contains a quorum of the new voters.
 */
final class ChangeReports {
    /** @param firstIndex index of the entry that this one repeats, or its own; 0 if that entry is already applied */
    private record Leave(long term, long firstIndex) {}

    private final Raft raft;
    private final Aliases ids;
    /** The unapplied ends of joint memberships, by index. If the term differs from that in the log, the entry was replaced. */
    private final NavigableMap<Long, Leave> leaves = new TreeMap<>();

    ChangeReports(final Raft raft, final Aliases ids) {
        this.raft = raft;
        this.ids = ids;
    }

    /** Handles any entry that was received or recovered, in the order of the log. */
    void onEntry(final Entry entry) {
        if (entry.confChange() == null) {
            return;
        }
        final long previousIndex = raft.status().unappliedMembershipIndex();
        final Leave previous = leaves.get(previousIndex);
        final boolean followsLeave =
                previous != null && previous.term == raft.status().termAt(previousIndex);
        final long provenIndex = previous != null && followsLeave ? previous.firstIndex : previousIndex;
        final boolean isLeave = entry.confChange().change().leavesJoint();
        final boolean isRepeated =
                isLeave && (previousIndex == 0 ? !raft.membership().isJoint() : followsLeave);
        if (isLeave) {
            leaves.put(entry.index(), new Leave(entry.term(), isRepeated ? provenIndex : entry.index()));
        }
        raft.onMembershipEntry(entry.index(), isRepeated ? 0 : provenIndex);
    }

    void onApplied(final Entry entry, final Membership members) {
        raft.applyMembership(entry.index(), ids.toCore(members));
        leaves.headMap(entry.index(), true).clear();
    }
}
