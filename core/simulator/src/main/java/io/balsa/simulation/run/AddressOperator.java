package io.balsa.simulation.run;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.Losses;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.liveness.AddressChecker;
import io.balsa.simulation.settings.AddressSettings;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets nodes join and move, as an operator would. The nodes join one after another, and each request is repeated until it succeeds.
 *
 * <p>Threading: one thread.
 */
final class AddressOperator {
    private static final long RETRY_NS = 50_000_000L;
    private static final double AVERAGE_PAUSE_NS = 300_000_000;
    /** The operator gives up if a new node cannot become a voter after this many requests. It then stays a learner. */
    private static final int PROMOTIONS = 6;

    private final SimCluster cluster;
    private final AddressSettings addresses;
    private final Losses losses;
    private final SimRandom random;
    private boolean isCalm;

    AddressOperator(final SimCluster cluster, final AddressSettings addresses, final Losses losses) {
        this.cluster = cluster;
        this.addresses = addresses;
        this.losses = losses;
        random = cluster.random("joins", 0);
        joinLater(addresses.founders() + 1);
    }

    /** The faults have ended. The remaining nodes still join, but only as learners. */
    void calm() {
        isCalm = true;
    }

    /** Restarts a node at another address. The settings of the other nodes do not change. */
    void relocate(final Fault fault) {
        final int nodeId = fault.node() == addresses.anchorId() ? fault.other() : fault.node();
        if (nodeId != addresses.anchorId() && addresses.hasJoined(nodeId)) {
            move(nodeId);
            cluster.effects().on(cluster.machine(nodeId).disk().files().isEmpty() ? Effect.MOVED_EMPTY : Effect.MOVED);
            cluster.machine(nodeId).restart(fault.durationNs());
        }
    }

    /** Restarts all nodes at other addresses. Each one gets the new address of the anchor, and the clients get all of them. */
    void relocateAll(final Fault fault) {
        cluster.machines().forEach(machine -> move(machine.nodeId()));
        cluster.machines().forEach(machine -> machine.restart(fault.durationNs() / machine.nodeId()));
        cluster.clients().forEach(SimClient::restart);
    }

    private void move(final int nodeId) {
        cluster.settings().move(nodeId);
        addresses.advertise(nodeId);
    }

    private void joinLater(final int nodeId) {
        if (nodeId <= cluster.settings().nodeCount()) {
            cluster.scheduler().after(random.exponential(AVERAGE_PAUSE_NS), () -> join(nodeId, 0));
        }
    }

    /** @param wantedId 0 in the first request; later ones name the id, because the cluster may have a learner for it already */
    private void join(final int nodeId, final int wantedId) {
        final SteppedNode leading = leading();
        if (leading == null) {
            cluster.scheduler().after(RETRY_NS, () -> join(nodeId, wantedId));
            return;
        }
        if (isCalm && leading.raft().membership().isJoint()) {
            final CompletableFuture<Membership> unused =
                    cluster.requests().change(leading, MembershipChange.leaveJoint());
        }
        await(nodeId, leading, leading.join(wantedId));
    }

    private void await(final int nodeId, final SteppedNode asked, final CompletableFuture<String> answer) {
        cluster.scheduler().after(RETRY_NS, () -> {
            if (answer.isDone() && !answer.isCompletedExceptionally()) {
                start(nodeId, answer.join());
            } else if (answer.isDone() || leading() != asked) {
                join(nodeId, nodeId);
            } else {
                await(nodeId, asked, answer);
            }
        });
    }

    private void start(final int nodeId, final String text) {
        final Map<String, String> given = text.lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(setting -> setting[0], setting -> setting[1]));
        SimViolation.require(
                String.valueOf(nodeId).equals(given.get("node.id")),
                AddressChecker.PROPERTY,
                "a new node does not get the next unused id: expected=%d, given=%s",
                nodeId,
                given);
        addresses.join(nodeId, given.getOrDefault("members", ""));
        protectFounders(nodeId);
        cluster.effects().on(Effect.JOINED);
        cluster.machine(nodeId).configure();
        cluster.machine(nodeId).comeBack();
        promote(nodeId, PROMOTIONS);
        joinLater(nodeId + 1);
    }

    /**
     * A majority of the first members with empty disks would start a new cluster, unless their settings name the later members. So the operator
     * writes these into the settings if that many disks may be lost.
     */
    private void protectFounders(final int nodeId) {
        final int mostLosses = (cluster.settings().nodeCount() - 1) / 2;
        if (2 * mostLosses > addresses.founders()) {
            for (int founderId = 1; founderId <= addresses.founders(); founderId++) {
                addresses.list(founderId, addresses.of(nodeId));
            }
        }
    }

    private void promote(final int nodeId, final int attempts) {
        cluster.scheduler().after(RETRY_NS, () -> {
            final SteppedNode leading = leading();
            if (attempts == 0
                    || isCalm
                    || (leading != null && leading.raft().membership().isVoter(nodeId))) {
                return;
            }
            if (leading != null && leading.addressOf(nodeId) != null && losses.mayMembersChange()) {
                final CompletableFuture<Membership> unused =
                        cluster.requests().change(leading, MembershipChange.of(Operation.ADD_VOTER, nodeId));
            }
            promote(nodeId, attempts - 1);
        });
    }

    private @Nullable SteppedNode leading() {
        final SimMachine leader = cluster.leader();
        return leader == null ? null : leader.node();
    }
}
