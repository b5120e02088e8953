package io.balsa.simulation.run;

import io.balsa.consensus.RaftStatus;
import io.balsa.disk.SimDisk;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedEnvironment;
import io.balsa.node.SteppedNode;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimSockets;
import io.balsa.simulation.tcp.SimTcp;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link SlowLinkRun}. It uses the real transport, and the default settings for messages and snapshot parts.
 *
 * <p>Threading: one thread.
 */
final class SlowLinkNode {
    static final int COMMAND_BYTES = 250 << 10;
    /** More than an entry adds to its command. */
    static final int ENTRY_HEADER_BYTES = 100;

    static final int STATE_BYTES = 2 << 20;
    static final int SNAPSHOT_ENTRIES = 200;
    static final int TAIL_ENTRIES = 2 * SNAPSHOT_ENTRIES;

    private static final int FAR_ELECTION_TICKS = 300;
    /** Less than the longest command needs on the slowest link. With the default, a command of a megabyte has the same effect. */
    private static final int STALL_MS = 500;

    private static final int MOST_CYCLES = 16;
    /** Fraction of the steps in which the threads that wait for the disk do their work. */
    private static final double DISK_READY = 0.5;

    private final SimScheduler scheduler;
    private final SimTcp tcp;
    private final SimRandom random;
    private final NodeConfig config;
    private final SimDisk disk = new SimDisk();
    private @Nullable SteppedNode node;
    private @Nullable Throwable failure;
    private boolean hasFollowed;
    private boolean hasAwaitedSnapshot;

    /** @param isFar whether the node needs a long election timeout */
    SlowLinkNode(
            final int nodeId,
            final int nodeCount,
            final boolean isFar,
            final SimScheduler scheduler,
            final SimTcp tcp,
            final SimRandom random) {
        this.scheduler = scheduler;
        this.tcp = tcp;
        this.random = random;
        config = NodeConfig.builder()
                .clusterId(SimSettings.CLUSTER_ID)
                .nodeId(nodeId)
                .members(IntStream.rangeClosed(1, nodeCount)
                        .mapToObj(id -> new Member(id, SimSettings.hostOf(id), 7_000, 8_000))
                        .toArray(Member[]::new))
                .dataDirectory(SimSettings.directoryOf(nodeId))
                .threadingMode(ThreadingMode.INVOKER)
                .set(NodeSetting.ELECTION_TICKS, isFar ? FAR_ELECTION_TICKS : NodeSetting.ELECTION_TICKS.defaultValue())
                .set(NodeSetting.SYNC_STALL_MS, STALL_MS)
                .set(NodeSetting.MAX_COMMAND_BYTES, COMMAND_BYTES)
                .set(NodeSetting.SEGMENT_BYTES, 512 << 10)
                .set(NodeSetting.SNAPSHOT_ENTRIES, SNAPSHOT_ENTRIES)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                .set(NodeSetting.LOG_TAIL_ENTRIES, TAIL_ENTRIES)
                .set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, random.between(0, 1))
                .build();
    }

    int nodeId() {
        return config.nodeId();
    }

    String clientAddress() {
        return config.self().clientAddress();
    }

    /** Starts the node, unless it runs. */
    void start() {
        if (node != null) {
            return;
        }
        final SimSockets sockets = tcp.join(SimSettings.hostOf(nodeId()), () -> {});
        final SteppedEnvironment environment =
                new SteppedEnvironment(disk, scheduler::nowNs, random::nextLong, sockets) {
                    @Override
                    public long timeMs() {
                        return scheduler.nowNs() / 1_000_000;
                    }
                };
        final RegisterMachine machine = new RegisterMachine(
                STATE_BYTES / Long.BYTES, operationId -> Long.BYTES, (index, sessionId, operationId, hash) -> {});
        node = SteppedNode.launch(environment, config, machine, (id, reason) -> failure = reason);
    }

    void stop() {
        Objects.requireNonNull(node).node().close();
        node = null;
        hasFollowed = false;
        hasAwaitedSnapshot = false;
    }

    /** Does the work of all threads, if the node runs. */
    void step() {
        final SteppedNode running = node;
        if (running == null) {
            return;
        }
        final boolean isDiskReady = random.happens(DISK_READY);
        int cycles = 1;
        while (running.doConsensusWork() + (isDiskReady ? running.doSyncWork() + running.doSnapshotWork() : 0) > 0
                && cycles < MOST_CYCLES) {
            cycles++;
        }
        if (failure != null) {
            throw new SimViolation("no node fails without cause", "it ends with " + failure, failure);
        }
        hasFollowed |= running.raft().leaderId() != 0;
        hasAwaitedSnapshot |= running.raft().pendingSnapshotIndex() > 0;
    }

    /** Sets the free space of the disk, in bytes. Deleted files add to it. */
    void leaveRoom(final long bytes) {
        disk.limitTo(bytes == Long.MAX_VALUE ? bytes : disk.usedBytes() + bytes);
    }

    /** Returns whether the node has taken the snapshots that are due. */
    boolean isSnapshotNew() {
        final SteppedNode running = Objects.requireNonNull(node);
        return running.appliedIndex() - running.node().status().snapshotIndex() < 3 * SNAPSHOT_ENTRIES / 2;
    }

    boolean isRunning() {
        return node != null;
    }

    /** Returns whether the node has known a leader since its start. */
    boolean hasFollowed() {
        return hasFollowed;
    }

    /** Returns whether the node has accepted the offer of a snapshot since its start. */
    boolean hasAwaitedSnapshot() {
        return hasAwaitedSnapshot;
    }

    boolean hasApplied(final long index) {
        final SteppedNode running = Objects.requireNonNull(node);
        return running.appliedIndex() == index && !running.isLoadingSnapshot();
    }

    RaftStatus raft() {
        return Objects.requireNonNull(node).raft();
    }

    long stateHash() {
        return Objects.requireNonNull(node).stateHash();
    }
}
