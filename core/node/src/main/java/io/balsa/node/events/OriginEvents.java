package io.balsa.node.events;

import io.balsa.log.state.Origin;
import io.balsa.monitoring.Logs;
import java.lang.System.Logger.Level;

/**
 * Logs replicas that meet a log of another origin.
 *
 * <p>Threading: the consensus duty cycle of the replica.
 */
public final class OriginEvents {
    private static final System.Logger NETWORK = Logs.named("io.balsa.network");

    private OriginEvents() {}

    /** The advice depends on the kind of server, because the data directory of a host also contains all other groups. */
    public static void foreign(
            final int groupId, final int nodeId, final long ownNumber, final int peerId, final long peerNumber) {
        if (!(EventLog.FILTER.get() instanceof GroupEvents groups)) {
            foreignNode(nodeId, ownNumber, peerId, peerNumber);
            return;
        }
        groups.enter(groupId);
        if (Origin.replaces(ownNumber, peerNumber)) {
            EventLog.log(
                    Level.INFO,
                    "host {0} ignores the replica on host {1}, which a restore has replaced",
                    nodeId,
                    peerId);
        } else {
            EventLog.log(
                    Level.ERROR,
                    "two replicas ignore each other, because two groups have this id: host={0}, origin={1}, peer={2},"
                            + " its origin={3}; decide which group to keep, and remove each replica of the other with:"
                            + " cluster hosts remove GROUP --on HOST",
                    nodeId,
                    Origin.text(ownNumber),
                    peerId,
                    Origin.text(peerNumber));
        }
    }

    private static void foreignNode(final int nodeId, final long ownNumber, final int peerId, final long peerNumber) {
        NETWORK.log(
                Level.ERROR,
                "two nodes ignore each other, because their logs come from two different starts of the cluster: node="
                        + nodeId + ", origin=" + Origin.text(ownNumber) + ", peer=" + peerId + ", its origin="
                        + Origin.text(peerNumber)
                        + ". Restores from different files, or with different options, also count as different starts"
                        + ". To keep the data of a majority, first stop all nodes whose origin differs from that of"
                        + " the majority, and then empty their data directories."
                        + " To keep the data of a minority, do not empty any"
                        + " directory, because no leader could be elected afterwards. Instead, put back the old"
                        + " directories of the majority, or run balsa backup recover");
    }

    /** This also happens during a successful restore, which reaches the hosts one after the other. */
    public static void replaced(final int nodeId, final Throwable reason) {
        EventLog.log(Level.WARNING, "the old replica on host {0} has stopped: {1}", nodeId, reason.getMessage());
    }
}
