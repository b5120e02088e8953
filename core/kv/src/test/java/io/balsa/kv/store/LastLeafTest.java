package io.balsa.kv.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.page.Summary;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** All reads agree with a model while keys come and go at the end of a high tree. The last leaf is then often empty. */
class LastLeafTest {
    /** A page holds four such keys. */
    private static final String PREFIX = "p".repeat(3_900);

    private static final int FIRST = 100_000;

    @Test
    void shouldFindTheLastKeyAfterEachDeletionFromTheEnd() {
        try (Subject subject = new Subject()) {
            for (int number = 0; number < 40; number++) {
                subject.put(number, 0);
            }
            for (int number = 39; number >= 0; number--) {
                subject.remove(number, number + 1);
                subject.checkAll();
            }
        }
    }

    @Test
    void shouldFindEachKeyThatReturnsToAnEmptiedLeaf() {
        try (BPlusTree tree = new BPlusTree()) {
            final StoreModel model = new StoreModel(tree);
            for (final int valueLength : new int[] {0, 150, 0}) {
                for (int number = 0; number < 300; number++) {
                    model.remove(key(number).byteArray());
                    model.get(key(number + 1).byteArray());
                    model.put(key(number).byteArray(), new byte[valueLength]);
                    model.remove(key(number).byteArray());
                    model.put(key(number).byteArray(), new byte[valueLength]);
                }
                model.checkAll();
            }
            assertThat(tree.balance().root().height()).isGreaterThan(3);
        }
    }

    @Slow
    @Test
    void shouldAgreeWithAModelThroughRangeDeletesCompactionsAndSnapshots() {
        Seeds.forEach(LastLeafTest.class, 2, seed -> {
            final Random random = new Random(seed);
            try (Subject subject = new Subject()) {
                for (int step = 0; step < 120; step++) {
                    final int end = subject.now.isEmpty() ? 0 : subject.now.lastKey() + 1;
                    final int near = Math.max(0, end - random.nextInt(1 + random.nextInt(12)));
                    final Runnable change = () -> subject.change(near, random);
                    if (random.nextInt(10) == 0) {
                        subject.reloadAround(change);
                    } else {
                        change.run();
                    }
                    subject.checkAll();
                }
            }
        });
    }

    private static UnsafeBuffer key(final int number) {
        return new UnsafeBuffer((PREFIX + (FIRST + number)).getBytes(US_ASCII));
    }

    private static final class Subject implements AutoCloseable {
        /** The revision of the last change of each key. */
        final NavigableMap<Integer, Long> now = new TreeMap<>();

        final NavigableMap<Long, NavigableMap<Integer, Long>> past = new TreeMap<>();
        RevisionStore store = new RevisionStore();

        Subject() {
            store.limit(HistoryLimits.EVERYTHING);
        }

        void change(final int near, final Random random) {
            switch (random.nextInt(8)) {
                case 0, 1 -> remove(near, FIRST);
                case 2 -> remove(near, near + 1);
                case 3 -> {
                    if (store.revision() > store.compactedRevision()) {
                        store.compact(store.revision());
                        past.headMap(store.revision()).clear();
                    }
                }
                default -> {
                    for (int count = 1 + random.nextInt(8), i = 0; i < count; i++) {
                        put(near + i, random.nextInt(150));
                    }
                }
            }
        }

        void put(final int number, final int valueLength) {
            final UnsafeBuffer key = key(number);
            store.begin(0);
            store.put(key, 0, key.capacity(), key, 0, valueLength, store.revision(), 0);
            now.put(number, store.revision());
            end();
        }

        void remove(final int from, final int until) {
            final int length = key(0).capacity();
            store.begin(0);
            assertThat(store.removeRange(key(from), 0, length, key(until), 0, length))
                    .isEqualTo(now.subMap(from, until).size());
            now.subMap(from, until).clear();
            end();
        }

        private void end() {
            store.end();
            past.put(store.revision(), new TreeMap<>(now));
            if (past.size() > 4) {
                past.pollFirstEntry();
            }
        }

        /** Changes the store beside an open snapshot, and then continues with that snapshot. */
        void reloadAround(final Runnable change) {
            final long hash = new StoreHash().of(store);
            final long quickHash = store.quickHash();
            final NavigableMap<Integer, Long> before = new TreeMap<>(now);
            final MemorySnapshot bytes = new MemorySnapshot();
            try (StoreSnapshot snapshot = new StoreSnapshot(store)) {
                change.run();
                checkAll();
                boolean hasMore = true;
                while (hasMore) {
                    hasMore = snapshot.write(bytes);
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            store.close();
            store = new RevisionStore();
            StoreLoader.load(bytes.source(), store, BPlusTree.MAX_KEY_LENGTH, 1 << 20);
            assertThat(new StoreHash().of(store)).isEqualTo(hash);
            assertThat(store.quickHash()).isEqualTo(quickHash);
            now.clear();
            now.putAll(before);
            past.tailMap(store.revision(), false).clear();
        }

        void checkAll() {
            checkAt(store.revision(), now);
            past.forEach(this::checkAt);
            final Summary summary = store.summarize(from(0), true);
            assertThat(summary.count()).isEqualTo(now.size());
            if (!now.isEmpty()) {
                assertThat(summary.maxMod()).isEqualTo(Collections.max(now.values()));
            }
        }

        private void checkAt(final long revision, final NavigableMap<Integer, Long> expected) {
            final RecordCursor cursor = store.newCursor();
            store.show(cursor, revision);
            final int last = expected.isEmpty() ? 0 : expected.lastKey();
            for (final int first : new int[] {0, last, last + 1}) {
                final NavigableMap<Integer, Long> inside = expected.tailMap(first, true);
                assertThat(walk(cursor, first, false)).isEqualTo(List.copyOf(inside.values()));
                assertThat(walk(cursor, first, true))
                        .isEqualTo(List.copyOf(inside.descendingMap().values()));
                assertThat(cursor.count(from(first))).isEqualTo(inside.size());
                assertThat(cursor.find(key(first), 0, key(first).capacity())).isEqualTo(expected.containsKey(first));
            }
        }

        private static List<Long> walk(final RecordCursor cursor, final int first, final boolean isDescending) {
            final List<Long> revisions = new ArrayList<>();
            for (boolean more = cursor.start(from(first), isDescending); more; more = cursor.next()) {
                revisions.add(cursor.record().modRevision());
            }
            return revisions;
        }

        private static Selection from(final int number) {
            return new Selection().range(key(number), 0, key(number).capacity(), 0, 0);
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
