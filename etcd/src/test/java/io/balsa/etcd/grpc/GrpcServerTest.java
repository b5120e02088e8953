package io.balsa.etcd.grpc;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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

    @BeforeEach
    void connect() {
        channel.freezeTime();
        server.serve(channel);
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

        channel.advanceTimeBy(119, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(stream.isCancelled()).isFalse();
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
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
    void shouldAcceptLongRequestsBesideCallsThatWait() throws Exception {
        final GrpcStream campaign = open();
        campaign.expectLongWait();
        receiveLongRequest(campaign);

        sweepSixTimes();
        final GrpcStream put = open();
        receiveLongRequest(put);

        assertThat(campaign.isCancelled()).isFalse();
        assertThat(put.isCancelled()).isFalse();
        sweepSixTimes();
        receiveLongRequest(open());
        assertThat(sent()).as("the node still has the put in memory").contains("too many requests");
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

    private void receiveLongRequest(final GrpcStream stream) {
        receive(
                DATA,
                0,
                stream.id,
                ByteBufUtil.getBytes(
                        Unpooled.buffer().writeByte(0).writeInt(ROOM_BYTES).writeByte(0)));
        receive(DATA, Http2Flags.END_STREAM, stream.id, new byte[ROOM_BYTES - 1]);
    }

    private void receive(final int type, final int flags, final int id, final byte[] payload) {
        channel.writeInbound(Unpooled.buffer()
                .writeInt(payload.length << 8 | type)
                .writeByte(flags)
                .writeInt(id)
                .writeBytes(payload));
    }

    private String sent() {
        final StringBuilder text = new StringBuilder();
        channel.outboundMessages().forEach(bytes -> text.append(((ByteBuf) bytes).toString(ISO_8859_1)));
        return text.toString();
    }
}
