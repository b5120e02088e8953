package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reports changes of the members to the core, except a repeated end of a joint membership, which has no effect.
 *
 * <p>A leader of etcd 3.4 repeats that entry until the first one is applied. But the core takes each change as proof that the previous one
 * is committed. If it saw the repetitions, it would apply entries that are not committed.
 */
final class ChangeReports {
    private record Leave(long term, boolean isRepeated) {}

    private final Raft raft;
    /** The unapplied ends of joint memberships, by index. If the term differs from that in the log, the entry was replaced. */
    private final NavigableMap<Long, Leave> leaves = new TreeMap<>();

    ChangeReports(final Raft raft) {
        this.raft = raft;
    }

    /** Handles any entry that was received or recovered, in the order of the log. */
    void onEntry(final Entry entry) {
        if (entry.confChange() == null) {
            return;
        }
        if (entry.confChange().change().leavesJoint()) {
            leaves.put(entry.index(), new Leave(entry.term(), hasLeftJoint()));
        }
        if (!isRepeated(entry)) {
            raft.onMembershipEntry(entry.index());
        }
    }

    void onApplied(final Entry entry, final Membership members) {
        if (!isRepeated(entry)) {
            raft.applyMembership(entry.index(), members);
        }
        leaves.headMap(entry.index(), true).clear();
    }

    private boolean hasLeftJoint() {
        final long index = raft.status().unappliedMembershipIndex();
        if (index == 0) {
            return !raft.membership().isJoint();
        }
        final Leave leave = leaves.get(index);
        return leave != null && leave.term == raft.status().termAt(index);
    }

    private boolean isRepeated(final Entry entry) {
        return new Leave(entry.term(), true).equals(leaves.get(entry.index()));
    }
}
