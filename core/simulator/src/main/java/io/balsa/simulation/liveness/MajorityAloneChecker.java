package io.balsa.simulation.liveness;

import io.balsa.consensus.Role;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Effect;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A majority is sufficient. While a minority is disconnected, or reachable only in one direction, the other nodes commit and answer every
 * client within a time limit. Their leader remains leader, whatever the minority requests, even after it has returned (dissertation,
 * 4.2.3, 6.2 and 9.6).
 *
 * <p>This must be checked during the fault. Afterwards, it is not visible whether the majority needed the other nodes.
 *
 * <p>Threading: one thread.
 */
public final class MajorityAloneChecker {
    static final String PROPERTY = "a majority is enough";

    private static final long STEP_NS = 20_000_000L;
    /** A leader without contact steps down, and several elections may follow. */
    private static final long COMMIT_BOUND_NS = 3_000_000_000L;
    /** A node that has a part of a snapshot asks a silent member for the rest several times, before it starts with another snapshot. */
    private static final long LOST_SOURCE_NS = 6_000_000_000L;
    /** Longer than the longest extension of an election timeout after a slow sync. */
    private static final long SLOW_ELECTION_BOUND_NS = 20_000_000_000L;
    /** Some clients wait for seconds for a leader that no longer responds. */
    private static final long ANSWER_BOUND_NS = 6_000_000_000L;
    /** Time until elections that were running when the leader was found have ended. */
    private static final long SETTLED_NS = 1_000_000_000L;
    /** Longer than two election timeouts, so that all waiting nodes have campaigned. */
    private static final long STAYS_NS = 1_200_000_000L;

    /** Time until earlier messages have arrived. */
    private static final long UNDER_WAY_NS = 100_000_000L;

    private static final long MILLI_NS = 1_000_000L;
    private static final int MOST_CALM_MS = 1_000;

    private final SimCluster cluster;
    private final SimRandom random;
    /** Bit set with the disconnected nodes. */
    private long leftOut;

    public MajorityAloneChecker(final SimCluster cluster) {
        this.cluster = cluster;
        random = cluster.random("minority", 0);
    }

    /** Disconnects a minority for a while. In a cluster of one or two nodes, nothing happens. */
    public void run() {
        final int nodeCount = cluster.settings().nodeCount();
        final int most = (nodeCount - 1) / 2;
        if (most == 0) {
            return;
        }
        if (cluster.settings().bearSlowSyncs()) {
            awaitEndOfSlowElections();
        }
        if (random.happens(0.5)) {
            // Opens the connections first: only existing ones can be cut in one direction.
            pass(random.between(1, MOST_CALM_MS) * MILLI_NS);
        }
        leaveOut(choose(1 + random.below(most), nodeCount));
        pass(SETTLED_NS);
        keepFromTheLeader(1 + random.below(most), nodeCount);
    }

    /**
     * Waits until all nodes follow one leader. A vote that took seconds to sync makes its node wait twice as long for the result of that
     * election. Such a wait comes from the slow disks before this check, not from the minority.
     */
    private void awaitEndOfSlowElections() {
        final long endNs = cluster.scheduler().nowNs() + SLOW_ELECTION_BOUND_NS;
        while (!doAllFollowOneLeader()) {
            require(endNs, "the nodes follow no common leader");
            pass(STEP_NS);
        }
    }

    private boolean doAllFollowOneLeader() {
        final SimMachine leader = leaderOfOthers();
        return leader != null
                && cluster.machines().stream()
                        .allMatch(machine -> termOf(machine) == termOf(leader)
                                && nodeOf(machine).raft().leaderId() == leader.nodeId());
    }

    /** Checks that the other nodes continue without the minority, and with it after it has returned. */
    private void leaveOut(final long nodes) {
        leftOut = nodes;
        final boolean deaf = random.happens(0.6);
        final boolean mute = !deaf || random.happens(0.3);
        cut(deaf, mute, true);
        final boolean isHandedOver = random.happens(0.5) && handOver();
        pass(UNDER_WAY_NS);
        // If a node has reached a later term meanwhile, the others must follow it when it is back.
        final long leftOutTerm = cluster.machines().stream()
                .filter(this::isLeftOut)
                .mapToLong(MajorityAloneChecker::termOf)
                .max()
                .orElse(0);
        awaitProgress();
        pass(SETTLED_NS);
        final SimMachine leader = awaitLeader();
        final long term = termOf(leader);
        requireStays(leader, term, "while a minority is left out");
        cut(deaf, mute, false);
        if (leftOutTerm <= term && !isHandedOver) {
            cluster.effects().on(Effect.CAME_BACK_TO_A_LEADER);
            requireStays(leader, term, "when a minority comes back");
        }
        leftOut = 0;
    }

    /** Tells the leader of the other nodes to transfer its leadership to a disconnected node. The leader must give up the transfer soon. */
    private boolean handOver() {
        final SimMachine leader = leaderOfOthers();
        if (leader == null) {
            return false;
        }
        final int targetId = 1 + Long.numberOfTrailingZeros(leftOut);
        cluster.effects().on(Effect.HANDED_OVER_TO_ONE_LEFT_OUT);
        tell(leader.nodeId(), "membership", "is asked to hand over to node " + targetId);
        final CompletableFuture<Void> unused = cluster.requests().lead(nodeOf(leader), targetId);
        return true;
    }

