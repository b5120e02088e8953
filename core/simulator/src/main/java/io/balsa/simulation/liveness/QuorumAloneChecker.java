package io.balsa.simulation.liveness;

import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.ChangeException;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.safety.NodeWatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A quorum is sufficient, even directly after a storm. Some nodes stay switched off, paused, disconnected in one direction, or slow, while
 * all others are repaired. These must commit and answer every client within a time limit.
 *
 * <p>Only this check notices if the other nodes need information that only such a node has.
 *
 * <p>Threading: one thread.
 */
public final class QuorumAloneChecker {
    static final String PROPERTY = "a quorum is enough";

    /** Fraction of the runs with this check, because it takes simulated time. */
    private static final double SHARE = 0.33;

    private static final long STEP_NS = 20_000_000L;
    /** Under heavy load, a returning member first gets thousands of entries, before it can help to commit new ones. */
    private static final long COMMIT_BOUND_NS = 10_000_000_000L;
    /** Some clients wait for seconds for a leader that no longer responds. */
    private static final long ANSWER_BOUND_NS = 8_000_000_000L;

    private static final double SLOWNESS = 300;
    /** Factor for slow syncs. Each one then takes longer than an election timeout, and a single node must still become leader. */
    private static final long SLOW_SYNCS = 1_000;

    private static final long SLOWEST_SYNCS = 4_000;
    /** Limit per node. Real disks are slow at the same time, but the simulated ones one after the other, see {@code SyncThread}. */
    private static final long SLOW_BOUND_NS = 20_000_000_000L;

    /** Fraction of the possible runs in which the leader gets a worse fault than those drawn for any node. */
    private static final double SPECIAL = 0.6;
    /** Time in which clients fill the free room of a log. */
    private static final long FILL_NS = 6_000_000_000L;

    private static final int LEAST_WRITE_BYTES = 64;

    /** Faults of the nodes that stay broken. */
    private enum Trouble {
        OFF,
        HUNG,
        DEAF,
        MUTE,
        ALONE,
        SLOW,
        FULL
    }

    private record Broken(SimMachine machine, Trouble trouble) {}

    private final SimCluster cluster;
    private final SimRandom random;
    private final List<Broken> broken = new ArrayList<>();

    public QuorumAloneChecker(final SimCluster cluster) {
        this.cluster = cluster;
        random = cluster.random("quorum alone", 0);
    }

    /** Called when the faults end, before any other event. */
    public void run() {
        if (!random.happens(SHARE) || !mayLeaveOut()) {
            return;
        }
        final int count = cluster.settings().nodeCount();
        if (count == 1 || (cluster.settings().bearSlowSyncs() && random.happens(0.5))) {
            electWithSlowSyncs();
            return;
        }
        final SimMachine leader = cluster.leader();
        if (leader != null && isDispensable(leader) && random.happens(SPECIAL)) {
            // A preferred leader could take over between the two changes. The removed voter would then not return.
            if (random.happens(0.5) || cluster.settings().hasPreferredLeader()) {
                goOnWithoutRoom(leader);
            } else {
                loseLeaderAfterAChange(leader);
            }
            return;
        }
        final int first = random.below(count);
        for (int i = 0; i < count; i++) {
            final SimMachine machine = cluster.machine(1 + (first + i) % count);
            if (random.happens(0.8) && isDispensable(machine)) {
                broken.add(new Broken(machine, Trouble.values()[random.below(Trouble.values().length)]));
            }
        }
        if (!broken.isEmpty()) {
            cluster.effects().on(Effect.QUORUM_LEFT_ALONE);
            broken.forEach(any -> set(any, true));
            awaitProgress();
            broken.forEach(any -> set(any, false));
        }
    }

    /**
     * After a power cut at all nodes, all disks except perhaps one are slow, so that a sync takes longer than an election timeout. An
     * election must still succeed.
     */
    private void electWithSlowSyncs() {
        cluster.settings().holdUpSnapshots();
        final int fastId = random.below(cluster.machines().size() + 1);
        for (final SimMachine machine : cluster.machines()) {
            machine.cutPower(Survival.FORCED_ONLY, 0);
            final long slowness = machine.nodeId() == fastId ? 1 : random.between(SLOW_SYNCS, SLOWEST_SYNCS);
            machine.slowSyncs((double) slowness);
        }
        awaitCommit(SLOW_BOUND_NS * Math.max(3, cluster.machines().size()));
        cluster.machines().forEach(machine -> machine.slowSyncs(1));
    }

