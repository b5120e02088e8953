package io.balsa.simulation.liveness;

import io.balsa.consensus.RaftStatus;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.Moment;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.BoundedMemoryChecker;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.safety.CommittedLog;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Some disks become full and stay full, while clients write and another node is away for a time, or permanently. The cluster may reject writes,
 * but it must continue otherwise:
 *
 * <ul>
 *   <li>Each new request is answered or rejected within a time limit.
 *   <li>Entries that a majority stores are committed, and every node applies the committed entries that it has.
 *   <li>No log grows without limit.
 * </ul>
 *
 * <p>Threading: one thread.
 */
public final class FullDisksChecker {
    public static final String PROPERTY = "full disks only stop writes";

    private static final long STEP_NS = 20_000_000L;
    /** Time in which clients fill a log, or make it longer than a node keeps it for another one. */
    private static final long FILL_NS = 5_000_000_000L;
    /** Time until a leader stops waiting for the others to store its entries, and another one is elected. */
    private static final long STUCK_NS = 3_000_000_000L;
    /** Time after which every client has given up a request. */
    private static final long REQUEST_NS = 10_000_000_000L;
    /**
     * Time limit for everything that must happen. It is shorter than {@link #REQUEST_NS}: a request that times out does not count as
     * answered.
     */
    private static final long BOUND_NS = 6_000_000_000L;
    /** Time in which the clients send new requests. */
    private static final long ASKING_NS = 300_000_000L;

    private static final long DOWN_NS = 500_000_000L;
    private static final int MOST_ROOM = 200_000;
    private static final int LEAST_WRITE_BYTES = 64;

    private final SimCluster cluster;
    private final SimRandom random;
    private final BoundedMemoryChecker memory;
    private final Set<SimMachine> full = new LinkedHashSet<>();

    public FullDisksChecker(final SimCluster cluster, final BoundedMemoryChecker memory) {
        this.cluster = cluster;
        this.memory = memory;
        random = cluster.random("full disks", 0);
    }

    /** Called when the faults have ended. */
    public void run() {
        final int count = cluster.machines().size();
        if (count == 1 || cluster.settings().bearSlowSyncs()) {
            // With slow syncs, a leader waits for the others longer than a client waits for its answer.
            return;
        }
        cluster.settings().holdUpSnapshots();
        final SimMachine leader = awaitLeader();
        final SimMachine other = after(leader, 1 + random.below(count - 1));
        final boolean goesAway = count == 3 && random.happens(0.7);
        if (goesAway) {
            other.retire();
            passUntilOutOfReach(leader, other);
        }
        fillDisks(leader, goesAway ? other : null);
        SimMachine away = goesAway ? other : null;
        if (goesAway && random.happens(0.7)) {
            other.comeBack();
            away = random.happens(0.5) ? thirdOf(leader, other) : null;
        }
        if (away != null) {
            away.retire();
        }
        loseLastAnswers();
        pass(FILL_NS);
        if (away == null && !full.isEmpty()) {
            // With an even number of voters, a restarted leader may never commit an entry of its term.
            if (count % 2 == 1 && random.happens(0.3)) {
                cluster.machines().forEach(this::restart);
            } else {
                changeLeader();
            }
        }
        pass(STUCK_NS);
        askAnew(true);
        awaitAllDone();
        memory.checkInStorm();
        full.forEach(machine -> machine.disk().leaveRoom(Long.MAX_VALUE));
        cluster.machines().forEach(SimMachine::comeBack);
    }

    /** Returns the machine that follows another one after some steps, in the order of their ids. */
    private SimMachine after(final SimMachine machine, final int steps) {
        return cluster.machine(
                1 + (machine.nodeId() - 1 + steps) % cluster.machines().size());
    }

    private SimMachine thirdOf(final SimMachine leader, final SimMachine other) {
        return after(leader, 1) == other ? after(leader, 2) : after(leader, 1);
    }

    /** Waits until the log of the leader no longer contains all entries that an absent node needs. */
    private void passUntilOutOfReach(final SimMachine leader, final SimMachine absent) {
        final long lastIndex = absent.directory().lastIndex();
        final long endNs = cluster.scheduler().nowNs() + FILL_NS;
        while (cluster.scheduler().nowNs() < endNs && baseIndexOf(leader) <= lastIndex) {
            pass(STEP_NS);
        }
    }

    private static long baseIndexOf(final SimMachine machine) {
        final SteppedNode node = machine.node();
        return node == null ? 0 : node.raft().baseIndex();
    }

    private void fillDisks(final SimMachine leader, final @Nullable SimMachine absent) {
        for (final SimMachine machine : cluster.machines()) {
            if (random.happens(machine == leader ? 0.2 : 0.8)) {
                full.add(machine);
                // An absent node may have room for a snapshot, but not for the log that follows.
                final boolean hasSome = random.happens(machine == absent ? 0.5 : 0.3);
                machine.disk().leaveRoom(hasSome ? random.below(MOST_ROOM) : 0);
                cluster.trace().onFault(cluster.scheduler().nowNs(), machine.nodeId(), "disk", "stays full");
            }
        }
    }

