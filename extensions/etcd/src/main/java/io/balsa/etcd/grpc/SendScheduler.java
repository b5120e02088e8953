package io.balsa.etcd.grpc;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Lets the streams of a connection send their answers in turn, one frame at a time, within the flow-control windows (RFC 9113, section
 * 5.2).
 *
 * <p>Threading: the thread of the connection.
 */
final class SendScheduler implements Runnable {
    private static final int WRITE_BYTES = 48 << 10;

    private final Channel channel;
    private final FrameWriter frames;
    private final Queue<GrpcStream> waiting = new ArrayDeque<>();
    private long windowBytes = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private boolean isScheduled;

    SendScheduler(final Channel channel, final FrameWriter frames) {
        this.channel = channel;
        this.frames = frames;
    }

    /** Adds a stream to the queue if it has something to send and is not in the queue yet. */
    void offer(final GrpcStream stream) {
        if (!stream.hasTurn && stream.sendableBytes() > 0) {
            stream.hasTurn = true;
            waiting.add(stream);
        }
        schedule();
    }

    /**
     * Returns whether the flow-control windows and the socket let a stream send now. If so, the stream waits only for the connection's
     * thread, not for its client.
     */
    boolean canSend(final GrpcStream stream) {
        return stream.sendableBytes() > 0 && windowBytes > 0 && channel.isWritable();
    }

    /** Forgets a stream that has ended. */
    void remove(final GrpcStream stream) {
        if (stream.hasTurn) {
            waiting.remove(stream);
        }
    }

    /** Increases the connection's flow-control window, because the client accepts {@code bytes} more bytes. */
    void widen(final int bytes) throws Http2Exception {
        windowBytes += bytes;
        if (windowBytes > Integer.MAX_VALUE) {
            throw Http2Exception.connectionError(Http2Error.FLOW_CONTROL_ERROR, "the window is too large");
        }
        schedule();
    }

    /**
     * Schedules the sending, so that it runs after the tasks that are already queued on the thread. The frames that these tasks produce are
     * then sent in one write.
     */
    void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            channel.eventLoop().execute(this);
        }
    }

    @Override
    public void run() {
        isScheduled = false;
        try {
            send();
        } catch (final RuntimeException | Error e) {
            GrpcConnection.abort(channel, e);
        }
    }

    private void send() {
        while (windowBytes > 0 && !waiting.isEmpty() && channel.isWritable()) {
            final GrpcStream stream = waiting.remove();
            stream.hasTurn = false;
            final int length =
                    (int) Math.min(Math.min(windowBytes, FrameWriter.MAX_PAYLOAD_BYTES), stream.sendableBytes());
            if (length > 0) {
                windowBytes -= length;
                stream.writeFrame(length);
            }
            if (stream.sendableBytes() > 0 && !stream.hasTurn) {
                stream.hasTurn = true;
                waiting.add(stream);
            }
            if (frames.collectedBytes() >= WRITE_BYTES) {
                // Let the other connections of this thread have their turns.
                schedule();
                break;
            }
        }
        frames.flush();
    }
}
