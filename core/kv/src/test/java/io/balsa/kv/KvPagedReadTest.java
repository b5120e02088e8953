package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Seeds;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how results of transactions are completed. */
class KvPagedReadTest {
    private static final int RESPONSE_BYTES = 5_000;
    private static final byte[] KEY = {'a'};
    private static final byte[] LARGE = new byte[12_000];

    private final KvHarness kv = new KvHarness(RESPONSE_BYTES);
    private final KvClient client = KvHistoryTest.clientOf(kv);

    @BeforeEach
    void keepHistory() {
        kv.raiseVersion(2);
        client.limitHistory(HistoryLimits.EVERYTHING);
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void shouldReturnAllRecordsWhenATransactionReturnsAPart() {
        client.transact(KvTxn.create().then(KvPut.of(KEY, LARGE), KvPut.of(new byte[] {'b'}, LARGE)));
        final KvRead read = KvRead.of(KvRange.all());
        final KvRecords part = client.transact(KvTxn.create().then(read)).records(0);
        assertThat(part.isCut()).isTrue();

        final KvRecords all = completed(read, part);

        assertThat(all.count()).isEqualTo(2);
        assertThat(all.records()).hasSize(2).allMatch(found -> found.value().length == LARGE.length);
    }

    @Test
    void shouldReturnTheRestOfAValueFromAnOffset() {
        final byte[] value = new byte[LARGE.length];
        new Random(1).nextBytes(value);
        client.put(KEY, value);

        for (final int offset : new int[] {0, 1, value.length - 2, value.length}) {
            final KvRecords found = client.read(KvRead.of(KvRange.key(KEY)).valueFrom(offset));

            assertThat(found.records().get(0).value()).isEqualTo(Arrays.copyOfRange(value, offset, value.length));
        }
    }

    @Test
    void shouldRejectAValueOffsetWhenItIsNegativeOrTheReadHasARange() {
        assertThatThrownBy(() -> KvRead.of(KvRange.prefix("a")).valueFrom(1))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("single key");
        assertThatThrownBy(() -> KvRead.of(KvRange.key(KEY)).valueFrom(-1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("offset=-1");
    }

    /** No revision has this value, so the rest of it cannot be read. */
    @Test
    void shouldKeepThePartOfAValueWhenTheTransactionReplacesIt() {
        final KvRead read = KvRead.of(KvRange.key(KEY));
        final KvRecords part = client.transact(KvTxn.create().then(KvPut.of(KEY, LARGE), read, KvPut.of(KEY, KEY)))
                .records(1);

        final KvRecords all = completed(read, part);

        assertThat(all.records())
                .singleElement()
                .isEqualTo(part.records().get(0))
                .matches(found -> found.value().length < found.valueLength());
    }

    /** A store with large responses needs no further parts, so its results are the expected ones. */
    @Test
    void shouldReturnTheRecordsFromInsideATransaction() {
        Seeds.forEach(KvPagedReadTest.class, 3, seed -> {
            final Random random = new Random(seed);
            try (KvClient whole = clientWithHistory(1 << 20);
                    KvClient parts = clientWithHistory(RESPONSE_BYTES)) {
                int cutCount = 0;
                for (int i = 0; i < 150; i++) {
                    final KvTxn transaction = transaction(random, 2);
                    final KvTxnResult expected = whole.transact(transaction);
                    final KvTxnResult first = parts.transact(transaction);
                    if (random.nextInt(10) == 0) {
                        final KvTxn later = transaction(random, 0);
                        whole.transact(later);
                        parts.transact(later);
                    }
                    cutCount += text(first).equals(text(expected)) ? 0 : 1;
                    assertThat(text(parts.complete(transaction, first))).isEqualTo(text(expected));
                }
                assertThat(cutCount).isGreaterThan(30);
            }
        });
    }

    @Test
    void shouldRejectAReadInsideATransactionWhenThereIsNoHistory() {
        client.limitHistory(HistoryLimits.NOTHING);
        final KvTxn transaction =
                KvTxn.create().then(KvPut.of(KEY, LARGE), KvRead.of(KvRange.all()), KvDelete.of(KvRange.all()));
        final KvTxnResult first = client.transact(transaction);

        assertThatThrownBy(() -> client.complete(transaction, first)).hasMessageContaining("was compacted");
    }

    /** A client can send a query as a command. An older build must store the same response. */
    @Test
    void shouldAnswerLikeOlderBuildsWhenAReadInsideATransactionIsInTheLog() {
        final byte[] command = KvRead.of(KvRange.all()).revision(1).toQuery(1);
        assertThat(kv.apply(new UnsafeBuffer(command), 0, command.length)).startsWith("MALFORMED");
    }

    private static KvClient clientWithHistory(final int responseBytes) {
        final KvHarness store = new KvHarness(responseBytes);
        store.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        final KvClient opened = KvHistoryTest.clientOf(store);
        opened.limitHistory(HistoryLimits.EVERYTHING);
        return opened;
    }

    private static KvTxn transaction(final Random random, final int depth) {
        final KvTxn transaction = KvTxn.create().when(KvCompare.isMissing(key(random)));
        for (int i = random.nextInt(5); i >= 0; i--) {
            transaction.then(operation(random, depth)).orElse(operation(random, depth));
        }
        return transaction;
    }

    private static KvOperation operation(final Random random, final int depth) {
        final byte[] value = new byte[random.nextInt(8) == 0 ? 7_000 : 1_500];
        random.nextBytes(value);
        final KvRange range = random.nextBoolean() ? KvRange.key(key(random)) : KvRange.from(key(random));
        final KvSort sort = KvSort.values()[random.nextInt(KvSort.values().length)];
        return switch (random.nextInt(depth > 0 ? 10 : 9)) {
            case 0, 1, 2, 3 -> KvPut.of(key(random), value).withPrevious();
            case 4 -> KvDelete.of(range).withPrevious();
            case 5, 6 -> KvRead.of(range);
            case 7, 8 -> KvRead.of(range).sortedBy(sort, random.nextBoolean()).limit(random.nextInt(6));
            default -> transaction(random, depth - 1);
        };
    }

    private static byte[] key(final Random random) {
        return new byte[] {(byte) ('a' + random.nextInt(12))};
    }

    private static String text(final KvResult result) {
        if (result instanceof KvTxnResult nested) {
            return nested.revision() + " " + nested.isThen()
                    + nested.results().stream().map(KvPagedReadTest::text).toList();
        }
        final KvRecords found = (KvRecords) result;
        return List.of(found.revision(), found.count(), found.hasMore(), found.isCut())
                + " "
                + found.records().stream()
                        .map(each -> List.of(
                                each.keyText(), each.modRevision(), each.changeCount(), Arrays.hashCode(each.value())))
                        .toList();
    }

    /** A local read may begin at one node and continue at another that is behind. */
    @Test
    void shouldStartAgainWhenANodeThatIsBehindAnswersTheSecondPart() {
        client.transact(KvTxn.create().then(KvPut.of(KEY, LARGE)));
        try (KvHarness behind = new KvHarness(RESPONSE_BYTES)) {
            final Iterator<KvHarness> nodes = List.of(kv, behind, behind).iterator();
            final KvRecords found = new KvScanner(query -> {
                        final KvHarness node = nodes.next();
                        node.query(new UnsafeBuffer(query), 0, query.length);
                        return node.responseBytes();
                    })
                    .read(KvRead.of(KvRange.all()));
            assertThat(found.records()).isEmpty();
        }
    }

    private KvRecords completed(final KvRead read, final KvRecords part) {
        final KvPagedRead paged = new KvPagedRead(read, part, part.revision());
        for (byte[] query = paged.nextQuery(); query != null; query = paged.nextQuery()) {
            kv.query(new UnsafeBuffer(query), 0, query.length);
            paged.onResponse(kv.responseBytes());
        }
        return paged.result();
    }
}