    /** The connection of a node breaks while it acknowledges the last entries that it has room for. */
    private void loseLastAnswers() {
        cluster.moments().await(Moment.ACKNOWLEDGED, 0, nodeId -> {
            final SteppedNode node = cluster.machine(nodeId).node();
            final SimMachine leader = cluster.leader();
            if (node != null
                    && leader != null
                    && leader.nodeId() != nodeId
                    && !node.log().canTake(LEAST_WRITE_BYTES)) {
                cluster.network().breakConnection(cluster.network().connection(nodeId, leader.nodeId()));
            } else {
                loseLastAnswers();
            }
        });
    }

    private void restart(final SimMachine machine) {
        machine.cutPower(Survival.FORCED_ONLY, DOWN_NS);
        if (full.contains(machine)) {
            // The next process gets a new disk object.
            machine.disk().leaveRoom(0);
        }
    }

    /** A node with a full disk restarts, while the others have room and another one becomes leader. */
    private void changeLeader() {
        final SimMachine leader = awaitLeader();
        final SimMachine restarted = full.iterator().next();
        if (2 * full.size() >= cluster.machines().size() || restarted == leader) {
            return;
        }
        restart(restarted);
        final int nextId = cluster.machines().stream()
                .filter(machine -> machine != leader && !full.contains(machine))
                .mapToInt(SimMachine::nodeId)
                .findFirst()
                .orElse(leader.nodeId());
        final SteppedNode node = leader.node();
        if (node != null && nextId != leader.nodeId()) {
            final CompletableFuture<Void> unused = cluster.requests().lead(node, nextId);
        }
    }

    /**
     * The result of a request that a leader could not store may stay unknown. So the clients first wait until they have given up such
     * requests, and then send new ones.
     */
    private void askAnew(final boolean mayRepeat) {
        rest(true);
        pass(REQUEST_NS);
        final boolean wasBlocked = isBlockedByFullDisks();
        rest(false);
        pass(ASKING_NS);
        rest(true);
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!cluster.clients().stream().allMatch(SimClient::isServed)) {
            if (mayRepeat && !wasBlocked && cluster.scheduler().nowNs() >= endNs && isBlockedByFullDisks()) {
                // Under a low load, only the new requests may use the last room. The leader could not foresee that.
                askAnew(false);
                return;
            }
            pass(endNs, "a request is neither answered nor rejected");
        }
        rest(false);
    }

    /** Returns whether the leader has entries that it cannot commit without a node whose disk is full. */
    private boolean isBlockedByFullDisks() {
        final SimMachine leader = cluster.leader();
        final SteppedNode leading = leader == null ? null : leader.node();
        if (leading == null || leading.raft().lastIndex() == leading.raft().commitIndex()) {
            return false;
        }
        final long withRoom = cluster.machines().stream()
                .filter(machine -> machine == leader || (machine.node() != null && !full.contains(machine)))
                .count();
        return 2 * withRoom <= cluster.machines().size();
    }

    private void rest(final boolean on) {
        cluster.clients().forEach(client -> client.rest(on));
    }

    private void awaitAllDone() {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!isCommitted()) {
            pass(endNs, "what a majority stores is not committed");
        }
        while (!cluster.machines().stream().allMatch(this::hasApplied)) {
            pass(endNs, "a node does not apply what it stores");
        }
    }

    /** Returns whether the leader has committed everything that a majority of the voters stores. */
    private boolean isCommitted() {
        final SimMachine leader = cluster.leader();
        final SteppedNode leading = leader == null ? null : leader.node();
        if (leading == null) {
            return false;
        }
        final RaftStatus raft = leading.raft();
        final long[] stored = Arrays.stream(raft.membership().voters())
                .mapToLong(voterId -> storedIndex(cluster.machine(voterId).node(), raft))
                .sorted()
                .toArray();
        return raft.commitIndex() >= stored[(stored.length - 1) / 2];
    }

    /** Returns the last entry that a node has in common with the leader. */
    private static long storedIndex(final @Nullable SteppedNode node, final RaftStatus leader) {
        if (node == null) {
            return 0;
        }
        final RaftStatus raft = node.raft();
        long index = Math.min(raft.persistedIndex(), leader.lastIndex());
        while (index > Math.max(raft.baseIndex(), leader.baseIndex()) && raft.termAt(index) != leader.termAt(index)) {
            index--;
        }
        return index;
    }

    private boolean hasApplied(final SimMachine machine) {
        final SteppedNode node = machine.node();
        final SimMachine leader = cluster.leader();
        if (node == null || leader == null || baseIndexOf(leader) > node.raft().lastIndex()) {
            // Without the entries that follow, the leader cannot tell which of the node's entries are committed.
            return leader != null;
        }
        final CommittedLog committed = cluster.checkers().committed();
        final RaftStatus raft = node.raft();
        long index = Math.min(raft.persistedIndex(), committed.lastIndex());
        while (index > raft.baseIndex() && raft.termAt(index) != committed.termAt(index)) {
            index--;
        }
        return node.appliedIndex() >= index;
    }

    private SimMachine awaitLeader() {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        SimMachine leader = cluster.leader();
        while (leader == null) {
            pass(endNs, "there is no leader");
            leader = cluster.leader();
        }
        return leader;
    }

    private void pass(final long endNs, final String what) {
        if (cluster.scheduler().nowNs() >= endNs) {
            throw new SimViolation(
                    PROPERTY,
                    what + " in time: full disks="
                            + full.stream().map(SimMachine::nodeId).sorted().toList() + ";"
                            + LivenessChecker.describe(cluster));
        }
        pass(STEP_NS);
    }

    private void pass(final long ns) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ns);
    }
}
