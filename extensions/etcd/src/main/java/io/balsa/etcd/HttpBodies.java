package io.balsa.etcd;

import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.RequestTurns;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Counts the body of a request while it arrives. A long body waits for one of the {@link RequestTurns}.
 *
 * <p>Threading: the event loop of the connection.
 */
final class HttpBodies extends ChannelInboundHandlerAdapter {
    /** A body up to this length needs no turn, like a request of gRPC that fits into one frame. */
    private static final int SHORT_BYTES = 16 << 10;

    private final Channel channel;
    private final MessageMemory memory;
    private final Runnable onGranted;
    private final int maxBodyBytes;
    private long countedBytes;
    private long missingBytes;
    private int stillSweeps;
    private RequestTurns.@Nullable Turn turn;

    /**
     * @param maxBodyBytes the next handler keeps no more than this of a body
     * @param onGranted called when a body has got its turn
     */
    HttpBodies(final Channel channel, final MessageMemory memory, final int maxBodyBytes, final Runnable onGranted) {
        this.channel = channel;
        this.memory = memory;
        this.onGranted = onGranted;
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        if (message instanceof HttpRequest request && request.decoderResult().isSuccess()) {
            missingBytes = HttpUtil.getContentLength(request, 0L);
            if (missingBytes > SHORT_BYTES && missingBytes <= maxBodyBytes) {
                askForTurn(missingBytes);
            }
        }
        if (!(message instanceof HttpContent part)) {
            context.fireChannelRead(message);
            return;
        }
        stillSweeps = 0;
        final boolean isLast = part instanceof LastHttpContent;
        final long bytes = Math.min(maxBodyBytes, countedBytes + part.content().readableBytes());
        if (bytes > SHORT_BYTES && turn == null) {
            askForTurn(maxBodyBytes);
        }
        missingBytes = isLast ? 0 : missingBytes - part.content().readableBytes();
        count(isLast ? 0 : bytes);
        context.fireChannelRead(part);
        if (isLast) {
            endTurn();
        }
    }

    /** Returns how many bytes of the current body have not arrived yet; 0 or less if that is unknown. */
    long missingBytes() {
        return missingBytes;
    }

    boolean awaitsTurn() {
        return turn != null && !turn.isGranted();
    }

    /** Returns the turn of the request that has just become complete, if it has one. The caller must close it. */
    RequestTurns.@Nullable Turn takeTurn() {
        final RequestTurns.Turn taken = turn;
        turn = null;
        return taken;
    }

    private void askForTurn(final long bytes) {
        turn = memory.turns().ask(channel, bytes, () -> HttpCalls.execute(channel, onGranted));
    }

    private void endTurn() {
        CloseHelper.close(takeTurn());
    }

    /** Counts a sweep, and returns whether the client has stalled within a body while memory is scarce. */
    boolean sweep(final boolean isReading) {
        stillSweeps =
                (countedBytes > 0 || turn != null) && isReading && memory.isScarceForRequests() ? stillSweeps + 1 : 0;
        return stillSweeps > MessageMemory.MOST_STILL_SWEEPS;
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context) {
        count(0);
        endTurn();
    }

    private void count(final long bytes) {
        memory.requests().add(bytes - countedBytes);
        countedBytes = bytes;
    }
}
