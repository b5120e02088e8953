package io.balsa.simulation.safety;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.LogRange;
import io.balsa.node.ReplicaView;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.simulation.Moment;
import io.balsa.simulation.Moments;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.service.EntrySummary;
import io.balsa.statemachine.StateHash;
import org.agrona.DirectBuffer;

/**
 * Inspects one node after each of its steps, and reports changes to the checkers and to the trace.
 *
 * <p>Threading: one thread.
 */
public final class NodeWatch {
    private static final int MOST_ENTRIES = 4096;

    private final int nodeId;
    private final SimScheduler scheduler;
    private final Checkers checkers;
    private final Moments moments;
    private final RunTrace trace;
    private final boolean isClose;
    private final ObservedLog log = new ObservedLog();
    private final LogRange range = new LogRange();
    private boolean isWitness;
    private long ledTerm;
    private long commitIndex;
    private long appliedIndex;
    private Membership membership = Membership.NONE;
    /** The last membership entry seen. */
    private long membershipIndex;

    private long shown;
    private long shownPersisted;

    public NodeWatch(
            final int nodeId,
            final SimScheduler scheduler,
            final Checkers checkers,
            final Moments moments,
            final RunTrace trace,
            final boolean isClose) {
        this.nodeId = nodeId;
        this.scheduler = scheduler;
        this.checkers = checkers;
        this.moments = moments;
        this.trace = trace;
        this.isClose = isClose;
    }

    /** Returns the current membership of the node, or the last one before it ended. */
    public Membership membership() {
        return membership;
    }

    /** Returns whether the node had applied all known membership changes at the last inspection. */
    public boolean hasSettledMembers() {
        return membershipIndex <= appliedIndex;
    }

    /** A process of the node has started. */
    @SuppressWarnings("ReferenceEquality")
    public void onStart(final ReplicaView node) {
        isWitness = node.replica().features().ownCommandVersion() == ReplicaConfig.WITNESS_VERSION;
        ledTerm = 0;
        commitIndex = 0;
        membership = node.raft().membership();
        trace.onMembership(scheduler.nowNs(), nodeId, membership.toString());
        log.restart(node.raft().baseIndex() + 1);
        checkers.monotonicCommit().onStart(nodeId);
        readEntries(node);
        if (trace != RunTrace.NONE) {
            // Record this before a checker can throw an exception.
            show(node, node.raft());
        }
        checkers.leaderAppendOnly().onLog(nodeId, 0, log.lastIndex(), log.lastIndex());
        checkers.durability().onRecovered(nodeId, log);
        look(node);
    }

    /** Returns whether every duty cycle is inspected, and not only the last one of a step. */
    public boolean isClose() {
        return isClose;
    }

    /** A step of the node has ended. */
    @SuppressWarnings("ReferenceEquality")
    public void look(final ReplicaView node) {
        final RaftStatus raft = node.raft();
        lookAtLog(node, raft);
        lookAtRole(raft);
        lookAtCommit(raft);
        lookAtMembership(raft);
        appliedIndex = node.appliedIndex();
        if (node.isLoadingSnapshot()) {
            moments.on(Moment.LOADING_SNAPSHOT, nodeId);
        } else if (appliedIndex > raft.persistedIndex()) {
            moments.on(Moment.APPLIED_AHEAD, nodeId);
        }
        checkers.monotonicCommit().onState(nodeId, raft.term(), raft.commitIndex(), node.appliedIndex());
        if (trace != RunTrace.NONE) {
            show(node, raft);
        }
    }

    /** A process of the node has ended within a step. It may have removed the entries that it was about to cut. */
    public void onDied(final ReplicaView node) {
        final long kept = keptIndex(node.raft());
        if (kept < log.lastIndex()) {
            cut(kept);
        }
        lookAtPersisted(node.raft());
    }

    private void cut(final long kept) {
        log.cut(kept);
        checkers.durability().onCut(nodeId, kept, kept >= log.firstIndex() ? log.termAt(kept) : 0);
    }

    private void lookAtLog(final ReplicaView node, final RaftStatus raft) {
        if (raft.baseIndex() >= log.firstIndex()) {
            if (raft.baseIndex() > log.lastIndex()) {
                moments.on(Moment.SNAPSHOT_INSTALLED, nodeId);
            }
            log.compact(raft.baseIndex() + 1);
        }
        final long kept = keptIndex(raft);
        if (kept < log.lastIndex()) {
            cut(kept);
            moments.on(Moment.LOG_CUT, nodeId);
        }
        if (kept < raft.lastIndex()) {
            readEntries(node);
        }
        checkers.leaderAppendOnly().onLog(nodeId, raft.role() == Role.LEADER ? raft.term() : 0, kept, log.lastIndex());
        lookAtPersisted(raft);
    }

    /** Other nodes rely on an entry as soon as the node has acknowledged it, even if the node ends in the same step. */
    private void lookAtPersisted(final RaftStatus raft) {
        checkers.durability().onLog(nodeId, log);
        final long persisted = raft.persistedIndex();
        checkers.quorum().onLog(nodeId, log, persisted);
        if (persisted >= log.firstIndex() && persisted <= log.lastIndex()) {
            checkers.durability().onAcknowledged(nodeId, persisted, log.termAt(persisted));
        }
    }

