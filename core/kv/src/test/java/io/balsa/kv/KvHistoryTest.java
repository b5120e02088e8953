package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests revisions and history through the client's calls. The client calls the state machine directly. */
public class KvHistoryTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);

    private final KvHarness kv = new KvHarness();
    private final KvClient client = clientOf(kv);

    public static KvClient clientOf(final KvHarness kv) {
        return new KvClient(
                command -> {
                    synchronized (kv) {
                        kv.apply(command);
                        kv.machine.onBatchEnd(kv.index());
                        return kv.responseBytes();
                    }
                },
                query -> {
                    synchronized (kv) {
                        kv.query(new UnsafeBuffer(query), 0, query.length);
                        return kv.responseBytes();
                    }
                },
                kv);
    }

    @Test
    void shouldStartWithTheFirstRevisionWhenKeysAreOlderThanRevisions() throws IOException {
        kv.put("old", "1");
        kv.put("old", "2");
        assertThat(client.state().revision()).isEqualTo(1);
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            assertThat(snapshot.write(bytes)).isFalse();
        }
        assertThat(bytes.bytes()[0]).as("the first releases read format 1").isEqualTo((byte) 1);

        kv.raiseVersion(2);
        kv.put("new", "1");

        assertThat(client.read(KvRead.of(KvRange.all())).records())
                .extracting(KvRecord::keyText, KvRecord::createRevision, KvRecord::modRevision, KvRecord::changeCount)
                .hasToString("[(\"new\", 2L, 2L, 1L), (\"old\", 1L, 1L, 1L)]");
    }

    @Test
    void shouldRejectTransactionsWhenSomeNodesDoNotKnowThem() {
        assertThatThrownBy(() -> client.transact(KvTxn.create().then(KvPut.of(KEY, KEY))))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("not all nodes know this operation yet");
        assertThat(kv.machine.size()).isZero();
    }

    @Test
    void shouldKeepNoHistoryUntilItIsWanted() {
        kv.raiseVersion(2);
        kv.put("key", "1");
        kv.put("key", "2");
        assertThat(client.state().compactedRevision()).isEqualTo(3);
        assertThatThrownBy(() -> valueAt(2)).hasMessageContaining("compacted: oldest revision=3");

        client.limitHistory(HistoryLimits.EVERYTHING);
        kv.put("key", "3");
        kv.delete("key");
        assertThat(valueAt(3)).isEqualTo("2");
        assertThat(valueAt(4)).isEqualTo("3");
        assertThat(client.read(KvRead.of(KvRange.key(KEY))).records()).isEmpty();
        assertThatThrownBy(() -> valueAt(6)).hasMessageContaining("does not exist yet: newest revision=5");

        client.compact(4);
        assertThat(valueAt(4)).isEqualTo("3");
        assertThatThrownBy(() -> valueAt(3)).hasMessageContaining("compacted: oldest revision=4");
        assertThatThrownBy(() -> client.compact(4)).hasMessageContaining("compacted: oldest revision=4");
        assertThatThrownBy(() -> client.compact(6)).hasMessageContaining("newest revision=5");

        client.limitHistory(HistoryLimits.NOTHING);
        assertThatThrownBy(() -> valueAt(4)).hasMessageContaining("compacted: oldest revision=5");
        assertThat(client.state().historyBytes()).isZero();
    }

    @Test
    void shouldReadTheSameWhenTheRecordsNeedManyResponses() {
        Seeds.forEach(KvHistoryTest.class, 5, seed -> {
            final Random random = new Random(seed);
            try (KvHarness large = new KvHarness(4 << 20);
                    KvHarness small = new KvHarness(5_000)) {
                final KvClient one = clientOf(large);
                final KvClient many = clientOf(small);
                for (final KvHarness each : new KvHarness[] {large, small}) {
                    each.raiseVersion(2);
                    clientOf(each).limitHistory(HistoryLimits.EVERYTHING);
                }
                for (int i = 0; i < 200; i++) {
                    final String key = "key " + random.nextInt(100);
                    final String value = "v".repeat(random.nextInt(20) == 0 ? 12_000 : random.nextInt(500));
                    large.put(key, value);
                    small.put(key, value);
                }
                for (final KvSort sort : KvSort.values()) {
                    final KvRead read = KvRead.of(KvRange.from("key 2".getBytes(UTF_8)))
                            .sortedBy(sort, random.nextBoolean())
                            .limit(random.nextInt(2) * 50L)
                            .revision(100 + random.nextInt(100));
                    final KvRecords page = KvRecords.decode(queried(small, read));
                    assertThat(page.isCut()).isTrue();
                    assertThat(RevisionModel.text(many.read(read)))
                            .as("%s", sort)
                            .isEqualTo(RevisionModel.text(one.read(read)));
                }
            }
        });
    }

    /** Counting visits all keys of the range. If each part did it, the time to read a store would grow with the square of its size. */
    @Test
    void shouldCountOnlyInTheFirstPartOfARead() {
        kv.raiseVersion(2);
        kv.put("a", "1");
        kv.put("b", "2");
        final KvRead read = KvRead.of(KvRange.all()).limit(1);
        assertThat(KvRecords.decode(queried(kv, read)).count()).isEqualTo(2);

        final KvRecords second = KvRecords.decode(queried(kv, read.after("a".getBytes(UTF_8))));

        assertThat(second.records()).extracting(KvRecord::keyText).containsExactly("b");
        assertThat(second.count()).isZero();
    }

    /** The values of all keys would need as much heap as the whole store. */
    @Test
    void shouldKeepOnlyTheValuesThatFitIntoAResponseWhenKeysAreSortedByValue() {
        for (int i = 0; i < 10; i++) {
            kv.put("key " + i, (9 - i) + "v".repeat(20_000));
        }
        final KvRead read =
                KvRead.of(KvRange.all()).sortedBy(KvSort.VALUE, false).keysOnly();
        final KvRecords first = KvRecords.decode(queried(kv, read));
        assertThat(first.records()).hasSize(3);
        assertThat(first.isCut()).isTrue();
        assertThat(client.read(read).records())
                .extracting(KvRecord::keyText)
                .containsExactly(
                        "key 9", "key 8", "key 7", "key 6", "key 5", "key 4", "key 3", "key 2", "key 1", "key 0");
    }

    @Test
    void shouldForgetChangesWithTheNextOneWhenTheyAreTooOld() {
        kv.raiseVersion(2);
        client.limitHistory(new HistoryLimits(Long.MAX_VALUE, Long.MAX_VALUE, 1_000));
        for (int i = 0; i < 100; i++) {
            client.put(KEY, new byte[1_000]);
        }
        kv.timers.jump(kv.machine, 1_000);
        kv.put("key", "recent");
        final long recent = client.state().revision();
        assertThat(valueAt(2)).hasSize(1_000);

        kv.timers.jump(kv.machine, 1);
        kv.put("key", "new");

        assertThatThrownBy(() -> valueAt(2)).hasMessageContaining("compacted");
        assertThat(valueAt(recent)).isEqualTo("recent");
    }

    /** A follower releases memory only when it applies commands. */
    @Test
    void shouldReleaseForgottenChangesAsFastAsTransactionsAddThem() {
        kv.raiseVersion(2);
        client.limitHistory(new HistoryLimits(Long.MAX_VALUE, 1 << 20, Long.MAX_VALUE));
        final KvTxn txn = KvTxn.create();
        for (int i = 0; i < 100; i++) {
            txn.then(KvPut.of(("key " + i).getBytes(UTF_8), new byte[1_000]));
        }
        for (int i = 0; i < 500; i++) {
            client.transact(txn);
        }
        assertThat(kv.machine.reservedBytes()).isLessThan(5 << 20);
    }

    /** One command that changes too many keys would block all nodes, and the leader would lose its role. */
    @Slow
    @Test
    void shouldRejectATransactionThatDeletesTooManyKeys() {
        kv.raiseVersion(2);
        for (int i = 0; i < KvDelete.MAX_KEYS; i++) {
            kv.put("key " + i, "");
        }
        final KvTxn txn = KvTxn.create()
                .then(
                        KvDelete.of(KvRange.prefix("key 5".getBytes(UTF_8))),
                        KvDelete.of(KvRange.from("key 6".getBytes(UTF_8))))
                .then(KvPut.of(KEY, KEY), KvDelete.of(KvRange.between(KEY, "key 5".getBytes(UTF_8))));
        kv.put("key", "");
        assertThatThrownBy(() -> client.transact(txn))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("more than 50000 keys");
        assertThat(kv.machine.size()).isEqualTo(KvDelete.MAX_KEYS + 1);
        assertThat(kv.get("key")).startsWith(" ");

        kv.delete("key");
        client.transact(txn);
        assertThat(kv.machine.size()).isZero();
    }

    private static byte[] queried(final KvHarness kv, final KvRead read) {
        final byte[] query = read.toQuery();
        kv.query(new UnsafeBuffer(query), 0, query.length);
        return kv.responseBytes();
    }

    private String valueAt(final long revision) {
        return client.read(KvRead.of(KvRange.key(KEY)).revision(revision))
                .records()
                .get(0)
                .valueText();
    }
}