    /**
     * The minority receives messages from all nodes except the leader. There are no writes, so its logs are up to date. The only reason
     * that it is not elected is that the other nodes hear the leader.
     */
    private void keepFromTheLeader(final int count, final int nodeCount) {
        cluster.clients().forEach(client -> client.rest(true));
        pass(SETTLED_NS);
        final SimMachine leader = awaitLeader();
        final long term = termOf(leader);
        final int leaderId = leader.nodeId();
        for (int i = 1; i <= count; i++) {
            cutBothWays(leaderId, 1 + (leaderId - 1 + i) % nodeCount, true);
        }
        tell(leaderId, "partition", "cannot talk to a minority, which all others can");
        requireStays(leader, term, "by those who hear everybody else");
        for (int i = 1; i <= count; i++) {
            cutBothWays(leaderId, 1 + (leaderId - 1 + i) % nodeCount, false);
        }
        tell(leaderId, "heal", "can talk to all again");
        cluster.clients().forEach(client -> client.rest(false));
    }

    private void cutBothWays(final int nodeId, final int peerId, final boolean begins) {
        cluster.network().cut(nodeId, peerId, begins);
        cluster.network().cut(peerId, nodeId, begins);
    }

    private void tell(final int nodeId, final String kind, final String text) {
        cluster.trace().onFault(cluster.scheduler().nowNs(), nodeId, kind, text);
    }

    /** Returns a bit set with the nodes to disconnect. */
    private long choose(final int count, final int nodeCount) {
        final SimMachine leader = cluster.leader();
        final int any = 1 + random.below(nodeCount);
        final int first = leader != null && random.happens(0.5) ? leader.nodeId() : any;
        long nodes = 0;
        for (int i = 0; i < count; i++) {
            nodes |= 1L << (first - 1 + i) % nodeCount;
        }
        if (leader != null && (nodes >>> (leader.nodeId() - 1) & 1) == 1) {
            cluster.effects().on(Effect.LEADER_LEFT_OUT);
        }
        return nodes;
    }

    private boolean isLeftOut(final SimMachine machine) {
        return (leftOut >>> (machine.nodeId() - 1) & 1) == 1;
    }

    /**
     * Starts or ends the disconnection.
     *
     * @param deaf whether they do not receive from the others
     * @param mute whether the others do not receive from them
     */
    private void cut(final boolean deaf, final boolean mute, final boolean begins) {
        for (final SimMachine out : cluster.machines()) {
            for (final SimMachine other : cluster.machines()) {
                if (isLeftOut(out) && !isLeftOut(other)) {
                    if (deaf) {
                        cluster.network().cut(other.nodeId(), out.nodeId(), begins);
                    }
                    if (mute) {
                        cluster.network().cut(out.nodeId(), other.nodeId(), begins);
                    }
                }
            }
        }
        final String how = deaf && mute ? "cannot talk to the others" : deaf ? "hears nobody" : "is heard by nobody";
        cluster.machines().stream()
                .filter(this::isLeftOut)
                .forEach(out -> tell(out.nodeId(), begins ? "partition" : "heal", begins ? how : "is back"));
    }

    private void awaitProgress() {
        final int asked = cluster.history().operations().size();
        final long committed = cluster.checkers().committed().lastIndex();
        final long beganNs = cluster.scheduler().nowNs() + (isSnapshotUnderWay() ? LOST_SOURCE_NS : 0);
        SimMachine leader = leaderOfOthers();
        while (leader == null || nodeOf(leader).raft().commitIndex() <= committed) {
            require(beganNs + COMMIT_BOUND_NS, "the others commit nothing");
            pass(STEP_NS);
            leader = leaderOfOthers();
        }
        while (!LivenessChecker.areAllAnswered(cluster, asked)) {
            require(beganNs + ANSWER_BOUND_NS, "not every client is answered");
            pass(STEP_NS);
        }
    }

    /** Returns whether a node of the majority is receiving a snapshot. Perhaps only the minority has the rest of that snapshot. */
    private boolean isSnapshotUnderWay() {
        return cluster.machines().stream()
                .anyMatch(machine -> !isLeftOut(machine)
                        && machine.node() != null
                        && nodeOf(machine).raft().pendingSnapshotIndex() > 0);
    }

    private SimMachine awaitLeader() {
        final long endNs = cluster.scheduler().nowNs() + COMMIT_BOUND_NS;
        SimMachine leader = leaderOfOthers();
        while (leader == null) {
            require(endNs, "the others have no leader");
            pass(STEP_NS);
            leader = leaderOfOthers();
        }
        return leader;
    }

    private void requireStays(final SimMachine leader, final long term, final String when) {
        final long endNs = cluster.scheduler().nowNs() + STAYS_NS;
        while (cluster.scheduler().nowNs() < endNs) {
            pass(STEP_NS);
            SimViolation.require(
                    cluster.settings().hasPreferredLeader() || (leaderOfOthers() == leader && termOf(leader) == term),
                    PROPERTY,
                    "a leader that a majority hears is deposed %s: node=%d, term=%d;%s",
                    when,
                    leader.nodeId(),
                    term,
                    LivenessChecker.describe(cluster));
        }
    }

    private void require(final long endNs, final String what) {
        SimViolation.require(
                cluster.scheduler().nowNs() < endNs,
                PROPERTY,
                "%s in time, though only a minority is left out: nodes=%s;%s",
                what,
                Long.toBinaryString(leftOut),
                LivenessChecker.describe(cluster));
    }

    private @Nullable SimMachine leaderOfOthers() {
        SimMachine leader = null;
        for (final SimMachine machine : cluster.machines()) {
            if (!isLeftOut(machine)
                    && machine.node() != null
                    && nodeOf(machine).raft().role() == Role.LEADER
                    && (leader == null || termOf(machine) > termOf(leader))) {
                leader = machine;
            }
        }
        return leader;
    }

    private static SteppedNode nodeOf(final SimMachine machine) {
        return Objects.requireNonNull(machine.node());
    }

    private static long termOf(final SimMachine machine) {
        final SteppedNode node = machine.node();
        return node == null ? 0 : node.raft().term();
    }

    private void pass(final long ns) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ns);
    }
}
