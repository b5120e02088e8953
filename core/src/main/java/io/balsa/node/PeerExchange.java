package io.balsa.node;

import io.balsa.consensus.Raft;

/**
 * What the members tell each other besides the messages of the consensus core. Each member reports how much of the log it has had, and the
 * origin of its log. It also sends its command version, its zone, hashes of its state, and addresses.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class PeerExchange {
    private final Raft raft;
    private final NodeRecovery recovery;
    private final PeerIndexes peerIndexes;
    private final StateComparison states;
    private final OriginSearch originSearch;
    private final CommandVersions commandVersions;
    private final AddressExchange addresses;

    PeerExchange(
            final Raft raft,
            final NodeRecovery recovery,
            final PeerIndexes peerIndexes,
            final StateComparison states,
            final OriginSearch originSearch,
            final CommandVersions commandVersions,
            final AddressExchange addresses) {
        this.raft = raft;
        this.recovery = recovery;
        this.peerIndexes = peerIndexes;
        this.states = states;
        this.originSearch = originSearch;
        this.commandVersions = commandVersions;
        this.addresses = addresses;
    }

    /**
     * Removes the mark of a loss as soon as this node may vote. Called before the core sends messages. The leader may learn from them that
     * this node has all entries. The cluster may then need its vote, even after a crash.
     */
    void noteVoting() {
        recovery.noteVoting(raft.status().mayVote());
    }

    /** Called after membership entries and snapshots were applied. */
    void noteMembers() {
        peerIndexes.noteMembers();
    }

    void tick() {
        final long durablyCommittedIndex =
                Math.min(raft.commitIndex(), raft.status().persistedIndex());
        peerIndexes.tick(durablyCommittedIndex);
        originSearch.tick();
        commandVersions.tick();
        states.tick();
        addresses.tick();
    }

    /** Returns the origin of this node's log, 0 if it has none yet. */
    long originNumber() {
        return originSearch.number();
    }
}
