package io.balsa.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.balsa.client.ReadMode;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvUserSession;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that watchers see all changes once and in order, even if they are slow or start in the past. */
class KvWatchHubTest {
    private static final int STEPS = 1_500;

    /** Keeps a copy of the records in a range. It sometimes refuses changes. */
    private static final class Replica implements KvWatcher {
        private final NavigableMap<String, Long> records = new TreeMap<>();
        private final Random random;
        private final AtomicReference<String> error = new AtomicReference<>();
        private long lastRevision;
        private @Nullable KvWatch watch;

        Replica(final long seed, final KvRecords start) {
            random = new Random(seed);
            start.records().forEach(record -> records.put(text(record.key()), record.modRevision()));
            lastRevision = start.revision();
        }

        @Override
        public synchronized boolean onChanges(final List<KvChange> changes, final long revision) {
            if (random.nextInt(4) == 0) {
                return false;
            }
            for (final KvChange change : changes) {
                check(change);
                if (change.isDelete()) {
                    records.remove(text(change.record().key()));
                } else {
                    records.put(text(change.record().key()), change.revision());
                }
            }
            expect(revision >= lastRevision, "revision goes back");
            return true;
        }

        private void check(final KvChange change) {
            final Long before = records.get(text(change.record().key()));
            final KvRecord previous = change.previous();
            expect(change.revision() >= lastRevision, "change comes again or too late: " + change);
            expect(
                    before == null ? previous == null : previous != null && previous.modRevision() == before,
                    "previous record is wrong: " + change + ", expected revision=" + before);
            expect(change.record().value().length == change.record().valueLength(), "value is cut: " + change);
            lastRevision = change.revision();
        }

        private void expect(final boolean holds, final String what) {
            if (!holds) {
                error.compareAndSet(null, what);
            }
        }

        synchronized NavigableMap<String, Long> records() {
            return new TreeMap<>(records);
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            error.compareAndSet(null, "compacted at " + oldestRevision);
        }
    }

    @Slow
    @Test
    void shouldHandOutAllChangesOnceWhenWatchersAreSlowOrLate() {
        Seeds.forEach(KvWatchHubTest.class, 4, seed -> {
            final Random random = new Random(seed);
            final KvHarness kv = new KvHarness(3_000);
            final KvClient client = clientWithHistory(kv);
            final List<Replica> replicas = new ArrayList<>();
            final List<KvRange> ranges = new ArrayList<>();
            try (KvWatchHub hub = new KvWatchHub(query -> query(kv, query), 1)) {
                for (int i = 0; i < STEPS; i++) {
                    synchronized (kv) {
                        change(client, random);
                    }
                    hub.wake();
                    if (random.nextInt(100) == 0) {
                        final KvRange range = range(random);
                        final KvRecords start;
                        synchronized (kv) {
                            final long revision =
                                    1L + random.nextInt((int) client.state().revision());
                            final KvRecords found = client.read(KvRead.of(range).revision(revision));
                            start = new KvRecords(revision, 0, false, false, found.records());
                        }
                        final Replica replica = new Replica(random.nextLong(), start);
                        replica.watch = hub.watch(range, start.revision() + 1, true, replica);
                        replicas.add(replica);
                        ranges.add(range);
                    }
                    replicas.forEach(KvWatchHubTest::resume);
                }
                final long last;
                synchronized (kv) {
                    last = client.state().revision();
                }
                for (int i = 0; i < replicas.size(); i++) {
                    final Replica replica = replicas.get(i);
                    Spin.until(() -> {
                        resume(replica);
                        return replica.error.get() != null
                                || (replica.watch != null && replica.watch.revision() >= last);
                    });
                    assertThat(replica.error.get()).isNull();
                    final NavigableMap<String, Long> expected = new TreeMap<>();
                    synchronized (kv) {
                        client.read(KvRead.of(ranges.get(i)))
                                .records()
                                .forEach(record -> expected.put(text(record.key()), record.modRevision()));
                    }
                    assertThat(replica.records()).isEqualTo(expected);
                }
                assertThat(replicas).hasSizeGreaterThan(5);
            }
        });
    }

