package io.balsa.simulation.liveness;

import io.balsa.consensus.membership.Membership;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.ForeignClient;
import io.balsa.simulation.cluster.OperatorRequests;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimGuest;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.StateMachineSafetyChecker;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * After all faults have ended, the cluster elects a leader and answers its clients, and all members reach the same state. All this must
 * happen within a limit of simulated time.
 */
public final class LivenessChecker {
    public static final String PROPERTY = "liveness";

    private static final long STEP_NS = 20_000_000L;
    /** Almost twice the longest time in a thousand runs: several elections, each of which may wait for a slow sync. */
    private static final long COMMIT_BOUND_NS = 2_400_000_000L;
    /** A new leader evicts no earlier session for this long. If all clients are new, nothing is committed meanwhile. */
    private static final long SESSION_GRACE_NS = 4_000_000_000L;
    /** Some clients wait for seconds for a leader that no longer responds. */
    private static final long BOUND_NS = 6_000_000_000L;
    /** A node that was slow needs time to clean up. */
    private static final long LEAST_NS = 300_000_000L;
    /** Longer than an election timeout. */
    private static final long QUIET_NS = 700_000_000L;
    /**
     * A node waits for two seconds, at most twice, and a guest notices the end of its connection only after its next two bytes. If guests
     * use all connections, the next ones start after that.
     */
    private static final long STUCK_NS = 20_000_000_000L;
    /** Time for each client. */
    private static final int ANSWERS = 4;

    private final SimCluster cluster;

