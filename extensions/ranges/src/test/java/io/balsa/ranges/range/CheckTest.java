package io.balsa.ranges.range;

import static io.balsa.ranges.range.DrivenRange.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The check of a scan reads no rows while the heap has the keys of all later commits, and misses no change. */
class CheckTest {
    private static final Span SCANNED = new Span(key("c"), key("f"));

    private final RecentValues recent = new RecentValues(1 << 20);
    private final DrivenRange range = new DrivenRange(recent).upgraded();

    private static Consumer<Footprint> put(final String key) {
        return footprint -> footprint.put(key(key), new byte[1]);
    }

    private static Consumer<Footprint> putOutside(final int count) {
        return footprint -> IntStream.range(0, count).forEach(i -> put("x" + i).accept(footprint));
    }

    private boolean readsRowsToPass(final long version) {
        final long before = range.rows.moves();
        assertThat(range.check(SCANNED, version)).isEqualTo(Status.OK);
        return range.rows.moves() > before;
    }

    @BeforeEach
    void beginToList() {
        range.commit(1, put("d"));
        range.commit(2, put("a"));
        assertThat(readsRowsToPass(1)).isTrue();
    }

    @Test
    void shouldReadNoRowsAfterCommitsBesideTheSpan() {
        range.commit(3, put("b").andThen(put("f")));

        assertThat(readsRowsToPass(2)).isFalse();
    }

    static Stream<Consumer<Footprint>> changes() {
        return Stream.of(
                put("c"),
                put("d"),
                footprint -> footprint.put(key("d"), null),
                footprint -> footprint.add(key("e"), 1),
                footprint -> footprint.clear(Span.ALL),
                putOutside(Versions.MOST_LISTED_KEYS).andThen(put("e")));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void shouldFindEachKindOfChange(final Consumer<Footprint> change) {
        range.commit(3, change);
        range.commit(4, put("a"));

        assertThat(range.check(SCANNED, 2)).isEqualTo(Status.CONFLICT);
        assertThat(readsRowsToPass(4)).isFalse();
    }

    @Test
    void shouldFindAChangeWhoseFinishHasOvertakenAnEarlierOne() {
        final Id earlier = range.lock(2, put("a"));
        range.commit(4, put("e"));
        range.finish(earlier, 3);

        assertThat(range.check(SCANNED, 3)).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldFindAChangeThatTheHeapHasDiscarded() {
        range.commit(3, put("e"));
        recent.add(0, key("other"), new byte[1 << 20], 1);

        assertThat(range.check(SCANNED, 2)).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldFindAChangeFromBeforeARestart() {
        range.commit(3, put("e"));
        range.range.reload(range.rows);

        assertThat(range.check(SCANNED, 2)).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldFindAChangeThatAMergeHasBrought() {
        final DrivenRange right = range.split(1, "e");
        right.commit(3, put("e"));
        range.absorb(2, right);

        assertThat(range.check(SCANNED, 2)).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldPassASpanThatEndsBeforeItsStart() {
        range.commit(3, put("e"));

        assertThat(range.check(new Span(key("f"), key("c")), 2)).isEqualTo(Status.OK);
    }

    @Test
    void shouldListNoLargeCommit() {
        range.commit(3, putOutside(Versions.MOST_LISTED_KEYS));
        assertThat(readsRowsToPass(2)).isFalse();

        range.commit(4, putOutside(Versions.MOST_LISTED_KEYS + 1));
        assertThat(readsRowsToPass(3)).isTrue();
    }

    @Test
    void shouldStopListingWhenTheChecksEnd() {
        IntStream.range(0, Versions.LISTED_COMMITS).forEach(i -> range.commit(3 + i, put("a")));
        assertThat(readsRowsToPass(2)).isFalse();

        IntStream.rangeClosed(0, Versions.LISTED_COMMITS).forEach(i -> range.commit(1_000 + i, put("a")));
        assertThat(readsRowsToPass(1_000)).isTrue();
    }
}