    @Test
    void shouldReportOnceThatChangesAreForgotten() {
        final KvHarness kv = new KvHarness();
        final KvClient client = KvHistoryTest.clientOf(kv);
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        kv.put("a", "1");
        kv.put("a", "2");
        client.limitHistory(HistoryLimits.EVERYTHING);
        kv.put("a", "3");
        final List<Long> compacted = new ArrayList<>();
        try (KvWatchHub hub = new KvWatchHub(query -> query(kv, query), 1)) {
            final KvWatcher watcher = new KvWatcher() {
                @Override
                public boolean onChanges(final List<KvChange> changes, final long revision) {
                    throw new AssertionError("the changes are incomplete: " + changes);
                }

                @Override
                public void onCompacted(final long oldestRevision) {
                    synchronized (compacted) {
                        compacted.add(oldestRevision);
                    }
                }
            };
            hub.watch(KvRange.all(), 3, false, watcher);
            Spin.until(() -> {
                synchronized (compacted) {
                    return !compacted.isEmpty();
                }
            });
        }
        assertThat(compacted).containsExactly(4L);
    }

    /** The connection to a node may be lost between two parts of a transaction, and the next node may be behind. */
    @Test
    void shouldReadATransactionAgainWhenANodeWithoutItAnswersInBetween() {
        final KvHarness newest = new KvHarness(5_000);
        final KvHarness behind = new KvHarness(5_000);
        clientWithHistory(behind);
        final KvClient client = clientWithHistory(newest);
        client.put(new byte[] {'a'}, new byte[0]);
        client.transact(KvTxn.create()
                .then(KvPut.of(new byte[] {'b'}, new byte[3_000]), KvPut.of(new byte[] {'c'}, new byte[3_000])));
        final Iterator<KvHarness> nodes =
                List.of(newest, newest, behind, newest, newest).iterator();
        final KvChangeReader reader = new KvChangeReader(query -> query(nodes.next(), query));

        final List<String> seen = new ArrayList<>();
        for (long next = 2; nodes.hasNext(); ) {
            final KvChanges part = reader.read(KvRange.all(), next, false);
            part.changes().forEach(change -> seen.add(change.record().keyText()));
            next = part.nextRevision();
        }
        assertThat(seen).containsExactly("a", "b", "c");
    }

    /** Otherwise, the delete of a large range could need more heap than there is, and no watch would ever continue. */
    @Test
    void shouldOmitThePreviousRecordsOfOneTransactionWhenTheyAreTooLarge() {
        final KvHarness kv = new KvHarness(5_000);
        final KvClient client = clientWithHistory(kv);
        for (final byte key : new byte[] {'a', 'b', 'c', 'z'}) {
            client.put(new byte[] {key}, new byte[3_000]);
        }
        final long deleted = client.transact(
                        KvTxn.create().then(KvDelete.of(KvRange.between(new byte[] {'a'}, new byte[] {'d'}))))
                .revision();
        client.delete(new byte[] {'z'});
        final KvChangeReader reader = new KvChangeReader(query -> query(kv, query), 4_000);

        final KvChanges large = reader.read(KvRange.all(), deleted, true);
        final KvChanges next = reader.read(KvRange.all(), large.nextRevision(), true);

        assertThat(large.changes()).hasSize(3).allMatch(change -> change.previous() == null);
        assertThat(next.changes()).singleElement().matches(change -> change.previous() != null);
    }

