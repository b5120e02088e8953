package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.rig.Ports;
import io.balsa.testing.SmallNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Nodes in this process with loopback addresses. Each has its own data directory. */
final class LocalCluster implements AutoCloseable {
    private static final int NUMBERS = 1 << 22;
    /**
     * Simulated time per cycle if the caller runs the nodes. So a slow disk or machine never delays a leader. This is 1/50 of the shortest
     * tick.
     */
    private static final long NS_PER_CYCLE = 20_000;

    private final Path directory;
    private final ThreadingMode threadingMode;
    private final Consumer<NodeConfig.Builder> settings;
    private final IntFunction<Disk> disks;
    private final Member[] members;
    private final @Nullable RaftNode[] nodes;
    private final NumberLog[] machines;
    private long steppedNs;
    private long clockStepMs;
    private volatile boolean drawsNoOrigin;

    /** Starts nodes with small log segments, so that new segments are started often. */
    LocalCluster(final Path directory, final int size, final ThreadingMode threadingMode) {
        this(directory, size, threadingMode, 1 << 20);
    }

    LocalCluster(final Path directory, final int size, final ThreadingMode threadingMode, final int segmentBytes) {
        this(directory, size, threadingMode, config -> config.set(NodeSetting.SEGMENT_BYTES, segmentBytes));
    }

    LocalCluster(
            final Path directory,
            final int size,
            final ThreadingMode threadingMode,
            final Consumer<NodeConfig.Builder> settings) {
        this(directory, size, threadingMode, settings, nodeId -> new FileDisk());
    }

    LocalCluster(
            final Path directory,
            final int size,
            final ThreadingMode threadingMode,
            final Consumer<NodeConfig.Builder> settings,
            final IntFunction<Disk> disks) {
        this.directory = directory;
        this.settings = settings;
        this.disks = disks;
        this.threadingMode = threadingMode;
        members = membersOnFreePorts(size);
        nodes = new RaftNode[size];
        machines = new NumberLog[size];
        for (int nodeId = 1; nodeId <= size; nodeId++) {
            start(nodeId);
        }
    }

    void start(final int nodeId) {
        machines[nodeId - 1] = new NumberLog(NUMBERS);
        nodes[nodeId - 1] =
                RaftNode.launch(environment(nodeId), config(nodeId), machines[nodeId - 1], FatalErrorPolicy.log());
    }

    /** Starts a node without threads; see {@link SteppedNode#hearOfEmptyMembers}. */
    void startBesideEmptyMembers(final int nodeId) {
        start(nodeId);
        SteppedNode.hearOfEmptyMembers(node(nodeId));
    }

    /** Stops a node without threads when it has only answered the others. No node may have run yet. */
    void stopBeforeFirstElection(final int nodeId) {
        stop(nodeId);
        Stream.of(nodes).filter(Objects::nonNull).forEach(SteppedNode::hearOfEmptyMembers);
    }

    /** Sets whether running nodes draw 0 for an origin. They then write a log without one, like that of the first release. */
    void drawNoOrigin(final boolean value) {
        drawsNoOrigin = value;
    }

    private Environment environment(final int nodeId) {
        return new MachineEnvironment(
                disks.apply(nodeId),
                threadingMode == ThreadingMode.INVOKER ? () -> steppedNs : SystemNanoClock.INSTANCE) {
            @Override
            public long nextRandom() {
                return drawsNoOrigin && nodes[nodeId - 1] != null ? 0 : super.nextRandom();
            }

            @Override
            public long timeMs() {
                return super.timeMs() + clockStepMs;
            }
        };
    }

    /** Changes the time of day that all nodes read. */
    void stepWallClock(final long byMs) {
        clockStepMs += byMs;
    }

    void stop(final int nodeId) {
        node(nodeId).close();
        nodes[nodeId - 1] = null;
    }

    RaftNode node(final int nodeId) {
        final RaftNode node = nodes[nodeId - 1];
        if (node == null) {
            throw new IllegalStateException("node is stopped: nodeId=" + nodeId);
        }
        return node;
    }

    NumberLog machine(final int nodeId) {
        return machines[nodeId - 1];
    }

    int size() {
        return members.length;
    }

    /** Returns the id of the node that is leader, 0 for none. */
    int leaderId() {
        for (int nodeId = 1; nodeId <= members.length; nodeId++) {
            final RaftNode node = nodes[nodeId - 1];
            if (node != null && node.status().leaderId() == nodeId) {
                return nodeId;
            }
        }
        return 0;
    }

    /** Runs one duty cycle of each node, in INVOKER mode. */
    int doWork() {
        return doWorkWithout(0);
    }

    /** Runs one duty cycle of each node except one, whose current cycle takes long. */
    int doWorkWithout(final int busyId) {
        steppedNs += NS_PER_CYCLE;
        int work = 0;
        for (final RaftNode node : nodes) {
            if (node != null && node.config().nodeId() != busyId) {
                work += node.doWork();
            }
        }
        return work;
    }

    /** Runs one duty cycle of a single node, while the others are paused. */
    void doWorkOf(final int nodeId, final long afterNs) {
        steppedNs += afterNs;
        node(nodeId).doWork();
    }

    /** Checks that a node has applied each of the first numbers exactly once, and that all were acknowledged. */
    void assertAppliedOnce(final int nodeId, final NumberClient client, final int numbers) {
        final NumberLog machine = machine(nodeId);
        assertThat(IntStream.range(0, numbers)
                        .filter(number -> !client.isAcknowledged(number) || machine.timesApplied(number) != 1))
                .as("numbers that were not acknowledged, or that node %d did not apply once", nodeId)
                .isEmpty();
    }

    String clientAddresses() {
        return List.of(members).stream().map(Member::clientAddress).collect(Collectors.joining(","));
    }

    NodeConfig config(final int nodeId) {
        final NodeConfig.Builder config = SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(directory.resolve("node-" + nodeId))
                .threadingMode(threadingMode);
        if (threadingMode == ThreadingMode.INVOKER) {
            // An election takes a few thousand cycles instead of tens of thousands.
            config.set(NodeSetting.TICK_MS, 1);
        }
        settings.accept(config);
        return config.build();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(nodes);
    }

    static Member[] membersOnFreePorts(final int size) {
        final Member[] members = new Member[size];
        for (int i = 0; i < size; i++) {
            members[i] = new Member(i + 1, "127.0.0.1", Ports.free(), Ports.free());
        }
        return members;
    }
}
