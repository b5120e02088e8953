package io.balsa.etcd;

import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.MessageRoom;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;

/**
 * Counts the body of a request while it arrives. If there is no memory, the rest is discarded, and the request is marked as failed.
 *
 * <p>Threading: the event loop of the connection.
 */
final class HttpBodies extends ChannelInboundHandlerAdapter {
    /** A body up to this length is never rejected, like a request of gRPC that fits into one frame. */
    private static final int SHORT_BYTES = 16 << 10;

    private final MessageRoom room;
    private final int maxBodyBytes;
    private long countedBytes;
    private boolean isRejected;
    private int stillSweeps;

    /** @param maxBodyBytes the next handler keeps no more than this of a body */
    HttpBodies(final MessageRoom room, final int maxBodyBytes) {
        this.room = room;
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        if (!(message instanceof HttpContent part)) {
            context.fireChannelRead(message);
            return;
        }
        stillSweeps = 0;
        final boolean isLast = part instanceof LastHttpContent;
        final long bytes = Math.min(maxBodyBytes, countedBytes + part.content().readableBytes());
        isRejected |= bytes > SHORT_BYTES && room.isFull();
        if (!isRejected) {
            count(isLast ? 0 : bytes);
            context.fireChannelRead(part);
            return;
        }
        final DecoderResult result = part.decoderResult();
        part.release();
        if (isLast) {
            count(0);
            isRejected = false;
            final LastHttpContent failed = new DefaultLastHttpContent();
            failed.setDecoderResult(result.isSuccess() ? DecoderResult.failure(MessageMemory.refusal()) : result);
            context.fireChannelRead(failed);
        }
    }

    /** Counts a sweep, and returns whether the client has stalled within a body while memory is scarce. */
    boolean sweep() {
        stillSweeps = countedBytes > 0 && room.isScarce() ? stillSweeps + 1 : 0;
        return stillSweeps > MessageMemory.MOST_STILL_SWEEPS;
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context) {
        count(0);
    }

    private void count(final long bytes) {
        room.add(bytes - countedBytes);
        countedBytes = bytes;
    }
}
