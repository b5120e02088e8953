package io.balsa.bench.election;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftOutput;
import io.balsa.consensus.Role;
import io.balsa.consensus.Taken;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A consensus core with a simulated disk and a simulated network. Both have random delays. The server's log contains only
 * terms and no payloads, because elections depend only on terms and indexes.
 *
 * <p>Threading: one thread.
 */
final class SimulatedServer implements RaftOutput {
    private final Raft core;
    private final SimulatedServer[] peers;
    private final ElectionSetup setup;
    private final VirtualTime time;
    private final SplittableRandom random;
    private long askedSequence;
    private boolean writing;
    private boolean stirred;

    /**
     * Creates a server.
     *
     * @param peers all live servers, indexed by id - 1. The caller fills the array. A server counts as crashed if its id is greater than
     *     the length of the array.
     */
    SimulatedServer(
            final Raft core,
            final SimulatedServer[] peers,
            final ElectionSetup setup,
            final VirtualTime time,
            final SplittableRandom random) {
        this.core = core;
        this.peers = peers;
        this.setup = setup;
        this.time = time;
        this.random = random;
    }

    Raft core() {
        return core;
    }

    /** Sends a message to this server. It arrives after a random delay. */
    void send(final Consumer<Raft> message) {
        time.after(setup.oneWay().draw(random), () -> {
            message.accept(core);
            stirred = true;
        });
    }

    /** Advances the clock by one tick. A follower that received no message has nothing to send, so {@code drain} is not called for it. */
    void tick() {
        core.tick();
        if (stirred || core.role() != Role.FOLLOWER) {
            stirred = false;
            core.drain(this);
        }
    }

    private boolean sendTo(final int peerId, final Consumer<Raft> message) {
        if (peerId <= peers.length) {
            peers[peerId - 1].send(message);
        }
        return true;
    }

    private int id() {
        return core.status().config().nodeId();
    }

    /**
     * Requests a simulated disk write. Only one write runs at a time. The next write covers all requests that arrived during
     * the running write.
     */
    private void write(final long sequence) {
        askedSequence = sequence;
        if (!writing) {
            writing = true;
            writeAsked();
        }
    }

    private void writeAsked() {
        final long sequence = askedSequence;
        time.after(setup.write().draw(random), () -> {
            core.onPersisted(sequence);
            stirred = true;
            writing = askedSequence > sequence;
            if (writing) {
                writeAsked();
            }
        });
    }

    @Override
    public void onHardState(final long sequence, final long term, final int votedFor) {
        write(sequence);
    }

    @Override
    public void onTermStart(final long index, final long term) {
        // Nothing to store: the core's table of terms is the only log in this simulation.
    }

    @Override
    public void onLeaveJoint(final long index, final long term) {
        throw new UnsupportedOperationException("membership changes are not supported here");
    }

    @Override
    public void onAppend(final long sequence, final long firstIndex, final long lastIndex) {
        write(sequence);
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
        final int from = id();
        return sendTo(peerId, peer -> {
            peer.onVoteRequest(from, term, preVote, leadershipTransfer, priority, lastIndex, lastTerm);
            peer.onCommitTold(commitIndex, commitTerm);
        });
    }

    @Override
    public boolean sendVoteReply(
            final int peerId,
            final long term,
            final boolean preVote,
            final boolean granted,
            final long commitIndex,
            final long commitTerm) {
        final int from = id();
        return sendTo(peerId, peer -> {
            peer.onVoteReply(from, term, preVote, granted);
            peer.onCommitTold(commitIndex, commitTerm);
        });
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
        final int from = id();
        sendTo(
                peerId,
                peer -> peer.onAppendRequest(
                        from, term, prevIndex, prevTerm, entriesTerm, entryCount, commitIndex, readRound));
        return Taken.of(entryCount, 0);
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
        final int from = id();
        return sendTo(peerId, peer -> peer.onAppendReply(from, term, rejected, index, hintIndex, hintTerm, readRound));
    }

    @Override
    public boolean sendHeartbeat(final int peerId, final long term, final long commitIndex, final long readRound) {
        final int from = id();
        return sendTo(peerId, peer -> peer.onHeartbeat(from, term, commitIndex, readRound));
    }

    @Override
    public boolean sendHeartbeatReply(final int peerId, final long term, final long readRound) {
        final int from = id();
        return sendTo(peerId, peer -> peer.onHeartbeatReply(from, term, readRound));
    }

    @Override
    public boolean sendTimeoutNow(final int peerId, final long term) {
        throw new UnsupportedOperationException("leadership transfers are not supported here");
    }

    @Override
    public long onCommit(final long commitIndex) {
        return commitIndex;
    }

    @Override
    public void onReadReady(final long readId, final long index) {
        throw new UnsupportedOperationException("reads are not supported here");
    }

    @Override
    public void onReadRefused(final long readId) {
        throw new UnsupportedOperationException("reads are not supported here");
    }
}
