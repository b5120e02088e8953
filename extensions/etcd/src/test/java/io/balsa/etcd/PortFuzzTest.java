package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.etcd.LockMessages.UnlockRequest;
import io.balsa.etcd.grpc.GrpcServer;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.JsonWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.fuzz.Fuzz;
import io.balsa.testing.Slow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends valid and damaged gRPC and HTTP to the handlers of the port. The only method returns its request. */
final class PortFuzzTest {
    private static final int MAX_BYTES = 20_000;
    private static final MessageType<UnlockRequest> TYPE = MessageType.of(UnlockRequest.class);
    private static final String[] HTTP_WORDS = {
        "\r\n", "\n", " ", ":", "%", "-1", "ffffffff", "Content-Length: 3\r\n", "Transfer-Encoding: chunked\r\n"
    };
    private static final List<String> HTTP_HEADERS =
            List.of("", "", "Expect: 100-continue\r\n", "Authorization: \r\n", "Upgrade: h2c\r\n");

    /** Damage inside a call affects only that call. */
    @Test
    void shouldEndEveryGrpcCall() {
        Fuzz.run(getClass(), 150, fuzz -> {
            try (Connection connection = new Connection(fuzz)) {
                connection.send(preface());
                final Map<Integer, Boolean> isDamaged = new TreeMap<>();
                for (int id = 1; id < 6; id += 2) {
                    final byte[] key = fuzz.bytes(fuzz.oneIn(10) ? MAX_BYTES - 100 : 20);
                    final boolean damages = fuzz.oneIn(2);
                    isDamaged.put(id, damages);
                    call(fuzz, id, key, damages).forEach(connection::send);
                    if (!damages) {
                        assertThat(connection.keys).last().isEqualTo(key);
                    }
                }
                final Map<Integer, String> statuses = statuses(connection);
                assertThat(statuses.keySet()).isEqualTo(isDamaged.keySet());
                // OK, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, UNIMPLEMENTED, INTERNAL
                isDamaged.forEach((id, damaged) -> assertThat(statuses.get(id)).matches(damaged ? "0|4|8|12|13" : "0"));
                assertThat(connection.keys)
                        .as("a rejected call is not executed")
                        .hasSizeLessThanOrEqualTo(Collections.frequency(statuses.values(), "0")
                                + Collections.frequency(statuses.values(), "4"));
            }
        });
    }

    @Slow
    @Test
    void shouldAnswerDamagedFramesWithValidFrames() {
        Fuzz.run(getClass(), 300, fuzz -> {
            try (Connection connection = new Connection(fuzz)) {
                connection.send(preface());
                for (int id = 1; id < 6; id += 2) {
                    for (final byte[] frame : call(fuzz, id, fuzz.bytes(20), false)) {
                        connection.send(fuzz.mutateOneIn(10, frame));
                        if (fuzz.oneIn(5)) {
                            connection.send(controlFrame(fuzz, id));
                        }
                    }
                }
                assertThat(statuses(connection).values())
                        .as("UNKNOWN stands for an unexpected exception")
                        .doesNotContain("2");
            }
        });
    }

    @Slow
    @Test
    void shouldAnswerHttpRequestsInOrder() {
        Fuzz.run(getClass(), 200, fuzz -> {
            try (Connection connection = new Connection(fuzz)) {
                final List<String> bodies = new ArrayList<>();
                final StringBuilder valid = new StringBuilder();
                for (int i = fuzz.below(3); i >= 0; i--) {
                    bodies.add(new String(JsonWriter.write(TYPE, new UnlockRequest(fuzz.bytes(20))), UTF_8));
                    valid.append(post(fuzz, bodies.get(bodies.size() - 1)));
                }
                connection.send(valid.toString().getBytes(UTF_8));
                assertThat(connection.output.toString(UTF_8)).containsSubsequence(bodies);

                connection.send(
                        fuzz.mutateOneIn(1, post(fuzz, "{\"key\":\"YQ==\"}").getBytes(UTF_8), HTTP_WORDS));

                final List<String> statuses = Pattern.compile("HTTP/1.1 (\\d+) [A-Z]")
                        .matcher(connection.output.toString(UTF_8))
                        .results()
                        .map(line -> line.group(1))
                        .toList();
                assertThat(statuses).isSubsetOf("100", "200", "400", "404", "405", "413", "417");
                if (connection.channel.isOpen()) {
                    assertThat(connection.keys).hasSize(Collections.frequency(statuses, "200"));
                }
            }
        });
    }

