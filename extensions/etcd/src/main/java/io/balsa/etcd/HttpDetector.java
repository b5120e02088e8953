package io.balsa.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets gRPC and HTTP/1.1 share one port, as etcd's clients expect. Clients of gRPC speak HTTP/2, whose first bytes are fixed.
 *
 * <p>Threading: the event loop of the connection.
 */
final class HttpDetector extends ByteToMessageDecoder {
    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();

    /** A new connection is closed if its first bytes do not arrive within this time. */
    private static final int TIMEOUT_S = 120;

    private final Consumer<Channel> grpc;
    private final Consumer<Channel> http;
    private @Nullable Future<?> timeout;

    /**
     * @param grpc prepares the pipeline of a connection that has sent the preface of HTTP/2
     * @param http prepares the pipeline of any other connection
     */
    HttpDetector(final Consumer<Channel> grpc, final Consumer<Channel> http) {
        this.grpc = grpc;
        this.http = http;
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext context) {
        timeout = context.executor().schedule(() -> close(context), TIMEOUT_S, TimeUnit.SECONDS);
    }

    @Override
    protected void handlerRemoved0(final ChannelHandlerContext context) {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        final int length = Math.min(in.readableBytes(), PREFACE.readableBytes());
        if (!ByteBufUtil.equals(in, in.readerIndex(), PREFACE, 0, length)) {
            http.accept(context.channel());
            context.pipeline().remove(this);
        } else if (length == PREFACE.readableBytes()) {
            in.skipBytes(length);
            grpc.accept(context.channel());
            context.pipeline().remove(this);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        HttpCalls.abort(context.channel(), cause);
    }

    private static void close(final ChannelHandlerContext context) {
        final Future<?> unused = context.close();
    }
}