    /** A query for both ranges together would need the right to read the keys between them. */
    @Slow
    @Test
    void shouldHandOutChangesWhenAUserMayReadOnlySomeRanges() {
        final KvHarness kv = new KvHarness();
        final KvClient client = clientWithHistory(kv);
        client.users().putRole("reader", permission("a/"), permission("c/"));
        client.users().putUser("ann", "secret", "reader");
        client.users().putUser("admin", "strong", KvRights.ROOT);
        client.users().enable();
        final KvClient admin = client.login("admin", "strong");
        final KvUserSession ann = new KvUserSession(
                command -> {
                    kv.apply(command);
                    return kv.responseBytes();
                },
                query -> query(kv, query),
                "ann",
                "secret");
        final List<String> seen = Collections.synchronizedList(new ArrayList<>());
        try (KvWatchHub hub = new KvWatchHub(ann.reader(query -> query(kv, query)), 1)) {
            for (final String prefix : List.of("b/", "a/", "c/")) {
                hub.watch(KvRange.prefix(prefix), 2, false, new KvWatcher() {
                    @Override
                    public boolean onChanges(final List<KvChange> changes, final long revision) {
                        changes.forEach(change -> seen.add(change.record().keyText()));
                        return true;
                    }

                    @Override
                    public void onCompacted(final long oldestRevision) {
                        throw new AssertionError("nothing was forgotten");
                    }
                });
            }
            for (int i = 1; i <= 3; i++) {
                for (final String prefix : List.of("a/", "b/", "c/")) {
                    synchronized (kv) {
                        admin.put((prefix + i).getBytes(ISO_8859_1), new byte[0]);
                    }
                }
                final int expected = 2 * i;
                Spin.until(() -> seen.size() >= expected);
            }
        }
        assertThat(seen).containsExactlyInAnyOrder("a/1", "c/1", "a/2", "c/2", "a/3", "c/3");
    }

    @Test
    void shouldContinueWhenThereWasNoHeapForTheChanges() {
        final KvHarness kv = new KvHarness();
        final KvClient client = clientWithHistory(kv);
        final AtomicBoolean hasFailed = new AtomicBoolean();
        final Replica replica = new Replica(1, client.read(KvRead.of(KvRange.all())));
        try (KvWatchHub hub = new KvWatchHub(
                query -> {
                    if (hasFailed.compareAndSet(false, true)) {
                        throw new OutOfMemoryError("only once");
                    }
                    return query(kv, query);
                },
                1)) {
            replica.watch = hub.watch(KvRange.all(), 2, true, replica);
            client.put(new byte[] {'k'}, new byte[0]);
            Spin.until(() -> {
                resume(replica);
                return !replica.records().isEmpty();
            });
        }
        assertThat(hasFailed).isTrue();
    }

    @Test
    void shouldServeAllWatchersWhenOneWatchesALongestKey() {
        final KvHarness kv = new KvHarness();
        final KvClient client = clientWithHistory(kv);
        final KvRecords empty = client.read(KvRead.of(KvRange.all()));
        final Replica replica = new Replica(1, empty);
        final KvRange longest = KvRange.key("z".repeat(KvRequestLayout.MAX_KEY_LENGTH));
        try (KvWatchHub hub = new KvWatchHub(query -> query(kv, query), 1)) {
            final KvWatch first = hub.watch(longest, 2, true, new Replica(2, empty));
            final KvWatch second = hub.watch(KvRange.key("k"), 2, true, replica);
            Spin.until(() -> first.group != null && second.group != null);

            client.put(new byte[] {'k'}, new byte[0]);

            Spin.until(() -> {
                second.resume();
                return !replica.records().isEmpty();
            });
        }
        assertThat(replica.records()).containsOnlyKeys("k");
    }

    @Test
    void shouldRejectAWatchOfAnImpossibleKey() {
        final Replica replica = new Replica(1, new KvRecords(1, 0, false, false, List.of()));
        final byte[] tooLong = new byte[KvRequestLayout.MAX_KEY_LENGTH + 1];
        try (KvWatchHub hub = new KvWatchHub(UnaryOperator.identity(), 1)) {
            for (final KvRange range :
                    List.of(KvRange.key(""), KvRange.key(tooLong), KvRange.between(new byte[1], tooLong))) {
                assertThatIllegalArgumentException().isThrownBy(() -> hub.watch(range, 2, true, replica));
            }
        }
    }

    /** The first client also closes the clients that are derived from it. */
    @Test
    void shouldEndAllWatchesWhenOneOfSeveralClientsIsClosed() throws InterruptedException {
        final KvHarness kv = new KvHarness();
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        final KvClient client = KvHistoryTest.clientOf(kv);
        final AtomicReference<@Nullable Thread> caller = new AtomicReference<>();
        client.reading(ReadMode.LOCAL).watch(KvRange.all(), new KvWatcher() {
            @Override
            public boolean onChanges(final List<KvChange> changes, final long revision) {
                caller.set(Thread.currentThread());
                return true;
            }

            @Override
            public void onCompacted(final long oldestRevision) {
                throw new AssertionError("nothing was forgotten");
            }
        });
        client.put(new byte[1], new byte[0]);
        Spin.until(() -> caller.get() != null);

        client.close();

        final Thread hub = Objects.requireNonNull(caller.get());
        hub.join(10_000);
        assertThat(hub.isAlive()).isFalse();
    }

