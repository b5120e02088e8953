package io.balsa.ranges.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.ranges.client.Router;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Span;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs more rows than a simulation has, and the stored format. */
class RowsTest {
    private static final int KEYS = 2 * Rows.STEP_ROWS + 10;

    private final MemoryRows rows = new MemoryRows((groupId, child) -> {});
    private Versions versions = new Versions(new RecentValues(0), Rows.STEP_ROWS, Clears.NONE, 0);
    private Head head = Head.empty(Span.ALL);

    private static Key key(final int number) {
        return Key.of(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private void commit(final long version, final Consumer<Footprint> changes) {
        final Footprint footprint = Footprint.empty();
        changes.accept(footprint);
        head = versions.apply(rows, head, footprint, Decision.keepingAll(version));
    }

    private void write(final Key key, final byte[] value, final long version) {
        commit(version, footprint -> footprint.put(key, value));
    }

    private Page read(final Span span, final boolean isBackward, final int limit, final long version) {
        final Read read = new Read(span, isBackward, limit, version, null, false);
        return Page.read(Router.Reply.of(PageReader.answer(read, rows, head, versions, new Locks())
                        .toBytes())
                .body());
    }

    private Key firstKey(final boolean isBackward, final long version) {
        for (Span rest = Span.ALL; ; ) {
            final Page page = read(rest, isBackward, 1, version);
            if (!page.entries().isEmpty()) {
                return page.entries().firstKey();
            }
            rest = rest.after(page.covered(), isBackward);
        }
    }

    /** Leaves the first and the last key. */
    private void writeAndDelete() {
        for (int i = 0; i < KEYS; i++) {
            write(key(i), new byte[1], 1);
        }
        for (int i = 1; i < KEYS - 1; i++) {
            write(key(i), null, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCrossManyDeletedKeysInBoundedPages(final boolean isBackward) {
        writeAndDelete();
        final Set<Key> found = new TreeSet<>();
        int pages = 0;

        for (Span rest = Span.ALL; !rest.isEmpty(); pages++) {
            final Page page = read(rest, isBackward, 9, 2);
            found.addAll(page.entries().keySet());
            rest = rest.after(page.covered(), isBackward);
        }

        assertThat(found).containsExactly(key(0), key(KEYS - 1));
        assertThat(pages).isEqualTo(3);
    }

    /** No sweep runs, as while a snapshot is open. A slower consumer reads a little behind. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReachTheHeadOfAQueueInFewRowsHoweverManyItemsHavePassed(final boolean isBackward) {
        final IntFunction<Key> item = number -> key(isBackward ? 10 * KEYS - number : number);
        final int behind = 50;
        for (int i = 0; i < 5 * KEYS; i++) {
            write(item.apply(i), new byte[1], 1);
        }
        for (int taken = 0; taken < 5 * KEYS; taken++) {
            final long before = rows.moves();
            assertThat(firstKey(isBackward, taken + 1)).isEqualTo(item.apply(taken));
            final int earlier = Math.max(0, taken - behind);
            assertThat(firstKey(isBackward, earlier + 1)).isEqualTo(item.apply(earlier));
            assertThat(rows.moves() - before).isLessThan(10 * behind);
            write(item.apply(taken), null, taken + 2);
        }
    }

    @Test
    void shouldClearAnyNumberOfKeysInFewRows() {
        for (int i = 0; i < KEYS; i++) {
            write(key(i), new byte[1], 1);
        }

        commit(2, footprint -> footprint.clear(new Span(Key.FIRST, key(KEYS - 1))));

        assertThat(firstKey(false, 2)).isEqualTo(key(KEYS - 1));
        assertThat(rows.moves()).isLessThan(KEYS / 10);
        int steps = 0;
        for (; !versions.clears().list().isEmpty(); steps++) {
            assertThat(read(Span.of(key(KEYS - 2)), false, 1, 1).entries()).hasSize(1);
            head = versions.deleteCleared(rows, head);
        }
        assertThat(steps).isEqualTo(2);
        assertThat(read(Span.of(key(KEYS - 2)), false, 1, 1).entries()).hasSize(1);
        assertThat(head.liveBytes()).isLessThan(30);
    }

    @Test
    void shouldSkipClearedKeysAfterASplitButNoKeysThatAMergeBringsBack() {
        for (int i = 0; i < KEYS; i++) {
            write(key(i), new byte[1], 1);
        }
        commit(2, footprint -> footprint.clear(Span.ALL));

        versions.onSplit(rows, new Span(Key.FIRST, key(KEYS - 1)));
        rows.put(Layout.topRow(key(KEYS - 1)), Layout.stamped(3, new byte[1]));

        assertThat(firstKey(false, 3)).isEqualTo(key(KEYS - 1));
        assertThat(rows.moves()).isLessThan(KEYS / 10);
    }

    @Test
    void shouldSkipClearedKeysAfterARestart() {
        for (int i = 0; i < KEYS; i++) {
            write(key(i), new byte[1], 1);
        }
        commit(2, footprint -> footprint.clear(new Span(Key.FIRST, key(KEYS - 1))));
        while (!versions.clears().list().isEmpty()) {
            head = versions.deleteCleared(rows, head);
        }
        final long before = rows.moves();

        versions = new Versions(new RecentValues(0), Rows.STEP_ROWS, Clears.load(rows), head.newestVersion());

        assertThat(firstKey(false, 2)).isEqualTo(key(KEYS - 1));
        assertThat(rows.moves() - before).isLessThan(10);
        assertThat(firstKey(false, 1)).isEqualTo(key(0));
    }

    @Test
    void shouldTrimALogFromItsStartInFewRowsHoweverManyKeysAreDeleted() {
        for (int i = 0; i < KEYS; i++) {
            write(key(i), new byte[1], 1);
        }
        for (int i = 1; i < KEYS; i++) {
            final long before = rows.moves();
            final Key cutoff = key(i);

            commit(i + 1, footprint -> footprint.clear(new Span(Key.FIRST, cutoff)));

            assertThat(rows.moves() - before).isLessThan(200);
            assertThat(versions.clears().list()).isEmpty();
        }
        write(key(5), new byte[1], KEYS + 1);
        commit(KEYS + 2, footprint -> footprint.clear(new Span(Key.FIRST, key(9))));
        assertThat(firstKey(false, KEYS + 2)).isEqualTo(key(KEYS - 1));
    }

    /** All wait for the lock that comes first. With work for each pair of them, this would not end within the timeout of a test. */
    @Test
    void shouldWriteTheCommitsOfAKeyInOrderHoweverManyLocksShareIt() {
        final Locks locks = new Locks();
        final List<Long> written = new ArrayList<>();
        head = head.identified(1);
        for (int i = 1; i < Locks.MAX_COUNT; i++) {
            final Footprint footprint = Footprint.empty();
            footprint.add(key(0), 1);
            locks.put(rows, Layout.LOCKS, Held.of(new Lock(new Id(0, i), new Id(0, i), 0, footprint), head));
        }

        for (int i = Locks.MAX_COUNT - 1; i > 0; i--) {
            assertThat(written).isEmpty();
            locks.finish(
                    rows,
                    head,
                    locks.find(new Id(0, i)),
                    Decision.keepingAll(i),
                    (lock, commit) -> written.add(commit.version()));
        }

        assertThat(written).hasSize(Locks.MAX_COUNT - 1).isSorted();
    }

    @Test
    void shouldSweepInBoundedSteps() {
        writeAndDelete();
        int steps = 0;

        do {
            head = Rows.sweep(rows, head, 2);
            steps++;
        } while (!head.sweepFrom().equals(Key.FIRST));

        assertThat(steps).isEqualTo(5);
        assertThat(head.oldBytes()).isZero();
        assertThat(rows.dataBytes()).isEqualTo(head.liveBytes());
    }

    @Test
    void shouldKnowHowMuchADeletionWillCopy() {
        final Footprint footprint = Footprint.empty();
        for (int i = 0; i < 3; i++) {
            footprint.writes().put(key(i), null);
        }
        write(key(0), new byte[100_000], 1);
        write(key(1), new byte[100_000], 1);
        write(key(1), null, 2);
        final Out prepare = new Lock(new Id(2, 5), new Id(2, 5), 0, footprint).writeTo(Out.of(RangeOperation.PREPARE));

        assertThat(Range.copiedBytes(new In(prepare.toBytes()), rows)).isEqualTo(100_000 + Integer.BYTES + Long.BYTES);
        assertThat(Range.copiedBytes(new In(new byte[] {'?'}), rows)).isZero();
    }

    /** A change of these bytes needs a new format version. */
    @Test
    void shouldStoreFormatOne() {
        final Key key = Key.of(new byte[] {'k', 0});
        final Footprint footprint = Footprint.empty();
        footprint.reads().add(Span.of(key));
        footprint.writes().put(key, new byte[] {'c'});

        write(key, new byte[] {'a'}, 1);
        write(key, new byte[] {'b'}, 2);
        rows.put(Layout.HEAD, head.encode());
        new Locks().put(rows, Layout.LOCKS, Held.of(new Lock(new Id(2, 5), new Id(1, 6), 0, footprint), head));

        assertThat(rows.scan(new byte[0], null, 9))
                .extracting(row -> HexFormat.of().formatHex(row.getKey()) + " "
                        + HexFormat.of().formatHex(row.getValue()))
                .containsExactly(
                        "0068 01010000000000020f1701",
                        "006c00000000000000020000000000000005 02000000000000000501000000000000000600" + "01036b00020200"
                                + "01036b000263",
                        "016b00ff0001 000000000000000462",
                        "016b00ff00010000000000000002 000000000000000261");
    }

    @Test
    void shouldRefuseALaterFormat() {
        rows.put(Layout.HEAD, new Out().number(Format.VERSION + 1).toBytes());

        assertThatThrownBy(() -> new Range(5, new RecentValues(0), Rows.STEP_ROWS, () -> {}).reload(rows))
                .hasMessageContaining("groupId=5, found=3, expected=1 to 2");
    }
}
