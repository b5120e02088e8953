package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.machine.StoreRoom;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Spin;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests watches when the store applies changes and a compaction before the hub reads. The lock of the store keeps the hub waiting. */
class KvWatchLagTest {
    private static final int LAG_BYTES = 2 << 20;
    private static final int VALUE_BYTES = 20_000;

    private final KvHarness kv = new KvHarness();
    private final KvClient client = KvHistoryTest.clientOf(kv);
    private final KvWatchHub hub = new KvWatchHub(this::query, 1);
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final KvWatcher watcher = new KvWatcher() {
        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            changes.forEach(
                    change -> seen.add(change.revision() + " " + change.record().value().length));
            return true;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            seen.add("compacted");
        }
    };

    @BeforeEach
    void keepHistory() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        kv.machine.allowWatchLag(LAG_BYTES);
        client.limitHistory(HistoryLimits.EVERYTHING);
    }

    @AfterEach
    void close() {
        hub.close();
    }

    @Test
    void shouldMissNoChangeWhenAWatchIsUpToDate() {
        final KvWatch watch = hub.watch(KvRange.all(), 2, true, watcher);
        Spin.until(() -> watch.group != null);
        changeAndCompact(30);
        assertAllChanges(30);
    }

    @Test
    void shouldMissNoChangeWhenAWatchHasJustStarted() {
        synchronized (kv) {
            hub.watchUncompacted(KvRange.all(), 2, true, watcher);
            changeAndCompact(30);
        }
        assertAllChanges(30);
    }

    @Test
    void shouldEndAWatchWhenItStartsAfterTheCompaction() {
        changeAndCompact(30);
        hub.watch(KvRange.all(), 2, true, watcher);
        Spin.until(() -> !seen.isEmpty());
        assertThat(seen).containsExactly("compacted");
    }

    @Test
    void shouldEndAWatchWhenItIsTooFarBehind() {
        synchronized (kv) {
            hub.watchUncompacted(KvRange.all(), 2, true, watcher);
            changeAndCompact(LAG_BYTES / VALUE_BYTES + 30);
        }
        Spin.until(() -> !seen.isEmpty());
        assertThat(seen).containsExactly("compacted");
    }

    @Test
    void shouldReleaseTheChangesWhenTheStoreIsFull() {
        try (KvHarness full = new KvHarness(1 << 16, new StoreRoom(() -> 0, 1L << 30))) {
            final KvClient other = KvHistoryTest.clientOf(full);
            full.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            full.machine.allowWatchLag(LAG_BYTES);
            other.limitHistory(HistoryLimits.EVERYTHING);
            changeAndCompact(other, 30);
            final long usedBytes = full.machine.parts().store.usedBytes();

            final byte[] put =
                    KvTxn.create().then(KvPut.of(new byte[1], new byte[1])).toCommand();
            for (int i = 0; i < 2; i++) {
                assertThat(full.machine.canTake(new UnsafeBuffer(put), 0, put.length, 0))
                        .isFalse();
            }

            assertThat(full.machine.parts().store.usedBytes()).isLessThan(usedBytes - 20 * VALUE_BYTES);
        }
    }

    private void changeAndCompact(final int rounds) {
        synchronized (kv) {
            changeAndCompact(client, rounds);
        }
    }

    private static void changeAndCompact(final KvClient store, final int rounds) {
        for (int i = 0; i < rounds; i++) {
            final byte[] key = {(byte) (i % 7)};
            store.put(key, new byte[VALUE_BYTES + i]);
            store.delete(key);
        }
        store.compact(store.state().revision());
    }

    private void assertAllChanges(final int rounds) {
        Spin.until(() -> seen.size() >= 2 * rounds || seen.contains("compacted"));
        assertThat(seen).hasSize(2 * rounds);
        for (int i = 0; i < 2 * rounds; i++) {
            assertThat(seen.get(i)).isEqualTo((2 + i) + " " + (i % 2 == 0 ? VALUE_BYTES + i / 2 : 0));
        }
    }

    private byte[] query(final byte[] query) {
        synchronized (kv) {
            kv.query(new UnsafeBuffer(query), 0, query.length);
            return kv.responseBytes();
        }
    }
}
