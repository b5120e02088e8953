package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvUserSession;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests many watches that start in the past. The lock of the store keeps the hub waiting while they arrive. */
class KvResumedWatchesTest {
    private static final int REVISIONS = 600;
    private static final int KEYS_PER_REVISION = 50;
    private static final int QUERIES_PER_PASS = REVISIONS * KEYS_PER_REVISION / 4096 + 1;

    private final KvHarness kv = new KvHarness(1 << 20);
    private final KvClient client = KvHistoryTest.clientOf(kv);
    private final List<Written> written = new ArrayList<>();
    private final List<Log> logs = new ArrayList<>();
    private final AtomicInteger queries = new AtomicInteger();
    private final AtomicLong answeredBytes = new AtomicLong();

    /** Whether the node rejects a query with several ranges, like older releases. */
    private volatile boolean isOld;

    private record Written(String key, long revision) {}

    private class Log implements KvWatcher {
        final List<Written> seen = Collections.synchronizedList(new ArrayList<>());
        final KvRange range;
        final long from;
        volatile boolean isCompacted;
        KvWatch watch;

        Log(final KvRange range, final long from) {
            this.range = range;
            this.from = from;
        }

        Log start(final KvWatchHub hub) {
            watch = hub.watch(range, from, false, this);
            logs.add(this);
            return this;
        }

        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            changes.forEach(change -> seen.add(new Written(change.record().keyText(), change.revision())));
            return true;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            isCompacted = true;
        }

