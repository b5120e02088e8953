package io.balsa.etcd;

import io.balsa.etcd.protobuf.InvalidMessageException;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.etcd.protobuf.JsonWriter;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves HTTP/1.1: the methods of the API as JSON, and pages such as {@code /health}.
 *
 * <p>Threading: the event loop of the connection; answers come from any thread.
 */
final class HttpCalls extends SimpleChannelInboundHandler<FullHttpRequest> {
    /** Maximum number of requests that wait for the answer of an earlier request. */
    private static final int MAX_WAITING = 16;

    private final Map<String, ApiMethod<?, ?>> methods;
    private final Map<String, Supplier<HttpPage>> pages;
    /** The running call. There is at most one, because answers must have the order of their requests. */
    private @Nullable HttpCall<?, ?> running;
    /** Requests that arrived while an earlier call was still running. */
    private final Deque<FullHttpRequest> waiting = new ArrayDeque<>();

    /** Creates the handler of one connection. */
    HttpCalls(final Map<String, ApiMethod<?, ?>> methods, final Map<String, Supplier<HttpPage>> pages) {
        this.methods = methods;
        this.pages = pages;
    }

    /** Returns the methods by their paths. */
    static Map<String, ApiMethod<?, ?>> byPath(final List<ApiMethod<?, ?>> methods) {
        final Map<String, ApiMethod<?, ?>> paths = new HashMap<>();
        for (final ApiMethod<?, ?> method : methods) {
            method.paths().forEach(path -> paths.put(path, method));
        }
        return paths;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request) {
        if (running == null) {
            answer(context, request);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(request.retain());
        } else {
            close(context);
        }
    }

