package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.MemoryGauge;
import io.balsa.apply.StatePeek;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.EntryType;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.SimDisk;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressHandler;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.log.LogCursor;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;
import io.balsa.network.inprocess.InProcessNetwork;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.ByteBuffer;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Three nodes without sockets and files. A test runs them step by step, and a client writes to their rings like a gateway. */
final class SteppedCluster implements AutoCloseable {
    static final int SIZE = 3;
    static final long NS_PER_CYCLE = 500_000;

    private static final int MAX_CYCLES = 1_000_000;
    /** More than a node sends. Each of the six rings then has 4 MiB, like the queue for a real peer. */
    private static final int MAX_MESSAGE_BYTES = 500_000;

    private static final int COMMANDS = 12;
    private static final int BYTES_BETWEEN_REPLIES = 3_500;
    /** Correlation id of the requests of operators, and of queries. */
    private static final long CHANGE_ID = 2;

    private final Random random = new Random(7);
    private final InProcessNetwork network = new InProcessNetwork(MAX_MESSAGE_BYTES, 1, 2, 3);
    private final Consumer<NodeConfig.Builder> usual;
    private final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
    private final @Nullable SteppedNode[] nodes = new SteppedNode[SIZE];
    private final boolean[] paused = new boolean[SIZE];
    private final @Nullable Port[] ports = new Port[SIZE];
    private final List<Long> sessions = new ArrayList<>();
    private final Map<Integer, MemoryGauge> memories = new TreeMap<>();
    private long nowNs;
    private boolean mayFail;
    private int ignoredTemplateId = -1;

    SteppedCluster(final Consumer<NodeConfig.Builder> usual) {
        this.usual = usual;
        for (int nodeId = 1; nodeId <= SIZE; nodeId++) {
            start(nodeId, config -> {});
        }
    }

    void start(final int nodeId, final Consumer<NodeConfig.Builder> changes) {
        start(nodeId, 0, changes);
    }

    /** Starts a node whose state machine can apply commands up to a version. */
    void start(final int nodeId, final int commandVersion, final Consumer<NodeConfig.Builder> changes) {
        start(nodeId, new FillingMachine(commandVersion), changes);
    }

    /** Starts a node with its own state machine. */
    void start(final int nodeId, final StateMachine machine, final Consumer<NodeConfig.Builder> changes) {
        final NodeConfig.Builder config = config(nodeId);
        usual.accept(config);
        changes.accept(config);
        nodes[nodeId - 1] = SteppedNode.launch(new Surroundings(nodeId), config.build(), machine, (id, reason) -> {
            if (!mayFail) {
                throw new AssertionError("node stopped: nodeId=" + id, reason);
            }
        });
    }

    /** Sets the memory of a node from its next start on. */
    void limitMemory(final int nodeId, final MemoryGauge memory) {
        memories.put(nodeId, memory);
    }

    /** Lets the nodes that start from now on miss one type of message. */
    void ignore(final int templateId) {
        ignoredTemplateId = templateId;
    }

    /** Lets nodes stop with an error without failing the test. */
    void allowFailures() {
        mayFail = true;
    }

    /** Returns the settings of a node without the changes of a test. */
    static NodeConfig.Builder config(final int nodeId) {
        return SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(members("127.0.0.1"))
                .dataDirectory(Path.of("/node-" + nodeId))
                .threadingMode(ThreadingMode.INVOKER);
    }

    static Member[] members(final String host) {
        return new Member[] {
            new Member(1, host, 7001, 8001), new Member(2, host, 7002, 8002), new Member(3, host, 7003, 8003)
        };
    }

    void stop(final int nodeId) {
        Objects.requireNonNull(nodes[nodeId - 1]).node().close();
        nodes[nodeId - 1] = null;
    }

    /** Disconnects two nodes or connects them again. */
    void cut(final int nodeId, final int peerId, final boolean isCut) {
        if (isCut) {
            network.cut(nodeId, peerId);
        } else {
            network.mend(nodeId, peerId);
        }
    }

    /** Pauses the process of a node or lets it continue. */
    void pause(final int nodeId, final boolean isPaused) {
        paused[nodeId - 1] = isPaused;
    }

    /** Disconnects a node from the others or connects it again. */
    void cutOff(final int nodeId, final boolean isCut) {
        for (int peerId = 1; peerId <= SIZE; peerId++) {
            if (peerId != nodeId) {
                cut(nodeId, peerId, isCut);
            }
        }
    }

    /** Returns the disk of a node, which keeps its files when the node stops. */
    SimDisk disk(final int nodeId) {
        return disks[nodeId - 1];
    }