    public LivenessChecker(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Advances the time until the cluster is healthy. */
    public void run() {
        final long leastNs = cluster.scheduler().nowNs() + LEAST_NS;
        cluster.startLateClient();
        final int asked = cluster.history().operations().size();
        final long committed = cluster.checkers().committed().lastIndex();
        // If its disk was full, an idle log checks again only after some seconds. After a disk could not store a
        // snapshot, the node waits for a second, and it may be needed. Guests may use all connections, each for some
        // seconds.
        final boolean mayRest = cluster.effects().hasStruck(FaultKind.DISK_FULL)
                || !cluster.guests().isEmpty()
                || cluster.effects().hasRefusedSnapshot();
        long endNs = cluster.scheduler().nowNs() + (mayRest ? BOUND_NS : COMMIT_BOUND_NS);
        while (cluster.checkers().committed().lastIndex() == committed) {
            pass(endNs + (hasNoRoomForSessions() ? SESSION_GRACE_NS : 0), "nothing is committed");
        }
        endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!areAllAnswered(cluster, asked)) {
            pass(endNs, "not every client is answered");
        }
        final LearnerWindow window = new LearnerWindow();
        while (isReplacing() && !(cluster.scheduler().nowNs() >= endNs && window.isUsedUp(leading()))) {
            pass(endNs, "a node that was replaced is no member yet");
            window.look(leading());
        }
        cluster.stopClients();
        endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (isReplacing()) {
            pass(endNs, "a node that was replaced is no member without load");
        }
        while (!cluster.clients().stream().allMatch(SimClient::isServed)) {
            pass(endNs, "not every client is served");
        }
        // Time without load, which costs almost nothing. By then, all damage from the faults is detected.
        cluster.scheduler().runUntil(Math.max(leastNs, cluster.scheduler().nowNs()));
        final NothingWrongChecker nothingWrong = new NothingWrongChecker(cluster);
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + QUIET_NS);
        nothingWrong.check();
        endNs = cluster.scheduler().nowNs() + STUCK_NS;
        while (cluster.guests().stream().anyMatch(SimGuest::isStuck)) {
            pass(endNs, "a node does not close a connection that it refused, or that was never greeted,");
        }
        agree();
        answerForeignClient();
        new CalmOperator(cluster).run();
        agree();
        requireAnswers();
    }

    private boolean hasNoRoomForSessions() {
        final SteppedNode leader = leading();
        return leader != null && leader.sessionCount() >= cluster.settings().maxSessions();
    }

    private boolean isReplacing() {
        return cluster.machines().stream().anyMatch(SimMachine::isBeingReplaced);
    }

    /** Checks that the leader answers each kind of request. */
    private void answerForeignClient() {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        ForeignClient client = null;
        while (client == null || !client.isAnswered()) {
            final SimMachine leader = cluster.leader();
            if (leader != null && (client == null || client.hasEnded())) {
                // Guests may still use all connections.
                client = new ForeignClient(
                        cluster.scheduler(),
                        cluster.clientNetwork(),
                        cluster.settings().clientAddress(leader.nodeId()));
            }
            pass(endNs, "a foreign client is not answered");
        }
    }

    /** Advances the time until all members have the same state. */
    public void agree() {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (isStillJoint()) {
            pass(endNs, "a joint membership is not left");
        }
        while (!haveAllApplied()) {
            pass(endNs, "not every member has applied all that is committed");
        }
        while (!canEachVoterLead()) {
            pass(endNs, "a voter holds all, and cannot lead");
        }
        while (cluster.machines().stream().anyMatch(this::isAwaitingASnapshot)) {
            pass(endNs, "a node still waits for a snapshot, though its log has overtaken it");
        }
        compare();
    }

    private void requireAnswers() {
        for (final SimMachine machine : cluster.machines()) {
            final String unanswered = cluster.requests().unansweredBy(machine.node());
            if (machine.node() != null && unanswered != null) {
                throw new SimViolation(OperatorRequests.PROPERTY, "a request never ends: " + unanswered);
            }
        }
    }

    private void pass(final long endNs, final String what) {
        if (cluster.scheduler().nowNs() >= endNs) {
            throw new SimViolation(PROPERTY, what + " in time, though all is calm:" + describe(cluster));
        }
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
    }

    /**
     * Returns whether every client got an answer to a request sent after a moment.
     *
     * @param asked number of requests of all clients until then
     */
    static boolean areAllAnswered(final SimCluster cluster, final int asked) {
        final List<Operation> operations = cluster.history().operations();
        final int[] answers = new int[cluster.clients().size() + 1];
        for (final Operation operation : operations.subList(asked, operations.size())) {
            if (operation.isAnswered()) {
                answers[operation.clientId()]++;
            }
        }
        return cluster.clients().stream().allMatch(client -> answers[client.id()] >= ANSWERS);
    }

    private @Nullable SteppedNode leading() {
        final SimMachine leader = cluster.leader();
        return leader == null ? null : leader.node();
    }

    /** Returns whether there is a joint membership that the leader must end by itself, whichever node is the leader (dissertation, 4.3). */
    private boolean isStillJoint() {
        final SteppedNode leading = leading();
        return leading != null
                && leading.raft().membership().isJoint()
                && leading.raft().membership().autoLeave();
    }

    private boolean haveAllApplied() {
        final SteppedNode leading = leading();
        if (leading == null) {
            return false;
        }
        final long lastIndex = leading.raft().lastIndex();
        final Membership membership = leading.raft().membership();
        for (final SimMachine machine : cluster.machines()) {
            final SteppedNode node = machine.node();
            if (membership.contains(machine.nodeId()) && (node == null || node.appliedIndex() != lastIndex)) {
                return false;
            }
        }
        return true;
    }

    private boolean canEachVoterLead() {
        final SteppedNode leading = leading();
        return leading != null
                && IntStream.of(leading.raft().membership().voters())
                        .mapToObj(voterId -> cluster.machine(voterId).node())
                        .allMatch(voter -> voter != null
                                && (isWitness(voter)
                                        ? voter.raft().mayVote()
                                        : voter.raft().isPromotable()));
    }

    private boolean isWitness(final SteppedNode node) {
        return cluster.settings().isWitness(node.node().config().nodeId());
    }

    private boolean isAwaitingASnapshot(final SimMachine machine) {
        final SteppedNode node = machine.node();
        return node != null && isMember(machine) && node.raft().pendingSnapshotIndex() != 0;
    }

    private void compare() {
        SteppedNode first = null;
        for (final SimMachine machine : cluster.machines()) {
            final SteppedNode node = machine.node();
            if (node == null || !isMember(machine)) {
                continue;
            }
            if (first == null) {
                first = node;
            }
            SimViolation.require(
                    (isWitness(node) || node.stateHash() == first.stateHash())
                            && node.raft().membership().equals(first.raft().membership()),
                    StateMachineSafetyChecker.PROPERTY,
                    "members differ at the same index: node=%d, appliedIndex=%d, %s",
                    machine.nodeId(),
                    node.appliedIndex(),
                    node.raft().membership());
        }
    }

    private boolean isMember(final SimMachine machine) {
        final SteppedNode leading = leading();
        return leading != null && leading.raft().membership().contains(machine.nodeId());
    }

    /** Returns a description of the state of all nodes. */
    static String describe(final SimCluster cluster) {
        final StringBuilder text = new StringBuilder();
        for (final SimMachine machine : cluster.machines()) {
            final SteppedNode node = machine.node();
            text.append(" node ").append(machine.nodeId());
            if (node == null) {
                text.append(" is down;");
            } else {
                text.append(' ')
                        .append(node.raft().role())
                        .append(" term=")
                        .append(node.raft().term())
                        .append(" lastIndex=")
                        .append(node.raft().lastIndex())
                        .append(" commitIndex=")
                        .append(node.raft().commitIndex())
                        .append(" appliedIndex=")
                        .append(node.appliedIndex())
                        .append(' ')
                        .append(node.raft().membership())
                        .append(';');
            }
        }
        return text.toString();
    }
}