    private void answer(final ChannelHandlerContext context, final FullHttpRequest request) {
        final String path = new QueryStringDecoder(request.uri()).path();
        final boolean keepsAlive = HttpUtil.isKeepAlive(request);
        final Supplier<HttpPage> page = pages.get(path);
        final ApiMethod<?, ?> method = methods.get(path);
        if (!request.decoderResult().isSuccess()) {
            write(context, false, HttpPage.text(HttpResponseStatus.BAD_REQUEST, "400 Bad Request"));
        } else if (page != null) {
            final boolean isRead =
                    request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
            write(
                    context,
                    keepsAlive,
                    isRead ? page.get() : HttpPage.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Method Not Allowed"));
        } else if (method == null) {
            write(context, keepsAlive, HttpPage.text(HttpResponseStatus.NOT_FOUND, "404 page not found"));
        } else if (!request.method().equals(HttpMethod.POST)) {
            write(context, keepsAlive, HttpPage.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Method Not Allowed"));
        } else {
            call(context, request, keepsAlive, method);
        }
    }

    private <Q extends Record, A extends Record> void call(
            final ChannelHandlerContext context,
            final FullHttpRequest request,
            final boolean keepsAlive,
            final ApiMethod<Q, A> method) {
        final Q message;
        try {
            message = JsonReader.read(method.requestType(), ByteBufUtil.getBytes(request.content()));
        } catch (final InvalidMessageException e) {
            write(context, keepsAlive, HttpPage.error(Status.INVALID_ARGUMENT.withDescription(e.getMessage())));
            return;
        }
        final HttpCall<Q, A> call;
        try {
            call = new HttpCall<>(context, method, keepsAlive, request.headers().get(HttpHeaderNames.AUTHORIZATION));
        } catch (final StatusRuntimeException e) {
            write(context, keepsAlive, HttpPage.error(e.getStatus()));
            return;
        }
        running = call;
        call.start(message);
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        waiting.forEach(FullHttpRequest::release);
        waiting.clear();
        final HttpCall<?, ?> call = running;
        if (call != null) {
            running = null;
            call.cancel();
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        final HttpCall<?, ?> call = running;
        if (call != null && context.channel().isWritable()) {
            call.ready();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        close(context);
    }

    /** Closes the connection after all pending writes are sent. */
    private static void close(final ChannelHandlerContext context) {
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Starts the next waiting request, after the running call has ended. */
    private void answerNext(final ChannelHandlerContext context) {
        running = null;
        while (running == null && !waiting.isEmpty()) {
            final FullHttpRequest next = waiting.remove();
            try {
                answer(context, next);
            } finally {
                next.release();
            }
        }
    }

    private static void write(final ChannelHandlerContext context, final boolean keepsAlive, final HttpPage page) {
        final FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, page.status(), Unpooled.wrappedBuffer(page.content()));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, page.contentType());
        HttpUtil.setContentLength(response, page.content().length);
        HttpUtil.setKeepAlive(response, keepsAlive);
        context.writeAndFlush(response)
                .addListener(keepsAlive ? ChannelFutureListener.CLOSE_ON_FAILURE : ChannelFutureListener.CLOSE);
    }

    /** Connects a request with the handler of its method. A method with many answers sends one answer per line. */
    private final class HttpCall<Q extends Record, A extends Record> implements ApiCall<A> {
        private final ChannelHandlerContext context;
        private final ApiMethod<Q, A> method;
        private final boolean isStream;
        private final boolean keepsAlive;
        private final @Nullable String token;
        private final ApiCall.Listener<Q> listener;
        private byte @Nullable [] answer;
        private boolean hasHeader;
        private boolean hasEnded;

        HttpCall(
                final ChannelHandlerContext context,
                final ApiMethod<Q, A> method,
                final boolean keepsAlive,
                final @Nullable String token) {
            this.context = context;
            this.method = method;
            isStream = method.kind() != MethodDescriptor.MethodType.UNARY;
            this.keepsAlive = keepsAlive;
            this.token = token;
            listener = method.handler().apply(this);
        }

        void start(final Q request) {
            try {
                listener.onRequest(request);
                listener.onLastRequest();
            } catch (final StatusRuntimeException e) {
                end(e.getStatus());
                cancel();
            }
        }

        void cancel() {
            listener.onCancel();
        }

        void ready() {
            listener.onReady();
        }

        @Override
        public @Nullable String token() {
            return token;
        }

        @Override
        public boolean needsLeader() {
            return false;
        }

        @Override
        public void send(final A message) {
            if (hasEnded) {
                return;
            }
            final byte[] json = JsonWriter.write(method.answerType(), message);
            if (isStream) {
                sendLine("{\"result\":", json);
            } else {
                answer = json;
            }
        }

        private void sendLine(final String start, final byte[] json) {
            if (!hasHeader) {
                hasHeader = true;
                final HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
                response.headers()
                        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                        .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
                context.write(response).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            }
            final ByteBuf line = Unpooled.wrappedBuffer(HttpPage.utf8(start), json, HttpPage.utf8("}\n"));
            context.writeAndFlush(new DefaultHttpContent(line)).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }

        @Override
        public void end(final Status status) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
            final byte[] json = answer;
            if (isStream && (hasHeader || status.isOk())) {
                endStream(status);
            } else {
                write(
                        context,
                        keepsAlive,
                        status.isOk() && json != null
                                ? new HttpPage(HttpResponseStatus.OK, HttpPage.JSON, json)
                                : HttpPage.error(status));
            }
            context.executor().execute(() -> answerNext(context));
        }

        private void endStream(final Status status) {
            if (!status.isOk()) {
                sendLine("{\"error\":", HttpPage.error(status).content());
            }
            context.writeAndFlush(new DefaultLastHttpContent())
                    .addListener(keepsAlive ? ChannelFutureListener.CLOSE_ON_FAILURE : ChannelFutureListener.CLOSE);
        }

        @Override
        public boolean isCancelled() {
            return !context.channel().isActive();
        }

        @Override
        public boolean isReady(final long bytes) {
            return context.channel().isWritable();
        }
    }
}
