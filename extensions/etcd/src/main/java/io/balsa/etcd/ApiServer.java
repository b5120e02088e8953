package io.balsa.etcd;

import io.balsa.etcd.grpc.GrpcServer;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.monitoring.Logs;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The port of the gateway. It serves gRPC over HTTP/2, and JSON over HTTP/1.1.
 *
 * <p>Threading: the threads of the server call the methods of the API, which must not block.
 */
final class ApiServer implements AutoCloseable {
    /**
     * A gRPC message or an HTTP body may exceed the limit for requests by this many bytes, as in etcd. The request is later converted to a
     * command, and the node checks the length of that command.
     */
    private static final int OVERHEAD_BYTES = 512 * 1024;

    /**
     * The heap size is divided by this number to compute a memory limit. Requests, answers of streams, and unary answers each have such a
     * limit. The limits are low because the gateway copies a request twice on its way to the store.
     */
    private static final int HEAP_PARTS = 6;

    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final int CLOSE_TIMEOUT_S = 5;

    private final EventLoopGroup workers;
    private final MessageMemory memory;
    private final GrpcServer grpc;
    private final ChannelGroup listeners = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Connections clients;
    private final Supplier<HttpDetector> pageDetectors;
    private final int port;
    /** The open connections. After this channel group is closed, it closes each new connection at once. */
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /**
     * Opens the port.
     *
     * @param address address to listen on; port 0 selects any free port
     * @param securing adds TLS to a new connection
     * @param pages additional pages by their paths, for HTTP/1.1
     * @throws IOException if the port cannot be opened
     */
    @SuppressWarnings("deprecation") // Netty 4.1 lacks the successor of NioEventLoopGroup.
    ApiServer(
            final InetSocketAddress address,
            final int threads,
            final EtcdSettings settings,
            final Consumer<Channel> securing,
            final List<ApiMethod<?, ?>> methods,
            final Map<String, HttpPage.Source> pages)
            throws IOException {
        workers = new NioEventLoopGroup(threads, new DefaultThreadFactory("balsa-etcd", true));
        final int maxMessageBytes = settings.maxRequestBytes() + OVERHEAD_BYTES;
        final long roomBytes =
                Math.max(2L * maxMessageBytes, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
        memory = new MessageMemory(roomBytes);
        grpc = new GrpcServer(maxMessageBytes, memory, new GrpcCalls(methods)::start);
        final Map<String, ApiMethod<?, ?>> methodsByPath = HttpCalls.byPath(methods);
        final Supplier<HttpDetector> detectors = () -> new HttpDetector(
                grpc::serve, channel -> HttpCalls.serve(channel, maxMessageBytes, memory, methodsByPath, pages));
        clients = new Connections(securing, detectors, connections);
        pageDetectors = () ->
                new HttpDetector(ApiServer::stop, channel -> HttpCalls.serve(channel, 0, memory, Map.of(), pages));
        port = bind(address, clients);
        final Future<?> unused = workers.scheduleWithFixedDelay(logging(this::sweep), 1, 1, TimeUnit.SECONDS);
    }

    /** Opens the port on another address, too. A failure closes the server. */
    void listen(final InetAddress address) throws IOException {
        bind(new InetSocketAddress(address, port), clients);
    }

    /** Opens a port that serves only the pages. A failure closes the server. */
    void listenForPages(final InetSocketAddress address, final Consumer<Channel> securing) throws IOException {
        bind(address, new Connections(securing, pageDetectors, connections));
    }

    private int bind(final InetSocketAddress address, final Connections handler) throws IOException {
        final ChannelFuture bound = new ServerBootstrap()
                .group(workers)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(handler)
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close(0);
            throw new IOException("address=" + address + ", cause=" + bound.cause(), bound.cause());
        }
        listeners.add(bound.channel());
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    /** Closes each open connection when its accepted calls have finished. */
    void disconnect() {
        connections.forEach(channel -> HttpCalls.execute(channel, () -> stop(channel)));
    }

    /** Makes a periodic task log its failures. A timer would discard the exception, and never run the task again. */
    static Runnable logging(final Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (final RuntimeException | Error e) {
                LOGGER.log(System.Logger.Level.WARNING, "a periodic task of the gateway fails, and will run again", e);
            }
        };
    }

    private void sweep() {
        if (!memory.startSweep()) {
            return;
        }
        grpc.sweep();
        for (final Channel channel : connections) {
            final HttpCalls http = channel.pipeline().get(HttpCalls.class);
            if (http != null) {
                http.requestSweep();
            }
        }
    }

    /** Returns the port on which the server listens. */
    int port() {
        return port;
    }

    /** Closes the port, lets the accepted calls finish, and closes all connections. */
    @Override
    public void close() {
        close(GrpcServer.STOP_TIMEOUT_MS);
    }

    /** @param timeoutMs how long to wait for accepted calls */
    void close(final long timeoutMs) {
        if (workers.isShuttingDown()) {
            return;
        }
        // Close the channels first. A Netty thread that is busy when it is told to stop may end without closing its
        // channels.
        listeners.close().awaitUninterruptibly(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        disconnect();
        connections.newCloseFuture().awaitUninterruptibly(timeoutMs);
        connections.close().awaitUninterruptibly(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        stopWorkers();
    }

    private static void stop(final Channel channel) {
        final HttpCalls http = channel.pipeline().get(HttpCalls.class);
        if (http != null) {
            http.stop();
        } else if (!GrpcServer.tryStop(channel)) {
            final var unused = channel.close();
        }
    }

    private void stopWorkers() {
        workers.shutdownGracefully(0, CLOSE_TIMEOUT_S, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** Prepares each new connection. */
    private static final class Connections extends ChannelInitializer<Channel> {
        private final Consumer<Channel> securing;
        private final Supplier<HttpDetector> detectors;
        private final ChannelGroup all;

        Connections(final Consumer<Channel> securing, final Supplier<HttpDetector> detectors, final ChannelGroup all) {
            this.all = all;
            this.securing = securing;
            this.detectors = detectors;
        }

        @Override
        protected void initChannel(final Channel channel) {
            all.add(channel);
            if (!channel.parent().isOpen()) {
                // The server is stopping, and may have missed this connection.
                final var unused = channel.close();
                return;
            }
            securing.accept(channel);
            channel.pipeline().addLast(detectors.get());
        }
    }
}
