package io.balsa.etcd.grpc;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.Spool;
import io.balsa.testing.Slow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One connection without a socket. The test decides when time passes. */
final class GrpcServerTest implements GrpcStream.Listener {
    /** One byte more than fits into a frame. */
    private static final int ROOM_BYTES = FrameWriter.MAX_PAYLOAD_BYTES + 1;

    private final List<GrpcStream> streams = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final GrpcServer server = new GrpcServer(ROOM_BYTES, ROOM_BYTES, stream -> {
        streams.add(stream);
        return this;
    });
    private Runnable reaction = () -> {};
    private long nowNs;

    @BeforeEach
    void connect() {
        channel.freezeTime();
        server.serve(channel, () -> nowNs);
    }

    @AfterEach
    void disconnect() {
        channel.finishAndReleaseAll();
    }

    @Test
    void shouldLetWatchesContinueBesideUnreadUnaryAnswers() throws Exception {
        final GrpcStream range = open();
        final GrpcStream watch = open();

        range.end(new byte[1 << 20], Status.OK);
        channel.runPendingTasks();

        assertThat(watch.isReady(1)).isTrue();
        sweepSixTimes();
        assertThat(range.isCancelled()).isTrue();
        assertThat(watch.isCancelled()).isFalse();
    }

    @Test
    void shouldKeepACallThatWaitsOnlyForTheThreadOfItsConnection() throws Exception {
        final GrpcStream watch = open();

        watch.send(new byte[ROOM_BYTES]);
        // A thread that is behind finds these tasks before the one that sends the answer.
        for (int sweep = 0; sweep < 6; sweep++) {
            channel.eventLoop().execute(watch::sweep);
        }
        channel.runPendingTasks();

        assertThat(watch.isCancelled()).isFalse();
    }

    /** A thread that stands still reads no window updates, so a healthy client looks like a stalled one. */
    @Test
    void shouldCountOneSweepWhileTheThreadOfAConnectionStandsStill() throws Exception {
        final GrpcStream watch = open();
        watch.send(new byte[1 << 20]);
        channel.runPendingTasks();

        for (int sweep = 0; sweep < 6; sweep++) {
            channel.eventLoop().execute(server::sweep);
        }
        channel.runPendingTasks();

        assertThat(watch.isCancelled()).isFalse();
        sweepSixTimes();
        assertThat(watch.isCancelled()).isTrue();
    }

    @Test
    void shouldCloseTheConnectionWhenSendingFails() throws Exception {
        final GrpcStream stream = open();
        stream.send(new byte[ROOM_BYTES * 2]);
        assertThat(stream.isReady(1)).isFalse();
        reaction = GrpcServerTest::throwError;

        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
        assertThat(stream.isCancelled()).isTrue();
    }

