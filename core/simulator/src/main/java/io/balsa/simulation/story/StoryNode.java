package io.balsa.simulation.story;

import io.balsa.consensus.RaftStatus;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.SyncPolicy;
import io.balsa.node.Environment;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedNode;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.Ending;
import io.balsa.simulation.cluster.SyncThread;
import io.balsa.simulation.safety.OriginChecker;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.statemachine.StateMachine;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link StoryCluster}. It keeps a short log and one snapshot, and a story can pause each of its threads.
 *
 * <p>Threading: one thread.
 */
final class StoryNode {
    static final int PEER_PORT = 7_000;
    static final int CLIENT_PORT = 8_000;
    static final int SNAPSHOT_ENTRIES = 100;
    /** The shortest election timeout. */
    static final int TIMEOUT_MS = 150;
    /** With this election timeout, a leader without a majority stays for a second. */
    static final int PATIENT_TICKS = 100;

    private static final int SMALL_BYTES = 64 << 10;
    private static final int MOST_CYCLES = 16;

    /** The threads of a node. */
    enum Part {
        DUTY_CYCLE,
        SYNCS,
        SNAPSHOTS
    }

    private final int nodeId;
    private final Function<SimDisk, Environment> environments;
    private final OriginChecker checker;
    private final NodeConfig.Builder config;
    private final Set<Part> paused = EnumSet.noneOf(Part.class);

    private Supplier<StateMachine> machines =
            () -> new RegisterMachine(1, operationId -> Long.BYTES, (index, sessionId, operationId, hash) -> {});
    private SimDisk disk = new SimDisk();
    private @Nullable SteppedNode node;
    private @Nullable Throwable failure;
    private long seenIndex;
    private boolean mayConflict;
    private boolean isUnchecked;
    private boolean hearsOfEmptyMembers = true;

    StoryNode(final int nodeId, final Function<SimDisk, Environment> environments, final OriginChecker checker) {
        this.nodeId = nodeId;
        this.environments = environments;
        this.checker = checker;
        config = NodeConfig.builder()
                .clusterId(SimSettings.CLUSTER_ID)
                .nodeId(nodeId)
                .members(IntStream.rangeClosed(1, StoryCluster.SIZE)
                        .mapToObj(id -> new Member(id, SimSettings.hostOf(id), PEER_PORT, CLIENT_PORT))
                        .toArray(Member[]::new))
                .dataDirectory(SimSettings.directoryOf(nodeId))
                .threadingMode(ThreadingMode.INVOKER)
                .set(NodeSetting.ELECTION_TICKS, TIMEOUT_MS / NodeSetting.TICK_MS.defaultValue())
                .set(NodeSetting.HEARTBEAT_TICKS, 3)
                .set(NodeSetting.MAX_COMMAND_BYTES, 4 << 10)
                .set(NodeSetting.MAX_RESPONSE_BYTES, 4 << 10)
                .set(NodeSetting.MAX_SESSIONS, 1)
                .set(NodeSetting.MAX_CONNECTIONS, 1)
                .set(NodeSetting.SEGMENT_BYTES, SMALL_BYTES)
                .set(NodeSetting.APPEND_BUFFER_BYTES, SMALL_BYTES)
                .set(NodeSetting.INGRESS_RING_BYTES, SMALL_BYTES)
                .set(NodeSetting.EGRESS_RING_BYTES, SMALL_BYTES)
                .set(NodeSetting.READ_QUEUE_BYTES, SMALL_BYTES)
                .set(NodeSetting.PEER_QUEUE_BYTES, SMALL_BYTES)
                .set(NodeSetting.PEER_RECEIVE_BYTES, SMALL_BYTES)
                .set(NodeSetting.SNAPSHOT_ENTRIES, SNAPSHOT_ENTRIES)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 0);
    }

    /** Changes a setting for the next start. */
    void set(final NodeSetting setting, final long value) {
        config.set(setting, value);
    }

    void firstMembers(final int... nodeIds) {
        config.firstMembers(nodeIds);
    }

    /** Without this call, a bare majority can begin a cluster. Most stories need that, or even two clusters. */
    void hearOnlyRunningMembers() {
        hearsOfEmptyMembers = false;
    }

    void neverSync() {
        config.syncPolicy(SyncPolicy.NEVER);
    }

    /** Changes the state machine for the next start. */
    void use(final Supplier<StateMachine> newMachines) {
        machines = newMachines;
    }

    /**
     * Sets whether the node may stop because its leader has another history.
     *
     * @param hasOtherHistory whether its own log is not the one that the checker knows
     */
    void expectConflicts(final boolean areExpected, final boolean hasOtherHistory) {
        mayConflict = areExpected;
        isUnchecked = hasOtherHistory;
    }

    boolean isContradicted() {
        return failure != null && running().replica().raft().history().isContradicted();
    }

    void start() {
        failure = null;
        seenIndex = 0;
        final StateMachine machine = machines.get();
        node = SteppedNode.launch(environments.apply(disk), config(), machine, (id, reason) -> failure = reason);
        if (hearsOfEmptyMembers) {
            SteppedNode.hearOfEmptyMembers(node.node());
        }
    }

    /** Stops the node, and returns a copy of its disk. */
    SimDisk stop() {
        running().node().close();
        node = null;
        return disk.afterPowerCut(Survival.ALL, new Random(nodeId));
    }

    /** Stops the node, and starts it with another disk. */
    void restartWith(final SimDisk other) {
        stop();
        disk = other;
        start();
    }

    /** Gives the stopped node a disk for its next start, with the data directory of the given owner. */
    void use(final SimDisk other, final int ownerId) {
        disk = other;
        config.dataDirectory(SimSettings.directoryOf(ownerId));
    }

    NodeConfig config() {
        return config.build();
    }

    SimDisk disk() {
        return disk;
    }

    void pause(final Part part) {
        paused.add(part);
    }

    /** Lets all threads continue. */
    void resume() {
        paused.clear();
    }

    /** Does the work of all threads that run. */
    void step() {
        final SteppedNode running = node;
        if (running == null || isContradicted() || paused.contains(Part.DUTY_CYCLE)) {
            return;
        }
        final long syncsBefore = disk.syncCount();
        int cycles = 1;
        while (running.doConsensusWork() > 0 && cycles < MOST_CYCLES) {
            cycles++;
        }
        if (mayConflict && isContradicted()) {
            return;
        }
        if (failure == null) {
            SyncThread.requireNoSync(nodeId, disk, syncsBefore);
            seenIndex = isUnchecked ? 0 : checker.look(nodeId, running, seenIndex);
        }
        if (!paused.contains(Part.SYNCS)) {
            running.doSyncWork();
        }
        if (!paused.contains(Part.SNAPSHOTS)) {
            running.doSnapshotWork();
        }
        if (failure != null) {
            throw new SimViolation(Ending.PROPERTY, "node=" + nodeId + " ends: " + failure, failure);
        }
    }

    /** Returns whether the duty cycle runs. */
    boolean isActive() {
        return node != null && !paused.contains(Part.DUTY_CYCLE);
    }

    boolean isLeader() {
        return isActive() && raft().leaderId() == nodeId;
    }

    SteppedNode running() {
        return Objects.requireNonNull(node);
    }

    RaftStatus raft() {
        return running().raft();
    }

    long snapshotIndex() {
        return running().node().status().snapshotIndex();
    }
}
