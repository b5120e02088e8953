package io.balsa.etcd;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that wait for a lock, for events, or for their next call. */
@Thorough
final class WaitingClientsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final int WINDOW = 1000;

    private final ByteBuf received = Unpooled.buffer();

    @TempDir
    private Path folder;

    @Test
    void shouldNotReportProgressBelowAnEventThatWasSent() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient writer = new ApiClient(node.port());
                RawClient client = new RawClient(node.port(), WINDOW)) {
            client.open(1, "Watch/Watch");
            for (int i = 0; i < 2; i++) {
                assertThat(create(client, KEY, 0).getCreated()).isTrue();
            }
            // The event of one watch fills the stream, so that the other watch stays behind.
            final long revision = writer.kv()
                    .put(PutRequest.newBuilder()
                            .setKey(KEY)
                            .setValue(ByteString.copyFrom(new byte[100_000]))
                            .build())
                    .getHeader()
                    .getRevision();
            received.writeBytes(client.next(DATA).payload());

            send(client, WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()));
            client.send(
                    WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1 << 20).array());
            client.send(
                    WINDOW_UPDATE, 0, 1, ByteBuffer.allocate(4).putInt(1 << 20).array());

            assertThat(next(client).getEventsCount()).isOne();
            assertThat(next(client).getEventsCount()).isOne();
            assertThat(next(client).getHeader().getRevision()).isEqualTo(revision);
        }
    }

    /** The client has seen the revision 3 on another node, and continues its watch on a node that is behind. */
    @Test
    void shouldNotReportProgressBeforeTheStartOfAWatch() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient writer = new ApiClient(node.port());
                RawClient client = new RawClient(node.port(), WINDOW)) {
            client.open(1, "Watch/Watch");
            assertThat(create(client, KEY, 4).getCreated()).isTrue();

            send(client, WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()));

            // The stream executes its requests in their order.
            assertThat(create(client, KEY, 0).getCreated()).isTrue();
            for (int i = 0; i < 2; i++) {
                writer.kv().put(PutRequest.newBuilder().setKey(KEY.concat(KEY)).build());
            }
            assertThat(next(client).getHeader().getRevision()).isEqualTo(3);
        }
    }

    @Test
    void shouldReportTheProgressOfAnIdleWatchWhenItAsksForNotices() throws Exception {
        final Properties settings = new Properties();
        settings.setProperty("etcd.watch.progress.s", "1");
        try (GatewayNode node = GatewayNode.start(folder, settings);
                ApiClient writer = new ApiClient(node.port());
                RawClient client = new RawClient(node.port(), 1 << 16)) {
            writer.kv().put(PutRequest.newBuilder().setKey(KEY.concat(KEY)).build());
            client.open(1, "Watch/Watch");
            create(client, KEY, 0);
            send(
                    client,
                    WatchRequest.newBuilder()
                            .setCreateRequest(
                                    WatchCreateRequest.newBuilder().setKey(KEY).setProgressNotify(true)));
            final long id = next(client).getWatchId();

            final long revision = writer.kv()
                    .put(PutRequest.newBuilder().setKey(KEY.concat(KEY)).build())
                    .getHeader()
                    .getRevision();

            for (long progress = 0; progress < revision; ) {
                final WatchResponse notice = next(client);
                assertThat(notice.getWatchId()).isEqualTo(id);
                assertThat(notice.getEventsList()).isEmpty();
                progress = notice.getHeader().getRevision();
            }
        }
    }

    @Test
    void shouldKeepTheOtherWatchesWhenAKeyIsTooLong() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient writer = new ApiClient(node.port());
                RawClient client = new RawClient(node.port(), WINDOW)) {
            client.open(1, "Watch/Watch");
            create(client, KEY, 0);

            final WatchResponse refusal = create(client, ByteString.copyFrom(new byte[4097]), 0);

            assertThat(refusal.getCancelReason()).endsWith("etcdserver: request is too large");
            writer.kv().put(PutRequest.newBuilder().setKey(KEY).build());
            assertThat(next(client).getEventsCount()).isOne();
        }
    }

    @Test
    void shouldEndCallsAtTheirDeadlines() throws Exception {
        // The name is the first field of the requests of all these methods.
        final byte[] request =
                RawClient.framed(LockRequest.newBuilder().setName(KEY).build());
        try (GatewayNode node = GatewayNode.start(folder);
                RawClient client = new RawClient(node.port(), WINDOW)) {
            assertThat(client.call(1, "/v3lockpb.Lock/Lock", request)).isEqualTo("0");
            int id = 1;
            for (final String method : new String[] {
                "/v3lockpb.Lock/Lock", "/v3electionpb.Election/Campaign", "/v3electionpb.Election/Observe"
            }) {
                id += 2;
                client.open(id, method, "application/grpc", "grpc-timeout", "50m");
                client.send(DATA, Http2Flags.END_STREAM, id, request);

                assertThat(client.result()).isEqualTo("4 context deadline exceeded");
            }
            client.open(id + 2, "Watch/Watch", "application/grpc", "grpc-timeout", "-1S");
            assertThat(client.result()).isEqualTo("13 malformed grpc-timeout: -1S");
        }
    }

    @Test
    void shouldRejectOnlyCallsThatNeedALeaderWhenThereIsNone() throws Exception {
        final byte[] read = RawClient.framed(
                RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build());
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        try (GatewayNode node = nodes.get(0);
                ApiClient writer = new ApiClient(node.port());
                RawClient client = new RawClient(node.port(), WINDOW)) {
            try {
                writer.kv().put(PutRequest.newBuilder().setKey(KEY).build());
                client.open(1, "Watch/Watch", "application/grpc", "hasleader", "true");
                send(client, WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.getDefaultInstance()));
                assertThat(client.nextHeaders()).isEmpty();
            } finally {
                nodes.get(1).close();
            }
            assertThat(client.result()).isEqualTo("14 etcdserver: no leader");

            client.open(3, "KV/Range", "application/grpc", "hasleader", "true");
            client.send(DATA, Http2Flags.END_STREAM, 3, read);

            assertThat(client.result()).isEqualTo("14 etcdserver: no leader");
            assertThat(client.call(5, "KV/Range", read)).isEqualTo("0");
        }
    }

    @Test
    void shouldTellClientsTheLastCallWhenTheNodeStops() throws Exception {
        final RawClient client;
        try (GatewayNode node = GatewayNode.start(folder)) {
            client = new RawClient(node.port(), WINDOW);
            client.call(
                    7,
                    "KV/Range",
                    RawClient.framed(RangeRequest.newBuilder().setKey(KEY).build()));
        }
        try (client) {
            final ByteBuffer fields = client.next(GO_AWAY).payload();
            assertThat(fields.getInt()).isEqualTo(7);
            assertThat(Http2Error.valueOf(fields.getInt())).isEqualTo(Http2Error.NO_ERROR);
        }
    }

    @Test
    void shouldRemoveAWaiterFromItsLockWhenTheNodeStops() throws Exception {
        final byte[] lock =
                RawClient.framed(LockRequest.newBuilder().setName(KEY).build());
        final RangeRequest keys = RangeRequest.newBuilder()
                .setKey(KEY)
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .build();
        final GatewayNode node = GatewayNode.start(folder);
        try (RawClient client = new RawClient(node.port(), WINDOW)) {
            try (node;
                    ApiClient reader = new ApiClient(node.port())) {
                assertThat(client.call(1, "/v3lockpb.Lock/Lock", lock)).isEqualTo("0");
                client.open(3, "/v3lockpb.Lock/Lock");
                client.send(DATA, Http2Flags.END_STREAM, 3, lock);
                Spin.poll(() -> reader.kv().range(keys).getCount() >= 2);
            }
            assertThat(client.result()).isEqualTo("14 etcdserver: server stopped");
        }
        try (GatewayNode again = node.restart(new Properties());
                ApiClient reader = new ApiClient(again.port())) {
            assertThat(reader.kv().range(keys).getCount()).isOne();
        }
    }

    /** Asks for a watch, and returns the next answer. */
    private WatchResponse create(final RawClient client, final ByteString key, final long startRevision)
            throws IOException {
        send(
                client,
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(key).setStartRevision(startRevision)));
        return next(client);
    }

    private static void send(final RawClient client, final WatchRequest.Builder request) throws IOException {
        client.send(DATA, 0, 1, RawClient.framed(request.build()));
    }

    private WatchResponse next(final RawClient client) throws IOException {
        while (received.readableBytes() < 5
                || received.readableBytes() < 5 + received.getInt(received.readerIndex() + 1)) {
            received.writeBytes(client.next(DATA).payload());
        }
        return WatchResponse.parseFrom(
                received.readSlice(received.skipBytes(1).readInt()).nioBuffer());
    }
}
