package io.balsa.simulation.liveness;

import io.balsa.consensus.membership.Membership;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.safety.NodeWatch;
import java.util.List;

/**
 * Without faults, some events must not happen: an election, a connection that a node closes or has to reopen, or a command with an unknown
 * result. These events do no harm by themselves, but they are often the start of larger problems.
 *
 * <p>Threading: one thread.
 */
public final class NothingWrongChecker {
    static final String PROPERTY = "nothing happens without cause";

    /** Counts of all events up to a moment. */
    private record Events(long term, long endedByNodes, long connections, long unknown) {}

    private final SimCluster cluster;
    private final Events before;
    private final List<Membership> membersBefore;
    private final boolean hadLeader;
    private final boolean hasStalls;

    /** Starts a time without faults. */
    public NothingWrongChecker(final SimCluster cluster) {
        this(cluster, false);
    }

    /** @param hasStalls whether apply threads stall, so that clients may give up */
    public NothingWrongChecker(final SimCluster cluster, final boolean hasStalls) {
        this.hasStalls = hasStalls;
        this.cluster = cluster;
        before = look();
        membersBefore = members();
        hadLeader = cluster.leader() != null;
    }

    private Events look() {
        // If clients evict each other's sessions, some never learn the result of a command. If queries are slow, some
        // give up before.
        final boolean mayBeUnknown = hasStalls
                || cluster.settings().queryNs() > 0
                || cluster.settings().maxSessions() < cluster.clients().size();
        return new Events(
                cluster.checkers().electionSafety().newestTerm(),
                cluster.clientNetwork().endedByNodes(),
                cluster.network().connectionCount(),
                mayBeUnknown ? 0 : cluster.history().unknown());
    }

    private List<Membership> members() {
        return cluster.watches().stream().map(NodeWatch::membership).toList();
    }

    /** Ends a time without faults. A change of members may have ended during this time or just before, and may have removed the leader. */
    public void check() {
        if (cluster.settings().hasPreferredLeader() || !hadLeader) {
            return;
        }
        final Events now = look();
        if (!now.equals(before) && cluster.guests().isEmpty() && members().equals(membersBefore)) {
            throw new SimViolation(
                    PROPERTY, "before=" + before + ", now=" + now + ";" + LivenessChecker.describe(cluster));
        }
    }
}
