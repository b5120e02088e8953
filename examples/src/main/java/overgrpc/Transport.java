package overgrpc;

import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageCodec;
import io.balsa.protobuf.WireFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends each message in one gRPC call. Each peer has its own queue and thread, so a slow peer does not delay the others.
 *
 * <p>The transport does not authenticate its peers, so it uses only the loopback address. Between machines, add mutual TLS.
 */
final class Transport implements AutoCloseable {
    /** Gets the results of the transport, on the threads of the transport. */
    interface Listener {
        /** Takes a message from a peer without blocking. Returns false if there is no room. */
        boolean offer(Message message);

        /** Takes the outcome of each message that {@link Transport#trySend} has accepted. */
        void onSent(Message message, boolean hasArrived) throws InterruptedException;
    }

    static final int MAX_QUEUED_MESSAGES = 256;

    /** A snapshot travels in one message, so this also limits the state. */
    private static final int MAX_MESSAGE_BYTES = 16 << 20;

    private static final int TIMEOUT_SECONDS = 10;
    private static final MessageCodec CODEC = WireFormat.ERAFTPB;
    private static final String SERVICE = "overgrpc.Raft";

    /** The same as {@code rpc Step(eraftpb.Message) returns (google.protobuf.Empty)}, without generated code. */
    private static final MethodDescriptor<Message, byte[]> STEP = MethodDescriptor.<Message, byte[]>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(SERVICE + "/Step")
            .setRequestMarshaller(new Marshaller<>(CODEC::encode, CODEC::decode))
            .setResponseMarshaller(new Marshaller<>(bytes -> bytes, bytes -> bytes))
            .build();

    private final Map<Long, Peer> peers = new HashMap<>();
    private final Listener listener;
    private final Server server;

    /** Starts to listen. Node 1 has the first port, node 2 the second, and so on. */
    Transport(final int nodeId, final List<Integer> ports, final Listener listener) throws IOException {
        this.listener = listener;
        server = NettyServerBuilder.forAddress(address(ports.get(nodeId - 1)))
                .addService(ServerServiceDefinition.builder(SERVICE)
                        .addMethod(STEP, ServerCalls.asyncUnaryCall(this::receive))
                        .build())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .directExecutor()
                .build()
                .start();
        for (int id = 1; id <= ports.size(); id++) {
            if (id != nodeId) {
                peers.put((long) id, new Peer(ports.get(id - 1)));
            }
        }
        peers.values().forEach(peer -> peer.sender.start());
    }

    /** Queues a message without blocking. Returns false if the peer is unknown, or if its queue is full. */
    boolean trySend(final Message message) {
        final Peer peer = peers.get(message.toId());
        return peer != null && peer.queue.offer(message);
    }

    @Override
    public void close() {
        server.shutdownNow();
        peers.values().forEach(peer -> peer.sender.interrupt());
    }

    private void receive(final Message message, final StreamObserver<byte[]> response) {
        if (listener.offer(message)) {
            response.onNext(new byte[0]);
            response.onCompleted();
        } else {
            response.onError(Status.RESOURCE_EXHAUSTED.asException());
        }
    }

    private static InetSocketAddress address(final int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private final class Peer {
        private final BlockingQueue<Message> queue = new ArrayBlockingQueue<>(MAX_QUEUED_MESSAGES);
        private final ManagedChannel channel;
        private final Thread sender;

        Peer(final int port) {
            channel =
                    NettyChannelBuilder.forAddress(address(port)).usePlaintext().build();
            sender = new Thread(this::sendAll, "sender-" + port);
        }

        private void sendAll() {
            try {
                while (true) {
                    final Message message = queue.take();
                    listener.onSent(message, call(message));
                }
            } catch (final InterruptedException closed) {
                channel.shutdownNow();
            }
        }

        private boolean call(final Message message) {
            try {
                final CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                ClientCalls.blockingUnaryCall(channel, STEP, options, message);
                return true;
            } catch (final StatusRuntimeException e) {
                // Raft paces the retries. With its own backoff, gRPC would ignore a restarted peer for up to 2 minutes.
                channel.resetConnectBackoff();
                return false;
            }
        }
    }

    private record Marshaller<T>(Function<T, byte[]> encoder, Function<byte[], T> decoder)
            implements MethodDescriptor.Marshaller<T> {
        @Override
        public InputStream stream(final T value) {
            return new ByteArrayInputStream(encoder.apply(value));
        }

        @Override
        public T parse(final InputStream stream) {
            try {
                return decoder.apply(stream.readAllBytes());
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
