package io.balsa.node;

import io.balsa.codec.BufferAccess;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.Platform;
import io.balsa.gateway.ClientGateway;
import io.balsa.gateway.GatewayConfig;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.monitoring.HttpPage;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.MonitoringPort;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerAddress;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;
import io.balsa.network.tcp.TcpSettings;
import io.balsa.network.tcp.TcpTransport;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.host.PartSettings;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateMemory;
import io.balsa.tls.TlsConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The file system, the clock and the network of the machine, with one selector for peers and clients. A simulator can replace each of them.
 */
class MachineEnvironment implements Environment {
    /**
     * The buffers of client connections may use at most the off-heap memory divided by this number. The rest is for the log and the
     * state machine.
     */
    private static final int SHARE_FOR_CLIENTS = 4;

    /** Memory that Java and the node need besides log segments, in bytes: code, classes, threads, a small heap and buffers. */
    private static final long BASE_BYTES = 64 << 20;
    /** Number of log segments that the node holds in memory during its start. */
    private static final int SEGMENTS_IN_MEMORY = 2;

    private final Disk disk;
    private final NanoClock clock;
    private final LongSupplier random;
    private final NodeSelector sockets;

    MachineEnvironment() {
        this(TlsConfig.OFF);
    }

    /** @throws IllegalArgumentException if a certificate or key cannot be used */
    MachineEnvironment(final TlsConfig tls) {
        this(
                new FileDisk(),
                SystemNanoClock.INSTANCE,
                new SecureRandom()::nextLong,
                tls.over(SelectorProvider.provider()));
    }

    MachineEnvironment(final Disk disk, final NanoClock clock) {
        this(disk, clock, new SecureRandom()::nextLong, SelectorProvider.provider());
    }

    MachineEnvironment(
            final Disk disk, final NanoClock clock, final LongSupplier random, final SelectorProvider provider) {
        this.disk = disk;
        this.clock = clock;
        this.random = random;
        sockets = new NodeSelector(provider);
    }

    /**
     * Checks the machine and opens the environment of a node. If this fails, closes the state machine of the node.
     *
     * @throws RuntimeException if a flag of the JVM is missing, the ports must not open, or a certificate or key cannot be used
     */
    static MachineEnvironment open(final NodeConfig config, final @Nullable StateMachine stateMachine) {
        try {
            BufferAccess.check();
            ListenAddress.warnOfMembers(config, ListenAddress.of(config));
            checkMemory(config, StateMemory.machineBytes());
            checkHeap(config, StateMemory.machineBytes(), Runtime.getRuntime().maxMemory());
            checkPlatform(config, Platform.CURRENT);
            return new MachineEnvironment(config.tls());
        } catch (final Throwable e) {
            CloseHelper.quietClose(stateMachine);
            throw e;
        }
    }

    /**
     * Logs a warning if the memory is not sufficient for a node. When the memory runs out, Linux kills the process without a message.
     *
     * @param machineBytes memory of the machine or of the container
     */
    static void checkMemory(final NodeConfig config, final long machineBytes) {
        final long neededBytes = BASE_BYTES + SEGMENTS_IN_MEMORY * (long) config.getInt(NodeSetting.SEGMENT_BYTES);
        if (machineBytes < neededBytes) {
            NodeEvents.memoryLow(config.nodeId(), machineBytes, neededBytes);
            // The start may be killed before a queued line is written.
            Logs.flush();
        }
    }

    /** Java reports a full heap only if the machine has room for all of it. */
    static void checkHeap(final NodeConfig config, final long machineBytes, final long heapBytes) {
        if (heapBytes > machineBytes) {
            NodeEvents.heapTooLarge(config.nodeId(), machineBytes, heapBytes);
            Logs.flush();
        }
    }

    static void checkPlatform(final NodeConfig config, final Platform platform) {
        final String missing = platform.missingGuarantees();
        if (missing != null) {
            NodeEvents.guaranteesMissing(config.nodeId(), missing);
        }
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public NanoClock clock() {
        return clock;
    }

    @Override
    public long nextRandom() {
        return random.getAsLong();
    }

    @Override
    public Arrivals arrivals() {
        return sockets;
    }

    /** @throws IllegalArgumentException if the ports must not open */
    InetAddress listenAddress(final NodeConfig config) {
        return ListenAddress.of(config);
    }

    @Override
    public Transport openTransport(
            final NodeConfig config,
            final NodeIdentity identity,
            final FrameHandler handler,
            final int maxMessageLength,
            final NetworkCounters counters) {
        final List<PeerAddress> peers =
                config.members().stream().map(MemberSettings::peerAddress).toList();
        final InetSocketAddress address =
                new InetSocketAddress(listenAddress(config), config.listening().peerPort());
        config.tls().checkNode(config.clusterId(), config.nodeId());
        return new TcpTransport(
                sockets.selector(),
                identity,
                PartSettings.versions(config),
                address,
                peers,
                timeMs(),
                handler,
                TcpSettings.forMessagesUpTo(PeerMessage.MAX_LENGTH)
                        .withBuffers(
                                config.getInt(NodeSetting.PEER_QUEUE_BYTES),
                                config.getInt(NodeSetting.PEER_RECEIVE_BYTES)),
                counters);
    }

    @Override
    public ClientPort openClientPort(
            final NodeConfig config,
            final long gatewayId,
            final IngressRing ingress,
            final EgressRing egress,
            final StatusSource status) {
        return new ClientGateway(
                sockets.selector(), sockets::wakeUp, gatewayConfig(config, gatewayId), ingress, egress, status);
    }

    @Override
    public AutoCloseable openMonitoringPort(final NodeConfig config, final Map<String, Supplier<HttpPage>> pages) {
        final int port = config.getInt(NodeSetting.MONITORING_PORT);
        if (port == 0) {
            return () -> {};
        }
        try {
            return new MonitoringPort(
                    new InetSocketAddress(listenAddress(config), port),
                    "balsa-monitoring-" + config.nodeId(),
                    pages,
                    e -> NodeEvents.notMonitored(config.nodeId(), e));
        } catch (final IllegalStateException e) {
            // Continue without the port: the node is more important than its metrics.
            NodeEvents.notMonitored(config.nodeId(), e);
            return () -> {};
        }
    }

    @Override
    public void close() {
        sockets.close();
    }

    private GatewayConfig gatewayConfig(final NodeConfig config, final long gatewayId) {
        final GatewayConfig.Builder builder = GatewayConfig.builder(
                        new InetSocketAddress(
                                listenAddress(config), config.listening().clientPort()),
                        config.clusterId(),
                        config.nodeId(),
                        gatewayId)
                .clock(clock())
                .maxConnections(config.getInt(NodeSetting.MAX_CONNECTIONS))
                .maxCommandBytes(config.getInt(NodeSetting.MAX_COMMAND_BYTES))
                .maxResponseBytes(config.getInt(NodeSetting.MAX_RESPONSE_BYTES))
                .connectionBufferBytes(config.getInt(NodeSetting.CONNECTION_BUFFER_BYTES))
                .bufferMemoryBytes(Math.max(1, StateMemory.limitBytes() / SHARE_FOR_CLIENTS))
                .sessionWindow(config.getInt(NodeSetting.SESSION_WINDOW))
                .maxSessions(config.getInt(NodeSetting.MAX_SESSIONS))
                .maxReplyBytes(config.get(NodeSetting.SESSION_REPLY_BYTES))
                .idleTimeoutMs(config.get(NodeSetting.CLIENT_IDLE_MS));
        for (final Member member : config.members()) {
            builder.clientAddress(member.nodeId(), member.clientAddress());
        }
        return builder.build();
    }
}