    /** The leader's disk stays full, while the others have room. So another node must become leader. */
    private void goOnWithoutRoom(final SimMachine leader) {
        final SteppedNode node = Objects.requireNonNull(leader.node());
        cluster.settings().holdUpSnapshots();
        leader.disk().leaveRoom(0);
        final long endNs = cluster.scheduler().nowNs() + FILL_NS;
        while (cluster.scheduler().nowNs() < endNs && node.log().canTake(LEAST_WRITE_BYTES)) {
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
        broken.add(new Broken(leader, Trouble.FULL));
        awaitProgress();
        leader.disk().leaveRoom(Long.MAX_VALUE);
    }

    /**
     * A voter is removed and added again. The power of the leader is cut when its operator gets the result. The other nodes must know of
     * the change by then.
     */
    private void loseLeaderAfterAChange(final SimMachine leader) {
        final SteppedNode node = Objects.requireNonNull(leader.node());
        final int[] voters = node.raft().membership().voters();
        final int otherId = voters[0] == leader.nodeId() ? voters[1] : voters[0];
        final long endNs = cluster.scheduler().nowNs() + COMMIT_BOUND_NS;
        final CompletableFuture<Void> unused = cluster.requests()
                .change(node, MembershipChange.of(Operation.REMOVE, otherId))
                .thenCompose(next -> addVoter(node, otherId, endNs))
                .thenRun(() -> {
                    if (cluster.scheduler().nowNs() < endNs) {
                        broken.add(new Broken(leader, Trouble.OFF));
                        cluster.scheduler().after(0, leader::retire);
                    }
                });
        while (broken.isEmpty() && cluster.scheduler().nowNs() < endNs && cluster.leader() == leader) {
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
        awaitCommit(COMMIT_BOUND_NS);
        leader.comeBack();
    }

    /** The storm has just ended, so the node may still have to connect. The operator then asks again. */
    private CompletableFuture<Membership> addVoter(final SteppedNode leader, final int nodeId, final long endNs) {
        return cluster.requests()
                .change(leader, MembershipChange.of(Operation.ADD_VOTER, nodeId))
                .exceptionallyCompose(error -> error instanceof ChangeException refused
                                && refused.refusal() == Refusal.NOT_CONNECTED
                                && cluster.scheduler().nowNs() < endNs
                        ? addVoter(leader, nodeId, endNs)
                        : CompletableFuture.failedFuture(error));
    }

    /**
     * A new cluster needs all its first members, and a node that has lost acknowledged data may need all other nodes. During membership changes,
     * the members are not certain.
     */
    private boolean mayLeaveOut() {
        return cluster.checkers().committed().lastIndex() > 0
                && cluster.requests().areAllAnswered()
                && FaultKind.LOSSES.stream().noneMatch(cluster.effects()::hasStruck)
                && cluster.watches().stream().allMatch(NodeWatch::hasSettledMembers);
    }

    /** Returns whether the healthy nodes without this one are a quorum in every membership that any node has. */
    private boolean isDispensable(final SimMachine candidate) {
        return cluster.watches().stream()
                .map(NodeWatch::membership)
                .allMatch(membership -> isQuorumWithout(candidate, membership));
    }

    private boolean isQuorumWithout(final SimMachine candidate, final Membership membership) {
        return isMajorityWithout(candidate, membership.voters())
                && isMajorityWithout(candidate, membership.outgoingVoters());
    }

    private boolean isMajorityWithout(final SimMachine candidate, final int[] voters) {
        final long missing = Arrays.stream(voters)
                .filter(voterId -> voterId == candidate.nodeId()
                        || broken.stream().anyMatch(any -> any.machine().nodeId() == voterId))
                .count();
        return voters.length == 0 || 2 * missing < voters.length;
    }

    private void set(final Broken any, final boolean begins) {
        final SimMachine machine = any.machine();
        switch (any.trouble()) {
            case OFF -> {
                if (begins) {
                    machine.retire();
                } else {
                    machine.comeBack();
                }
            }
            case HUNG -> machine.pause(begins);
            case DEAF -> cut(machine, true, false, begins);
            case MUTE -> cut(machine, false, true, begins);
            case ALONE -> cut(machine, true, true, begins);
            case SLOW -> machine.slow(begins ? SLOWNESS : 1);
            case FULL -> machine.disk().leaveRoom(begins ? 0 : Long.MAX_VALUE);
        }
        cluster.trace()
                .onFault(
                        cluster.scheduler().nowNs(),
                        machine.nodeId(),
                        begins ? "slow" : "heal",
                        begins ? "stays " + any.trouble().name().toLowerCase(Locale.ROOT) : "is well again");
    }

    private void cut(final SimMachine machine, final boolean deaf, final boolean mute, final boolean begins) {
        for (final SimMachine other : cluster.machines()) {
            if (other != machine && deaf) {
                cluster.network().cut(other.nodeId(), machine.nodeId(), begins);
            }
            if (other != machine && mute) {
                cluster.network().cut(machine.nodeId(), other.nodeId(), begins);
            }
        }
    }

    private void awaitProgress() {
        final int asked = cluster.history().operations().size();
        final long beganNs = cluster.scheduler().nowNs();
        awaitCommit(COMMIT_BOUND_NS);
        while (!LivenessChecker.areAllAnswered(cluster, asked)) {
            pass(beganNs + ANSWER_BOUND_NS, "not every client is answered");
        }
    }

    private void awaitCommit(final long boundNs) {
        final long committed = cluster.checkers().committed().lastIndex();
        final long endNs = cluster.scheduler().nowNs() + boundNs;
        while (cluster.checkers().committed().lastIndex() == committed) {
            pass(endNs, "nothing is committed");
        }
    }

    private void pass(final long endNs, final String what) {
        if (cluster.scheduler().nowNs() >= endNs) {
            throw new SimViolation(
                    PROPERTY,
                    what + " in time, though a quorum is well: others=" + others() + ";"
                            + LivenessChecker.describe(cluster));
        }
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
    }

    private List<String> others() {
        return broken.stream()
                .map(any -> any.machine().nodeId() + " " + any.trouble())
                .toList();
    }
}
