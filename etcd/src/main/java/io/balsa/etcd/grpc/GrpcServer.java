package io.balsa.etcd.grpc;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Serves gRPC on connections.
 *
 * <p>The memory for messages is limited. While that memory is used up, long requests are rejected, and an answer is sent only if its client
 * can receive it at once. When half of the memory is used, {@link #sweep} ends the stalled calls that hold memory. A call is stalled if its
 * client makes no progress.
 *
 * <p>Threading: any thread.
 */
public final class GrpcServer {
    /** Netty user event that tells a connection to close. */
    static final Object STOP = new Object();

    private static final int STOP_TIMEOUT_S = 1;

    final int maxMessageBytes;
    final MessageRoom requests;
    final MessageRoom answers;

    /**
     * Answers to unary calls have their own memory limit, because they cannot wait for memory. With a shared limit, they could leave no
     * memory for the streams.
     */
    final MessageRoom unaryAnswers;

    final Function<GrpcStream, GrpcStream.Listener> calls;
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * Creates a server without connections.
     *
     * @param maxMessageBytes maximum length of a request
     * @param roomBytes memory limit in bytes for each of three uses: requests, unread answers of streams, and unread answers of unary calls
     * @param calls starts a call, on the thread of its connection. To reject the call, it throws an exception with a status
     */
    public GrpcServer(
            final int maxMessageBytes, final long roomBytes, final Function<GrpcStream, GrpcStream.Listener> calls) {
        this.maxMessageBytes = maxMessageBytes;
        requests = new MessageRoom(roomBytes);
        answers = new MessageRoom(roomBytes);
        unaryAnswers = new MessageRoom(roomBytes);
        this.calls = calls;
    }

    /** Serves a connection whose client has sent the preface of HTTP/2. The next bytes must be its first frame. */
    public void serve(final Channel channel) {
        channels.add(channel);
        channel.pipeline().addLast(new GrpcConnection(this, channel));
    }

    /**
     * If memory is scarce, ends the calls that hold memory and have made no progress for five sweeps. Call this method about once a second.
     */
    public void sweep() {
        // Streams may still wait because the memory for answers was full earlier. A sweep wakes them.
        if (answers.takeWasFull() || answers.isScarce() || unaryAnswers.isScarce() || requests.isScarce()) {
            for (final Channel channel : channels) {
                final GrpcConnection connection = channel.pipeline().get(GrpcConnection.class);
                if (connection != null) {
                    connection.requestSweep();
                }
            }
        }
    }

    /**
     * Closes all connections. The server first tells each client which of its calls have arrived. The client can then repeat its other
     * calls on another node.
     */
    public void stop() {
        channels.forEach(channel -> channel.pipeline().fireUserEventTriggered(STOP));
        channels.newCloseFuture().awaitUninterruptibly(STOP_TIMEOUT_S, TimeUnit.SECONDS);
    }
}