    /** A line that begins with a blank continues the field before it. Joining many of them would take quadratic time and memory. */
    @ParameterizedTest
    @ValueSource(strings = {"\r\n ", "\r\n\t", "\r\n b", "\r\n b:"})
    void shouldRejectManyFoldedLinesInHeadersAndTrailers(final String fold) {
        final String start = "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n";
        final String body = "\r\n2\r\n{}\r\n0\r\n";
        final String field = "Note: a" + fold.repeat(2_500) + "\r\n";
        Fuzz.run(getClass(), 1, fuzz -> {
            for (final String request : List.of(start + field + body, start + body + field)) {
                try (Connection connection = new Connection(fuzz)) {
                    connection.send((request + "\r\n").getBytes(UTF_8));

                    assertThat(connection.output.toString(UTF_8)).startsWith("HTTP/1.1 400 ");
                    assertThat(connection.keys).isEmpty();
                    assertThat(connection.channel.isOpen()).isFalse();
                }
            }
        });
    }

    @Test
    void shouldAcceptAFewFoldedLinesAndAnyIndentedBody() {
        Fuzz.run(getClass(), 4, fuzz -> {
            try (Connection connection = new Connection(fuzz)) {
                for (int request = 0; request < 3; request++) {
                    final String body = " {" + "\n\t".repeat(fuzz.below(5_000)) + "\"key\":\"YQ==\"}";
                    final String field = "Note: a" + "\r\n b".repeat(HttpFolds.MAX_LINES);
                    connection.send(post(fuzz, body)
                            .replaceFirst("\r\n", "\r\n" + field + "\r\n")
                            .getBytes(UTF_8));
                }

                assertThat(connection.keys).hasSize(3).containsOnly("a".getBytes(UTF_8));
            }
        });
    }

    private static String post(final Fuzz fuzz, final String body) {
        final String head = "POST /echo" + (fuzz.oneIn(2) ? "?a=%20" : "") + " HTTP/1.1\r\n" + fuzz.pick(HTTP_HEADERS);
        return fuzz.oneIn(2)
                ? head + "Content-Length: " + body.length() + "\r\n\r\n" + body
                : head + "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(body.length()) + "\r\n" + body
                        + "\r\n0\r\n\r\n";
    }

