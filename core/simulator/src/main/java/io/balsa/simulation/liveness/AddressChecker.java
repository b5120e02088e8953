package io.balsa.simulation.liveness;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.Member;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.AddressSettings;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * After the faults, all nodes can join, and each member knows the current address of each other member. The members also have these addresses
 * on their disks: after a power cut, they find each other without the anchor, see {@link AddressSettings}.
 *
 * <p>Threading: one thread.
 */
public final class AddressChecker {
    public static final String PROPERTY = "members find each other";

    private static final long STEP_NS = 20_000_000L;
    /** A connection with a machine that lost its power ends after seconds, and a node with an empty disk waits for seconds. */
    private static final long BOUND_NS = 10_000_000_000L;

    private static final int LEAST_VOTERS_WITHOUT_ONE = 3;

    private final SimCluster cluster;
    private final AddressSettings addresses;

    public AddressChecker(final SimCluster cluster, final AddressSettings addresses) {
        this.cluster = cluster;
        this.addresses = addresses;
    }

    /** Advances the time until all nodes have joined, and the members know each other and are connected. */
    public void awaitAddresses() {
        await("a node cannot join", () -> addresses.hasJoined(cluster.settings().nodeCount()));
        await("the members do not know each other's addresses", () -> doAllKnowEachOther(0));
        await(
                "two nodes do not connect",
                () -> cluster.machines().stream()
                        .allMatch(one -> cluster.machines().stream().allMatch(other -> isConnectedIfDue(one, other))));
    }

    /** Cuts the power of all nodes, and starts them without the anchor. Called when the members agree. */
    public void checkDisks() {
        final SteppedNode leading =
                Objects.requireNonNull(Objects.requireNonNull(cluster.leader()).node());
        if (leading.raft().membership().voters().length < LEAST_VOTERS_WITHOUT_ONE) {
            return;
        }
        final long committed = cluster.checkers().committed().lastIndex();
        cluster.machine(addresses.anchorId()).retire();
        cluster.machines().forEach(machine -> machine.cutPower(Survival.FORCED_ONLY, STEP_NS));
        await(
                "the members do not find each other after a power cut",
                () -> cluster.checkers().committed().lastIndex() > committed
                        && doAllKnowEachOther(addresses.anchorId()));
        cluster.machine(addresses.anchorId()).comeBack();
    }

    /** @param absentId id of a member that is switched off, 0 for none */
    private boolean doAllKnowEachOther(final int absentId) {
        final SimMachine leader = cluster.leader();
        if (leader == null) {
            return false;
        }
        final Membership membership =
                Objects.requireNonNull(leader.node()).raft().membership();
        final List<Member> expected = IntStream.rangeClosed(
                        1, cluster.settings().nodeCount())
                .filter(membership::contains)
                .mapToObj(addresses::of)
                .toList();
        return expected.stream()
                .filter(member -> member.nodeId() != absentId)
                .allMatch(member -> knownTo(cluster.machine(member.nodeId())).equals(expected));
    }

    /** A node that announces its address must reach each peer whose address it has, even if one of them is not a member. */
    private boolean isConnectedIfDue(final SimMachine one, final SimMachine other) {
        final SteppedNode node = one.node();
        final SteppedNode peer = other.node();
        if (node == null || peer == null) {
            return false;
        }
        final boolean isMutual = addresses.of(one.nodeId()).equals(peer.addressOf(one.nodeId()));
        final boolean isDue = one != other
                && addresses.of(other.nodeId()).equals(node.addressOf(other.nodeId()))
                && (isMutual || addresses.isAdvertising(one.nodeId()));
        return !isDue || (node.isConnected(other.nodeId()) && peer.isConnected(one.nodeId()));
    }

    private static List<Member> knownTo(final SimMachine machine) {
        final SteppedNode node = machine.node();
        return node == null ? List.of() : node.node().status().members();
    }

    private void await(final String what, final BooleanSupplier holds) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!holds.getAsBoolean()) {
            if (cluster.scheduler().nowNs() >= endNs) {
                final String known = cluster.machines().stream()
                        .map(machine -> " " + addresses.of(machine.nodeId()) + " knows " + knownTo(machine) + ";")
                        .collect(Collectors.joining());
                throw new SimViolation(
                        PROPERTY, what + ", though all is calm:" + known + LivenessChecker.describe(cluster));
            }
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
    }
}
