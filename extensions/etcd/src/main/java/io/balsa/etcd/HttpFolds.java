package io.balsa.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpServerCodec;

/**
 * Limits the folded lines in the header and the trailer of a request. Such a line begins with a blank, and continues the field before it.
 * Netty's decoder copies the whole field for each one, so a request of 12 KB could allocate 30 MB. RFC 9112, section 5.2, allows a server
 * to reject them.
 *
 * <p>This handler does not parse requests. The decoder passes on every byte of a body at once, so lines that cause no output are fields.
 *
 * <p>Threading: the event loop of the connection.
 */
final class HttpFolds extends ChannelInboundHandlerAdapter {
    /** A header or trailer may have this many folded lines. */
    static final int MAX_LINES = 32;

    /** The name of a field cannot contain this byte. So the decoder fails the request, and the client gets status 400. */
    private static final byte INVALID = 0x7f;

    /** Folded lines since the last output of the decoder. */
    private int lines;

    private boolean isLineStart;

    private HttpFolds() {}

    /** Adds the codec of HTTP/1.1 with this limit. */
    static void addCodec(final ChannelPipeline pipeline) {
        final HttpFolds folds = new HttpFolds();
        pipeline.addLast(folds, new HttpServerCodec(), new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(final ChannelHandlerContext context, final Object decoded) {
                folds.lines = 0;
                context.fireChannelRead(decoded);
            }
        });
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        final ByteBuf bytes = (ByteBuf) message;
        for (int at = bytes.readerIndex(); at < bytes.writerIndex(); at++) {
            final byte next = bytes.getByte(at);
            if (isLineStart && (next == ' ' || next == '\t')) {
                onFoldedLine(context, bytes, at);
            }
            isLineStart = next == '\n';
        }
        context.fireChannelRead(bytes);
    }

    private void onFoldedLine(final ChannelHandlerContext context, final ByteBuf bytes, final int at) {
        if (lines == MAX_LINES) {
            context.fireChannelRead(bytes.readRetainedSlice(at - bytes.readerIndex()));
        }
        if (lines == MAX_LINES) {
            bytes.setByte(at, INVALID);
        } else {
            lines++;
        }
    }
}
