package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Cores that call each other directly. Their disks sync at once, unless they are set to be slow. */
final class DirectGroup {
    private static final long TICK_NS = 1_000_000;

    private final Raft[] nodes;
    private final Edge[] edges;
    private long nowNs;
    private int unfedId;
    private long changeIndex;
    private Membership changed = Membership.NONE;

    DirectGroup(final int size) {
        this(Membership.ofVoters(IntStream.rangeClosed(1, size).toArray()));
    }

    /** @param membership members with the ids from 1 on */
    DirectGroup(final Membership membership) {
        final int size = membership.memberCount();
        nodes = new Raft[size];
        edges = new Edge[size];
        for (int i = 0; i < size; i++) {
            final RaftConfig config = RaftConfig.builder(i + 1)
                    .maxInflightAppends(8)
                    .maxInflightBytes(1 << 16)
                    .maxUncommittedBytes(1 << 20)
                    .leaseDurationNs(5 * TICK_NS)
                    .build();
            nodes[i] = new Raft(config, RecoveredState.empty(membership));
            edges[i] = new Edge(i + 1);
        }
    }

    /** From now on, each sync of a node takes this many ticks. */
    void slowSyncs(final int nodeId, final int ticks) {
        edges[nodeId - 1].syncNs = ticks * TICK_NS;
    }

    /** From now on, no appends reach this node; 0 for none. */
    void withholdAppends(final int nodeId) {
        unfedId = nodeId;
    }

    /** Starts a node again, without the entries that it has not synced. Its hard state must be durable. */
    void cutPower(final int nodeId) {
        final RaftStatus old = node(nodeId).status();
        final TermTable terms = new TermTable();
        for (long index = 1; index <= old.persistedIndex(); index++) {
            terms.append(1, old.termAt(index));
        }
        nodes[nodeId - 1] =
                new Raft(old.config(), RecoveredState.of(old.membership(), old.term(), old.votedFor(), terms));
        edges[nodeId - 1] = new Edge(nodeId);
    }

    /** Lets the leader propose the only membership change of this group. Each node applies it when it is committed. */
    void propose(final MembershipChange change) {
        changed = MembershipChanger.apply(leader().membership(), change);
        changeIndex = leader().proposeMembership(change, 0);
    }

