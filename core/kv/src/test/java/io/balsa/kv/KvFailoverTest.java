package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches and leases continue when a node fails. */
@Slow
class KvFailoverTest {
    private static final int CHANGES = 200;

    @TempDir
    private Path folder;

    private final Queue<String> seen = new ConcurrentLinkedQueue<>();
    private final KvWatcher watcher = new KvWatcher() {
        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            changes.forEach(change -> seen.add(change.record().valueText()));
            return true;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            seen.add("compacted at " + oldestRevision);
        }
    };

    @Test
    void shouldKeepLeasesAndMissNoChangeWhenTheLeaderStops() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 12, 3);
                KvClient client = nodes.connect()) {
            Spin.until(() -> keepsHistory(client));
            client.watch(KvRange.prefix("number/"), watcher);
            try (KvRenewal renewal = new KvRenewal(client, Duration.ofSeconds(2))) {
                client.transact(KvTxn.create()
                        .then(KvPut.of("alive".getBytes(UTF_8), new byte[0]).lease(renewal.leaseId())));
                for (int i = 0; i < CHANGES; i++) {
                    if (i == CHANGES / 2) {
                        nodes.node(nodes.leaderId()).close();
                    }
                    client.put(
                            ("number/" + i % 7).getBytes(UTF_8),
                            Integer.toString(i).getBytes(UTF_8));
                }
                Spin.until(() -> seen.size() >= CHANGES);

                assertThat(seen)
                        .containsExactlyElementsOf(IntStream.range(0, CHANGES)
                                .mapToObj(Integer::toString)
                                .toList());
                assertThat(renewal.isLost()).isFalse();
                assertThat(client.get("alive".getBytes(UTF_8))).isNotNull();
            }
            assertThat(client.get("alive".getBytes(UTF_8))).isNull();
        }
    }

    /** The client reads changes from the first node of its list. */
    @Test
    void shouldContinueAWatchWhenItsNodeIsCutOffFromTheOthers() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 12, 3)) {
            try (KvClient client = nodes.connect()) {
                Spin.until(() -> keepsHistory(client));
            }
            nodes.restartCutOff(1);

            try (KvClient client = nodes.connect()) {
                client.watch(KvRange.all(), watcher);
                client.put("key".getBytes(UTF_8), "value".getBytes(UTF_8));
                Spin.until(() -> !seen.isEmpty());
            }

            assertThat(seen).containsExactly("value");
        }
    }

    /** The operation exists as soon as all nodes are connected. */
    private static boolean keepsHistory(final KvClient client) {
        try {
            client.limitHistory(HistoryLimits.EVERYTHING);
            return true;
        } catch (final KvException e) {
            assertThat(e.status()).isEqualTo(KvStatus.UNSUPPORTED);
            return false;
        }
    }
}
