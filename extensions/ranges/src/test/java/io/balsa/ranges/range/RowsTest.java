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
import io.balsa.testing.Slow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs more rows than a simulation has, and the stored format. */
class RowsTest {
    private static final int KEYS = 2 * Rows.STEP_ROWS + 10;

    private final MemoryRows rows = new MemoryRows((groupId, child) -> {});
    private final RecentValues recent = new RecentValues(1 << 20);
    private Versions versions = new Versions(recent, Rows.STEP_ROWS, Clears.NONE, 0);
    private Head head = Head.empty(Span.ALL).identified(1).inFormatThree();

    private long keepBelow = Decision.KEEP_ALL;
    private boolean isPinned;

    private void restart() {
        versions = new Versions(recent, Rows.STEP_ROWS, Clears.load(rows), head.deletedUntil());
    }

    private void fill(final int count, final long version) {
        commit(version, footprint -> IntStream.range(0, count).forEach(i -> footprint.put(key(i), new byte[1])));
    }

    private void finishClears() {
        while (!versions.clears().list().isEmpty()) {
            head = versions.deleteCleared(rows, head, 0);
        }
    }

    private long movesOf(final Runnable work) {
        final long before = rows.moves();
        work.run();
        return rows.moves() - before;
    }

    private static Key key(final int number) {
        return Key.of(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private void commit(final long version, final Consumer<Footprint> changes) {
        final Footprint footprint = Footprint.empty();
        changes.accept(footprint);
        head = versions.apply(rows, head, footprint, new Decision(version, keepBelow));
    }

    private void write(final Key key, final byte[] value, final long version) {
        commit(version, footprint -> footprint.put(key, value));
    }

    private Page read(final Span span, final boolean isBackward, final int limit, final long version) {
        final Read read = new Read(span, isBackward, limit, version, null, isPinned);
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
        fill(KEYS, 1);
        for (int i = 1; i < KEYS - 1; i++) {
            write(key(i), null, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCrossManyDeletedKeysInBoundedPages(final boolean isBackward) {
        writeAndDelete();
        write(key(KEYS), new byte[1], 3);
        write(key(KEYS), null, 4);
        restart();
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
    @Slow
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
        fill(KEYS, 1);

        commit(2, footprint -> footprint.clear(new Span(Key.FIRST, key(KEYS - 1))));

        assertThat(firstKey(false, 2)).isEqualTo(key(KEYS - 1));
        assertThat(rows.moves()).isLessThan(KEYS / 10);
        int steps = 0;
        for (; !versions.clears().list().isEmpty(); steps++) {
            assertThat(read(Span.of(key(KEYS - 2)), false, 1, 1).entries()).hasSize(1);
            head = versions.deleteCleared(rows, head, 0);
        }
        assertThat(steps).isEqualTo(3);
        assertThat(read(Span.of(key(KEYS - 2)), false, 1, 1).entries()).hasSize(1);
        assertThat(head.liveBytes()).isLessThan(30);
    }

    @Test
    void shouldSkipClearedKeysAfterASplitButNoKeysThatAMergeBringsBack() {
        fill(KEYS, 1);
        commit(2, footprint -> footprint.clear(Span.ALL));

        versions.onSplit(rows, new Span(Key.FIRST, key(KEYS - 1)));
        rows.put(Layout.row(Layout.LIVE, key(KEYS - 1)), Layout.stamped(3, new byte[1]));

        assertThat(firstKey(false, 3)).isEqualTo(key(KEYS - 1));
        assertThat(rows.moves()).isLessThan(KEYS / 10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSkipClearedKeysDuringAReloadAndAfterARestart(final boolean isDeleted) {
        fill(KEYS, 1);
        commit(2, footprint -> footprint.clear(Span.ALL));
        if (isDeleted) {
            finishClears();
        }
        IntStream.range(0, 100).forEach(i -> write(key(80 * i), new byte[1], 3 + i));
        restart();

        assertThat(movesOf(() ->
                        assertThat(read(Span.ALL, false, KEYS, 102).entries()).hasSize(100)))
                .isLessThan(110);
        assertThat(read(Span.ALL, true, 999, 1).entries()).hasSize(999);
    }

    @Test
    void shouldSkipTheKeysThatWereDeletedBeforeASnapshotAfterARestart() {
        writeAndDelete();
        write(key(0), new byte[1], 3);
        restart();

        assertThat(movesOf(
                        () -> assertThat(read(Span.ALL, false, 9, 2).entries()).hasSize(2)))
                .isLessThan(5);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldScanALongSnapshotInFewRowsHoweverManyKeysCameAndWent(final boolean isBackward) {
        keepBelow = 0;
        writeAndDelete();
        keepBelow = 3;
        isPinned = true;
        fill(2 * KEYS, 3);
        commit(4, footprint -> IntStream.range(0, 2 * KEYS).forEach(i -> footprint.put(key(i), null)));
        restart();

        assertThat(movesOf(() ->
                        assertThat(read(Span.ALL, isBackward, 9, 2).entries()).containsOnlyKeys(key(0), key(KEYS - 1))))
                .isLessThan(10);
    }

    @Test
    void shouldAskForThePinWhenADeletedKeyMayHaveLeftNoOldRow() {
        keepBelow = 0;
        isPinned = true;
        writeAndDelete();
        restart();

        assertThat(read(new Span(key(1), key(9)), false, 9, 1).needsPin()).isTrue();
    }

    /** The old rows belong to keys that have a value, or that a waiting clear hides. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBoundThePagesOfASnapshotAmongManyOldRows(final boolean isBackward) {
        isPinned = true;
        IntStream.rangeClosed(1, 3).forEach(version -> fill(KEYS, version));
        commit(4, footprint -> footprint.clear(Span.ALL));
        write(key(KEYS), new byte[1], 5);
        write(key(KEYS), null, 6);
        restart();

        assertThat(movesOf(() ->
                        assertThat(read(Span.ALL, isBackward, 2, 1).entries()).hasSize(2)))
                .isLessThan(20);
        final Page cleared = read(Span.ALL, isBackward, 2, 4);
        assertThat(cleared.entries()).isEmpty();
        assertThat(cleared.covered()).isNotEqualTo(Span.ALL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndAPageSoonAmongTheLongValuesOfAnOlderSnapshot(final boolean areDeleted) {
        isPinned = true;
        IntStream.range(0, 40).forEach(i -> write(key(i), new byte[256 << 10], 1));
        IntStream.range(1, 40).forEach(i -> write(key(i), areDeleted ? null : new byte[1], 2));
        write(key(0), null, 3);
        restart();

        assertThat(read(new Span(key(1), Key.END), false, 99, 2).covered().until())
                .isLessThan(key(10));
    }

    /** Each key has three rows, so a step ends between the old rows of a key. */
    @Slow
    @Test
    void shouldReadEveryVersionWhileTheRowsOfAnEarlierFormatMove() {
        head = Head.empty(Span.ALL).identified(1);
        isPinned = true;
        fill(KEYS, 1);
        fill(KEYS, 2);
        commit(3, footprint -> IntStream.range(0, KEYS).forEach(i -> footprint.put(key(i), null)));
        head = head.inFormatThree();

        while (head.isMixed()) {
            head = versions.sweep(rows, head, 0, true);
            restart();
            assertThat(List.of(keyCount(0), keyCount(1), keyCount(2), keyCount(3)))
                    .containsExactly(0, KEYS, KEYS, 0);
            assertThat(rows.dataBytes()).isEqualTo(head.bytes());
        }

        assertThat(head.sweepFrom()).isEqualTo(Key.FIRST);
        assertThat(movesOf(() -> keyCount(3))).isLessThan(5);
    }

    @Test
    void shouldStillSkipOldDeletionsAfterTheRowsOfAnEarlierFormatHaveMoved() {
        head = Head.empty(Span.ALL).identified(1);
        writeAndDelete();
        head = head.inFormatThree();
        write(key(0), null, 3);

        while (head.isMixed()) {
            head = versions.sweep(rows, head, 0, true);
            assertThat(List.of(keyCount(1), keyCount(2), keyCount(3))).containsExactly(KEYS, 2, 1);
        }

        assertThat(movesOf(() -> keyCount(2))).isLessThan(20);
    }

    private int keyCount(final long version) {
        int count = 0;
        for (Span rest = Span.ALL; !rest.isEmpty(); ) {
            final Page page = read(rest, false, KEYS, version);
            count += page.entries().size();
            rest = rest.after(page.covered(), false);
        }
        return count;
    }

    @Test
    void shouldPollAnOutboxWithRandomKeysInFewRowsBesideABulkDelete() {
        final Random random = new Random(1);
        final Span outbox = new Span(key(KEYS), key(Integer.MAX_VALUE));
        fill(KEYS, 1);
        for (long version = 2; version < 2 * KEYS; version += 2) {
            final Key message = key(KEYS + random.nextInt(1 << 30));
            write(message, new byte[1], version);
            write(message, null, version + 1);
        }
        commit(2L * KEYS, footprint -> IntStream.range(0, 1_000).forEach(i -> footprint.put(key(i), null)));

        assertThat(movesOf(() -> assertThat(
                                read(outbox, false, 9, 2L * KEYS - 2).entries())
                        .hasSize(1)))
                .isLessThan(5);
    }

    @Slow
    @Test
    void shouldTrimAnyNumberOfLogsInFewRowsHoweverManyKeysAreDeleted() {
        final int logs = 100;
        final int length = 300;
        fill(logs * length, 1);
        long version = 1;
        for (int until = 1; until < length; until += 7) {
            for (int log = 0; log < logs; log++) {
                final Span start = new Span(key(log * length), key(log * length + until));
                final long next = ++version;
                assertThat(movesOf(() -> {
                            commit(next, footprint -> footprint.clear(start));
                            finishClears();
                        }))
                        .isLessThan(12);
            }
        }
        assertThat(firstKey(false, version)).isEqualTo(key(295));
    }

    @Test
    void shouldCopyClearedValuesOnlyInStepsAndOnlyAboveTheHorizon() {
        commit(1, footprint -> IntStream.range(0, 10).forEach(i -> footprint.put(key(i), new byte[10_000])));
        commit(2, footprint -> footprint.clear(Span.ALL));
        assertThat(head.oldBytes()).isZero();

        assertThat(versions.bytesOfNextStep(rows, head, 1)).isBetween(100_000L, 101_000L);
        assertThat(versions.bytesOfNextStep(rows, head, 2)).isZero();
        head = versions.deleteCleared(rows, head, 2);
        assertThat(rows.scan(new byte[0], null, 1)).isEmpty();
        assertThat(head.bytes()).isZero();
    }

    @Test
    void shouldSplitARangeThatHasOnlyOldRowsInItsMiddle() {
        fill(100, 1);
        commit(2, footprint -> footprint.clear(Span.ALL));
        finishClears();

        assertThat(Rows.middle(rows, head)).isBetween(key(45), key(55));
    }

    /** All wait for the lock that comes first. With work for each pair of them, this would not end within the timeout of a test. */
    @Test
    void shouldWriteTheCommitsOfAKeyInOrderHoweverManyLocksShareIt() {
        final Locks locks = new Locks();
        final List<Long> written = new ArrayList<>();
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
            head = versions.sweep(rows, head, 2, false);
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

        final Range range = new Range(1, recent, Rows.STEP_ROWS, () -> {});
        assertThat(Demand.of(range, new In(prepare.toBytes())).copiedBytes(rows))
                .isBetween(100_000L, 100_100L);
        assertThat(Demand.of(range, new In(new byte[] {'?'})).copiedBytes(rows)).isZero();
    }

    private Demand demandOf(final Out command) {
        return Demand.of(new Range(1, recent, Rows.STEP_ROWS, () -> {}), new In(command.toBytes()));
    }

    @Test
    void shouldNeedRoomOnlyForASweepThatMovesRows() {
        head = Head.empty(Span.ALL).identified(1);
        write(key(0), new byte[1_000], 1);
        write(key(0), new byte[5_000], 2);
        final Demand plain = demandOf(Out.of(RangeOperation.SWEEP).number(1));
        final Demand moving = demandOf(Out.of(RangeOperation.SWEEP).number(0).flag(true));

        assertThat(List.of(plain.addsData(), moving.addsData())).containsExactly(false, true);
        assertThat(plain.copiedBytes(rows)).isZero();
        assertThat(moving.copiedBytes(rows)).isBetween(1_000L, 1_100L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "put", "add"})
    void shouldKnowTheHeapOfALockFromItsPrepare(final String change) {
        final Footprint footprint = Footprint.empty();
        footprint.reads().add(Span.of(key(0)));
        footprint.clear(new Span(key(1), key(2)));
        footprint.put(key(3), change.equals("put") ? new byte[0] : null);
        if (change.equals("add")) {
            footprint.add(key(4), -1);
        }
        final Lock lock = new Lock(new Id(2, 5), new Id(1, 6), 300, footprint);

        final Demand demand = demandOf(footprint.writeMoreTo(lock.writeTo(Out.of(RangeOperation.PREPARE_MORE))));

        assertThat(demand.addsData()).isEqualTo(!change.equals("delete"));
        assertThat(Held.of(lock, head).heapBytes() - demand.lockHeapBytes())
                .as("the stored lock also has its decision")
                .isBetween(0L, 30L);
    }

    /** A change of these bytes needs a new format version. */
    @Test
    void shouldStoreFormatOne() {
        head = Head.empty(Span.ALL);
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
    void shouldStoreFormatThree() {
        final Key key = Key.of(new byte[] {'k'});
        write(Key.FIRST, new byte[] {'a'}, 1);
        commit(2, footprint -> footprint.clear(Span.ALL));
        write(key, new byte[] {'b'}, 3);
        write(Key.FIRST, null, 4);
        rows.put(Layout.HEAD, head.restoring(true).encode());

        assertThat(rows.scan(new byte[0], null, 9))
                .extracting(row -> HexFormat.of().formatHex(row.getKey()) + " "
                        + HexFormat.of().formatHex(row.getValue()))
                .containsExactly(
                        "0068 03010000000000030d1f010100011f02",
                        "0078 0101000002ffffffffffffffff7f00",
                        "016b0001 000000000000000662",
                        "020001 0000000000000005",
                        "0300010000000000000002 000000000000000261",
                        "046b0001 ");
    }

    @Test
    void shouldRefuseALaterFormat() {
        rows.put(Layout.HEAD, new Out().number(Format.VERSION + 1).toBytes());

        assertThatThrownBy(() -> new Range(5, new RecentValues(0), Rows.STEP_ROWS, () -> {}).reload(rows))
                .hasMessageContaining("groupId=5, found=4, expected=1 to 3");
    }
}
