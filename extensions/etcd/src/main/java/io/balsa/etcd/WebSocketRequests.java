package io.balsa.etcd;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import java.util.function.Consumer;

/**
 * Receives the requests of a stream over a WebSocket, one in each message.
 *
 * <p>Threading: the event loop of the connection.
 */
final class WebSocketRequests extends SimpleChannelInboundHandler<WebSocketFrame> {
    /** Enough for a watch between two of the longest keys. Like other requests of this length, a message needs no counted memory. */
    private static final int MAX_MESSAGE_BYTES = 16 << 10;

    private final Consumer<byte[]> requests;

    private WebSocketRequests(final Consumer<byte[]> requests) {
        this.requests = requests;
    }

    static boolean isAskedFor(final FullHttpRequest request) {
        return request.method().equals(HttpMethod.GET)
                && request.headers().contains(HttpHeaderNames.UPGRADE, "websocket", true);
    }

    /** Returns whether a web page of another site has sent the request. Browsers let any page open a WebSocket. */
    static boolean isForeign(final FullHttpRequest request) {
        final String origin = request.headers().get(HttpHeaderNames.ORIGIN);
        return origin != null && !origin.endsWith("://" + request.headers().get(HttpHeaderNames.HOST));
    }

    /** Answers the handshake, and prepares the pipeline. Returns false if the handshake is invalid. */
    static boolean tryAccept(final Channel channel, final FullHttpRequest request, final Consumer<byte[]> requests) {
        try {
            new WebSocketServerHandshaker13(request.uri(), null, false, MAX_MESSAGE_BYTES)
                    .handshake(channel, request)
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        } catch (final WebSocketHandshakeException e) {
            return false;
        }
        channel.pipeline().remove(HttpFolds.class);
        channel.pipeline().addLast(new WebSocketFrameAggregator(MAX_MESSAGE_BYTES), new WebSocketRequests(requests));
        return true;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final WebSocketFrame frame) {
        if (frame instanceof CloseWebSocketFrame) {
            context.writeAndFlush(frame.retain()).addListener(ChannelFutureListener.CLOSE);
        } else if (frame instanceof PingWebSocketFrame) {
            // Pongs must not pile up for a client that does not read.
            if (context.channel().isWritable()) {
                context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()))
                        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            }
        } else if (!(frame instanceof PongWebSocketFrame)) {
            requests.accept(ByteBufUtil.getBytes(frame.content()));
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        HttpCalls.abort(context.channel(), cause);
    }
}