    /** Returns the last of the earlier entries that is still in the node's log. */
    private long keptIndex(final RaftStatus raft) {
        long kept = Math.min(log.lastIndex(), raft.lastIndex());
        while (kept >= log.firstIndex() && kept > raft.baseIndex() && raft.termAt(kept) != log.termAt(kept)) {
            kept--;
        }
        return kept;
    }

    private void readEntries(final ReplicaView node) {
        final long lastIndex = node.raft().lastIndex();
        while (log.lastIndex() < lastIndex) {
            final long count = Math.min(MOST_ENTRIES, lastIndex - log.lastIndex());
            node.replica().log().map(log.lastIndex() + 1, (int) count, Integer.MAX_VALUE, range);
            final DirectBuffer buffer = range.buffer();
            int offset = range.offset();
            for (int i = 0; i < range.entryCount(); i++) {
                readEntry(buffer, offset);
                offset += EntryFrame.align(EntryFrame.length(buffer, offset));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void readEntry(final DirectBuffer buffer, final int offset) {
        final long index = EntryFrame.index(buffer, offset);
        final long term = EntryFrame.term(buffer, offset);
        final int type = EntryFrame.type(buffer, offset);
        // The checksum represents the content.
        final long content = EntryFrame.seal(buffer, offset);
        final long previousTerm = index == 1 ? 0 : index > log.firstIndex() ? log.termAt(index - 1) : -1;
        WitnessChecker.onEntry(nodeId, isWitness, index, type);
        if (type != EntryType.WITHHELD) {
            checkers.logMatching().onEntry(nodeId, index, term, previousTerm, content);
        }
        log.append(term, content);
        if (type == EntryType.MEMBERSHIP) {
            membershipIndex = index;
        }
        if (trace != RunTrace.NONE) {
            final int length = EntryFrame.length(buffer, offset) - EntryFrame.HEADER_LENGTH;
            trace.onAppend(
                    scheduler.nowNs(),
                    nodeId,
                    index,
                    term,
                    EntryType.name(type),
                    EntrySummary.of(type, buffer, offset + EntryFrame.HEADER_LENGTH, length));
        }
    }

    private void lookAtRole(final RaftStatus raft) {
        final long nowLed = raft.role() == Role.LEADER ? raft.term() : 0;
        if (nowLed != ledTerm) {
            ledTerm = nowLed;
            if (nowLed != 0) {
                WitnessChecker.onLeader(nodeId, isWitness, nowLed);
                moments.on(Moment.ELECTED, nodeId);
                checkers.electionSafety().onLeader(nodeId, nowLed);
                checkers.quorum().onLeader(nodeId, nowLed, membership, raft.membership());
                checkers.leaderCompleteness().onLeader(nodeId, nowLed, log);
            }
        }
    }

    private void lookAtCommit(final RaftStatus raft) {
        final long now = raft.commitIndex();
        if (now <= commitIndex) {
            return;
        }
        if (now > log.lastIndex()) {
            throw new SimViolation(
                    MonotonicCommitChecker.PROPERTY,
                    "node=" + nodeId + " commits what it does not hold: commitIndex=" + now + ", lastIndex="
                            + log.lastIndex());
        }
        for (long index = Math.max(commitIndex + 1, log.firstIndex()); index <= now; index++) {
            final long term = log.termAt(index);
            final long content = isWitness ? checkers.logMatching().contentOf(index, term) : log.contentAt(index);
            checkers.stateMachineSafety().onCommitted(nodeId, raft.term(), index, term, content);
        }
        commitIndex = now;
        if (raft.role() == Role.LEADER && now >= log.firstIndex()) {
            moments.on(Moment.COMMIT, nodeId);
            checkers.quorum().onCommit(nodeId, now, log.termAt(now), membership, raft.membership());
        }
    }

    private void lookAtMembership(final RaftStatus raft) {
        final Membership now = raft.membership();
        if (!membership.equals(now)) {
            moments.on(Moment.MEMBERSHIP_APPLIED, nodeId);
            membership = now;
            trace.onMembership(scheduler.nowNs(), nodeId, now.toString());
        }
    }

    private void show(final ReplicaView node, final RaftStatus raft) {
        if (raft.persistedIndex() != shownPersisted) {
            shownPersisted = raft.persistedIndex();
            trace.onPersist(scheduler.nowNs(), nodeId, shownPersisted);
        }
        final long now = StateHash.mix(
                StateHash.mix(
                        StateHash.mix(raft.term(), raft.role().ordinal() * 1_000L + raft.leaderId()),
                        raft.votedFor() * 1_000_000L + raft.lastIndex()),
                raft.commitIndex() * 1_000_000L + node.appliedIndex() + (raft.baseIndex() << 40));
        if (now != shown) {
            shown = now;
            trace.onState(
                    scheduler.nowNs(),
                    nodeId,
                    raft.role(),
                    raft.term(),
                    raft.votedFor(),
                    raft.leaderId(),
                    raft.baseIndex() + 1,
                    raft.lastIndex(),
                    raft.lastTerm(),
                    raft.commitIndex(),
                    node.appliedIndex());
        }
    }
}
