package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RangeResponse;
import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.RequestTurns;
import io.balsa.testing.Slow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One HTTP/1.1 connection without a socket. The test answers the calls, and decides when time passes. */
final class HttpCallsTest implements ApiCall.Listener<RangeRequest> {
    private static final int ROOM_BYTES = 100_000;
    private static final RangeResponse SEVEN = new RangeResponse(null, List.of(), false, 7);

    private final MessageMemory memory = new MessageMemory(ROOM_BYTES, () -> 4 * ROOM_BYTES);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<ApiCall<RangeResponse>> calls = new ArrayList<>();
    private final List<Long> limits = new ArrayList<>();
    private boolean isCancelled;

    @BeforeEach
    void connect() {
        channel.freezeTime();
        final List<ApiMethod<?, ?>> methods = List.of(
                method("/unary", CallKind.UNARY),
                method("/v3/both", CallKind.BIDI_STREAM),
                method("/stream", CallKind.SERVER_STREAM));
        HttpCalls.serve(channel, 1 << 20, memory, HttpCalls.byPath(methods), Map.of());
    }

    @AfterEach
    void disconnect() {
        channel.finishAndReleaseAll();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void shouldReadSeveralRequestsFromTheBodyOfAnOldClient() {
        receive(
                "POST /v3beta/both HTTP/1.0\r\nConnection: keep-alive\r\nContent-Length: 16\r\n\r\n{\"limit\":5.0}\n{}");
        answer(SEVEN);

        assertThat(limits).containsExactly(5L, 0L);
        assertThat(sent()).endsWith("\r\n\r\n{\"result\":{\"count\":\"7\"}}\n");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldServeAStreamOverAWebSocket() {
        upgrade("http://node:1");
        frame("{\"limit\":5}");
        calls.get(0).send(SEVEN);
        frame("{\"limit\":6}");
        frame("{\"limit\":6.5}");

        assertThat(limits).containsExactly(5L, 6L);
        assertThat(sent()).containsSubsequence(" 101 ", "{\"result\":{\"count\":\"7\"}}", "bad value");
        assertThat(isCancelled).isTrue();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldEndAWebSocketThatSendsTooFarAhead() {
        upgrade("http://node:1");
        calls.get(0).holdRequests(1 << 20);
        frame("{}");

        assertThat(sent()).contains("too many requests");
        assertThat(limits).isEmpty();
    }

    @Test
    void shouldRejectTheWebSocketOfAnotherSite() {
        upgrade("http://other.node:1");

        assertThat(sent()).contains(" 403 ");
        assertThat(calls).isEmpty();
    }

    private void upgrade(final String origin) {
        receive(
                "GET /v3/both HTTP/1.1\r\nHost: node:1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: a\r\nOrigin: "
                        + origin + "\r\n\r\n");
    }

    /** Receives a short text frame whose mask is 0. */
    private void frame(final String text) {
        channel.writeInbound(
                Unpooled.buffer().writeShort(0x8180 | text.length()).writeInt(0).writeBytes(text.getBytes(UTF_8)));
    }

    @Test
    void shouldPassTheMetadataOfGrpc() {
        receive(
                "POST /unary HTTP/1.1\r\ngrpc-metadata-token: ab\r\nGrpc-Metadata-Hasleader: true\r\nContent-Length: 2\r\n\r\n{}");

        assertThat(calls.get(0).token()).isEqualTo("ab");
        assertThat(calls.get(0).needsLeader()).isTrue();
    }

    @Test
    void shouldAnswerTheRunningCallAndStartNoOtherWhenItStops() {
        post("/unary", 2);
        post("/unary", 2);

        channel.pipeline().get(HttpCalls.class).stop();
        answer(SEVEN);

        assertThat(sent()).contains("connection: close").endsWith("{\"count\":\"7\"}");
        assertThat(calls).hasSize(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldEndAStreamWhenItStops() {
        post("/stream", 2);
        calls.get(0).send(SEVEN);

        channel.pipeline().get(HttpCalls.class).stop();
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();

        assertThat(sent()).containsSubsequence("result", "server stopped");
        assertThat(isCancelled).isTrue();
        assertThat(channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/unary", "/unary?long", "/stream"})
    void shouldEndTheCallWhenEncodingThrowsAnError(final String path) {
        post(path, 2);
        if (path.endsWith("long")) {
            calls.get(0).memory().countHeap(1);
        }
        final List<KeyValue> failing = new AbstractList<>() {
            @Override
            public KeyValue get(final int index) {
                throw new OutOfMemoryError("planted");
            }

            @Override
            public int size() {
                return 1;
            }
        };

        answer(new RangeResponse(null, failing, false, 0));

        assertThat(sent()).startsWith("HTTP/1.1 500").contains("OutOfMemoryError: planted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRejectOnlyAReadWhenItsAnswerGetsNoMemory(final boolean isRead) {
        post("/unary", 2);
        if (isRead) {
            calls.get(0).markReadOnly();
        }
        calls.get(0).memory().countHeap(1);

        answer(withValue(10 * ROOM_BYTES));

        assertThat(sent()).contains("too many requests", isRead ? "HTTP/1.1 429" : "the request was executed");
    }

    @Test
    void shouldLetALongBodyWaitForItsTurn() {
        final RequestTurns.Turn other = memory.turns().ask(this, ROOM_BYTES, () -> {});

        post("/unary", ROOM_BYTES);
        assertThat(calls).isEmpty();
        assertThat(channel.config().isAutoRead()).isFalse();

        other.close();
        channel.runPendingTasks();
        answer(SEVEN);

        assertThat(sent()).startsWith("HTTP/1.1 200");
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"100, 2", "0, 10000"})
    void shouldLimitTheMemoryOfPipelinedRequests(final int headers, final int length) {
        post("/unary", 2);

        for (int i = 0; i < 100; i++) {
            receive("POST /unary HTTP/1.1\r\n" + "a: b\r\n".repeat(headers) + "Content-Length: " + length + "\r\n\r\n"
                    + " ".repeat(length));
        }

        assertThat(memory.usedBytes()).isLessThan(ROOM_BYTES);
        assertThat(channel.config().isAutoRead()).isFalse();
        answer(SEVEN);
        assertThat(sent()).contains("HTTP/1.1 200").doesNotContain("connection: close");
    }

    @Test
    void shouldDisconnectAClientThatStallsWithinABody() {
        receive("POST /unary HTTP/1.1\r\nContent-Length: 90000\r\n\r\n" + " ".repeat(80_000));

        sweepUntilStalled();

        assertThat(channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/unary", "/unary?long", "/stream"})
    void shouldDisconnectAClientThatStopsReading(final String path) {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(final ChannelHandlerContext context) {}
        });
        post(path, 2);
        post(path, 2);
        if (path.endsWith("long")) {
            calls.get(0).memory().countHeap(1);
        }
        answer(withValue(2 * ROOM_BYTES));

        sweepUntilStalled();

        assertThat(channel.isOpen()).isFalse();
        assertThat(calls).hasSize(1);
    }

    @Test
    void shouldReleaseAnUnfinishedAnswerWhenTheClientVanishes() {
        post("/unary", 2);
        calls.get(0).memory().newSpool().write(1);

        channel.finish();

        assertThat(isCancelled).isTrue();
        assertThat(memory.usedBytes()).isZero();
    }

    @Override
    public void onRequest(final RangeRequest request) {
        limits.add(request.limit());
    }

    @Override
    public void onLastRequest() {}

    @Override
    public void onCancel() {
        isCancelled = true;
    }

    private ApiMethod<?, ?> method(final String path, final CallKind kind) {
        return ApiMethod.streaming(path, kind, path, RangeRequest.class, RangeResponse.class, call -> {
            calls.add(call);
            return this;
        });
    }

    private static RangeResponse withValue(final int length) {
        return new RangeResponse(null, List.of(new KeyValue(new byte[1], 0, 0, 0, new byte[length], 0)), false, 1);
    }

    private void answer(final RangeResponse answer) {
        calls.get(0).send(answer);
        channel.runPendingTasks();
        calls.get(0).end(Status.OK);
        channel.runPendingTasks();
    }

    private void sweepUntilStalled() {
        for (int i = 0; i <= MessageMemory.MOST_STILL_SWEEPS; i++) {
            assertThat(channel.isOpen()).isTrue();
            assertThat(memory.startSweep()).isTrue();
            channel.pipeline().get(HttpCalls.class).requestSweep();
            channel.runPendingTasks();
        }
    }

    private void post(final String path, final int length) {
        receive("POST " + path + " HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n{}" + " ".repeat(length - 2));
    }

    private void receive(final String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, UTF_8));
    }

    private String sent() {
        channel.runPendingTasks();
        final StringBuilder text = new StringBuilder();
        channel.outboundMessages().forEach(bytes -> text.append(((ByteBuf) bytes).toString(UTF_8)));
        return text.toString();
    }
}
