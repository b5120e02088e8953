package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.SimDisk;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.network.inprocess.InProcessNetwork;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.rig.Ports;
import io.balsa.statemachine.StateMachine;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;

/** Base of the tests that run three hosts with the default timeouts, in simulated time. */
abstract class SteppedHosts {
    static final long TICK_NS = 10_000_000;
    static final int ELECTION_TICKS = 40;

    final InProcessNetwork network = new InProcessNetwork(1 << 17, 1, 2, 3);
    final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
    final Member[] members = IntStream.of(1, 2, 3)
            .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
            .toArray(Member[]::new);
    final Map<Integer, RaftHost> hosts = new TreeMap<>();
    final List<NetworkCounters> traffic = new ArrayList<>();
    final IngressRing[] requests = new IngressRing[3];
    final EgressRing[] answers = new EgressRing[3];
    private final Random random = new Random(1);

    UnaryOperator<NodeConfig.Builder> settings = config -> config;
    IntFunction<StateMachine> machines = groupId -> new PurseMachine();
    IntSupplier otherWork = () -> 0;
    boolean sendsAnswers = true;
    int groupCount;
    int pausedId;
    long nowNs;

    @AfterEach
    void stopAll() {
        List.copyOf(hosts.keySet()).forEach(this::kill);
    }

    boolean areAllLed() {
        return IntStream.range(0, groupCount).allMatch(id -> {
            final int leaderId = leaderId(id);
            return hosts.containsKey(leaderId)
                    && leaderId != pausedId
                    && replicas(id)
                            .map(RaftGroup::status)
                            .allMatch(status ->
                                    status.leaderId() == leaderId && status.appliedIndex() == status.lastIndex());
        });
    }

    int leaderId(final int groupId) {
        return replicas(groupId).findFirst().orElseThrow().status().leaderId();
    }

    Stream<RaftGroup> replicas(final int groupId) {
        return running().map(host -> host.group(groupId));
    }

    Stream<RaftHost> running() {
        return hosts.values().stream().filter(host -> host.config().nodeId() != pausedId);
    }

    void create(final int count, final int... hostIds) {
        groupCount = count;
        final List<CompletableFuture<Void>> created = new ArrayList<>();
        for (final int hostId : hostIds) {
            start(hostId);
            IntStream.range(0, count)
                    .forEach(id -> created.add(hosts.get(hostId).create(id, 1, 2, 3)));
        }
        ticksUntil(() -> created.stream().allMatch(CompletableFuture::isDone));
    }

    /** Lets the running hosts meet the others, so that they may create groups. The others then stop, and lose their files. */
    void meetTheOthers() {
        final int[] otherIds =
                IntStream.of(1, 2, 3).filter(id -> !hosts.containsKey(id)).toArray();
        IntStream.of(otherIds).forEach(this::start);
        running().map(RaftHost::initCluster).toList().forEach(begun -> ticksUntil(begun::isDone));
        for (final int hostId : otherIds) {
            kill(hostId);
            disks[hostId - 1] = new SimDisk();
        }
    }

    NodeConfig config(final int hostId) {
        return settings.apply(NodeConfig.builder()
                        .clusterId(1)
                        .nodeId(hostId)
                        .members(members)
                        .dataDirectory(Path.of("/data"))
                        .threadingMode(ThreadingMode.INVOKER)
                        .set(NodeSetting.SEGMENT_BYTES, 1 << 20))
                .build();
    }

    void start(final int hostId) {
        hosts.computeIfAbsent(
                hostId, id -> RaftHost.launch(new Surroundings(id), config(id), machines, (nodeId, error) -> {}));
    }

    /** A host without threads hands nothing over when it closes. */
    void kill(final int hostId) {
        try (RaftHost host = hosts.remove(hostId)) {
            assertThat(host.failure()).isNull();
        }
    }

    int ticksUntil(final BooleanSupplier condition) {
        int ticks = 0;
        for (; !condition.getAsBoolean(); ticks++) {
            assertThat(ticks).as("ticks of waiting").isLessThan(50 * ELECTION_TICKS);
            run(1);
        }
        return ticks;
    }

    void run(final int ticks) {
        for (int i = 0; i < ticks; i++) {
            nowNs += TICK_NS;
            settle();
        }
    }

    /** Runs the hosts while the clock stands still. */
    void settle() {
        for (int idleRounds = 0; idleRounds < 2; ) {
            idleRounds += running().mapToInt(RaftHost::doWork).sum() + otherWork.getAsInt() == 0 ? 1 : 0;
        }
    }

    /** A client at the leader of group 0. */
    final class Client implements ReplyHandler, AutoCloseable {
        final PipelinedClient client = new PipelinedClient(
                ClientConfig.builder().node(hosts.get(leaderId(0))).group(0).build(), this);
        final List<ResponseStatus> replies = new ArrayList<>();

        Client() {
            otherWork = client::poll;
            ticksUntil(client::isConnected);
        }

        void send(final Kind kind, final int number) {
            final byte[] command = PurseMachine.command(kind, number);
            assertThat(client.offerCommand(new UnsafeBuffer(command), 0, command.length))
                    .isNotNegative();
            client.poll();
        }

        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            replies.add(status);
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            replies.add(status);
        }

        @Override
        public void close() {
            // A connected client would wait for the end of its session.
            stopAll();
            client.close();
            otherWork = () -> 0;
        }
    }

    final class Surroundings extends SteppedEnvironment {
        Surroundings(final int hostId) {
            super(disks[hostId - 1], () -> nowNs, random::nextLong, SelectorProvider.provider());
        }

        @Override
        public long timeMs() {
            return 1 + nowNs / 1_000_000;
        }

        @Override
        public ClientPort openClientPort(
                final NodeConfig config,
                final long gatewayId,
                final IngressRing ingress,
                final EgressRing egress,
                final StatusSource status) {
            requests[config.nodeId() - 1] = ingress;
            answers[config.nodeId() - 1] = egress;
            return super.openClientPort(
                    config,
                    gatewayId,
                    ingress,
                    sendsAnswers ? egress : new EgressRing(config.getInt(NodeSetting.EGRESS_RING_BYTES)),
                    status);
        }

        @Override
        public Transport openTransport(
                final NodeConfig config,
                final NodeIdentity identity,
                final FrameHandler handler,
                final int maxMessageLength,
                final NetworkCounters counters) {
            traffic.add(counters);
            return network.join(config.nodeId(), handler, counters, () -> {});
        }
    }
}
