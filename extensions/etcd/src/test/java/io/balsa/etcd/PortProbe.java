package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostCalls;
import io.balsa.client.ReadMode;
import io.balsa.client.SnapshotRequest;
import io.balsa.client.StatusProbe;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.RestoreCall;
import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.codec.sbe.peer.HelloEncoder;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.codec.sbe.peer.MessageHeaderEncoder;
import io.balsa.codec.sbe.peer.WelcomeDecoder;
import io.balsa.etcd.PortTable.Port;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.ranges.RangeStore;
import io.balsa.tls.TlsConfig;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the requests of the {@link PortTable} to Balsa's own ports as one caller. Returns "OK", or the error as text. */
final class PortProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final int UNKNOWN_ID = 99;

    private final PortServer server;
    private final TlsConfig tls;
    private final JdkSslContext context;
    private final ClientConfig config;

    /** @param certificate the files of the caller; {@link TlsConfig#OFF} for a caller without a certificate */
    PortProbe(final PortServer server, final TlsConfig certificate, final Path authorities) throws SSLException {
        this.server = server;
        tls = server.usesTls(Port.CLIENT) ? certificate : TlsConfig.OFF;
        final SslContextBuilder builder = SslContextBuilder.forClient().trustManager(authorities.toFile());
        final Properties files = certificate.toProperties();
        if (!files.isEmpty()) {
            builder.keyManager(new File(files.getProperty("tls.certificate")), new File(files.getProperty("tls.key")));
        }
        context = (JdkSslContext)
                GrpcSslContexts.configure(builder, SslProvider.JDK).build();
        config = config().build();
    }

    private ClientConfig.Builder config() {
        return ClientConfig.builder().members(address()).requestTimeout(TIMEOUT).tls(tls);
    }

    private String address() {
        return "127.0.0.1:" + server.port(Port.CLIENT);
    }

    /** Returns a probe for etcd's port. */
    AccessProbe ofEtcd() {
        return new AccessProbe(address(), server.port(Port.ETCD), server.usesTls(Port.ETCD) ? context : null, TIMEOUT);
    }

    String send(final PortTable.Request request) {
        try {
            switch (request.port()) {
                case PEER -> greetAsNodeTwo();
                case CLIENT -> sendToClientPort(request.name().split("\\."));
                default -> {
                    return GatewayNode.http(server.port(request.port()), request.name(), "GET", "")
                            .replaceFirst("(?s)^200 .*", "OK");
                }
            }
            return "OK";
        } catch (final IOException e) {
            return "not connected: " + e;
        } catch (final ClientException | KvException e) {
            return e.toString();
        }
    }

    private void greetAsNodeTwo() throws IOException {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[PeerMessage.BLOCK_OFFSET + HelloEncoder.BLOCK_LENGTH]);
        new HelloEncoder()
                .wrapAndApplyHeader(frame, PeerMessage.HEADER_OFFSET, new MessageHeaderEncoder())
                .clusterId(PortServer.CLUSTER_ID)
                .incarnation(1)
                .attempt(System.nanoTime() & Long.MAX_VALUE)
                .nodeId(2)
                .targetId(1)
                .oldestVersion(ProtocolVersions.SPOKEN.oldest())
                .newestVersion(ProtocolVersions.SPOKEN.newest());
        WireFrame.seal(frame, 0, frame.capacity() - WireFrame.HEADER_LENGTH, 0, new FrameChecksum());
        final SocketFactory sockets = tls == TlsConfig.OFF
                ? SocketFactory.getDefault()
                : context.context().getSocketFactory();
        try (Socket socket = sockets.createSocket("127.0.0.1", server.port(Port.PEER))) {
            socket.getOutputStream().write(frame.byteArray());
            final byte[] head = socket.getInputStream().readNBytes(PeerMessage.BLOCK_OFFSET);
            if (head.length < PeerMessage.BLOCK_OFFSET
                    || new MessageHeaderDecoder()
                                    .wrap(new UnsafeBuffer(head), PeerMessage.HEADER_OFFSET)
                                    .templateId()
                            != WelcomeDecoder.TEMPLATE_ID) {
                throw new IOException("no welcome");
            }
        }
    }

    /** The changes leave the server as it is, even if they are permitted. */
    private void sendToClientPort(final String[] name) throws IOException {
        final ClientConfig ofGroup = config().group(server.groupId()).build();
        switch (name[0]) {
            case "ClientHello", "StatusRequest" -> connect();
            case "TakeSnapshot" -> SnapshotRequest.send(ofGroup);
            case "ReadSnapshot" -> probe(probe -> probe.readSnapshot(UNKNOWN_ID, 0, TIMEOUT));
            case "ChangeCluster" ->
                ClusterChange.send(
                        ofGroup, ClusterOperation.valueOf(name[1]), name[1].equals("REMOVE") ? UNKNOWN_ID : 1);
            case "HostRequest" -> {
                final CallFrame.Operation operation = CallFrame.Operation.valueOf(name[1]);
                callHost((operation == CallFrame.Operation.INIT
                                ? new HostCall.Init(true).frame()
                                : CallFrame.of(operation, UNKNOWN_ID, 0, List.of(1)))
                        .encode());
            }
            case "Restore" ->
                callHost(new RestoreCall(RestoreCall.Step.valueOf(name[1]), -1, 0, 0, 0, List.of(), new byte[0])
                        .encode());
            case "Command", "Query", "RelaxedQuery" -> use(name[name.length - 1]);
            // The other messages belong to a session, and a client sends them by itself.
            default -> {}
        }
    }

    private void connect() throws IOException {
        try {
            probe(probe -> probe.ask(TIMEOUT));
        } catch (final ClientException e) {
            throw new IOException(e);
        }
    }

    private void probe(final Consumer<StatusProbe> request) {
        try (StatusProbe probe = StatusProbe.of(address(), 0, tls.over(SelectorProvider.provider()))) {
            probe.group(server.groupId());
            request.accept(probe);
        }
    }

    private void callHost(final byte[] call) {
        try (HostCalls calls = new HostCalls(config)) {
            calls.send(HostAdmin.of(config).survey(), 1, call, () -> {});
        }
    }

    private void use(final String request) {
        switch (server.kind) {
            case NODE, HOST -> {
                try (BalsaClient client = BalsaClient.open(config)) {
                    switch (request) {
                        case "Command" -> client.command(KEY);
                        case "Query" -> client.query(KEY);
                        default -> client.query(KEY, ReadMode.LOCAL);
                    }
                }
            }
            case KEY_VALUE_STORE -> {
                try (KvClient client = KvClient.open(config)) {
                    switch (request) {
                        case "Command" -> client.put("safe/1", "value");
                        case "limitHistory" -> client.limitHistory(HistoryLimits.EVERYTHING);
                        case "compact" -> client.compact(1);
                        case "putRole" -> client.users().putRole("reader");
                        default -> client.get("safe/1");
                    }
                }
            }
            case RANGE_STORE -> {
                try (RangeStore store = RangeStore.open(config)) {
                    if (request.equals("Command")) {
                        store.run(tx -> {
                            tx.put(KEY, KEY);
                            return null;
                        });
                    } else {
                        store.get(KEY);
                    }
                }
            }
        }
    }
}
