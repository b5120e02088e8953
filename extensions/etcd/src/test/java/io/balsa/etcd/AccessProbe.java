package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.client.ReadMode;
import io.balsa.client.StatusProbe;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponseLayout;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.JdkSslContext;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Sends requests to the three ports of one node, and returns the first answer or the error as text. Threading: any thread. */
final class AccessProbe implements AutoCloseable {
    private final Duration timeout;
    private final String address;
    private final int etcdPort;
    private final SocketFactory sockets;
    private final ManagedChannel channel;
    private final BalsaClient client;

    AccessProbe(final GatewayNode node, final Duration timeout) {
        this(node.node().config().self().clientAddress(), node.port(), null, timeout);
    }

    /** @param tls for etcd's port; null for plain connections */
    AccessProbe(final String address, final int etcdPort, final @Nullable JdkSslContext tls, final Duration timeout) {
        this.timeout = timeout;
        this.address = address;
        this.etcdPort = etcdPort;
        sockets = tls == null ? SocketFactory.getDefault() : tls.context().getSocketFactory();
        final NettyChannelBuilder builder = NettyChannelBuilder.forAddress("127.0.0.1", etcdPort);
        channel = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
        client = BalsaClient.open(config().readFrom(address).build());
    }

    private ClientConfig.Builder config() {
        return ClientConfig.builder().members(address).requestTimeout(timeout);
    }

    <Q extends Record> String grpc(final ApiMethod<Q, ?> method, final String json, final byte @Nullable [] token) {
        final Metadata headers = new Metadata();
        if (token != null) {
            headers.put(
                    Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                    HexFormat.of().formatHex(token));
        }
        final var descriptor = MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(method.name())
                .build();
        final var call = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers))
                .newCall(descriptor, CallOptions.DEFAULT.withDeadlineAfter(timeout));
        final Q request = JsonReader.read(method.requestType(), json.getBytes(UTF_8));
        try {
            return "OK "
                    + new String(
                            ClientCalls.blockingServerStreamingCall(
                                            call, BinaryWriter.toBytes(method.requestType(), request))
                                    .next(),
                            UTF_8);
        } catch (final StatusRuntimeException e) {
            return e.toString();
        } finally {
            call.cancel("only the first answer is needed", null);
        }
    }

    String json(final String path, final String json, final byte @Nullable [] token) {
        try (JsonCall call = open(path, json, token)) {
            // A removed node closes the connection without sending a byte.
            call.lines().mark(1);
            if (call.lines().read() < 0) {
                return "UNAVAILABLE: io exception";
            }
            call.lines().reset();
            return call.next();
        } catch (final SocketException | SSLException e) {
            return "UNAVAILABLE: io exception";
        } catch (final SocketTimeoutException e) {
            return "DEADLINE_EXCEEDED";
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonCall open(final String path, final String json, final byte @Nullable [] token) throws IOException {
        final Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), etcdPort);
        socket.setSoTimeout((int) timeout.toMillis());
        final String login =
                token == null ? "" : "Authorization: " + HexFormat.of().formatHex(token) + "\r\n";
        socket.getOutputStream()
                .write(("POST " + path + " HTTP/1.1\r\nConnection: close\r\n" + login + "Content-Length: "
                                + json.length() + "\r\n\r\n" + json)
                        .getBytes(UTF_8));
        return new JsonCall(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
    }

    /** @param mode null for a command */
    String store(final byte[] request, final @Nullable ReadMode mode, final byte @Nullable [] token) {
        final byte[] sent = token == null ? request : KvLogins.asUser(token, request);
        return textOf(() -> {
            final byte[] response = mode == null ? client.command(sent) : client.query(sent, mode);
            return KvStatus.of(KvResponseLayout.status(new UnsafeBuffer(response), 0));
        });
    }

    String takeSnapshot(final byte @Nullable [] token) {
        return administer(token, probe -> probe.askForSnapshot(timeout));
    }

    String readSnapshot(final long index, final byte @Nullable [] token) {
        return administer(token, probe -> probe.readSnapshot(index, 0, timeout));
    }

    /** Requests a change that leaves the members as they are, even if it is permitted. */
    String change(final ClusterOperation operation, final byte @Nullable [] token) {
        final ClientConfig config =
                config().credentials(token == null ? new byte[0] : token).build();
        return textOf(() -> ClusterChange.send(config, operation, operation == ClusterOperation.REMOVE ? 9 : 1));
    }

    private String administer(final byte @Nullable [] token, final Consumer<StatusProbe> request) {
        return textOf(() -> {
            try (StatusProbe probe = StatusProbe.of(address, 0)) {
                probe.credentials(token == null ? new byte[0] : token);
                request.accept(probe);
                return "OK";
            }
        });
    }

    private static String textOf(final Supplier<Object> request) {
        try {
            return request.get().toString();
        } catch (final ClientException e) {
            return e.toString();
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        client.close();
    }

    /** An open call of the JSON API. */
    record JsonCall(BufferedReader lines) implements AutoCloseable {
        /** Returns the next message, or an empty text at the end. */
        String next() throws IOException {
            String line = lines.readLine();
            while (line != null && !line.startsWith("{")) {
                line = lines.readLine();
            }
            return line == null ? "" : line;
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }

    private record Bytes() implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(final byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(final InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
