package io.balsa.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.SlottedPage;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the shortcuts for keys in ascending order, on which the time of a restart depends. */
class AscendingKeysTest {
    private static final int COUNT = 10_000;
    private static final byte[] VALUE = new byte[256];
    /** HotSpot inlines a hot method with up to this many bytes of code: its flag {@code FreqInlineSize}. */
    private static final int MOST_INLINED_BYTES = 325;

    private final BPlusTree tree = new BPlusTree();
    private final StoreModel model = new StoreModel(tree);

    @AfterEach
    void close() {
        tree.close();
    }

    @Test
    void shouldHardlySearchWhenKeysAreAddedInOrder() {
        for (int i = 0; i < COUNT; i++) {
            model.put(key(i), VALUE);
        }

        assertThat(tree.searchCount()).isLessThan(10);
        model.checkAll();
        TreeCheck.check(tree);
    }

    @Test
    void shouldSearchOncePerLeafWhenKeysAreReplacedInOrder() {
        for (int i = 0; i < 2 * COUNT; i++) {
            model.put(key(i % COUNT), VALUE);
        }

        assertThat(tree.searchCount()).isLessThan(tree.pages().usedPages() + 10);
        model.checkAll();
    }

    @Test
    void shouldLeaveAFullLeafUntouchedWhenAKeyFollowsTheLastOne() {
        final byte[] thirdOfAPage = new byte[4_090];
        for (int i = 0; i < 9; i++) {
            model.put(key(i), thirdOfAPage);
        }
        final int pagesBefore = tree.pages().usedPages();

        final FrozenTree frozen = tree.freeze();
        try (frozen) {
            model.put(key(9), thirdOfAPage);

            assertThat(tree.pages().usedPages()).isEqualTo(pagesBefore + 1);
            assertThat(tree.pages().retiredBytes()).as("only the parent").isEqualTo(PageLayout.PAGE_LENGTH);
        }
        TreeCheck.check(tree);
    }

    @Test
    void shouldKeepTheLastLeafWhenItsOnlyKeyComesAndGoes() {
        final byte[] thirdOfAPage = new byte[4_090];
        for (int i = 0; i < 10; i++) {
            model.put(key(i), thirdOfAPage);
        }
        final long usedBytes = tree.usedBytes();

        model.remove(key(9));

        assertThat(tree.usedBytes()).isEqualTo(usedBytes);
        model.checkAll();
        for (int i = 0; i < 9; i++) {
            model.remove(key(i));
        }
        assertThat(tree.usedBytes()).isEqualTo(PageLayout.PAGE_LENGTH);
    }

    @Test
    void shouldHardlySearchWhenASnapshotOfUnorderedPutsIsLoaded() throws IOException {
        assertThat(searchesToLoad(HistoryLimits.NOTHING, 7919)).isLessThan(10);
    }

    @Test
    void shouldSearchOncePerLeafWhenTheHistoryOfOrderedPutsIsLoaded() throws IOException {
        assertThat(searchesToLoad(HistoryLimits.EVERYTHING, 1)).isLessThan(COUNT / 40);
    }

    private static long searchesToLoad(final HistoryLimits limits, final int stride) throws IOException {
        try (RevisionStore store = new RevisionStore();
                RevisionStore loaded = new RevisionStore()) {
            store.limit(limits);
            for (int i = 0; i < COUNT; i++) {
                final UnsafeBuffer key = new UnsafeBuffer(key(i * stride % COUNT));
                store.begin(0);
                store.put(key, 0, key.capacity(), new UnsafeBuffer(VALUE), 0, VALUE.length, i + 1, 0);
                store.end();
            }
            final MemorySnapshot bytes = new MemorySnapshot();
            try (StoreSnapshot snapshot = new StoreSnapshot(store)) {
                boolean hasMore = true;
                while (hasMore) {
                    hasMore = snapshot.write(bytes);
                }
            }

            StoreLoader.load(bytes.source(), loaded, BPlusTree.MAX_KEY_LENGTH, VALUE.length);

            assertThat(new StoreHash().of(loaded)).isEqualTo(new StoreHash().of(store));
            return loaded.current().searchCount();
        }
    }

    /** Long keys make the tree high, so that runs meet splits, shifts and merges on all levels. */
    @Test
    void shouldAgreeWithATreeMapWhenRunsOfKeysAreMixed() {
        Seeds.forEach(AscendingKeysTest.class, 6, seed -> {
            final Random random = new Random(seed);
            final String prefix = "p".repeat(random.nextBoolean() ? 0 : random.nextInt(4_000));
            try (BPlusTree subject = new BPlusTree()) {
                final StoreModel expected = new StoreModel(subject);
                for (int run = 0; run < 150; run++) {
                    run(subject, expected, prefix, random.nextInt(50 + 3 * run), random);
                }
                expected.checkAll();
                TreeCheck.check(subject);
            }
        });
    }

    private static void run(
            final BPlusTree subject,
            final StoreModel expected,
            final String prefix,
            final int first,
            final Random random) {
        final int usualKind = random.nextInt(6);
        int number = first;
        for (int left = random.nextInt(60); left > 0; left--) {
            number += random.nextInt(8) == 0 ? random.nextInt(5) - 1 : 1;
            final byte[] key = (prefix + (1_000 + number)).getBytes(UTF_8);
            switch (random.nextInt(8) == 0 ? random.nextInt(6) : usualKind) {
                case 0, 1 -> expected.put(key, new byte[random.nextInt(2_000)]);
                case 2 -> expected.append(key, new byte[random.nextInt(500)]);
                case 3 -> expected.remove(key);
                case 4 -> subject.seekFrom(new UnsafeBuffer(key), 0, key.length);
                default -> expected.get(key);
            }
        }
    }

    @Test
    void shouldKeepSearchesAndSplitsOutOfTheCompiledPut() {
        assertThat(codeLength(SlottedPage.class, "search")).isGreaterThan(MOST_INLINED_BYTES);
        assertThat(codeLength(TreeBalance.class, "makeRoom")).isGreaterThan(MOST_INLINED_BYTES);
    }

    /** Returns the offset of the last instruction of a method. */
    private static int codeLength(final Class<?> type, final String method) {
        final StringWriter text = new StringWriter();
        final String file = String.valueOf(type.getResource(type.getSimpleName() + ".class"));
        ToolProvider.findFirst("javap").orElseThrow().run(new PrintWriter(text), new PrintWriter(text), "-c", file);
        final String code = text.toString().split(" " + method + "\\(", 2)[1].split("\\R\\s*\\R", 2)[0];
        return Pattern.compile("(\\d+): [a-z]")
                .matcher(code)
                .results()
                .mapToInt(instruction -> Integer.parseInt(instruction.group(1)))
                .max()
                .orElseThrow();
    }

    private static byte[] key(final int number) {
        return ("/keys/" + (1_000_000 + number)).getBytes(UTF_8);
    }
}
