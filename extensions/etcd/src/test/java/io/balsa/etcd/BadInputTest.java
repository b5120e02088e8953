package io.balsa.etcd;

import static io.netty.handler.codec.http2.Http2FrameTypes.CONTINUATION;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.balsa.testing.Slow;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that break the protocol get an error, and another client is served afterwards. */
@Slow
final class BadInputTest {
    private static final int WINDOW = 1 << 16;
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
    private static final byte[] READ =
            RawClient.framed(RangeRequest.newBuilder().setKey(KEY).build());

    private static GatewayNode node;
    private static ApiClient other;

    @BeforeAll
    static void start(@TempDir final Path folder) {
        node = GatewayNode.start(folder);
        other = new ApiClient(node.port());
        other.kv().put(PUT);
    }

    @AfterEach
    void serveAnotherClient() {
        assertThat(other.kv().put(PUT).getHeader().getRevision()).isPositive();
    }

    @AfterAll
    static void stop() {
        other.close();
        node.close();
    }

    @Test
    void shouldEndOnlyTheCallWhenItsRequestIsBad() throws Exception {
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            assertThat(client.call(1, "KV/Put", RawClient.framed(0, 2, (byte) 10, (byte) 9)))
                    .startsWith("13 grpc: error unmarshalling request");
            assertThat(client.call(3, "KV/Put", RawClient.framed(0, 3 << 20)))
                    .isEqualTo("8 grpc: received message larger than max (3145728 vs. 2097152)");
            assertThat(client.call(5, "KV/Put", RawClient.framed(0, -1))).startsWith("8 grpc: received message larger");
            assertThat(client.call(7, "KV/Put", RawClient.framed(0, 9, (byte) 10)))
                    .isEqualTo("13 unexpected EOF");
            assertThat(client.call(9, "KV/Put", RawClient.framed(1, 0)))
                    .isEqualTo("13 grpc: compressed flag set with identity or empty encoding");
            assertThat(client.call(11, "KV/Put", new byte[0])).isEqualTo("13 the call has no request");
            assertThat(client.call(13, "KV/Range", new byte[10])).isEqualTo("13 the call has more than one request");
            assertThat(client.call(15, "KV/%" + "x".repeat(300), READ))
                    .isEqualTo("12 unknown method /etcdserverpb.KV/%25" + "x".repeat(300));
            client.open(17, "KV/Range", "text/plain");
            assertThat(client.result()).isEqualTo("415");

            assertThat(client.call(19, "KV/Range", READ)).isEqualTo("0");
        }
    }

    @Test
    void shouldEndOnlyTheCallWhenItsCompressedRequestIsBad() throws Exception {
        final byte[] put = RawClient.gzip(PUT.toByteArray());
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            assertThat(putCompressed(client, 1, "gzip", RawClient.gzip(new byte[10 << 20])))
                    .isEqualTo("8 grpc: received message larger than max (2097153 vs. 2097152)");
            assertThat(putCompressed(client, 3, "gzip", Arrays.copyOf(put, put.length - 1)))
                    .startsWith("13 grpc: failed to decompress");
            assertThat(putCompressed(client, 5, "snappy", put)).startsWith("12 grpc: Decompressor is not installed");
            assertThat(putCompressed(client, 7, "gzip", put)).isEqualTo("0");
        }
    }

    @Test
    void shouldEndOnlyTheCallWhenItsRequestHasVeryManyEmptyPartsOfGzip() throws Exception {
        final byte[] empty = RawClient.gzip(new byte[0]);
        final ByteBuffer parts = ByteBuffer.allocate(500 * empty.length);
        while (parts.hasRemaining()) {
            parts.put(empty);
        }
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            client.open(1, "KV/Put", "application/grpc", "grpc-encoding", "gzip");
            client.send(DATA, 0, 1, RawClient.framed(1, 200 * parts.capacity()));
            for (int i = 1; i <= 200; i++) {
                client.send(DATA, i == 200 ? Http2Flags.END_STREAM : 0, 1, parts.array());
            }

            assertThat(client.result()).isNotEqualTo("0");
            assertThat(client.call(3, "KV/Range", READ)).isEqualTo("0");
        }
    }

    @Test
    void shouldEndTheConnectionWhenAFrameIsBad() throws Exception {
        assertThat(errorAfter(DATA, 0, 1, READ)).isEqualTo(Http2Error.PROTOCOL_ERROR);
        assertThat(errorAfter(HEADERS, Http2Flags.END_HEADERS, 2, (byte) 0x83)).isEqualTo(Http2Error.PROTOCOL_ERROR);
        assertThat(errorAfter(HEADERS, Http2Flags.END_HEADERS, 1, (byte) 0xFE)).isEqualTo(Http2Error.COMPRESSION_ERROR);
        assertThat(errorAfter(CONTINUATION, 0, 1)).isEqualTo(Http2Error.PROTOCOL_ERROR);
        assertThat(errorAfter(PING, 0, 0, new byte[7])).isEqualTo(Http2Error.FRAME_SIZE_ERROR);
        assertThat(errorAfter(WINDOW_UPDATE, 0, 0, number(Integer.MAX_VALUE))).isEqualTo(Http2Error.FLOW_CONTROL_ERROR);
    }

    @Test
    void shouldIgnoreTheResetOfACallThatHasNotStarted() throws Exception {
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            client.send(RST_STREAM, 0, 1, number(8));

            assertThat(client.call(3, "KV/Range", READ)).isEqualTo("0");
        }
    }

    @Test
    void shouldEndOnlyTheCallWhenItsHeadersAreTooLong() throws Exception {
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            client.open(1, "KV/Range", "application/grpc", "token", "x".repeat(9000));
            client.send(DATA, Http2Flags.END_STREAM, 1, READ);

            assertThat(client.result()).startsWith("8 the headers are too long");
            assertThat(client.call(3, "KV/Range", READ)).isEqualTo("0");
        }
    }

    @Test
    void shouldSurviveRandomFrames() throws Exception {
        final Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            try (RawClient client = new RawClient(node.port(), WINDOW)) {
                client.open(1, i % 2 == 0 ? "Watch/Watch" : "KV/Txn");
                final byte[] payload = new byte[random.nextInt(12)];
                random.nextBytes(payload);
                client.send(random.nextInt(11), random.nextInt(64), random.nextInt(3), payload);
            }
        }
    }

    @Test
    void shouldAnswerWhenARequestComesByteByByte() throws Exception {
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            client.open(1, "KV/Range");
            for (final byte next : READ) {
                client.send(DATA, 0, 1, next);
            }
            client.send(DATA, Http2Flags.END_STREAM, 1);

            assertThat(client.result()).isEqualTo("0");
        }
    }

    @Test
    void shouldSendOnlyAsMuchAsTheClientAccepts() throws Exception {
        try (RawClient client = new RawClient(node.port(), 3)) {
            client.open(1, "KV/Range");
            client.send(DATA, Http2Flags.END_STREAM, 1, READ);
            assertThat(client.next(DATA).payload().remaining()).isEqualTo(3);

            client.send(WINDOW_UPDATE, 0, 1, number(4));
            assertThat(client.next(DATA).payload().remaining()).isEqualTo(4);

            client.send(SETTINGS, 0, 0, (byte) 0, (byte) 4, (byte) 0, (byte) 0, (byte) 0, (byte) 8);
            assertThat(client.next(DATA).payload().remaining()).isEqualTo(5);

            client.send(RST_STREAM, 0, 1, number(8));
            client.send(WINDOW_UPDATE, 0, 1, number(WINDOW));
            client.send(PING, 0, 0, new byte[8]);
            assertThat(client.next(PING).flags()).isEqualTo(Http2Flags.ACK);
        }
    }

    @Test
    void shouldDisconnectAClientThatAsksButNeverReads() throws Exception {
        final ByteBuffer pings = ByteBuffer.allocate(17 * 4096);
        while (pings.hasRemaining()) {
            pings.putInt(8 << 8 | PING).put((byte) 0).putInt(0).putLong(0);
        }
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 2000; i++) {
                            client.send(pings.array());
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    private static String putCompressed(
            final RawClient client, final int streamId, final String encoding, final byte[] request) throws Exception {
        client.open(streamId, "KV/Put", "application/grpc", "grpc-encoding", encoding);
        client.send(DATA, Http2Flags.END_STREAM, streamId, RawClient.framed(1, request.length, request));
        return client.result();
    }

    private static Http2Error errorAfter(final int type, final int flags, final int streamId, final byte... payload)
            throws IOException {
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            client.send(type, flags, streamId, payload);
            return Http2Error.valueOf(client.next(GO_AWAY).payload().getInt(4));
        }
    }

    private static byte[] number(final int value) {
        return ByteBuffer.allocate(4).putInt(value).array();
    }
}
