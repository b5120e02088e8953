package io.balsa.simulation.story;

import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryEncoder;
import io.balsa.disk.SimDisk;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedEnvironment;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FaultPlans;
import io.balsa.simulation.network.OrderedNetwork;
import io.balsa.simulation.safety.OriginChecker;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimSockets;
import io.balsa.simulation.tcp.SimTcp;
import io.balsa.tls.TlsConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The five nodes of one story, and the steps that stories consist of. No node may fail, and {@link OriginChecker} compares all commits.
 *
 * <p>Threading: one thread.
 */
final class StoryCluster {
    static final int SIZE = FaultPlans.STORY_NODES;
    static final String PROPERTY = "a story reaches its end";
    /** After this many entries, each node has a new snapshot, and has deleted the entries before them. */
    static final int MANY = 5 * StoryNode.SNAPSHOT_ENTRIES / 2;
    /** Time for a few round trips, less than an election timeout. */
    static final int MOMENT_MS = 30;

    private static final long ROUND_NS = 2_000_000;
    private static final long MILLI_NS = 1_000_000;
    private static final long PATIENCE_MS = 10_000;
    /** Some dozens of entries fill a segment. */
    private static final int ENTRY_BYTES = 1 << 10;

    private final SimScheduler scheduler = new SimScheduler();
    private final OriginChecker checker = new OriginChecker();
    private final List<StoryNode> nodes = new ArrayList<>();
    private final SimRandom random;
    private final OrderedNetwork network;
    private final SimTcp tcp;

    private @Nullable TlsConfig firstNodeTls;
    private long entryCount;
    private boolean isLoopback = true;

    StoryCluster(final SimRandom random) {
        this.random = random;
        network = new OrderedNetwork(random, SIZE);
        tcp = new SimTcp(scheduler, random);
        for (int id = 1; id <= SIZE; id++) {
            final int nodeId = id;
            nodes.add(new StoryNode(nodeId, disk -> environment(nodeId, disk), checker));
        }
    }

    private Environment environment(final int nodeId, final SimDisk disk) {
        final SimSockets sockets = tcp.join(SimSettings.hostOf(nodeId), () -> {});
        final TlsConfig tls = nodeId == 1 && firstNodeTls != null ? firstNodeTls : TlsConfig.OFF;
        return new SteppedEnvironment(disk, scheduler::nowNs, random::nextLong, tls.over(sockets)) {
            @Override
            public long timeMs() {
                return scheduler.nowNs() / MILLI_NS;
            }

            @Override
            public boolean isLoopback(final NodeConfig config) {
                return isLoopback;
            }

            @Override
            public Transport openTransport(
                    final NodeConfig config,
                    final NodeIdentity identity,
                    final FrameHandler handler,
                    final int maxMessageLength,
                    final NetworkCounters counters) {
                return firstNodeTls == null
                        ? network.join(nodeId, handler)
                        : super.openTransport(config, identity, handler, maxMessageLength, counters);
            }
        };
    }

    /** Puts the nodes that start from now on onto machines of their own. */
    void leaveLoopback() {
        isLoopback = false;
    }

    /** Lets the nodes use their real transport, the first one with TLS. Returns its network. */
    SimTcp useSockets(final TlsConfig tls) {
        firstNodeTls = tls;
        tcp.widen();
        return tcp;
    }

    /** Starts nodes with their real transport, and returns its network. Node 1 leads, because the others get long election timeouts. */
    SimTcp leadOverSockets(final int... nodeIds) {
        useSockets(TlsConfig.OFF);
        nodes.subList(1, SIZE).forEach(node -> node.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS));
        start(nodeIds);
        await("node 1 leads", node(1)::isLeader);
        return tcp;
    }

    OrderedNetwork network() {
        return network;
    }

    SimTcp tcp() {
        return tcp;
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    SimRandom random() {
        return random;
    }

    StoryNode node(final int nodeId) {
        return nodes.get(nodeId - 1);
    }

    void start(final int... nodeIds) {
        IntStream.of(nodeIds).forEach(nodeId -> node(nodeId).start());
    }

    /** Holds back all messages, except those between one node and the given others. So only that node can become or stay leader. */
    void connectOnly(final int centerId, final int... otherIds) {
        for (int from = 1; from <= SIZE; from++) {
            for (int to = 1; to <= SIZE; to++) {
                final int otherId = from == centerId ? to : to == centerId ? from : 0;
                network.hold(from, to, IntStream.of(otherIds).noneMatch(id -> id == otherId));
            }
        }
    }

    /** Connects a node with the given others only, and waits until it has just become leader. Returns its term. */
    long elect(final int nodeId, final int... voterIds) {
        connectOnly(nodeId, voterIds);
        await("node " + nodeId + " leads", node(nodeId)::isLeader);
        return node(nodeId).raft().term();
    }

    /** Appends entries on a leader. They all differ, and have no effect: each one closes a session that does not exist. */
    void append(final int leaderId, final long count) {
        append(leaderId, count, ENTRY_BYTES);
    }

    void append(final int leaderId, final long count, final int payloadBytes) {
        append(leaderId, count, new UnsafeBuffer(new byte[payloadBytes]));
    }

    /** Appends entries with a payload whose first bytes are overwritten. */
    void append(final int leaderId, final long count, final UnsafeBuffer entry) {
        for (int i = 0; i < count; i++) {
            new SessionCloseEntryEncoder()
                    .wrapAndApplyHeader(entry, 0, new MessageHeaderEncoder())
                    .sessionId(++entryCount);
            await(
                    "the leader takes an entry",
                    () -> node(leaderId).running().tryAppend(EntryType.SESSION_CLOSE, entry));
            step();
        }
    }

    /** Appends entries, and waits until the leader and the given nodes have applied all of them. */
    void commit(final int leaderId, final long count, final int... followerIds) {
        append(leaderId, count);
        final long index = node(leaderId).raft().lastIndex();
        await(
                "all entries are applied",
                () -> IntStream.concat(IntStream.of(leaderId), IntStream.of(followerIds))
                        .allMatch(nodeId -> node(nodeId).running().appliedIndex() >= index));
    }

    /** Lets time pass until a condition holds. */
    void await(final String what, final BooleanSupplier condition) {
        await(what, PATIENCE_MS, condition);
    }

    void await(final String what, final long mostMs, final BooleanSupplier condition) {
        final long endNs = scheduler.nowNs() + mostMs * MILLI_NS;
        while (!condition.getAsBoolean()) {
            SimViolation.require(scheduler.nowNs() < endNs, PROPERTY, "it takes too long until %s", what);
            step();
        }
    }

    void pass(final long ms) {
        final long endNs = scheduler.nowNs() + ms * MILLI_NS;
        while (scheduler.nowNs() < endNs) {
            step();
        }
    }

    private void step() {
        scheduler.runUntil(scheduler.nowNs() + ROUND_NS);
        network.passTo(scheduler.nowNs());
        nodes.forEach(StoryNode::step);
    }

    void stop() {
        nodes.stream().filter(StoryNode::isActive).forEach(StoryNode::stop);
    }

    long nowNs() {
        return scheduler.nowNs();
    }

    OriginChecker checker() {
        return checker;
    }
}
