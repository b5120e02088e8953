package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
final class SlowWatchTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final int CHANGES = 300;
    private static final int VALUE_LENGTH = 20_000;
    private static final int WATCHES = 50;

    @TempDir
    private Path folder;

    @Test
    void shouldKeepChangesForAClientThatReadsSlowly() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient writer = new ApiClient(node.port());
                ApiClient slowClient = new ApiClient(node.port());
                ApiClient fastClient = new ApiClient(node.port())) {
            final Watcher slow = new Watcher(1, false);
            final Watcher fast = new Watcher(WATCHES, true);
            slow.start(slowClient);
            fast.start(fastClient);

            for (int i = 0; i < CHANGES; i++) {
                writer.kv()
                        .put(PutRequest.newBuilder()
                                .setKey(KEY)
                                .setValue(ByteString.copyFrom(new byte[VALUE_LENGTH]))
                                .build());
            }
            fast.done.await();
            assertThat(slow.done.getCount()).isPositive();
            slow.readAll();

            slow.done.await();
            final List<Long> revisions = new ArrayList<>();
            for (long revision = 2; revision < 2 + CHANGES; revision++) {
                revisions.add(revision);
            }
            assertThat(slow.revisions).isEqualTo(revisions);
        }
    }

    /** A client with watches of the same key. It reads all answers, or only the answers that confirm the creation of a watch. */
    private static final class Watcher implements ClientResponseObserver<WatchRequest, WatchResponse> {
        private final int watches;
        private final boolean isFast;
        private final CountDownLatch created;
        private final CountDownLatch done;
        private final List<Long> revisions = new ArrayList<>();
        private @Nullable ClientCallStreamObserver<WatchRequest> stream;

        Watcher(final int watches, final boolean isFast) {
            this.watches = watches;
            this.isFast = isFast;
            created = new CountDownLatch(watches);
            done = new CountDownLatch(CHANGES * watches);
        }

        void start(final ApiClient client) throws InterruptedException {
            final StreamObserver<WatchRequest> requests = client.watch(this);
            for (int i = 0; i < watches; i++) {
                requests.onNext(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                        .build());
            }
            created.await();
        }

        void readAll() {
            Objects.requireNonNull(stream).request(Integer.MAX_VALUE);
        }

        @Override
        public void beforeStart(final ClientCallStreamObserver<WatchRequest> requests) {
            stream = requests;
            requests.disableAutoRequestWithInitial(isFast ? Integer.MAX_VALUE : watches);
        }

        @Override
        public void onNext(final WatchResponse response) {
            if (response.getCreated()) {
                created.countDown();
            }
            response.getEventsList().forEach(event -> {
                revisions.add(event.getKv().getModRevision());
                done.countDown();
            });
        }

        @Override
        public void onError(final Throwable error) {}

        @Override
        public void onCompleted() {}
    }
}