    /** Returns a copy of each file of a node, except its lock. */
    Map<Path, ByteBuffer> files(final int nodeId) {
        final Map<Path, ByteBuffer> files = new TreeMap<>();
        disk(nodeId).files().stream()
                .filter(file -> !file.endsWith("LOCK"))
                .forEach(file -> files.put(
                        file, ByteBuffer.wrap(disk(nodeId).contentOf(file).clone())));
        return files;
    }

    /** Returns a running node. */
    RaftNode node(final int nodeId) {
        return Objects.requireNonNull(nodes[nodeId - 1]).node();
    }

    /** Opens sessions with the settings of the leader and sends commands with responses of many lengths, some of them above the limit. */
    void write() {
        for (int i = 0; i < 2; i++) {
            final long sessionId = open();
            sessions.add(sessionId);
            for (int sequence = 1; sequence <= COMMANDS; sequence++) {
                command(sessionId, sequence);
            }
        }
    }

    /** Repeats all commands and returns the answers by session and sequence number. */
    Map<String, String> repeat() {
        final Map<String, String> answers = new TreeMap<>();
        for (final long sessionId : sessions) {
            for (int sequence = 1; sequence <= COMMANDS; sequence++) {
                answers.put(sessionId + "/" + sequence, command(sessionId, sequence));
            }
        }
        return answers;
    }

    /** Waits until all nodes have applied the same entries, and compares their states. */
    void assertAlike() {
        final SteppedNode first = Objects.requireNonNull(nodes[0]);
        await(() -> {
            final long index = leader().raft().lastIndex();
            for (final SteppedNode node : nodes) {
                if (node == null || node.appliedIndex() != index) {
                    return false;
                }
            }
            return true;
        });
        for (final SteppedNode node : nodes) {
            assertThat(Objects.requireNonNull(node).stateHash()).isEqualTo(first.stateHash());
        }
    }

    /** Requests a membership change from the leader and waits for the answer. */
    void change(final MembershipChange change) {
        final CompletableFuture<?> done = leader().node().changeMembership(change);
        await(done::isDone);
        Spin.join(done);
    }

    /** Sends the request of an operator to a node, and returns the status of the answer. */
    ResponseStatus change(final int nodeId, final ClusterOperation operation, final byte[] credentials) {
        final Port port = Objects.requireNonNull(ports[nodeId - 1]);
        port.changeStatus = null;
        assertThat(port.ingress.offerChangeCluster(1, CHANGE_ID, operation.value(), 0, credentials))
                .isTrue();
        await(() -> port.changeStatus != null);
        return Objects.requireNonNull(port.changeStatus);
    }

    /** Sends a query that accepts a state of any age to a node, and returns the status of the answer. */
    ResponseStatus queryLocally(final int nodeId) {
        return query(nodeId, ReadMode.ANY_AGE);
    }

    /** @param maxAgeNs negative to accept a lease */
    ResponseStatus query(final int nodeId, final long maxAgeNs) {
        final Port port = Objects.requireNonNull(ports[nodeId - 1]);
        final UnsafeBuffer maxAge = new UnsafeBuffer(new byte[Long.BYTES]);
        maxAge.putLong(0, maxAgeNs);
        port.changeStatus = null;
        assertThat(port.ingress.offerRelaxedQuery(1, CHANGE_ID, maxAge, 0, Long.BYTES))
                .isTrue();
        await(() -> port.changeStatus != null);
        return Objects.requireNonNull(port.changeStatus);
    }

    /** Returns the last answer of a node to a command or to the opening of a session. */
    @Nullable
    String lastAnswer(final int nodeId) {
        return Objects.requireNonNull(ports[nodeId - 1]).answer;
    }

    /** Waits until a node is leader. */
    void lead(final int nodeId) {
        final CompletableFuture<?> done = leader().node().transferLeadership(nodeId);
        await(done::isDone);
        assertThat(leader().raft().leaderId()).isEqualTo(nodeId);
    }

    /** Waits until a command version is active on all running nodes. */
    void awaitCommandVersion(final int version) {
        await(() -> Arrays.stream(nodes)
                .allMatch(node -> node == null || node.node().status().commandVersion() == version));
    }

    /** Returns the highest command version that is active on any node. */
    int commandVersion() {
        return Arrays.stream(nodes)
                .filter(Objects::nonNull)
                .mapToInt(node -> node.node().status().commandVersion())
                .max()
                .orElseThrow();
    }

