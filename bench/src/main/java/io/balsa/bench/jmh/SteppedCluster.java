package io.balsa.bench.jmh;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.codec.EntryFrame;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.network.inprocess.InProcessNetwork;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.PolledEnvironment;
import io.balsa.node.RaftNode;
import io.balsa.node.ThreadingMode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose nodes run in turns on one thread. Each node is complete, with rings, consensus, log, transport and state
 * machine. Time is simulated, so a slow machine never causes an election.
 *
 * <p>Threading: one thread. After the first election, only snapshots allocate memory. Snapshots stay enabled, because they limit the size
 * of the log.
 */
final class SteppedCluster implements AutoCloseable {
    /** Simulated time for one duty cycle of each node. Each node runs 500 duty cycles in one consensus tick of 10 ms. */
    private static final long NS_PER_CYCLE = 20_000;
    /** Maximum number of duty cycles to wait for a result. It equals one minute of simulated time. */
    private static final int MAX_CYCLES = 3_000_000;
    /**
     * Size of a log segment. It is small, so that the same memory is used again. New memory pages would add noise, because their cost
     * depends on other programs on the machine.
     */
    private static final int SEGMENT_BYTES = 4 << 20;
    /** Bytes of log between two snapshots. */
    private static final int SNAPSHOT_BYTES = 4 * SEGMENT_BYTES;

    private static final int FIRST_PORT = 17_000;

    /**
     * A strong reference to the logger. Without it, the logger could be garbage-collected and lose its level, and each snapshot would be
     * logged.
     */
    private static final Logger NODE_EVENTS = Logger.getLogger("io.balsa");

    private final TemporaryFolder folder = TemporaryFolder.inMemory("balsa-bench-cluster-");
    private final List<RaftNode> nodes = new ArrayList<>();
    private final List<RingClient> ports = new ArrayList<>();
    private final int[] nodeIds;
    private final RingClient leader;
    private @Nullable InProcessNetwork network;
    private long nowNs;

    /**
     * Starts the nodes, waits for a leader, and opens a session on the leader.
     *
     * @param payloadBytes payload length of each command
     */
    SteppedCluster(final int size, final int payloadBytes) throws IOException {
        NODE_EVENTS.setLevel(Level.WARNING);
        nodeIds = IntStream.rangeClosed(1, size).toArray();
        final Member[] members = IntStream.of(nodeIds)
                .mapToObj(nodeId -> new Member(nodeId, "127.0.0.1", FIRST_PORT + nodeId, FIRST_PORT + size + nodeId))
                .toArray(Member[]::new);
        for (final int nodeId : nodeIds) {
            final NodeEnvironment environment = new NodeEnvironment(nodeId, payloadBytes);
            final NodeConfig config = NodeConfig.builder()
                    .clusterId(1)
                    .nodeId(nodeId)
                    .members(members)
                    .dataDirectory(folder.path().resolve("node-" + nodeId))
                    .threadingMode(ThreadingMode.INVOKER)
                    .set(NodeSetting.SNAPSHOT_ENTRIES, SNAPSHOT_BYTES / EntryFrame.alignedLength(payloadBytes))
                    .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                    .set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                    .build();
            nodes.add(RaftNode.launch(environment, config, new FixedAnswer(), FatalErrorPolicy.log()));
        }
        stepUntil(
                "there is no leader",
                cluster ->
                        cluster.ports.stream().anyMatch(port -> port.answers().leads()));
        leader = ports.stream()
                .filter(port -> port.answers().leads())
                .findFirst()
                .orElseThrow();
        leader.openSession();
        stepUntil("no session was opened", cluster -> cluster.leader.answers().sessionId() != 0);
    }

    /** The cluster's clock and network, a client, and a disk with a constant cost per sync. */
    private final class NodeEnvironment extends PolledEnvironment {
        private final int payloadBytes;

        NodeEnvironment(final int nodeId, final int payloadBytes) {
            super(new SteadyDisk(), () -> nowNs, new SplittableRandom(nodeId));
            this.payloadBytes = payloadBytes;
        }

        @Override
        public Transport openTransport(
                final NodeConfig config,
                final NodeIdentity identity,
                final FrameHandler handler,
                final int maxMessageLength,
                final NetworkCounters counters) {
            if (network == null) {
                network = new InProcessNetwork(maxMessageLength, nodeIds);
            }
            return network.join(identity.nodeId(), handler, counters, this::wakeUp);
        }

        @Override
        public ClientPort openClientPort(
                final NodeConfig config,
                final long gatewayId,
                final IngressRing ingress,
                final EgressRing egress,
                final StatusSource status) {
            ports.add(new RingClient(gatewayId, ingress, egress, payloadBytes));
            return ports.getLast();
        }
    }

    private void stepUntil(final String problem, final Predicate<SteppedCluster> done) {
        for (int cycle = 0; !done.test(this); cycle++) {
            if (cycle > MAX_CYCLES) {
                throw new IllegalStateException(problem + ": simulatedSeconds=" + nowNs / 1_000_000_000);
            }
            step();
        }
    }

    private void step() {
        nowNs += NS_PER_CYCLE;
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).doWork();
        }
    }

    /**
     * Sends commands and runs the nodes until the last command is applied and answered.
     *
     * @return number of answers so far
     */
    long commit(final int commandCount) {
        return run(commandCount, RingClient::offerCommand);
    }

    /**
     * Sends requests and runs the nodes until the last request is answered.
     *
     * @param offer sends a request, or returns false if the ring is full
     * @return number of answers so far
     */
    long run(final int requestCount, final Predicate<RingClient> offer) {
        final long last = leader.answers().count() + requestCount;
        int left = requestCount;
        for (int cycle = 0; leader.answers().count() < last; cycle++) {
            if (cycle > MAX_CYCLES) {
                throw new IllegalStateException("the cluster does not answer: unanswered="
                        + (last - leader.answers().count()) + ", unsent=" + left);
            }
            while (left > 0 && offer.test(leader)) {
                left--;
            }
            step();
        }
        return last;
    }

    @Override
    public void close() throws IOException {
        CloseHelper.closeAll(nodes);
        folder.close();
    }
}
