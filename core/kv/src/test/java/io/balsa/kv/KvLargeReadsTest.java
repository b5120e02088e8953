package io.balsa.kv;

import static io.balsa.kv.LargeStore.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.KvCompare.Property;
import io.balsa.kv.KvCompare.Relation;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.machine.KvReads;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the results of reads, and the work of each step, in stores with more keys than one step may visit. */
class KvLargeReadsTest {
    private static final int KEYS = 60_000;
    /** Visits for the pages on a few paths from the root to a leaf. */
    private static final int FEW_VISITS = 3_000;

    private static final int MOST_VISITS = KvReads.STEP_VISITS + FEW_VISITS;
    private static final byte[] VALUE = {1};

    private record Case(KvRead read, KvRecords expected) {}

    @Slow
    @Test
    void shouldAnswerCommonReadsInOneShortStepForAnyClient() {
        try (LargeStore store = filled(HistoryLimits.EVERYTHING, 20_000)) {
            store.delete(0, 10_000);
            for (int i = 0; i < 5_000; i++) {
                store.put(15_000, VALUE);
            }
            for (final KvRead read : List.of(
                    all().countOnly(),
                    all().sortedBy(KvSort.KEY, true),
                    all().sortedBy(KvSort.CREATE_REVISION, true).limit(10),
                    all().sortedBy(KvSort.CREATE_REVISION, false).limit(10),
                    all().sortedBy(KvSort.MOD_REVISION, true).limit(10),
                    all().modRevisions(store.revision, 0),
                    all().revision(store.revision - 1).limit(500),
                    KvRead.of(KvRange.key(key(15_000))).revision(2),
                    KvRead.of(KvRange.prefix("a")).revision(2))) {
                store.mostVisits = 0;
                assertThat(KvRecords.decode(store.query(read.toQuery())).count())
                        .isNotNegative();
                assertThat(store.mostVisits).isLessThan(FEW_VISITS);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = "KEY", mode = EnumSource.Mode.EXCLUDE)
    void shouldRejectASortedReadAfterADeletedKey(final KvSort sort) {
        try (LargeStore store = filled(HistoryLimits.EVERYTHING, 5)) {
            final KvClient client = store.client;
            final KvRead read = KvRead.of(KvRange.all()).sortedBy(sort, false).after(key(2));
            final KvTxn nested = KvTxn.create().then(KvTxn.create().then(read));
            final KvRecords before = client.read(read);
            final KvTxn deleting = KvTxn.create().then(read, KvDelete.of(KvRange.key(key(2))), read);

            final KvTxnResult result = client.transact(deleting);

            assertThat(result.results()).hasSize(3);
            assertThat(result.records(0).records()).isNotEmpty().hasSameSizeAs(before.records());
            assertThat(result.records(2).records()).isEmpty();
            assertThat(result.isWhole()).isFalse();
            for (final Runnable call : List.<Runnable>of(
                    () -> client.read(read), () -> client.transact(nested), () -> client.complete(deleting, result))) {
                assertThatThrownBy(call::run)
                        .isInstanceOf(KvException.class)
                        .hasMessageContaining("the sorted read cannot continue");
            }
            assertThat(client.read(read.revision(before.revision())).records()).hasSameSizeAs(before.records());
            assertThat(client.transact(nested).isWhole()).isTrue();
        }
    }

    @Test
    @Thorough
    void shouldMatchTheModelInShortStepsWhileTheStoreChanges() {
        Seeds.forEach(KvLargeReadsTest.class, 1, seed -> {
            compareWithModel(new Random(seed), HistoryLimits.EVERYTHING);
            compareWithModel(new Random(seed), HistoryLimits.NOTHING);
        });
    }

    private static void compareWithModel(final Random random, final HistoryLimits limits) {
        try (LargeStore store = filled(limits, KEYS)) {
            final long earlier = store.revision;
            final List<KvRecord> earlierRecords = List.copyOf(store.model.values());
            store.delete(KEYS / 3, KEYS / 2);
            change(store, random, 10_000);
            final KvHarness replica = store.addReplica();
            for (int i = 0; i < 80; i++) {
                final boolean isEarlier = limits.keepSomething() && random.nextBoolean();
                final Case test = randomCase(random, isEarlier ? earlierRecords : store.model.values());
                final KvRead read = test.read.revision(isEarlier ? earlier : 0);
                // Without history, only a deferred read survives a change.
                store.beforeQuery = query -> {
                    change(store, random, isEarlier || (flags(query) & KvItemLayout.SLICE) != 0 ? 2 : 0);
                    return query;
                };
                final KvTxn transaction = KvTxn.create().then(read);
                final KvRecords found = random.nextBoolean()
                        ? store.client.read(read)
                        : store.client
                                .complete(transaction, store.client.transact(transaction))
                                .records(0);
                assertSame(found, test.expected);
                assertThat(store.mostVisits).isLessThan(MOST_VISITS);
                checkCondition(store, random);
            }
            assertThat(replica.machine.stateHash()).isEqualTo(store.kv.machine.stateHash());
        }
    }

    @Test
    @Thorough
    void shouldVisitEachKeyOnlyAFewTimesInACompleteSortedRead() {
        try (LargeStore store = filled(HistoryLimits.NOTHING, KEYS)) {
            for (final KvSort sort : KvSort.values()) {
                final long before = store.visits();
                assertThat(store.client.read(all().sortedBy(sort, true)).records())
                        .hasSize(KEYS);
                assertThat(store.visits() - before).as("%s", sort).isLessThan(20L * KEYS);
            }
        }
    }

    @Slow
    @Test
    void shouldFindTheOldestKeyInAShortStepWhileAQueueIsEmptied() {
        try (LargeStore store = filled(HistoryLimits.NOTHING, 10_000)) {
            for (int i = 0; i < 10_000; i++) {
                final int oldest = i * 7919 % 10_000;
                if (i % 50 == 0) {
                    assertThat(store.client
                                    .read(all().sortedBy(KvSort.CREATE_REVISION, false)
                                            .limit(1))
                                    .records())
                            .extracting(KvRecord::key)
                            .containsExactly(key(oldest));
                } else if (i % 50 == 25) {
                    final KvCompare newer =
                            KvCompare.number(KvRange.all(), Property.CREATE_REVISION, Relation.GREATER, i + 1);
                    assertThat(store.client.transact(KvTxn.create().when(newer)).isThen())
                            .isTrue();
                }
                store.delete(oldest, oldest + 1);
            }
            assertThat(store.mostVisits).isLessThan(FEW_VISITS);
        }
    }

    @Test
    void shouldShowTheMiddleOfATransactionWhenAReadIsDeferredWithoutHistory() {
        try (LargeStore store = filled(HistoryLimits.NOTHING, 5_000)) {
            final KvRead highest = all().sortedBy(KvSort.VALUE, true).limit(1);
            final KvRecords found = store.client
                    .transact(
                            KvTxn.create().then(KvPut.of(key(7), new byte[] {9}), highest, KvDelete.of(KvRange.all())))
                    .records(1);

            assertThat(store.queries).isGreaterThan(1);
            assertThat(found.count()).isEqualTo(5_000);
            assertThat(found.records()).extracting(KvRecord::key).containsExactly(key(7));

            for (int i = 0; i < 600; i++) {
                store.client.put(key(0), new byte[50_000]);
            }
            assertThat(store.kv.machine.parts().store.usedBytes())
                    .as("memory after the hold")
                    .isLessThan(1 << 20);
        }
    }

    @Test
    void shouldReturnACutResultWhenADeferredReadFailsAfterTheTransaction() {
        try (LargeStore store = filled(HistoryLimits.NOTHING, 5_000)) {
            final KvTxn transaction =
                    KvTxn.create().then(all().sortedBy(KvSort.VALUE, true).limit(1));
            store.beforeQuery = query -> {
                throw new IllegalStateException("no connection");
            };
            final KvTxnResult first = store.client.transact(transaction);
            assertThat(first.records(0).isCut()).isTrue();

            store.beforeQuery = UnaryOperator.identity();
            assertThat(store.client.complete(transaction, first).records(0).records())
                    .hasSize(1);
        }
    }

    @Test
    @Thorough
    void shouldCutADeferredResultThatIsLongerThanAnyResponse() {
        try (LargeStore store = new LargeStore(HistoryLimits.NOTHING)) {
            for (int i = 0; i < 20_000; i++) {
                store.put(i * 7919 % 20_000, new byte[1_500]);
            }
            for (final KvRead read : List.of(all().modRevisions(2, 0), all().sortedBy(KvSort.MOD_REVISION, false))) {
                final KvTxn transaction = KvTxn.create().then(read);
                final KvTxnResult first = store.client.transact(transaction);
                assertThat(first.records(0).records().size()).isBetween(5_000, 19_000);
                assertSame(store.client.complete(transaction, first).records(0), store.client.read(read));
            }
        }
    }

    @Test
    @Thorough
    void shouldLimitOnlyTheConditionsThatCompareKeyByKey() {
        try (LargeStore store = filled(HistoryLimits.NOTHING, KvItemLayout.MAX_COMPARED_KEYS)) {
            final KvTxn byValue = KvTxn.create().when(KvCompare.value(KvRange.all(), Relation.EQUAL, VALUE));
            assertThat(store.client.transact(byValue).isThen()).isTrue();
            store.put(KEYS, VALUE);
            assertThatThrownBy(() -> store.client.transact(byValue)).hasMessageContaining("compare more than 50000");

            store.mostVisits = 0;
            final KvCompare unchanged =
                    KvCompare.number(KvRange.all(), Property.MOD_REVISION, Relation.LESS, store.revision + 1);
            assertThat(store.client.transact(KvTxn.create().when(unchanged)).isThen())
                    .isTrue();
            assertThatThrownBy(() -> store.delete(0, KEYS + 1)).hasMessageContaining("delete more than");
            assertThat(store.mostVisits).isLessThan(FEW_VISITS);

            store.kv.raiseVersion(KvRequestLayout.BOUNDED_READS_SINCE - 1);
            assertThat(store.client
                            .transact(byValue.then(all().sortedBy(KvSort.VALUE, true)))
                            .isThen())
                    .isTrue();
            assertThat(store.queries).as("queries for deferred reads").isZero();
        }
    }

    @Test
    void shouldRevealNothingOutsideTheRangeWhereverAReadContinues() {
        try (LargeStore low = filled(HistoryLimits.NOTHING, 9);
                LargeStore high = filled(HistoryLimits.NOTHING, 9)) {
            for (final int outside : new int[] {0, 8}) {
                low.put(outside, new byte[] {0});
                high.put(outside, new byte[] {2});
            }
            low.delete(7, 8);
            high.delete(7, 8);
            for (int i = 0; i < 10 * 2 * KvSort.values().length; i++) {
                final KvRead read =
                        KvRead.of(KvRange.between(key(1), key(8))).sortedBy(KvSort.values()[i / 20], i % 20 < 10);
                final byte[] slice = read.continued(0, 0, new byte[0])
                        .with(KvItemLayout.SLICE)
                        .toQuery(0, key(i % 10));
                final KvTxn transaction = KvTxn.create().then(read.after(key(i % 10)));
                for (final byte[] query : List.of(slice, read.toQuery(), transaction.toQuery())) {
                    final boolean canStart =
                            Arrays.equals(query, slice) || read.sort() == KvSort.KEY || (i % 10 >= 1 && i % 10 < 7);
                    assertThat(low.query(query))
                            .startsWith((canStart ? KvStatus.OK : KvStatus.NOT_FOUND).code())
                            .isEqualTo(high.query(query));
                }
                assertThat(low.command(transaction.toCommand())).isEqualTo(high.command(transaction.toCommand()));
            }
            assertThat(low.query(KvRead.of(KvRange.key(key(1)))
                            .with(KvItemLayout.SLICE)
                            .toQuery()))
                    .startsWith(KvStatus.MALFORMED.code());
        }
    }

    /** A snapshot shares the summaries of the history's pages with the store. */
    @Slow
    @Test
    void shouldWriteTheOldHistoryWhenItsPagesAreReleasedDuringASnapshot() throws IOException {
        final HistoryLimits limits = new HistoryLimits(1_500, Long.MAX_VALUE, Long.MAX_VALUE);
        try (LargeStore store = filled(limits, 2_500);
                KvHarness loaded = new KvHarness()) {
            final long hash = store.kv.machine.stateHash();
            final MemorySnapshot bytes = new MemorySnapshot();
            try (StateSnapshot snapshot = store.kv.machine.beginSnapshot()) {
                change(store, new Random(1), 3_000);
                for (boolean more = true; more; ) {
                    more = snapshot.write(bytes);
                }
            }
            loaded.machine.loadSnapshot(bytes.source());
            assertThat(loaded.machine.stateHash()).isEqualTo(hash);
        }
    }

    @Test
    void shouldNotReportCompactedChangesAsUsedBeforeTheyAreReleased() {
        try (LargeStore store = new LargeStore(HistoryLimits.EVERYTHING)) {
            for (int i = 0; i < 2_000; i++) {
                store.put(0, new byte[i % 7 * 1_000]);
            }
            store.client.compact(store.revision);
            final long reported = store.client.state().usedBytes();
            assertThat(store.kv.machine.parts().store.usedBytes()).isGreaterThan(10 * reported);
            for (int i = 0; i < 500; i++) {
                store.kv.machine.parts().store.release(true);
            }
            assertThat(store.kv.machine.parts().store.usedBytes()).isEqualTo(reported);
        }
    }

    @Test
    void shouldListLeasesAndTheirKeysInPartsEvenIfAllWouldFit() {
        final KvHarness kv = new KvHarness(1 << 20);
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        try (KvClient client = KvHistoryTest.clientOf(kv)) {
            for (int i = 1; i <= 4_000; i++) {
                kv.apply(KvLeaseLayout.grant(i, 10_000));
                client.transact(KvTxn.create().then(KvPut.of(key(i), VALUE).lease(1)));
            }
            for (final byte[] query : List.of(KvLeaseLayout.leases(0), KvLeaseLayout.lease(1, new byte[0]))) {
                assertThat(kv.query(new UnsafeBuffer(query), 0, query.length)).isEqualTo(KvStatus.OK);
                assertThat(KvLeaseLayout.hasMore(kv.responseBytes())).isTrue();
            }
            assertThat(client.leases()).hasSize(4_000);
        }
    }

    private static KvRead all() {
        return KvRead.of(KvRange.all());
    }

    private static LargeStore filled(final HistoryLimits limits, final int count) {
        final LargeStore store = new LargeStore(limits);
        for (int i = 0; i < count; i++) {
            store.put(i * 7919 % count, VALUE);
        }
        return store;
    }

    private static void change(final LargeStore store, final Random random, final int count) {
        for (int i = 0; i < count; i++) {
            final int number = random.nextInt(KEYS);
            final byte[] value = new byte[random.nextInt(1_000) == 0 ? 70_000 : random.nextInt(4)];
            random.nextBytes(value);
            if (random.nextInt(5) == 0) {
                store.delete(number, number + 2);
            } else {
                store.put(number, value);
            }
        }
    }

    private static Case randomCase(final Random random, final Collection<KvRecord> records) {
        final KvRange range = KvRange.between(key(random.nextInt(KEYS / 3)), key(KEYS - random.nextInt(KEYS / 3)));
        final KvSort sort =
                random.nextInt(4) == 0 ? KvSort.KEY : KvSort.values()[random.nextInt(KvSort.values().length)];
        final boolean isDescending = random.nextBoolean();
        final int limit = List.of(1, 10, 700, KEYS).get(random.nextInt(4));
        final long leastMod = random.nextInt(3) == 0 ? random.nextInt(KEYS + 10_000) : 0;
        final long mostCreate = random.nextInt(3) == 0 ? 1L << random.nextInt(17) : Long.MAX_VALUE;
        final boolean isKeysOnly = random.nextBoolean();
        final KvRead read = KvRead.of(range)
                .sortedBy(sort, isDescending)
                .limit(limit)
                .modRevisions(leastMod, 0)
                .createRevisions(0, mostCreate);
        final List<KvRecord> inside =
                records.stream().filter(each -> range.contains(each.key())).toList();
        if (random.nextInt(10) == 0) {
            return new Case(read.countOnly(), new KvRecords(0, inside.size(), false, false, List.of()));
        }
        final Comparator<KvRecord> order = (a, b) -> switch (sort) {
            case KEY -> Arrays.compareUnsigned(a.key(), b.key());
            case VALUE -> Arrays.compareUnsigned(a.value(), b.value());
            default -> Long.compare(number(a, Property.valueOf(sort.name())), number(b, Property.valueOf(sort.name())));
        };
        final List<KvRecord> wanted = inside.stream()
                .filter(each -> each.modRevision() >= leastMod && each.createRevision() <= mostCreate)
                .sorted(isDescending ? order.reversed() : order)
                .map(each -> isKeysOnly ? each.with(new byte[0]) : each)
                .toList();
        final List<KvRecord> first = wanted.subList(0, Math.min(limit, wanted.size()));
        return new Case(
                isKeysOnly ? read.keysOnly() : read,
                new KvRecords(0, inside.size(), wanted.size() > limit, false, first));
    }

    private static void checkCondition(final LargeStore store, final Random random) {
        final int from = random.nextInt(KEYS / 2);
        final KvRange range = KvRange.between(key(from), key(from + 12_000));
        for (final Property property :
                List.of(Property.CREATE_REVISION, Property.MOD_REVISION, Property.CHANGE_COUNT)) {
            final long[] numbers = store.model.subMap(range.from(), range.to()).values().stream()
                    .mapToLong(each -> number(each, property))
                    .sorted()
                    .toArray();
            final long expected = numbers[random.nextBoolean() ? 0 : numbers.length - 1] + random.nextInt(3) - 1;
            for (final Relation relation : Relation.values()) {
                final boolean holds = Arrays.stream(numbers).allMatch(number -> switch (relation) {
                    case EQUAL -> number == expected;
                    case NOT_EQUAL -> number != expected;
                    case LESS -> number < expected;
                    case GREATER -> number > expected;
                });
                final KvTxn transaction = KvTxn.create().when(KvCompare.number(range, property, relation, expected));
                assertThat(store.client.transact(transaction).isThen()).isEqualTo(holds);
            }
        }
    }

    private static long number(final KvRecord found, final Property property) {
        return switch (property) {
            case CREATE_REVISION -> found.createRevision();
            case MOD_REVISION -> found.modRevision();
            default -> found.changeCount();
        };
    }

    private static int flags(final byte[] query) {
        return query[flagsOffset(query)];
    }

    private static int flagsOffset(final byte[] query) {
        return KvRequestLayout.HEADER_LENGTH + KvRequestLayout.keyLength(new UnsafeBuffer(query), 0) + 5;
    }

    private static void assertSame(final KvRecords found, final KvRecords expected) {
        assertThat(List.of(
                        found.count(),
                        found.hasMore(),
                        found.isCut(),
                        found.records().size()))
                .isEqualTo(List.of(
                        expected.count(),
                        expected.hasMore(),
                        false,
                        expected.records().size()));
        assertThat(Arrays.mismatch(hashes(found), hashes(expected)))
                .as("first wrong record")
                .isEqualTo(-1);
    }

    private static long[] hashes(final KvRecords found) {
        return found.records().stream()
                .mapToLong(each ->
                        (each.modRevision() << 32) + Arrays.hashCode(each.key()) + Arrays.hashCode(each.value()))
                .toArray();
    }
}