        void awaitAll() {
            Spin.poll(() -> isCompacted || watch.revision() >= written.getLast().revision);
            assertThat(isCompacted).isFalse();
            assertThat(seen)
                    .isEqualTo(written.stream()
                            .filter(each -> each.revision >= from && range.contains(each.key.getBytes(UTF_8)))
                            .toList());
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShareOnePassWhateverTheRangesAndPositionsAre(final boolean isOldNode) {
        isOld = isOldNode;
        writeHistory();
        final Random random = new Random(1);
        try (KvWatchHub hub = new KvWatchHub(this::query, 60_000)) {
            synchronized (kv) {
                for (int i = 0; i < 300; i++) {
                    final String key = (random.nextBoolean() ? "a/" : "z/") + random.nextInt(REVISIONS);
                    final KvRange range = i % 10 == 0 ? KvRange.prefix(key) : KvRange.key(key);
                    new Log(range, 2 + random.nextInt(REVISIONS)).start(hub);
                }
            }
            logs.forEach(Log::awaitAll);
        }

        // Each read of older changes comes with one of recent changes, and one of new changes.
        assertThat(queries).hasValueLessThan(10 * QUERIES_PER_PASS);
    }

    @Slow
    @Test
    void shouldNotFetchTheChangesOfOtherPrefixesBetweenTheWatches() {
        writeHistory();
        try (KvWatchHub hub = new KvWatchHub(this::query, 60_000)) {
            for (int i = 0; i < 100; i++) {
                new Log(KvRange.key((i % 2 == 0 ? "a/" : "z/") + i), 2).start(hub);
            }
            logs.forEach(Log::awaitAll);
        }

        assertThat(answeredBytes).hasValueLessThan(10L * REVISIONS * KEYS_PER_REVISION);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShareThePassWithinTheRightsOfTheUser(final boolean isOldNode) {
        isOld = isOldNode;
        writeHistory();
        final KvUsers admin = enableUsers();
        try (KvWatchHub hub = new KvWatchHub(session("ann").reader(this::query), 1)) {
            final Log forbidden = new Log(KvRange.key("m/1"), 2);
            synchronized (kv) {
                forbidden.start(hub);
                logs.clear();
                for (int i = 0; i < 200; i++) {
                    new Log(KvRange.key((i % 2 == 0 ? "a/" : "z/") + i), 2 + i).start(hub);
                }
            }
            logs.forEach(Log::awaitAll);
            assertThat(queries).hasValueLessThan(20 * QUERIES_PER_PASS);
            assertThat(forbidden.seen).isEmpty();
            assertThat(forbidden.watch.revision()).isOne();

            synchronized (kv) {
                admin.putRole("reader", readable("a/"), readable("m/"), readable("z/"));
            }

            forbidden.awaitAll();
        }
    }

    @Slow
    @Test
    void shouldCheckTheRightForEachRangeOfAQuery() {
        writeHistory();
        enableUsers();
        final UnaryOperator<byte[]> ann = session("ann").reader(this::query);
        final List<KvRange> ranges = List.of(KvRange.prefix("a/"), KvRange.prefix("m/"), KvRange.prefix("z/"));

        assertThatExceptionOfType(KvException.class)
                .isThrownBy(() -> KvChanges.decode(ann.apply(KvChanges.query(ranges, 2, 0, 0))))
                .matches(refusal -> refusal.status() == KvStatus.PERMISSION_DENIED);
    }

    @Slow
    @Test
    void shouldServeCurrentAndNewWatchesDuringALongDelivery() {
        writeHistory();
        final long next = written.getLast().revision + 1;
        final AtomicInteger served = new AtomicInteger();
        try (KvWatchHub hub = new KvWatchHub(this::query, 1)) {
            final Log current = new Log(KvRange.key("now"), next).start(hub);
            Spin.until(() -> current.watch.group != null);
            for (int i = 0; i < 2000; i++) {
                new Log(KvRange.prefix("a/"), 2) {
                    @Override
                    public boolean onChanges(final List<KvChange> changes, final long revision) {
                        final long endNs = System.nanoTime() + 5_000_000;
                        Spin.until(() -> System.nanoTime() - endNs > 0);
                        return served.incrementAndGet() > 0;
                    }
                }.start(hub);
            }
            Spin.until(() -> served.get() > 0);

            write(List.of("now"));

            current.awaitAll();
            new Log(KvRange.key("now"), next).start(hub).awaitAll();
            assertThat(served).hasValueLessThan(2000);
        }
    }

    @Slow
    @Test
    void shouldEndOnlyTheWatchesThatStartBeforeTheCompaction() {
        writeHistory();
        kv.machine.allowWatchLag(1 << 30);
        client.compact(200);
        try (KvWatchHub hub = new KvWatchHub(this::query, 1)) {
            for (int from = 190; from < 210; from++) {
                new Log(KvRange.prefix("a/"), from).start(hub);
            }

            logs.subList(10, 20).forEach(Log::awaitAll);
            Spin.poll(() -> logs.subList(0, 10).stream().allMatch(log -> log.isCompacted));
            assertThat(logs.subList(0, 10)).allMatch(log -> log.seen.isEmpty());
        }
    }

    /** A value that is longer than a response is read from its revision, which the compaction has discarded. */
    @Test
    void shouldEndOnlyTheWatchOfALongValueThatIsCompacted() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        kv.machine.allowWatchLag(1 << 30);
        client.limitHistory(HistoryLimits.EVERYTHING);
        client.put("long".getBytes(UTF_8), new byte[1 << 20]);
        write(List.of("short"));
        write(List.of("short"));
        client.compact(written.getLast().revision);
        try (KvWatchHub hub = new KvWatchHub(this::query, 1)) {
            final Log lost = new Log(KvRange.key("long"), 2);
            final Log other = new Log(KvRange.key("short"), 2);
            synchronized (kv) {
                hub.watchUncompacted(KvRange.key("first"), 2, false, new Log(KvRange.all(), 2));
                hub.watchUncompacted(lost.range, 2, false, lost);
                other.watch = hub.watchUncompacted(other.range, 2, false, other);
            }

            other.awaitAll();
            Spin.until(() -> lost.isCompacted);
            assertThat(lost.seen).isEmpty();
        }
    }

    /** Drives one pass without the hub's thread. */
    @Slow
    @Test
    void shouldAdvanceEveryWatchWhileOthersKeepArrivingAtBothEnds() {
        writeHistory();
        final KvWatchHub unused = new KvWatchHub(this::query, 60_000);
        unused.close();
        final KvCatchUp pass = new KvCatchUp(new KvWatchFeed(this::query), _ -> {});
        final LongFunction<KvWatch> arrive = from -> {
            final KvWatch watch = new KvWatch(unused, KvRange.key("a/1"), from, false, new Log(KvRange.all(), from));
            pass.add(watch);
            return watch;
        };
        final KvWatch middle = arrive.apply(REVISIONS / 2);
        final KvWatch newest = arrive.apply(REVISIONS);

        for (int i = 0; i < KvCatchUp.TURNS; i++) {
            final var unusedWatch = arrive.apply(2);
            pass.doWork(Long.MAX_VALUE);
        }

        assertThat(middle.revision()).isGreaterThan(REVISIONS / 2);
        assertThat(newest.revision()).isGreaterThan(REVISIONS);
    }

    @Test
    void shouldUseSeveralRangesAgainAfterTheNodesAreUpgraded() {
        isOld = true;
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        client.limitHistory(HistoryLimits.EVERYTHING);
        write(IntStream.range(0, 100).mapToObj(i -> "m/" + i).toList());
        final KvWatchHub unused = new KvWatchHub(this::query, 60_000);
        unused.close();
        final KvWatchIndex index = new KvWatchIndex();
        Stream.of("a", "z")
                .map(KvRange::key)
                .forEach(key -> index.add(new KvWatch(unused, key, 2, false, new Log(key, 2))));
        final KvWatchFeed feed = new KvWatchFeed(this::query);
        feed.read(index, 2, false);
        final long withOneRange = answeredBytes.get();
        isOld = false;

        for (int i = 0; i < KvWatchFeed.READS_UNTIL_RETRY; i++) {
            feed.read(index, 2, false);
        }
        answeredBytes.set(0);
        feed.read(index, 2, false);

        assertThat(answeredBytes).hasValueLessThan(withOneRange / 10);
    }

    @Test
    void shouldServeWatchesOfManyLongKeysAndOfEmptyRanges() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        client.limitHistory(HistoryLimits.EVERYTHING);
        final List<String> keys = IntStream.range(0, 40)
                .mapToObj(i -> String.valueOf((char) ('A' + i)).repeat(KvRequestLayout.MAX_KEY_LENGTH))
                .toList();
        write(keys);
        final UnaryOperator<byte[]> limited = query -> query.length < 9000 ? query(query) : new byte[0];
        try (KvWatchHub hub = new KvWatchHub(limited, 1)) {
            new Log(KvRange.between(new byte[] {2}, new byte[] {1}), 2)
                    .start(hub)
                    .awaitAll();
            keys.forEach(key -> new Log(KvRange.key(key), 2).start(hub));

            logs.forEach(Log::awaitAll);
        }
    }

