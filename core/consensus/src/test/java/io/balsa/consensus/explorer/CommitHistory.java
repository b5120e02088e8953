package io.balsa.consensus.explorer;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.consensus.simulation.SimulatedLog;
import java.util.Arrays;

/**
 * All entries that were ever committed and all leaders so far. The properties in figure 3 of the paper refer to them.
 *
 * @param terms terms of the committed entries, from index 1
 * @param values their values
 * @param inTerms lowest term in which each one was seen as committed; leaders of earlier terms need not have it
 * @param leaders leader of each term, 0 for none
 */
record CommitHistory(long[] terms, long[] values, long[] inTerms, int[] leaders) {
    static final CommitHistory NONE = new CommitHistory(new long[0], new long[0], new long[0], new int[1]);

    /**
     * Returns the history after an event.
     *
     * @param nodes all nodes in their current state
     * @throws Violation if a property is violated
     */
    CommitHistory after(final ExploredNode node, final ExploredNode[] nodes) {
        final CommitHistory led = node.raft().isLeader() ? withLeader(node) : this;
        final CommitHistory committed = led.withCommitted(node, nodes).withLateCommit(node);
        for (final ExploredNode other : nodes) {
            checkLogMatching(node, other);
        }
        committed.checkReport(node);
        return committed;
    }

    /** After a crash, the node must reject each leader that may lack the entries that the node has reported. */
    private void checkReport(final ExploredNode node) {
        final int index = (int) node.raft().status().reportableIndex();
        Violation.unless(
                index == 0 || inTerms[index - 1] <= node.durableTerm(),
                "early report: node %d reports entry %d, which was committed after its durable term",
                node.id(),
                index);
    }

    int committedIndex() {
        return terms.length;
    }

    private CommitHistory withLeader(final ExploredNode node) {
        final int term = (int) node.raft().term();
        final int other = term < leaders.length ? leaders[term] : 0;
        if (other == node.id()) {
            return this;
        }
        Violation.unless(other == 0, "election safety: nodes %d and %d lead term %d", other, node.id(), term);
        for (int i = 0; i < terms.length; i++) {
            Violation.unless(
                    inTerms[i] > term || holds(node.log(), i),
                    "leader completeness: node %d leads term %d without entry %d/%d, which was committed in term %d",
                    node.id(),
                    term,
                    i + 1,
                    terms[i],
                    inTerms[i]);
        }
        final int[] longer = Arrays.copyOf(leaders, Math.max(leaders.length, term + 1));
        longer[term] = node.id();
        return new CommitHistory(terms, values, inTerms, longer);
    }

    private CommitHistory withCommitted(final ExploredNode node, final ExploredNode[] nodes) {
        final int commitIndex = (int) node.raft().commitIndex();
        for (int i = 0; i < Math.min(commitIndex, terms.length); i++) {
            Violation.unless(
                    holds(node.log(), i),
                    "state machine safety: node %d commits another entry %d than %d/%d",
                    node.id(),
                    i + 1,
                    i + 1,
                    terms[i]);
        }
        if (commitIndex <= terms.length) {
            return this;
        }
        final long[] moreTerms = Arrays.copyOf(terms, commitIndex);
        final long[] moreValues = Arrays.copyOf(values, commitIndex);
        final long[] moreInTerms = Arrays.copyOf(inTerms, commitIndex);
        for (int i = terms.length; i < commitIndex; i++) {
            moreTerms[i] = node.log().termAt(i + 1);
            moreValues[i] = node.log().valueAt(i + 1);
            moreInTerms[i] = node.raft().term();
        }
        checkDurable(node, commitIndex, nodes);
        return new CommitHistory(moreTerms, moreValues, moreInTerms, leaders);
    }

    /** A replaced leader may get its acknowledgements after a later leader has committed the same entries. */
    private CommitHistory withLateCommit(final ExploredNode node) {
        final int index = (int) node.raft().commitIndex();
        final long term = node.raft().term();
        if (!node.raft().isLeader() || index == 0 || terms[index - 1] != term || inTerms[index - 1] <= term) {
            return this;
        }
        final long[] lower = inTerms.clone();
        Arrays.setAll(lower, i -> i < index ? Math.min(inTerms[i], term) : inTerms[i]);
        return new CommitHistory(terms, values, lower, leaders);
    }

    /** Entries that a leader commits must be on the disks of a quorum. Otherwise, a power cut loses them. */
    private static void checkDurable(final ExploredNode node, final int index, final ExploredNode[] nodes) {
        if (!node.raft().isLeader()) {
            return;
        }
        final Membership membership = node.committedUnder();
        long mask = 0;
        for (final ExploredNode other : nodes) {
            final int slot = membership.slotOf(other.id());
            final boolean holds = other.durableLog().holds(index, node.log().termAt(index));
            // The acknowledgement may come from an earlier disk.
            if (slot >= 0 && (holds || other.hasLostDisk())) {
                mask |= 1L << slot;
            }
        }
        Violation.unless(
                JointQuorum.vote(membership, mask, 0) == VoteResult.WON,
                "durability: node %d commits entry %d/%d, which is not on the disks of a quorum",
                node.id(),
                index,
                node.log().termAt(index));
    }

    private static void checkLogMatching(final ExploredNode node, final ExploredNode other) {
        int index = Math.min(node.log().lastIndex(), other.log().lastIndex());
        while (index > 0 && node.log().termAt(index) != other.log().termAt(index)) {
            index--;
        }
        Violation.unless(
                node.log().commonPrefix(other.log()) >= index,
                "log matching: the logs of nodes %d and %d agree at index %d and not before it",
                node.id(),
                other.id(),
                index);
    }

    private boolean holds(final SimulatedLog log, final int position) {
        return log.holds(position + 1, terms[position]) && log.valueAt(position + 1) == values[position];
    }

    long fingerprint() {
        long hash = 1;
        for (int i = 0; i < terms.length; i++) {
            hash = ObjectGraph.mix(ObjectGraph.mix(ObjectGraph.mix(hash, terms[i]), values[i]), inTerms[i]);
        }
        for (int term = 1; term < leaders.length; term++) {
            hash = ObjectGraph.mix(hash, leaders[term]);
        }
        return hash;
    }
}