    private static byte[] preface() {
        return ByteBufUtil.getBytes(Unpooled.buffer()
                .writeBytes(Http2CodecUtil.connectionPrefaceBuf())
                .writeBytes(frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0])));
    }

    /** Returns the frames of a call. They are always valid HTTP/2. */
    private static List<byte[]> call(final Fuzz fuzz, final int id, final byte[] key, final boolean isDamaged)
            throws IOException, Http2Exception {
        final UnaryOperator<byte[]> damage = bytes -> isDamaged ? fuzz.mutateOneIn(5, bytes, "9", "-", "H") : bytes;
        final Function<String, AsciiString> value = text -> {
            final byte[] bytes = damage.apply(text.getBytes(UTF_8));
            return new AsciiString(bytes, 0, Math.min(bytes.length, 4000), false);
        };
        final String timeout =
                isDamaged ? fuzz.number() + fuzz.pick(List.of("n", "u", "m", "S", "M", "H")) : "99999999H";
        final Http2Headers headers = new DefaultHttp2Headers(false)
                .path(value.apply("/Test/Echo"))
                .add("content-type", "application/grpc")
                .add("grpc-timeout", value.apply(timeout))
                .add("grpc-encoding", value.apply("gzip"));
        final ByteBuf block = Unpooled.buffer();
        new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.ALWAYS_SENSITIVE, true).encodeHeaders(id, headers, block);
        final List<byte[]> frames = new ArrayList<>();
        frames.add(frame(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, id, ByteBufUtil.getBytes(block)));

        final boolean isCompressed = fuzz.oneIn(2);
        final byte[] plain = damage.apply(BinaryWriter.toBytes(TYPE, new UnlockRequest(key)));
        final byte[] message =
                isDamaged && fuzz.oneIn(20) ? bomb(fuzz) : isCompressed ? damage.apply(gzip(plain)) : plain;
        final ByteBuf data = Unpooled.wrappedBuffer(damage.apply(ByteBufUtil.getBytes(Unpooled.buffer()
                .writeBoolean(isCompressed)
                .writeInt(message.length)
                .writeBytes(message))));
        do {
            final int length = Math.min(data.readableBytes(), fuzz.below(fuzz.oneIn(2) ? 8 : 1 << 14));
            final byte[] part = ByteBufUtil.getBytes(data.readSlice(length));
            frames.add(frame(Http2FrameTypes.DATA, data.isReadable() ? 0 : Http2Flags.END_STREAM, id, part));
        } while (data.isReadable());
        return frames;
    }

    /** Returns the longest message that consists of equal gzip parts. They expand to nothing, or to many megabytes. */
    private static byte[] bomb(final Fuzz fuzz) throws IOException {
        final String part = new String(gzip(new byte[fuzz.below(2) << 17]), ISO_8859_1);
        return part.repeat(MAX_BYTES / part.length()).getBytes(ISO_8859_1);
    }

    private static byte[] gzip(final byte[] bytes) throws IOException {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }

    private static byte[] controlFrame(final Fuzz fuzz, final int id) {
        final byte[] number = ByteBuffer.allocate(4).putInt((int) fuzz.number()).array();
        final byte[] setting = ByteBuffer.allocate(6)
                .putShort((short) fuzz.below(10))
                .put(number)
                .array();
        return fuzz.pick(List.of(
                frame(Http2FrameTypes.SETTINGS, 0, 0, setting),
                frame(Http2FrameTypes.WINDOW_UPDATE, 0, id * fuzz.below(2), number),
                frame(Http2FrameTypes.RST_STREAM, 0, id, number),
                frame(Http2FrameTypes.PING, 0, 0, new byte[8]),
                frame(fuzz.below(12), fuzz.below(64), fuzz.below(id + 3), fuzz.bytes(9))));
    }

    private static byte[] frame(final int type, final int flags, final int id, final byte[] payload) {
        return ByteBufUtil.getBytes(Unpooled.buffer()
                .writeMedium(payload.length)
                .writeByte(type)
                .writeByte(flags)
                .writeInt(id)
                .writeBytes(payload));
    }

    /** Reads all frames from the server with Netty's parser. Returns the status of each call that has ended. */
    private static Map<Integer, String> statuses(final Connection connection) throws Http2Exception {
        final Map<Integer, String> statuses = new TreeMap<>();
        final Http2FrameAdapter frames = new Http2FrameAdapter() {
            @Override
            public void onHeadersRead(
                    final ChannelHandlerContext context,
                    final int id,
                    final Http2Headers headers,
                    final int padding,
                    final boolean isLast) {
                assertThat(statuses).as("calls that have ended").doesNotContainKey(id);
                if (isLast) {
                    statuses.put(id, String.valueOf(headers.get("grpc-status")));
                }
            }
        };
        final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(true, true);
        decoder.maxHeaderTableSize(Http2CodecUtil.MAX_HEADER_TABLE_SIZE);
        try (DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader(decoder)) {
            reader.readFrame(connection.context, connection.output, frames);
        }
        assertThat(connection.output.isReadable())
                .as("the last frame is cut off")
                .isFalse();
        return statuses;
    }

    /** A connection without a socket. When it has closed, all its memory must be free. */
    private static final class Connection implements AutoCloseable {
        final EmbeddedChannel channel = new EmbeddedChannel();
        final ChannelHandlerContext context;
        final ByteBuf output = Unpooled.buffer();
        /** The keys of the requests that have reached the method. */
        final List<byte[]> keys = new ArrayList<>();

        private final Fuzz fuzz;
        private final MessageMemory memory = new MessageMemory(1 << 20);
        private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false, true);

        Connection(final Fuzz fuzz) {
            this.fuzz = fuzz;
            final List<ApiMethod<?, ?>> methods = List.of(
                    ApiMethod.unary("Test/Echo", "/echo", UnlockRequest.class, UnlockRequest.class, (call, request) -> {
                        keys.add(request.key());
                        return CompletableFuture.completedFuture(request);
                    }));
            channel.freezeTime();
            channel.config().setAllocator(buffers);
            channel.pipeline()
                    .addLast(new HttpDetector(
                            opened -> new GrpcServer(MAX_BYTES, memory, new GrpcCalls(methods)::start)
                                    .serve(opened, () -> 0),
                            http -> HttpCalls.serve(http, MAX_BYTES, memory, HttpCalls.byPath(methods), Map.of())));
            context = channel.pipeline().firstContext();
        }

        void send(final byte[] bytes) {
            for (final byte[] piece : fuzz.split(bytes)) {
                if (channel.isOpen()) {
                    fuzz.within(
                            (2 << 20) + 256L * piece.length,
                            () -> channel.writeInbound(
                                    buffers.buffer(piece.length).writeBytes(piece)));
                }
            }
            for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
                output.writeBytes(sent);
                sent.release();
            }
        }

        @Override
        public void close() {
            channel.finishAndReleaseAll();
            assertThat(memory.usedBytes()).as("counted bytes").isZero();
            assertThat(buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory())
                    .as("bytes in buffers")
                    .isZero();
        }
    }
}