    @Test
    void shouldCloseTheConnectionWhenATaskFails() {
        channel.pipeline().get(GrpcConnection.class).execute(GrpcServerTest::throwError);

        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldNameAnUnexpectedException() throws Exception {
        reaction = () -> {
            throw new IllegalStateException("planted");
        };

        receive(DATA, 0, open().id, new byte[5]);

        assertThat(sent()).contains("IllegalStateException: planted");
    }

    @Test
    void shouldEndAWaitingCallAtItsDeadline() throws Exception {
        final GrpcStream stream = open("grpc-timeout", "2M");
        stream.expectLongWait();

        advance(119, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(stream.isCancelled()).isFalse();
        advance(1, TimeUnit.SECONDS);
        channel.runPendingTasks();

        assertThat(stream.isCancelled()).isTrue();
    }

    @Test
    void shouldCancelTheTimerWhenTheCallEnds() throws Exception {
        final GrpcStream stream = open("grpc-timeout", "99999999H");
        stream.expectLongWait();
        assertThat(channel.runScheduledPendingTasks()).isPositive();

        stream.end(null, Status.OK);
        channel.runPendingTasks();

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(-1);
    }

    @Test
    void shouldLetLongRequestsWaitForTheirTurnsButNotForCallsThatWait() throws Exception {
        final GrpcStream campaign = open();
        startLongRequest(campaign);
        receive(DATA, Http2Flags.END_STREAM, campaign.id, new byte[1]);
        campaign.onEndlessWait();
        final GrpcStream put = open();
        startLongRequest(put);
        receive(DATA, Http2Flags.END_STREAM, put.id, new byte[1]);
        final GrpcStream waiting = open();

        startLongRequest(waiting);
        sweepSixTimes();

        assertThat(streams).noneMatch(GrpcStream::isCancelled);
        assertThat(payloads(Http2FrameTypes.WINDOW_UPDATE))
                .as("the node still has the put in memory")
                .hasSize(3);
        put.end(null, Status.OK);
        channel.runPendingTasks();
        assertThat(payloads(Http2FrameTypes.WINDOW_UPDATE)).hasSize(4);
    }

    @Test
    void shouldEndAStalledRequestWhileAnotherWaitsForItsTurn() throws Exception {
        startLongRequest(open());
        startLongRequest(open());

        sweepSixTimes();

        assertThat(streams).extracting(GrpcStream::isCancelled).containsExactly(true, false);
    }

    @Test
    void shouldLowerTheLimitOfCallsWhenTheConnectionIsIdle() throws Exception {
        final String first = payloads(Http2FrameTypes.SETTINGS).getFirst();
        for (int i = 0; i < 200; i++) {
            open("grpc-timeout", "1H").expectStream();
        }
        assertThat(first).doesNotContain(payloads(Http2FrameTypes.SETTINGS).getLast());

        streams.forEach(this::cancel);
        pass(1000);
        pass(1000);

        assertThat(first).contains(payloads(Http2FrameTypes.SETTINGS).getLast());
    }

    @Test
    void shouldCountTheMemoryOfRequestsAfterDecompression() throws Exception {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(new byte[ROOM_BYTES]);
        }
        final byte[] request = ByteBufUtil.getBytes(
                Unpooled.buffer().writeByte(1).writeInt(compressed.size()).writeBytes(compressed.toByteArray()));

        receive(DATA, Http2Flags.END_STREAM, open("grpc-encoding", "gzip").id, request);
        receive(DATA, Http2Flags.END_STREAM, open("grpc-encoding", "gzip").id, request);

        assertThat(streams).extracting(GrpcStream::isCancelled).containsExactly(false, true);
        assertThat(sent()).contains("too many requests");
    }

    @Test
    void shouldNotExecuteACallAfterItsDeadline() throws Exception {
        final GrpcStream late = open("grpc-timeout", "5m");
        reaction = GrpcServerTest::throwError;
        advance(5, TimeUnit.MILLISECONDS);

        receive(DATA, Http2Flags.END_STREAM, late.id, new byte[5]);

        assertThat(sent()).contains("context deadline exceeded");
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void shouldFinishAcceptedCallsAndRefuseNewOnesWhenItStops() throws Exception {
        final GrpcStream put = open();
        final GrpcStream watch = open();
        watch.expectLongWait();

        GrpcServer.tryStop(channel);
        open();
        pass(GrpcServer.STOP_TIMEOUT_MS / 2);
        put.end("done".getBytes(ISO_8859_1), Status.OK);
        pass(GrpcServer.STOP_TIMEOUT_MS / 4);

        assertThat(streams).extracting(GrpcStream::isCancelled).containsExactly(false, true);
        assertThat(payloads(Http2FrameTypes.GO_AWAY)).containsExactly("0000000300000000");
        assertThat(sent()).contains("server stopped", "done");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldStopAlthoughACallNeverEnds() throws Exception {
        final GrpcStream stuck = open();

        GrpcServer.tryStop(channel);
        pass(GrpcServer.STOP_TIMEOUT_MS);

        assertThat(stuck.isCancelled()).isTrue();
        assertThat(channel.isOpen()).isFalse();
    }

    /** Empty data, priority, reset, settings and ping with their acknowledgements, go-away, and an unknown type. */
    @ParameterizedTest
    @CsvSource({"0,0,1,0", "2,0,1,5", "3,0,3,4", "4,0,0,0", "4,1,0,0", "6,0,0,8", "6,1,0,8", "7,0,0,8", "99,0,0,0"})
    void shouldCloseTheConnectionWhenItIsFlooded(final int type, final int flags, final int id, final int length)
            throws Exception {
        open();
        final ByteBuf frames = Unpooled.buffer();
        for (int i = 0; i <= FloodGuard.MAX_CREDIT + FloodGuard.MAX_IN_FLIGHT; i++) {
            frames.writeInt(length << 8 | type).writeByte(flags).writeInt(id).writeZero(length);
        }

        channel.writeInbound(frames);

        assertThat(payloads(Http2FrameTypes.GO_AWAY)).containsOnly("000000010000000b");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldCloseTheConnectionWhenHeadersNeverEnd() {
        receive(HEADERS, 0, 1, new byte[0]);
        for (int i = 0; i < 100 && channel.isOpen(); i++) {
            receive(Http2FrameTypes.CONTINUATION, 0, 1, new byte[0]);
        }

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldStartNoMoreCallsAfterManyRapidResets() throws Exception {
        final GrpcStream put = open();

        for (int i = 0; i <= FloodGuard.MAX_CREDIT; i++) {
            assertThat(streams).hasSize(i + 1);
            cancel(open());
        }
        open();

        assertThat(streams).hasSize(FloodGuard.MAX_CREDIT + 2);
        assertThat(payloads(Http2FrameTypes.GO_AWAY)).hasSize(1);
        assertThat(put.isCancelled()).isFalse();
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"answered", "ended", "slow"})
    void shouldLetAClientCancelAnyNumberOfCalls(final String kind) throws Exception {
        for (int i = 0; i <= FloodGuard.MAX_CREDIT; i++) {
            final GrpcStream stream = open();
            receive(DATA, Http2Flags.END_STREAM, stream.id, new byte[0]);
            if (kind.equals("answered")) {
                stream.send(new byte[1]);
                channel.runPendingTasks();
                receive(Http2FrameTypes.PING, 0, 0, new byte[8]);
            } else if (kind.equals("ended")) {
                stream.end(null, Status.OK);
            }
        }
        pass(kind.equals("slow") ? 100 : 0);

        streams.forEach(this::cancel);

        assertThat(payloads(Http2FrameTypes.GO_AWAY)).isEmpty();
    }

    @Test
    void shouldGiveNoWindowWhileTheListenerHoldsManyRequests() throws Exception {
        final GrpcStream stream = open();
        stream.expectStream();
        stream.holdRequests(ROOM_BYTES);
        final int length = FrameWriter.MAX_PAYLOAD_BYTES;
        for (int sent = 0; sent < GrpcConnection.WINDOW_BYTES / 2; sent += length) {
            receive(
                    DATA,
                    0,
                    stream.id,
                    ByteBuffer.allocate(length).putInt(1, length - 5).array());
        }
        assertThat(payloads(Http2FrameTypes.WINDOW_UPDATE))
                .as("only for the connection")
                .hasSize(2);

        stream.releaseRequests(ROOM_BYTES);
        channel.runPendingTasks();

        assertThat(payloads(Http2FrameTypes.WINDOW_UPDATE)).hasSize(3);
    }

    @Test
    void shouldCountShortRequestsOfCallsThatNeverEnd() throws Exception {
        for (int i = 0; i < 300 && streams.size() == i; i++) {
            receive(
                    DATA,
                    0,
                    open().id,
                    ByteBuffer.allocate(16_005).putInt(1, 16_000).array());
        }

        assertThat(sent()).contains("too many requests");
        channel.finish();
        assertThat(server.memory.usedBytes()).isZero();
    }

    @Test
    void shouldReleaseAllMemoryOfCancelledCalls() throws Exception {
        open().holdRequests(100);
        cancel(open());
        for (final GrpcStream stream : streams) {
            final Spool answer = new Spool(server.memory);
            answer.write(new byte[1 << 20]);
            stream.end(answer);
        }
        channel.runPendingTasks();
        assertThat(server.memory.usedBytes()).isPositive();

        cancel(streams.get(0));

        assertThat(server.memory.usedBytes()).isZero();
    }

    @Override
    public void onRequest(final byte[] request) {
        reaction.run();
    }

    @Override
    public void onLastRequest() {}

    @Override
    public void onReady() {
        reaction.run();
    }

    @Override
    public void onCancel() {}

    private static void throwError() {
        throw new InternalError("planted");
    }

    private void sweepSixTimes() {
        for (int i = 0; i < 6; i++) {
            server.sweep();
            channel.runPendingTasks();
        }
    }

    private GrpcStream open(final String... namesAndValues) throws Http2Exception {
        final Http2Headers headers = new DefaultHttp2Headers().add("content-type", "application/grpc");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        final int id = 2 * streams.size() + 1;
        final ByteBuf block = Unpooled.buffer();
        new DefaultHttp2HeadersEncoder().encodeHeaders(id, headers, block);
        receive(HEADERS, Http2Flags.END_HEADERS, id, ByteBufUtil.getBytes(block));
        return streams.get(streams.size() - 1);
    }

    /** Fills the first window of a call. One byte of the request is still missing. */
    private void startLongRequest(final GrpcStream stream) {
        receive(DATA, 0, stream.id, ByteBuffer.allocate(5).putInt(1, ROOM_BYTES).array());
        receive(DATA, 0, stream.id, new byte[ROOM_BYTES - 1]);
        channel.runPendingTasks();
    }

    private void receive(final int type, final int flags, final int id, final byte[] payload) {
        channel.writeInbound(Unpooled.buffer()
                .writeInt(payload.length << 8 | type)
                .writeByte(flags)
                .writeInt(id)
                .writeBytes(payload));
    }

    private void cancel(final GrpcStream stream) {
        receive(Http2FrameTypes.RST_STREAM, 0, stream.id, new byte[4]);
    }

    private void advance(final long time, final TimeUnit unit) {
        nowNs += unit.toNanos(time);
        channel.advanceTimeBy(time, unit);
    }

    private void pass(final long timeMs) {
        channel.runPendingTasks();
        advance(timeMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();
    }

    /** Returns the sent frames of one type, as hexadecimal text. */
    private List<String> payloads(final int type) {
        final ByteBuf all = Unpooled.wrappedBuffer(sent().getBytes(ISO_8859_1));
        final List<String> payloads = new ArrayList<>();
        while (all.isReadable()) {
            final ByteBuf header = all.readSlice(9);
            final ByteBuf payload = all.readSlice(header.readMedium());
            if (header.readByte() == type) {
                payloads.add(ByteBufUtil.hexDump(payload));
            }
        }
        return payloads;
    }

    private String sent() {
        final StringBuilder text = new StringBuilder();
        channel.outboundMessages().forEach(bytes -> text.append(((ByteBuf) bytes).toString(ISO_8859_1)));
        return text.toString();
    }
}