    /** Each revision changes two quiet keys, and many busy keys between them. */
    private void writeHistory() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        client.limitHistory(HistoryLimits.EVERYTHING);
        for (int i = 0; i < REVISIONS; i++) {
            write(Stream.concat(
                            Stream.of("a/" + i, "z/" + i),
                            IntStream.range(2, KEYS_PER_REVISION)
                                    .mapToObj(busy -> "m/" + busy % 49)
                                    .distinct())
                    .toList());
        }
        write(List.of("m/1"));
    }

    private void write(final List<String> keys) {
        final KvTxn transaction = KvTxn.create();
        keys.forEach(key -> transaction.then(KvPut.of(key.getBytes(UTF_8), new byte[1])));
        synchronized (kv) {
            final long revision = client.transact(transaction).revision();
            keys.forEach(key -> written.add(new Written(key, revision)));
        }
    }

    private KvUsers enableUsers() {
        client.users().putRole("reader", readable("a/"), readable("z/"));
        client.users().putUser("ann", "secret", "reader");
        client.users().putUser("admin", "secret", KvRights.ROOT);
        client.users().enable();
        return client.login("admin", "secret").users();
    }

    private static KvRights.Permission readable(final String prefix) {
        return new KvRights.Permission(KvRange.prefix(prefix), true, false);
    }

    private KvUserSession session(final String user) {
        final UnaryOperator<byte[]> commands = command -> {
            kv.apply(command);
            return kv.responseBytes();
        };
        return new KvUserSession(commands, this::query, user, "secret");
    }

    private byte[] query(final byte[] query) {
        final UnsafeBuffer bytes = new UnsafeBuffer(query);
        final int start =
                query[0] == KvRequestLayout.AS_USER ? KvRequestLayout.HEADER_LENGTH + KvLogins.TOKEN_LENGTH : 0;
        final int item = start + KvRequestLayout.HEADER_LENGTH;
        final boolean asksForChanges = query[start] == KvRequestLayout.CHANGES;
        if (isOld && asksForChanges && item + bytes.getInt(item) < query.length) {
            // An invalid scope.
            query[item + 6] = 2;
        }
        synchronized (kv) {
            kv.query(bytes, 0, query.length);
            final byte[] response = kv.responseBytes();
            // An idle hub asks for new changes as often as it likes.
            if (asksForChanges && bytes.getLong(item + 16) <= REVISIONS) {
                queries.incrementAndGet();
            }
            answeredBytes.addAndGet(response.length);
            return response;
        }
    }
}
