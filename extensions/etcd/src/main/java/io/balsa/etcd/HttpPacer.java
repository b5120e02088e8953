package io.balsa.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops reading from a connection of HTTP/1.1 while it must wait. TCP then makes the client wait, too.
 *
 * <p>One read can hold thousands of short requests. So the decoder gets the bytes in slices, and the rest waits here.
 *
 * <p>Threading: the event loop of the connection.
 */
final class HttpPacer extends ChannelDuplexHandler {
    /** Holds fewer requests than Netty's decoder accepts without answers. */
    private static final int SLICE_BYTES = 1 << 10;

    private final BooleanSupplier mustWait;
    private final LongSupplier missingBodyBytes;
    private final Queue<ByteBuf> unread = new ArrayDeque<>(1);
    private @Nullable ChannelHandlerContext context;
    private boolean isFeeding;

    /** @param missingBodyBytes returns how many of the next bytes belong to a body, or 0 if that is unknown */
    HttpPacer(final BooleanSupplier mustWait, final LongSupplier missingBodyBytes) {
        this.mustWait = mustWait;
        this.missingBodyBytes = missingBodyBytes;
    }

    @Override
    public void channelRead(final ChannelHandlerContext newContext, final Object message) {
        context = newContext;
        unread.add((ByteBuf) message);
        update();
    }

    /** Must be called when the connection may no longer have to wait. */
    void update() {
        final ChannelHandlerContext next = context;
        if (next == null || isFeeding) {
            return;
        }
        isFeeding = true;
        try {
            while (!unread.isEmpty() && !mustWait.getAsBoolean()) {
                final ByteBuf bytes = unread.element();
                final long length = Math.max(SLICE_BYTES, missingBodyBytes.getAsLong());
                next.fireChannelRead(
                        length < bytes.readableBytes() ? bytes.readRetainedSlice((int) length) : unread.remove());
            }
        } finally {
            isFeeding = false;
        }
        next.channel().config().setAutoRead(!mustWait.getAsBoolean());
    }

    /** Later handlers ask for the rest of an unfinished request, even while the connection must wait. */
    @Override
    public void read(final ChannelHandlerContext reader) {
        if (!mustWait.getAsBoolean()) {
            reader.read();
        }
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext removed) {
        unread.forEach(ByteBuf::release);
        unread.clear();
    }
}
