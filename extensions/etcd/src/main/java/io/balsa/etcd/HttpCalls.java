package io.balsa.etcd;

import io.balsa.access.Caller;
import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.balsa.etcd.grpc.GrpcServer;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.RequestTurns;
import io.balsa.etcd.memory.Spool;
import io.balsa.etcd.protobuf.InvalidMessageException;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.etcd.protobuf.JsonWriter;
import io.balsa.monitoring.Logs;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Serves HTTP/1.1: the methods of the API as JSON, and pages such as {@code /health}.
 *
 * <p>Threading: the event loop of the connection; answers come from any thread.
 */
final class HttpCalls extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());

    /** The connection stops reading while this many requests wait for the answer of an earlier request. */
    private static final int FEW_WAITING = 16;

    /** Maximum number of requests behind an endless call. The connection keeps reading then, in order to notice when its client leaves. */
    private static final int MAX_WAITING = 100;

    /** Maximum number of requests of a stream in one body, and of those in a WebSocket since the client had read all answers. */
    private static final int MAX_MESSAGES = 1024;

    /** Maximum memory of the requests of a WebSocket that wait for the store. */
    private static final int MAX_HELD_BYTES = 256 << 10;

    /** Heap of a decoded header field without its text. */
    private static final int HEADER_BYTES = 128;

    private final Map<String, ApiMethod<?, ?>> methods;
    private final Map<String, HttpPage.Source> pages;
    private final Channel channel;
    private final MessageMemory memory;
    private final HttpPacer pacer;
    private final HttpBodies bodies;
    private final HttpAnswers answers;
    private final AtomicBoolean isSweepRequested = new AtomicBoolean();

    /** Requests that wait until the earlier ones are answered, because answers must have the order of their requests. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private @Nullable HttpCall<?, ?> running;

    /** Memory of the current request, as long as it is counted. */
    private int requestBytes;

    private RequestTurns.@Nullable Turn turn;

    /** Whether the response to the current request is not completely sent yet. */
    private boolean isBusy;

    private boolean keepsAlive = true;

    private record Waiting(FullHttpRequest request, RequestTurns.@Nullable Turn turn) {}

    private HttpCalls(
            final Channel channel,
            final int maxBodyBytes,
            final MessageMemory memory,
            final Map<String, ApiMethod<?, ?>> methods,
            final Map<String, HttpPage.Source> pages) {
        this.channel = channel;
        this.memory = memory;
        this.methods = methods;
        this.pages = pages;
        bodies = new HttpBodies(channel, memory, maxBodyBytes, this::readOn);
        pacer = new HttpPacer(this::mustWait, bodies::missingBytes);
        answers = new HttpAnswers(
                channel, memory, this::onReady, sent -> execute(channel, () -> onSent(sent.isSuccess())));
    }

    /** Prepares the pipeline of a connection. */
    static void serve(
            final Channel channel,
            final int maxBodyBytes,
            final MessageMemory memory,
            final Map<String, ApiMethod<?, ?>> methods,
            final Map<String, HttpPage.Source> pages) {
        final HttpCalls calls = new HttpCalls(channel, maxBodyBytes, memory, methods, pages);
        channel.pipeline().addLast(calls.pacer);
        HttpFolds.addCodec(channel.pipeline());
        channel.pipeline().addLast(calls.bodies, new HttpObjectAggregator(maxBodyBytes), calls);
    }

    /** Returns the methods by their paths. */
    static Map<String, ApiMethod<?, ?>> byPath(final List<ApiMethod<?, ?>> methods) {
        final Map<String, ApiMethod<?, ?>> paths = new HashMap<>();
        for (final ApiMethod<?, ?> method : methods) {
            for (final String path : method.paths()) {
                paths.put(path, method);
                paths.put(path.replaceFirst("^/v3/", "/v3beta/"), method);
            }
        }
        return paths;
    }

    /** Runs a task on the event loop, after all earlier tasks. A failure closes the connection. */
    static void execute(final Channel channel, final Runnable task) {
        try {
            channel.eventLoop().execute(() -> {
                try {
                    task.run();
                } catch (final RuntimeException | Error e) {
                    abort(channel, e);
                }
            });
        } catch (final RejectedExecutionException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "an answer is discarded, because the server has stopped");
        }
    }

    /** Closes a connection after a failure. Logs a warning, unless the client or the network has caused the failure. */
    static void abort(final Channel channel, final Throwable cause) {
        final var unused = channel.close();
        final boolean isUsual = cause instanceof IOException || cause instanceof CodecException;
        LOGGER.log(isUsual ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING, "a connection fails", cause);
    }

    /** Closes the connection after the current response. Waiting requests are not executed. */
    void stop() {
        keepsAlive = false;
        final HttpCall<?, ?> call = running;
        if (!isBusy) {
            close();
        } else if (call != null && call.isLongWaitExpected) {
            final var unused = channel.eventLoop()
                    .schedule(
                            () -> call.interrupt(EtcdError.STOPPED.status()),
                            GrpcServer.LONG_WAIT_GRACE_MS,
                            TimeUnit.MILLISECONDS);
        }
    }

    /** Closes the connection if its client has stalled. Any thread may call this method. Sweeps do not queue up behind a busy thread. */
    void requestSweep() {
        if (isSweepRequested.compareAndSet(false, true)) {
            execute(channel, this::sweep);
        }
    }

    private void sweep() {
        isSweepRequested.set(false);
        final boolean waitsLong = running != null && running.isLongWaitExpected;
        if (waitsLong) {
            releaseRequest();
        }
        if (bodies.sweep(!mustWait())
                || answers.sweep()
                || (waitsLong && !waiting.isEmpty() && memory.isScarceForRequests())) {
            close();
        } else {
            onReady();
        }
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request) {
        if (!keepsAlive || (isEndless() && waiting.size() >= (memory.requests().isFull() ? 1 : MAX_WAITING))) {
            stop();
            return;
        }
        memory.requests().add(bytesOf(request));
        waiting.add(new Waiting(request.retain(), bodies.takeTurn()));
        answerNext();
    }

    private boolean isEndless() {
        return running != null && running.isEndless;
    }

    private boolean mustWait() {
        return bodies.awaitsTurn()
                || (!isEndless() && waiting.size() >= (memory.requests().isScarce() ? 1 : FEW_WAITING));
    }

    private void readOn() {
        pacer.update();
    }

    private static int bytesOf(final FullHttpRequest request) {
        int bytes = request.uri().length() + request.content().readableBytes();
        for (final HttpHeaders headers : List.of(request.headers(), request.trailingHeaders())) {
            for (final Map.Entry<String, String> header : headers) {
                bytes += HEADER_BYTES
                        + header.getKey().length()
                        + header.getValue().length();
            }
        }
        return bytes;
    }

    private void answerNext() {
        if (isBusy || waiting.isEmpty()) {
            return;
        }
        final Waiting next = waiting.remove();
        final FullHttpRequest request = next.request;
        turn = next.turn;
        isBusy = true;
        requestBytes = bytesOf(request);
        keepsAlive = HttpUtil.isKeepAlive(request);
        try {
            answer(request);
        } finally {
            request.release();
        }
        readOn();
    }

    private void answer(final FullHttpRequest request) {
        final String path = path(request);
        final HttpPage.Source page = pages.get(path);
        final ApiMethod<?, ?> method = methods.get(path);
        if (!request.decoderResult().isSuccess() || path.isEmpty()) {
            keepsAlive = false;
            respond(HttpPage.text(HttpResponseStatus.BAD_REQUEST, "400 Bad Request"));
        } else if (page != null) {
            read(request, page);
        } else if (method == null) {
            respond(HttpPage.text(HttpResponseStatus.NOT_FOUND, "404 page not found"));
        } else if (WebSocketRequests.isAskedFor(request) && method.kind() != CallKind.UNARY) {
            upgrade(request, method);
        } else if (!request.method().equals(HttpMethod.POST)) {
            respond(HttpPage.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Method Not Allowed"));
        } else {
            call(request, method);
        }
    }

    private void read(final FullHttpRequest request, final HttpPage.Source page) {
        if (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)) {
            page.get(new QueryStringDecoder(request.uri()).parameters())
                    .exceptionally(failure -> HttpPage.error(EtcdError.statusOf(failure)))
                    .thenAccept(answer -> execute(channel, () -> respond(answer)));
        } else {
            respond(HttpPage.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Method Not Allowed"));
        }
    }

    private void upgrade(final FullHttpRequest request, final ApiMethod<?, ?> method) {
        keepsAlive = false;
        if (WebSocketRequests.isForeign(request)) {
            respond(HttpPage.text(HttpResponseStatus.FORBIDDEN, "pages of other sites have no access"));
            return;
        }
        try {
            final HttpCall<?, ?> call = new HttpCall<>(method, request);
            running = call;
            if (WebSocketRequests.tryAccept(channel, request, call::onMessage)) {
                call.hasHeader = true;
                answers.startFrames();
            } else {
                call.interrupt(Status.INVALID_ARGUMENT.withDescription("not the handshake of a WebSocket"));
            }
        } catch (final StatusException e) {
            respond(HttpPage.error(e.status()));
        }
    }

    /** Returns the path of a request, or an empty string if it is malformed. */
    private static String path(final FullHttpRequest request) {
        try {
            final QueryStringDecoder uri = new QueryStringDecoder(request.uri());
            final var unused = uri.parameters();
            return uri.path();
        } catch (final IllegalArgumentException e) {
            return "";
        }
    }

    private <Q extends Record, A extends Record> void call(
            final FullHttpRequest request, final ApiMethod<Q, A> method) {
        final List<Q> messages;
        final HttpCall<Q, A> call;
        try {
            messages = JsonReader.read(
                    method.requestType(),
                    ByteBufUtil.getBytes(request.content()),
                    method.kind().clientSendsOneMessage() ? 1 : MAX_MESSAGES);
            call = new HttpCall<>(method, request);
        } catch (final InvalidMessageException e) {
            respond(HttpPage.error(Status.INVALID_ARGUMENT.withDescription(e.getMessage())));
            return;
        } catch (final StatusException e) {
            respond(HttpPage.error(e.status()));
            return;
        }
        running = call;
        call.receive(messages, true);
    }

    private void respond(final HttpPage page) {
        answers.start(page.status(), page.contentType(), page.content().length, keepsAlive);
        answers.add(answers.counted(page.content(), memory.unaryAnswers()));
        answers.end();
    }

    private void onReady() {
        if (running != null) {
            running.tellIfReady();
        }
    }

    private void onSent(final boolean isSuccess) {
        isBusy = false;
        releaseRequest();
        if (isSuccess && keepsAlive) {
            answerNext();
        } else {
            close();
        }
    }

    private void releaseRequest() {
        memory.requests().add(-requestBytes);
        requestBytes = 0;
        CloseHelper.close(turn);
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        keepsAlive = false;
        for (final Waiting each : waiting) {
            memory.requests().add(-bytesOf(each.request));
            each.request.release();
            CloseHelper.close(each.turn);
        }
        waiting.clear();
        releaseRequest();
        answers.release();
        if (running != null) {
            running.cancel();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        abort(channel, cause);
    }

    private void close() {
        final var unused = channel.close();
    }

    /** Connects a request with the handler of its method. A method with many answers sends one answer per line. */
    private final class HttpCall<Q extends Record, A extends Record> extends ServedCall<A> {
        private final ApiMethod<Q, A> method;
        private final @Nullable String token;
        private final @Nullable Caller certified;
        private final boolean needsLeader;
        private final boolean knowsChunks;
        private final AtomicInteger heldBytes = new AtomicInteger();
        private final ApiCall.Listener<Q> listener;
        private boolean isLongWaitExpected;
        private boolean isEndless;
        private boolean hasHeader;
        private int unreadMessages;
        private volatile boolean isCancelled;
        private volatile boolean isInterrupted;
        private volatile boolean isReadyAwaited;

        HttpCall(final ApiMethod<Q, A> method, final FullHttpRequest request) {
            super(method, memory);
            final HttpHeaders headers = request.headers();
            knowsChunks = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
            this.method = method;
            final String sent = headers.get("Grpc-Metadata-Token", headers.get(HttpHeaderNames.AUTHORIZATION));
            // A browser presents its certificate also for the pages of other sites.
            certified = WebSocketRequests.isForeign(request) ? null : ClientCertificates.certified(channel);
            token = sent == null && certified == null ? null : ClientCertificates.token(channel, sent);
            needsLeader = headers.contains("Grpc-Metadata-hasleader", "true", false);
            isLongWaitExpected = !isUnary();
            isEndless = !isUnary();
            listener = open(method.handler());
        }

        /** Handles a message of a WebSocket. It has no flow control, so a client that sends too far ahead loses its call. */
        void onMessage(final byte[] json) {
            final boolean isLast = method.kind().clientSendsOneMessage();
            if (running != this || isInterrupted || (isLast && unreadMessages > 0)) {
                return;
            }
            unreadMessages = answers.isReady() ? 1 : unreadMessages + 1;
            if (unreadMessages > MAX_MESSAGES || heldBytes.get() > MAX_HELD_BYTES) {
                interrupt(EtcdError.TOO_MANY_REQUESTS.status());
                return;
            }
            try {
                receive(JsonReader.read(method.requestType(), json, 1), isLast);
            } catch (final InvalidMessageException e) {
                interrupt(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
            }
        }

        void receive(final List<Q> requests, final boolean isLast) {
            try {
                requests.forEach(listener::onRequest);
                if (isLast) {
                    listener.onLastRequest();
                }
            } catch (final RuntimeException e) {
                interrupt(reported(EtcdError.statusOf(e)));
            }
        }

        void cancel() {
            counted(Status.CANCELLED);
            running = null;
            isCancelled = true;
            release();
            listener.onCancel();
        }

        void tellIfReady() {
            if (isReadyAwaited && answers.isReady()) {
                isReadyAwaited = false;
                listener.onReady();
            }
        }

        @Override
        public @Nullable String token() {
            return token;
        }

        @Override
        public @Nullable Caller certified() {
            return certified;
        }

        @Override
        public boolean needsLeader() {
            return needsLeader;
        }

        @Override
        public Object connection() {
            return channel;
        }

        @Override
        public void onEndlessWait() {
            ifRunning(
                    () -> {
                        isEndless = true;
                        readOn();
                    },
                    () -> {});
        }

        @Override
        public void holdRequests(final int bytes) {
            heldBytes.addAndGet(bytes);
        }

        @Override
        public void releaseRequests(final int bytes) {
            heldBytes.addAndGet(-bytes);
        }

        @Override
        public void expectLongWait() {
            isLongWaitExpected = true;
        }

        @Override
        byte[] encode(final A message) {
            return JsonWriter.write(method.answerType(), message);
        }

        @Override
        void encode(final A message, final Spool target) {
            JsonWriter.write(method.answerType(), message, target);
        }

        @Override
        void write(final byte[] message) {
            final HttpAnswers.Part line = line("{\"result\":", message);
            ifRunning(
                    () -> {
                        startStream();
                        answers.add(line);
                    },
                    () -> answers.discard(line));
        }

        @Override
        void finish(final byte @Nullable [] message, final Status status) {
            if (message == null) {
                ifRunning(() -> endWith(status), () -> {});
                return;
            }
            final HttpAnswers.Part body = answers.counted(message, memory.unaryAnswers());
            ifRunning(
                    () -> {
                        startAnswer(message.length);
                        answers.add(body);
                        answers.end();
                    },
                    () -> answers.discard(body));
        }

        @Override
        void finish(final Spool message) {
            ifRunning(
                    () -> {
                        startAnswer(message.lengthBytes());
                        answers.end(message);
                    },
                    message::release);
        }

        @Override
        public void interrupt(final Status status) {
            isInterrupted = true;
            ifRunning(
                    () -> {
                        endWith(status);
                        cancel();
                    },
                    () -> {});
        }

        private void ifRunning(final Runnable task, final Runnable otherwise) {
            execute(channel, () -> (running == this ? task : otherwise).run());
        }

        private void startAnswer(final int lengthBytes) {
            counted(Status.OK);
            running = null;
            answers.start(HttpResponseStatus.OK, HttpPage.JSON, lengthBytes, keepsAlive);
        }

        private void startStream() {
            if (!hasHeader) {
                hasHeader = true;
                keepsAlive &= knowsChunks;
                answers.start(HttpResponseStatus.OK, HttpPage.JSON, HttpAnswers.CHUNKED, knowsChunks);
            }
        }

        private HttpAnswers.Part line(final String start, final byte[] json) {
            final ByteBuffer line = ByteBuffer.allocate(start.length() + json.length + 2);
            line.put(HttpPage.utf8(start)).put(json).put(HttpPage.utf8("}\n"));
            return answers.counted(line.array(), memory.streamAnswers());
        }

        private void endWith(final Status status) {
            counted(status);
            running = null;
            if (isUnary() || !(hasHeader || status.isOk())) {
                respond(HttpPage.error(status));
                return;
            }
            startStream();
            if (!status.isOk()) {
                answers.add(line("{\"error\":", HttpPage.error(status).content()));
            }
            answers.end();
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        @Override
        public boolean isReady(final long bytes) {
            if (!answers.isReady()) {
                isReadyAwaited = true;
                // Check again: the event loop may have sent everything before isReadyAwaited was set.
                return !isCancelled && answers.isReady();
            }
            return !isCancelled;
        }
    }
}