    /** Returns the limit for responses in the entry of a session, 0 for none. */
    int responseLimitIn(final long sessionId) {
        final LogCursor cursor = leader().log().files().newCursor();
        cursor.seek(sessionId);
        assertThat(cursor.next(sessionId)).isTrue();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final SessionOpenEntryDecoder entry =
                new SessionOpenEntryDecoder().wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), header);
        return SessionOpenPayload.maxResponseBytes(header, entry);
    }

    /** Opens a session with the settings of the leader and returns its id. */
    long open() {
        final Port port = ports[leader().raft().config().nodeId() - 1];
        final NodeConfig config = leader().node().config();
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[256]);
        final int length = new SessionOpenEntryEncoder()
                .wrapAndApplyHeader(entry, 0, new MessageHeaderEncoder())
                .gatewayId(Objects.requireNonNull(port).gatewayId)
                .connectionId(1)
                .correlationId(1)
                .window(config.getInt(NodeSetting.SESSION_WINDOW))
                .maxSessions(config.getInt(NodeSetting.MAX_SESSIONS))
                .maxReplyBytes(config.get(NodeSetting.SESSION_REPLY_BYTES))
                .maxResponseBytes(config.getInt(NodeSetting.MAX_RESPONSE_BYTES))
                .limit();
        final String answer = ask(p -> p.ingress.offerSessionOpen(1, 1, entry, 0, length));
        if (answer.equals(ResponseStatus.CHANGE_DELAYED.name())) {
            // A new leader waits for the clients of earlier sessions, before it evicts one.
            final long untilNs = nowNs + TimeUnit.SECONDS.toNanos(1);
            await(() -> nowNs >= untilNs);
            return open();
        }
        return Long.parseLong(answer);
    }

    /** Sends a command to a node without waiting for the answer. */
    void send(final int nodeId, final long sessionId, final int sequence) {
        final Port port = Objects.requireNonNull(ports[nodeId - 1]);
        assertThat(offer(port, sessionId, sequence)).isTrue();
    }

    private String command(final long sessionId, final int sequence) {
        // This client acknowledges nothing, so today's leader would defer its commands. A leader of an earlier release
        // appends them.
        return ask(port -> leader().tryAppend(EntryType.COMMAND, entry(sessionId, sequence, 0, filling(sequence))));
    }

    /** Sends a command on a connection to the leader, and returns a digest of the answer. */
    String command(final long connectionId, final long sessionId, final int sequence, final byte[] command) {
        return ask(port -> offer(port, connectionId, sessionId, sequence, command));
    }

    /** Sends a command to a node without waiting for the answer. */
    void send(final int nodeId, final long sessionId, final int sequence, final byte[] command) {
        assertThat(offer(Objects.requireNonNull(ports[nodeId - 1]), 1, sessionId, sequence, command))
                .isTrue();
    }

    /** Sends an empty command that acknowledges the replies up to a sequence number. */
    void sendAcknowledging(final int nodeId, final long sessionId, final int sequence, final long ackedSequence) {
        final UnsafeBuffer entry = entry(sessionId, sequence, ackedSequence, new byte[0]);
        assertThat(Objects.requireNonNull(ports[nodeId - 1]).ingress.offerCommand(1, entry, 0, entry.capacity()))
                .isTrue();
    }

    /** Reports the sequence number of each command that a node sends back to its client. Without this call, that fails the test. */
    void onDeferral(final int nodeId, final LongConsumer listener) {
        Objects.requireNonNull(ports[nodeId - 1]).deferrals = listener;
    }

    private static boolean offer(final Port port, final long sessionId, final int sequence) {
        return offer(port, 1, sessionId, sequence, filling(sequence));
    }

    private static byte[] filling(final int sequence) {
        final byte[] command = new byte[Integer.BYTES];
        new UnsafeBuffer(command).putInt(0, BYTES_BETWEEN_REPLIES * sequence);
        return command;
    }

    private static boolean offer(
            final Port port, final long connectionId, final long sessionId, final int sequence, final byte[] command) {
        final UnsafeBuffer entry = entry(sessionId, sequence, 0, command);
        return port.ingress.offerCommand(connectionId, entry, 0, entry.capacity());
    }

    private static UnsafeBuffer entry(
            final long sessionId, final int sequence, final long ackedSequence, final byte[] command) {
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[256 + command.length]);
        final int headLength = new CommandEntryEncoder()
                .wrapAndApplyHeader(entry, 0, new MessageHeaderEncoder())
                .sessionId(sessionId)
                .sequence(sequence)
                .ackedSequence(ackedSequence)
                .limit();
        entry.putBytes(headLength, command);
        return new UnsafeBuffer(entry, 0, headLength + command.length);
    }

    private interface Request {
        boolean offer(Port port);
    }

    private String ask(final Request request) {
        final Port port = Objects.requireNonNull(ports[leader().raft().config().nodeId() - 1]);
        port.answer = null;
        assertThat(request.offer(port)).isTrue();
        await(() -> port.answer != null);
        return Objects.requireNonNull(port.answer);
    }

    /** Waits for a leader that has committed an entry of its term, and returns it. */
    private SteppedNode leader() {
        while (true) {
            for (final SteppedNode node : nodes) {
                if (node != null
                        && node.raft().role() == Role.LEADER
                        && node.raft().commitIndex() == node.raft().lastIndex()
                        // The port would take a reply to an earlier command for the next answer.
                        && !StatePeek.isLent(node.node().replica().applier())) {
                    return node;
                }
            }
            step();
        }
    }

    void await(final BooleanSupplier condition) {
        for (int cycle = 0; !condition.getAsBoolean(); cycle++) {
            assertThat(cycle).as("cycles").isLessThan(MAX_CYCLES);
            step();
        }
    }

    /** Lets time pass in which no node runs. */
    void skip(final long ns) {
        nowNs += ns;
    }

    void step() {
        nowNs += NS_PER_CYCLE;
        for (int i = 0; i < SIZE; i++) {
            final SteppedNode node = nodes[i];
            if (node != null && !paused[i]) {
                node.node().doWork();
            }
        }
    }

    @Override
    public void close() {
        for (final SteppedNode node : nodes) {
            if (node != null) {
                node.node().close();
            }
        }
    }

    private record Ignoring(FrameHandler handler, int templateId) implements FrameHandler {
        @Override
        public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
            return PeerMessage.templateId(buffer, offset) == templateId
                    || handler.onFrame(from, buffer, offset, length);
        }

        @Override
        public void onPeerConnected(final int peerId) {
            handler.onPeerConnected(peerId);
        }

        @Override
        public void onPeerDisconnected(final int peerId) {
            handler.onPeerDisconnected(peerId);
        }
    }

    /** The environment of a node. */
    private final class Surroundings extends SteppedEnvironment {
        private static final long START_MS = 1_700_000_000_000L;

        private final int nodeId;

        Surroundings(final int nodeId) {
            super(disks[nodeId - 1], () -> nowNs, random::nextLong, SelectorProvider.provider());
            this.nodeId = nodeId;
        }

        @Override
        public MemoryGauge memory() {
            return memories.getOrDefault(nodeId, MemoryGauge.PLENTY);
        }

        @Override
        public long timeMs() {
            return START_MS + TimeUnit.NANOSECONDS.toMillis(nowNs);
        }

        @Override
        public Transport openTransport(
                final NodeConfig config,
                final NodeIdentity identity,
                final FrameHandler handler,
                final int maxMessageLength,
                final NetworkCounters counters) {
            return network.join(
                    nodeId,
                    ignoredTemplateId < 0 ? handler : new Ignoring(handler, ignoredTemplateId),
                    counters,
                    () -> {});
        }

        @Override
        public ClientPort openClientPort(
                final NodeConfig config,
                final long gatewayId,
                final IngressRing ingress,
                final EgressRing egress,
                final StatusSource status) {
            final Port port = new Port(gatewayId, ingress, egress);
            ports[nodeId - 1] = port;
            return port;
        }
    }

    /** The client port of a node. Stores the last answer. */
    private static final class Port implements ClientPort, EgressHandler {
        private final long gatewayId;
        private final IngressRing ingress;
        private final EgressRing egress;
        private final GatewayCounters counters = new GatewayCounters();
        private @Nullable String answer;
        private @Nullable ResponseStatus changeStatus;
        private @Nullable LongConsumer deferrals;

        Port(final long gatewayId, final IngressRing ingress, final EgressRing egress) {
            this.gatewayId = gatewayId;
            this.ingress = ingress;
            this.egress = egress;
        }

        @Override
        public int doWork(final long nowNs) {
            return egress.poll(this, 1024);
        }

        @Override
        public void onCommandReply(
                final long sessionId,
                final long sequence,
                final int status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            answer = ResponseStatus.of(status) + " " + length + " "
                    + StateHash.mix(StateHash.SEED, buffer, offset, length);
        }

        @Override
        public void onCommandRefusal(
                final long connectionId, final long sessionId, final long sequence, final int status) {
            if (deferrals == null || ResponseStatus.of(status) != ResponseStatus.WINDOW_EXCEEDED) {
                throw new AssertionError("refused: status=" + ResponseStatus.of(status));
            }
            deferrals.accept(sequence);
        }

        @Override
        public void onSessionOpened(
                final long openedBy,
                final long connectionId,
                final long correlationId,
                final long sessionId,
                final int window) {
            answer = Long.toString(sessionId);
        }

        @Override
        public void onReply(
                final long connectionId,
                final long correlationId,
                final int status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (correlationId != CHANGE_ID && status == ResponseStatus.CHANGE_DELAYED.code()) {
                answer = ResponseStatus.CHANGE_DELAYED.name();
                return;
            }
            if (correlationId != CHANGE_ID) {
                throw new AssertionError("refused: status=" + ResponseStatus.of(status));
            }
            changeStatus = ResponseStatus.of(status);
        }

        @Override
        public void onLeaderChanged(final int leaderId, final boolean self) {
            // The test checks for work itself.
        }

        @Override
        public GatewayCounters counters() {
            return counters;
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
