package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.network.Transport;

/**
 * Keeps the connections to the other members, and exchanges all information that is not part of the consensus messages. Each member reports
 * the index of its last entry that is both committed and durable. The member also sends the origin (the random id) of its log, its command
 * version, its zone, hashes of its state, and addresses.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class PeerExchange {
    private final Raft raft;
    private final Transport transport;
    private final PeerReports reports;
    private final StateComparison states;
    private final OriginSearch originSearch;
    private final CommandVersions commandVersions;
    private final AddressExchange addresses;

    private long durablyCommittedIndex;

    PeerExchange(
            final Raft raft,
            final Transport transport,
            final PeerReports reports,
            final StateComparison states,
            final OriginSearch originSearch,
            final CommandVersions commandVersions,
            final AddressExchange addresses) {
        this.raft = raft;
        this.transport = transport;
        this.reports = reports;
        this.states = states;
        this.originSearch = originSearch;
        this.commandVersions = commandVersions;
        this.addresses = addresses;
    }

    /** Compares exceptions with the other members, opens and closes connections, and sends the queued messages. */
    int doWork(final long nowNs) {
        states.exceptions().doWork();
        return transport.doWork(nowNs);
    }

    void tick() {
        // Report a higher log index to the peers only when the current term is durable. Otherwise, after a crash, a
        // leader of an older term could replace entries that this node has reported. This node would then be told that
        // it has lost them, and would not vote.
        if (raft.status().isHardStateDurable()) {
            durablyCommittedIndex = Math.min(raft.commitIndex(), raft.status().persistedIndex());
        }
        reports.tick(durablyCommittedIndex);
        originSearch.tick();
        commandVersions.tick();
        states.tick();
        addresses.tick();
    }
}
