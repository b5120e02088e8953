package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ReadMode;
import io.balsa.etcd.WatchMessages.WatchCreateRequest;
import io.balsa.etcd.WatchMessages.WatchRequest;
import io.balsa.etcd.WatchMessages.WatchResponse;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvState;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class WatchStreamTest {
    private static final byte[] KEY = {1};

    @TempDir
    private Path folder;

    @Test
    void shouldReportAPutThatIsAppliedWhileTheRightsOfTheWatchAreChecked() throws InterruptedException {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                KvClient client = KvClient.open(ClientConfig.of(node.node()));
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final LongSupplier revision =
                    () -> KvState.decode(Spin.join(store.query(KvState.toQuery(), ReadMode.LOCAL)))
                            .revision();
            final long before = revision.getAsLong();
            final RecordedCall<WatchResponse> call = new RecordedCall<>();
            final StoreAccess overtaken = new Overtaken(store, () -> client.put(KEY, KEY));
            final WatchStream stream = new WatchStream(
                    call, overtaken, source, revision, new Headers(node.node(), revision), 1 << 20, ended -> {});

            stream.onRequest(new WatchRequest(
                    new WatchCreateRequest(KEY, new byte[0], 0, false, List.of(), false, 0, false), null, null));

            assertThat(call.awaitAnswer(0).header().revision()).isEqualTo(before);
            assertThat(call.awaitAnswer(1).events()).hasSize(1);
            assertThat(call.result).isNotDone();
        }
    }

    /** Lets a write finish before each query is answered. */
    private record Overtaken(StoreAccess store, Runnable write) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return store.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            write.run();
            return CompletableFuture.completedFuture(Spin.join(store.query(query, mode)));
        }
    }
}