    @Test
    void shouldReadOlderChangesOnceForWatchersAtTheSamePositionAndNotForBusyOnes() {
        final KvHarness kv = new KvHarness();
        final KvClient client = clientWithHistory(kv);
        client.put(new byte[1], new byte[0]);
        final AtomicInteger answersWithChanges = new AtomicInteger();
        final AtomicInteger served = new AtomicInteger();
        final AtomicInteger asked = new AtomicInteger();
        final AtomicBoolean isReady = new AtomicBoolean();
        final List<KvWatch> watches = new CopyOnWriteArrayList<>();
        final KvWatcher watcher = new KvWatcher() {
            @Override
            public boolean isReady() {
                if (asked.incrementAndGet() == 100) {
                    // On the thread of the hub, so that all watches continue together.
                    Spin.until(() -> watches.size() == 100);
                    watches.forEach(KvWatch::resume);
                    return isReady.getAndSet(true);
                }
                return isReady.get();
            }

            @Override
            public boolean onChanges(final List<KvChange> changes, final long revision) {
                return served.incrementAndGet() > 0;
            }

            @Override
            public void onCompacted(final long oldestRevision) {
                throw new AssertionError("nothing was forgotten");
            }
        };
        final UnaryOperator<byte[]> counting = query -> {
            final byte[] response = query(kv, query);
            answersWithChanges.addAndGet(KvChanges.decode(response).changes().isEmpty() ? 0 : 1);
            return response;
        };

        try (KvWatchHub hub = new KvWatchHub(counting, 1)) {
            for (int i = 0; i < 100; i++) {
                watches.add(hub.watch(KvRange.all(), 2, false, watcher));
            }
            Spin.until(() -> served.get() == 100);
        }

        assertThat(answersWithChanges).hasValue(1);
    }

    /** Lets the store keep all changes from now on, and returns a client of it. */
    private static KvClient clientWithHistory(final KvHarness kv) {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        final KvClient client = KvHistoryTest.clientOf(kv);
        client.limitHistory(HistoryLimits.EVERYTHING);
        return client;
    }

    private static KvRights.Permission permission(final String prefix) {
        return new KvRights.Permission(KvRange.prefix(prefix), true, false);
    }

    private static void resume(final Replica replica) {
        if (replica.watch != null) {
            replica.watch.resume();
        }
    }

    private static byte[] query(final KvHarness kv, final byte[] query) {
        synchronized (kv) {
            kv.query(new UnsafeBuffer(query), 0, query.length);
            return kv.responseBytes();
        }
    }

    private static void change(final KvClient client, final Random random) {
        final KvTxn txn = KvTxn.create();
        for (int i = random.nextInt(6); i >= 0; i--) {
            // Each key occurs once in a transaction, so that the test can check its previous record.
            final byte[] key = ("k" + i + random.nextInt(9)).getBytes(ISO_8859_1);
            txn.then(
                    random.nextInt(4) == 0
                            ? KvDelete.of(KvRange.key(key))
                            : KvPut.of(key, new byte[random.nextInt(30) == 0 ? 7_000 : random.nextInt(400)]));
        }
        client.transact(txn);
    }

    private static KvRange range(final Random random) {
        final byte[] from = ("k" + random.nextInt(6)).getBytes(ISO_8859_1);
        return switch (random.nextInt(4)) {
            case 0 -> KvRange.all();
            case 1 -> KvRange.prefix(from);
            case 2 -> KvRange.between(from, "k4".getBytes(ISO_8859_1));
            default -> KvRange.key("k1" + random.nextInt(9));
        };
    }

    private static String text(final byte[] key) {
        return new String(key, ISO_8859_1);
    }
}
