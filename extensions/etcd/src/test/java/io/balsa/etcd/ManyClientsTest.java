package io.balsa.etcd;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.StreamObserver;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests many clients, and clients that stop reading. The node has a heap of 128 MiB, and ends if that is not enough. */
@Thorough
final class ManyClientsTest {
    private static final int MANY = 10_000;
    private static final ByteString SHARED = ByteString.copyFromUtf8("shared");

    @TempDir
    private Path folder;

    private final List<RawClient> clients = new ArrayList<>();
    private GatewayProcess node;
    private ApiClient writer;

    @BeforeEach
    void start() throws IOException {
        node = new GatewayProcess(folder, "256m");
        writer = new ApiClient(node.port());
        put(SHARED, 1);
    }

    @AfterEach
    void stop() throws IOException {
        CloseHelper.closeAll(clients);
        writer.close();
        node.close();
    }

    @Test
    void shouldServeTenThousandConnections() throws Exception {
        final byte[] read =
                RawClient.framed(RangeRequest.newBuilder().setKey(SHARED).build());
        for (int i = 0; i < MANY; i++) {
            assertThat(connect(1 << 16).call(1, "KV/Range", read)).isEqualTo("0");
        }

        put(SHARED, 1);

        assertThat(clients.get(0).call(3, "KV/Range", read)).isEqualTo("0");
    }

    /** Without a limit, the answers for the slow watchers would need 2 GB. */
    @Test
    void shouldServeFastWatchersAndTheWriterBesideSlowWatchers() throws Exception {
        final int slowCount = 2000;
        final int changes = 10;
        final RawClient slow = connect(1000);
        slow.send(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1 << 30).array());
        for (int i = 0; i < slowCount; i++) {
            slow.open(2 * i + 1, "Watch/Watch");
            slow.send(DATA, 0, 2 * i + 1, RawClient.framed(watch(SHARED)));
            slow.next(DATA);
        }
        final Answers fast = new Answers();
        final StreamObserver<WatchRequest> requests = writer.watch(fast);
        for (int i = slowCount; i < MANY; i++) {
            requests.onNext(watch(key(i % 10)));
        }
        for (int i = slowCount; i < MANY; i++) {
            assertThat(fast.next().getCreated()).isTrue();
        }

        for (int i = 0; i < changes; i++) {
            put(SHARED, 100_000);
            for (int number = 0; number < 10; number++) {
                put(key(number), 1);
            }
        }

        final Map<Long, Long> versions = new HashMap<>();
        for (int received = 0; received < changes * (MANY - slowCount); ) {
            final WatchResponse answer = fast.next();
            answer.getEventsList()
                    .forEach(event -> assertThat(event.getKv().getVersion())
                            .isEqualTo(versions.merge(answer.getWatchId(), 1L, Long::sum)));
            received += answer.getEventsCount();
        }
        assertThat(slow.next(RST_STREAM).payload().getInt()).isEqualTo((int) Http2Error.INTERNAL_ERROR.code());
    }

    @Test
    void shouldTakeTheMemoryBackFromRequestsThatNeverEnd() throws Exception {
        final RawClient stalled = connect(1 << 16);
        for (int id = 1; id < 300; id += 2) {
            stalled.open(id, "KV/Put");
            stalled.send(DATA, 0, id, RawClient.framed(0, (1 << 20) + 1));
            for (int i = 0; i < 64; i++) {
                stalled.send(DATA, 0, id, new byte[1 << 14]);
            }
        }
        put(SHARED, 1);
        assertThat(stalled.result()).isEqualTo("8 etcdserver: too many requests");

        while (stalled.next(RST_STREAM).payload().getInt() != Http2Error.INTERNAL_ERROR.code()) {
            // The calls that were rejected have ended without an error of the protocol.
        }
        stalled.send(PING, 0, 0, new byte[8]);
        stalled.next(PING);

        put(SHARED, 1 << 20);
    }

    @Test
    void shouldRejectLongReadsAtTheirDeadlinesButNoWritesWhenAnswersAreNotRead() throws Exception {
        put(SHARED, 1 << 20);
        final byte[] read =
                RawClient.framed(RangeRequest.newBuilder().setKey(SHARED).build());
        final RawClient stalled = connect(0);
        // Ten at a time, because on a busy machine the last of hundreds would time out.
        final int burst = 10;
        int id = 1;
        for (int rejected = 0; rejected < 50; ) {
            for (int i = 0; i < burst; i++, id += 2) {
                stalled.open(id, "KV/Range", "application/grpc", "grpc-timeout", "500m");
                stalled.send(DATA, Http2Flags.END_STREAM, id, read);
            }
            for (int i = 0; i < burst; i++) {
                final String result = stalled.nextHeaders();
                if (!result.isEmpty()) {
                    assertThat(result).isEqualTo("8 etcdserver: too many requests");
                    rejected++;
                }
            }
        }

        final PutRequest write =
                PutRequest.newBuilder().setKey(SHARED).setPrevKv(true).build();
        assertThat(writer.kv().put(write).getPrevKv().getValue().size()).isEqualTo(1 << 20);
        assertThat(connect(1 << 16).call(1, "KV/Range", read)).isEqualTo("0");
    }

    @Test
    void shouldRejectWatchesUntilOthersAreCancelledWhenTheirMemoryIsFull() throws Exception {
        final WatchRequest large = watch(ByteString.copyFrom(new byte[4000]));
        final Answers answers = new Answers();
        final StreamObserver<WatchRequest> requests = writer.watch(answers);
        WatchResponse last = WatchResponse.getDefaultInstance();
        for (int i = 0; i < MANY; i++) {
            requests.onNext(large);
        }
        for (int i = 0; i < MANY; i++) {
            last = answers.next();
        }
        assertThat(last.getCancelReason()).endsWith("too many requests");

        requests.onNext(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                .build());
        requests.onNext(large);

        assertThat(answers.next().getCanceled()).isTrue();
        assertThat(answers.next().getCanceled()).isFalse();
    }

    private RawClient connect(final int windowBytes) throws IOException {
        clients.add(new RawClient(node.port(), windowBytes));
        return clients.get(clients.size() - 1);
    }

    private void put(final ByteString key, final int length) {
        writer.kv()
                .put(PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFrom(new byte[length]))
                        .build());
    }

    private static ByteString key(final int number) {
        return ByteString.copyFromUtf8("key-" + number);
    }

    private static WatchRequest watch(final ByteString key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build();
    }

    /** The answers of a stream. */
    private static final class Answers implements StreamObserver<WatchResponse> {
        private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

        WatchResponse next() throws InterruptedException {
            final Object next = received.take();
            assertThat(next).isInstanceOf(WatchResponse.class);
            return (WatchResponse) next;
        }

        @Override
        public void onNext(final WatchResponse answer) {
            received.add(answer);
        }

        @Override
        public void onError(final Throwable error) {
            received.add(error);
        }

        @Override
        public void onCompleted() {
            received.add("the stream has ended");
        }
    }
}