    void run(final int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick();
            exchange();
        }
    }

    int[] leaderIds() {
        return Arrays.stream(nodes)
                .filter(Raft::isLeader)
                .mapToInt(Raft::leaderId)
                .toArray();
    }

    void elect(final int nodeId) {
        for (int i = 0; i < 10; i++) {
            tick();
        }
        node(nodeId).campaign();
        exchange();
        if (!node(nodeId).isLeader()) {
            throw new AssertionError("expected: elected, nodeId=" + nodeId);
        }
    }

    Raft node(final int nodeId) {
        return nodes[nodeId - 1];
    }

    Raft leader() {
        return nodes[0];
    }

    long nowNs() {
        return nowNs;
    }

    long applied(final int nodeId) {
        return edges[nodeId - 1].applied;
    }

    long readReady(final int nodeId) {
        return edges[nodeId - 1].readReady;
    }

    void tick() {
        nowNs += TICK_NS;
        for (final Raft node : nodes) {
            node.onClock(nowNs);
            node.tick();
        }
    }

    void drain(final int nodeId) {
        node(nodeId).drain(edges[nodeId - 1]);
    }

    /** Drains and syncs until no node has output. */
    void exchange() {
        boolean told = true;
        while (told) {
            told = false;
            for (int i = 0; i < nodes.length; i++) {
                told |= nodes[i].drain(edges[i]);
                told |= edges[i].sync();
                told |= edges[i].applyChange();
            }
        }
    }

    /** The environment of one core. Messages go directly to their receiver. */
    private final class Edge implements RaftOutput {
        private final int id;
        private long syncNs;
        private long issued;
        private long syncing;
        private long syncEndNs;
        private long synced;
        private long applied;
        private long readReady;

        Edge(final int id) {
            this.id = id;
        }

        boolean applyChange() {
            final boolean isDue = changeIndex > 0
                    && applied >= changeIndex
                    && node(id).status().unappliedMembershipIndex() == changeIndex;
            if (isDue) {
                node(id).applyMembership(changeIndex, changed);
            }
            return isDue;
        }

        /** Completes the running sync if its time has passed, and starts the next one if there are new writes. */
        boolean sync() {
            if (syncing == synced && issued > synced) {
                syncing = issued;
                syncEndNs = nowNs + syncNs;
            }
            if (syncing == synced || nowNs < syncEndNs) {
                return false;
            }
            synced = syncing;
            node(id).onPersisted(synced);
            return true;
        }

        @Override
        public void onHardState(final long sequence, final long term, final int votedFor) {
            issued = sequence;
        }

        @Override
        public void onTermStart(final long index, final long term) {}

        @Override
        public void onLeaveJoint(final long index, final long term) {}

        @Override
        public void onAppend(final long sequence, final long firstIndex, final long lastIndex) {
            issued = sequence;
        }

        @Override
        public boolean sendVoteRequest(
                final int peerId,
                final long term,
                final boolean preVote,
                final boolean leadershipTransfer,
                final int priority,
                final long lastIndex,
                final long lastTerm,
                final long commitIndex,
                final long commitTerm) {
            node(peerId).onVoteRequest(id, term, preVote, leadershipTransfer, priority, lastIndex, lastTerm);
            node(peerId).onCommitTold(commitIndex, commitTerm);
            return true;
        }

        @Override
        public boolean sendVoteReply(
                final int peerId,
                final long term,
                final boolean preVote,
                final boolean granted,
                final long commitIndex,
                final long commitTerm) {
            node(peerId).onVoteReply(id, term, preVote, granted);
            node(peerId).onCommitTold(commitIndex, commitTerm);
            return true;
        }

        @Override
        public long sendAppendRequest(
                final int peerId,
                final long term,
                final long prevIndex,
                final long prevTerm,
                final long entriesTerm,
                final int entryCount,
                final long commitIndex,
                final long readRound) {
            if (peerId == unfedId) {
                return Taken.NOTHING;
            }
            final long firstIndex = node(peerId)
                    .onAppendRequest(id, term, prevIndex, prevTerm, entriesTerm, entryCount, commitIndex, readRound);
            if (firstIndex > 0 && firstIndex <= changeIndex && changeIndex <= prevIndex + entryCount) {
                node(peerId).onMembershipEntry(changeIndex);
            }
            return Taken.of(entryCount, entryCount * 100L);
        }

        @Override
        public boolean sendAppendReply(
                final int peerId,
                final long term,
                final boolean rejected,
                final long index,
                final long hintIndex,
                final long hintTerm,
                final long readRound) {
            node(peerId).onAppendReply(id, term, rejected, index, hintIndex, hintTerm, readRound);
            return true;
        }

        @Override
        public boolean sendHeartbeat(final int peerId, final long term, final long commitIndex, final long readRound) {
            node(peerId).onHeartbeat(id, term, commitIndex, readRound);
            return true;
        }

        @Override
        public boolean sendHeartbeatReply(final int peerId, final long term, final long readRound) {
            node(peerId).onHeartbeatReply(id, term, readRound);
            return true;
        }

        @Override
        public boolean sendTimeoutNow(final int peerId, final long term) {
            return false;
        }

        @Override
        public long sendSnapshotOffer(final int peerId, final long term, final long minIndex) {
            return 0;
        }

        @Override
        public boolean sendSnapshotRequest(final int peerId, final long term, final long minIndex) {
            return false;
        }

        @Override
        public boolean sendReadRequest(final int peerId, final long term, final long readId, final boolean unanimous) {
            node(peerId).onReadRequest(id, term, readId, unanimous);
            return true;
        }

        @Override
        public boolean sendReadReply(final int peerId, final long term, final long readId, final long index) {
            node(peerId).onReadReply(id, term, readId, index);
            return true;
        }

        @Override
        public long onCommit(final long commitIndex) {
            applied = commitIndex;
            return commitIndex;
        }

        @Override
        public void onReadReady(final long readId, final long index) {
            readReady = readId;
        }

        @Override
        public void onReadRefused(final long readId) {
            throw new AssertionError("expected: no read is refused, readId=" + readId);
        }

        @Override
        public void onTransferEnded(final int targetId, final boolean succeeded) {}

        @Override
        public void onRoleChange(final Role role, final long term, final int leaderId) {}
    }
}
