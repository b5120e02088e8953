package io.balsa.consensus.simulation;

import static io.balsa.consensus.simulation.SafetyChecker.require;

/** Checks that everything that a message promises is durable on the disk of its sender. */
abstract class PromiseChecker extends MessagingOutput {
    /** Returns the disk of the node. */
    abstract SimulatedDisk disk();

    @Override
    public SimulatedLog log() {
        return disk().log();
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
        require(preVote || disk().isVoteDurable(term, id()), "persist before asking", "node=%s term=%d", this, term);
        return super.sendVoteRequest(
                peerId, term, preVote, leadershipTransfer, priority, lastIndex, lastTerm, commitIndex, commitTerm);
    }

    @Override
    public boolean sendVoteReply(
            final int peerId,
            final long term,
            final boolean preVote,
            final boolean granted,
            final long commitIndex,
            final long commitTerm) {
        require(
                preVote || !granted || disk().isVoteDurable(term, peerId),
                "persist before answer",
                "vote: node=%s term=%d candidate=%d",
                this,
                term,
                peerId);
        return super.sendVoteReply(peerId, term, preVote, granted, commitIndex, commitTerm);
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
        require(disk().isTermDurable(term), "persist before leading", "node=%s", this);
        return super.sendAppendRequest(
                peerId, term, prevIndex, prevTerm, entriesTerm, entryCount, commitIndex, readRound);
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
        require(disk().isTermDurable(term), "persist before answer", "term: node=%s", this);
        require(
                rejected || disk().durableLog().holds(index, disk().log().termAt(index)),
                "persist before answer",
                "append: node=%s index=%d durable=%s",
                this,
                index,
                disk().durableLog());
        return super.sendAppendReply(peerId, term, rejected, index, hintIndex, hintTerm, readRound);
    }

    @Override
    public boolean sendHeartbeatReply(final int peerId, final long term, final long readRound) {
        require(disk().isTermDurable(term), "persist before answer", "term: node=%s", this);
        return super.sendHeartbeatReply(peerId, term, readRound);
    }
}
