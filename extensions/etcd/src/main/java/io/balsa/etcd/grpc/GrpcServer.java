package io.balsa.etcd.grpc;

import io.balsa.etcd.memory.MessageMemory;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;

/**
 * Serves gRPC on connections.
 *
 * <p>The memory for messages is limited. While that memory is used up, long requests wait, and an answer is sent only if its client
 * can receive it at once. When half of the memory is used, {@link #sweep} ends the stalled calls that hold memory. A call is stalled if its
 * client makes no progress.
 *
 * <p>Threading: any thread.
 */
public final class GrpcServer {
    /** A stopping connection waits this long for its running calls. */
    public static final long STOP_TIMEOUT_MS = 5000;

    /** A stopping connection waits only this long for streams, and for calls that may wait without limit. */
    public static final long LONG_WAIT_GRACE_MS = 500;

    final int maxMessageBytes;
    final MessageMemory memory;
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
        this(maxMessageBytes, new MessageMemory(roomBytes), calls);
    }

    /** Creates a server that shares its memory limits with another protocol. */
    public GrpcServer(
            final int maxMessageBytes,
            final MessageMemory memory,
            final Function<GrpcStream, GrpcStream.Listener> calls) {
        this.maxMessageBytes = maxMessageBytes;
        this.memory = memory;
        this.calls = calls;
    }

    /** Serves a connection whose client has sent the preface of HTTP/2. The next bytes must be its first frame. */
    public void serve(final Channel channel) {
        serve(channel, System::nanoTime);
    }

    /** Like {@link #serve(Channel)}, for a channel whose event loop has another clock. */
    public void serve(final Channel channel, final NanoClock clock) {
        channels.add(channel);
        channel.pipeline().addLast(new GrpcConnection(this, channel, clock));
    }

    int connectionCount() {
        return channels.size();
    }

    /**
     * If memory is scarce, ends the calls that hold memory and have made no progress for five sweeps.
     * Call this method whenever {@link MessageMemory#startSweep} asks for it.
     */
    public void sweep() {
        for (final Channel channel : channels) {
            final GrpcConnection connection = channel.pipeline().get(GrpcConnection.class);
            if (connection != null) {
                connection.requestSweep();
            }
        }
    }

    /**
     * Lets a connection finish its accepted calls, and then close. The client learns which calls were accepted, so it can repeat the others
     * on another node. Call this method on the thread of the connection.
     *
     * @return false if the connection does not use gRPC
     */
    public static boolean tryStop(final Channel channel) {
        final GrpcConnection connection = channel.pipeline().get(GrpcConnection.class);
        if (connection != null) {
            connection.stop(Http2Error.NO_ERROR);
        }
        return connection != null;
    }
}
