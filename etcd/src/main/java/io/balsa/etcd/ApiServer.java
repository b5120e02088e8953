package io.balsa.etcd;

import io.balsa.etcd.grpc.GrpcServer;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

    private static final int CLOSE_TIMEOUT_S = 5;

    private final EventLoopGroup workers;
    private final GrpcServer grpc;
    private final Channel listener;
    private final int port;
    /** The open connections. After this channel group is closed, it closes each new connection at once. */
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /**
     * Opens the port.
     *
     * @param address address to listen on; port 0 selects any free port
     * @param pages additional pages by their paths, for HTTP/1.1
     * @throws IOException if the port cannot be opened
     */
    ApiServer(
            final InetSocketAddress address,
            final int threads,
            final EtcdSettings settings,
            final List<ApiMethod<?, ?>> methods,
            final Map<String, Supplier<HttpPage>> pages)
            throws IOException {
        workers = new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory("balsa-etcd", true), NioIoHandler.newFactory());
        final int maxMessageBytes = settings.maxRequestBytes() + OVERHEAD_BYTES;
        final long roomBytes =
                Math.max(2L * maxMessageBytes, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
        grpc = new GrpcServer(maxMessageBytes, roomBytes, new GrpcCalls(methods)::start);
        final Map<String, ApiMethod<?, ?>> methodsByPath = HttpCalls.byPath(methods);
        final Supplier<HttpDetector> detectors = () -> new HttpDetector(grpc::serve, channel -> channel.pipeline()
                .addLast(
                        new HttpServerCodec(),
                        new HttpObjectAggregator(maxMessageBytes),
                        new HttpCalls(methodsByPath, pages)));
        final ChannelFuture bound = new ServerBootstrap()
                .group(workers)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new Connections(settings.tls(), detectors, connections))
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            stopWorkers();
            throw new IOException(bound.cause().toString(), bound.cause());
        }
        listener = bound.channel();
        port = ((InetSocketAddress) listener.localAddress()).getPort();
        final Future<?> unused = workers.scheduleWithFixedDelay(grpc::sweep, 1, 1, TimeUnit.SECONDS);
    }

    /** Returns the port on which the server listens. */
    int port() {
        return port;
    }

    /** Closes the port and all connections. */
    @Override
    public void close() {
        if (workers.isShuttingDown()) {
            return;
        }
        // Close the channels first. A Netty thread that is busy when it is told to stop may end without closing its
        // channels.
        listener.close().awaitUninterruptibly(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        grpc.stop();
        connections.close().awaitUninterruptibly(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        stopWorkers();
    }

    private void stopWorkers() {
        workers.shutdownGracefully(0, CLOSE_TIMEOUT_S, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** Prepares each new connection. */
    private static final class Connections extends ChannelInitializer<Channel> {
        private final @Nullable ServerTls tls;
        private final Supplier<HttpDetector> detectors;
        private final ChannelGroup all;

        Connections(final @Nullable ServerTls tls, final Supplier<HttpDetector> detectors, final ChannelGroup all) {
            this.all = all;
            this.tls = tls;
            this.detectors = detectors;
        }

        @Override
        protected void initChannel(final Channel channel) {
            all.add(channel);
            if (tls != null) {
                channel.pipeline().addLast(tls.context().newHandler(channel.alloc()));
            }
            channel.pipeline().addLast(detectors.get());
        }
    }
}
