package io.balsa.ranges.range;

import static io.balsa.ranges.range.DrivenRange.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of one range for locks, reads, clears, splits and merges. */
@ParameterizedClass
@ValueSource(ints = {2, 3})
class RangeTest {
    private static final Id LATER = new Id(1, 99);

    private final DrivenRange range;
    private final int format;

    RangeTest(final int format) {
        this.format = format;
        range = format == 2 ? new DrivenRange().inFormatTwo() : new DrivenRange().upgraded();
    }

    private static Consumer<Footprint> put(final long value, final String... keys) {
        return footprint -> Stream.of(keys).forEach(key -> footprint.put(key(key), Footprint.sum(null, value)));
    }

    private static Consumer<Footprint> delete(final String... keys) {
        return footprint -> Stream.of(keys).forEach(key -> footprint.put(key(key), null));
    }

    private static Consumer<Footprint> get(final String key) {
        return footprint -> footprint.reads().add(Span.of(key(key)));
    }

    private static Consumer<Footprint> add(final long delta, final String key) {
        return footprint -> footprint.add(key(key), delta);
    }

    private static Consumer<Footprint> clearAll() {
        return footprint -> footprint.clear(Span.ALL);
    }

    /** Writes keys at version 1, and clears them at version 2. The rows from "b" on wait for their deletion. */
    private void writeAndClear() {
        range.commit(1, put(5, "a", "b", "c", "d", "x", "y"));
        range.commit(2, clearAll());
        assertThat(range.range.hasClears()).isTrue();
    }

    @Test
    void shouldRefuseAnAddToAKeyThatALockHasReadAndWritten() {
        range.lock(1, get("a").andThen(put(1, "a")));

        assertThat(range.prepare(LATER, add(1, "a"))).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldLockAKeyThatIsOnlyRead() {
        range.lock(1, get("a").andThen(put(1, "b")));

        assertThat(range.prepare(LATER, put(1, "a"))).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldLockTheKeysOfAClear() {
        range.lock(1, clearAll());

        assertThat(range.prepare(LATER, get("a"))).isEqualTo(Status.CONFLICT);
        assertThat(range.read(2, null).status()).isEqualTo(Status.LOCKED);
    }

    @Test
    void shouldRefuseAPrepareWhoseKeyWasDeletedSinceItsRead() {
        range.commit(1, put(5, "a"));
        range.commit(2, delete("a"));

        assertThat(range.prepare(LATER, get("a"))).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldWriteASharedKeyInTheOrderOfTheVersions() {
        final Id first = range.lock(0, put(1, "a"));
        final Id second = range.lock(0, put(2, "a"));

        range.finish(second, 2);
        range.finish(first, 1);

        assertThat(range.at(1)).isEqualTo(Map.of("a", 1L));
        assertThat(range.at(2)).isEqualTo(Map.of("a", 2L));
    }

    @Test
    void shouldHideACommittedLockFromAnEarlierRead() {
        range.lock(1, put(1, "a"));
        range.finish(range.lock(1, put(3, "a")), 3);

        assertThat(range.at(1)).isEmpty();
    }

    @Test
    void shouldLetAReaderOfFormatOneWaitForTwoCommitsOfAKey() {
        final Id first = range.lock(0, put(1, "a"));
        final Id second = range.lock(0, put(2, "a"));

        assertThat(range.read(2, Map.of(first, Commit.NONE, second, Commit.NONE))
                        .status())
                .isEqualTo(Status.LOCKED);
        assertThat(range.read(2, Map.of(first, 1L, second, 2L)).status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldRefuseAReadOfADroppedValue() {
        range.commit(1, put(1, "a"));
        range.finish(range.lock(1, put(2, "a")), new Decision(2, 0), Span.ALL);

        assertThat(range.read(1, null).status()).isEqualTo(Status.TOO_OLD);
    }

    @Test
    void shouldAnswerReadsAtTheHorizonButNotBelowIt() {
        range.commit(1, put(1, "a"));
        range.commit(3, put(3, "a"));

        range.apply(Out.of(RangeOperation.SWEEP).number(2));

        assertThat(range.at(2)).isEqualTo(Map.of("a", 1L));
        assertThat(range.read(1, null).status()).isEqualTo(Status.TOO_OLD);
    }

    @Test
    void shouldFindOldAndNewValuesAmongKeysThatAScanHasSeenDeleted() {
        range.commit(1, put(1, "a", "b", "c"));
        range.commit(2, delete("a", "b", "c"));
        assertThat(range.at(2)).isEmpty();

        assertThat(range.at(1)).containsOnlyKeys("a", "b", "c");
        range.commit(3, put(3, "b"));
        assertThat(range.at(3)).isEqualTo(Map.of("b", 3L));
    }

    @Test
    void shouldAddToZeroAfterAClear() {
        writeAndClear();

        range.commit(3, add(1, "y"));

        assertThat(range.at(3)).isEqualTo(Map.of("y", 1L));
    }

    @Test
    void shouldShowAClearToAReadBetweenItAndTheNextWrite() {
        writeAndClear();

        range.commit(3, put(3, "y"));
        deleteCleared(range);
        range.apply(Out.of(RangeOperation.SWEEP).number(1));

        assertThat(range.at(2)).isEmpty();
    }

    @Test
    void shouldClearAKeyThatWasWrittenAfterTheLastClear() {
        writeAndClear();
        deleteCleared(range);
        range.commit(3, put(3, "c"));

        range.commit(4, clearAll());
        deleteCleared(range);

        assertThat(range.at(4)).isEmpty();
        assertThat(range.range.head().liveBytes()).isZero();
    }

    private static void deleteCleared(final DrivenRange driven) {
        while (driven.range.hasClears()) {
            driven.apply(Out.of(RangeOperation.CLEAR_STEP));
        }
    }

    @Test
    void shouldPassItsClearsToTheChildOfASplit() {
        writeAndClear();

        assertThat(range.split(1, "m").at(2)).isEmpty();
    }

    @Test
    void shouldPassItsLocksToTheChildOfASplitAndSaySo() {
        final Id id = range.lock(0, put(1, "a", "x"));

        final DrivenRange child = range.split(1, "m");

        assertThat(range.finish(id, Decision.keepingAll(1), Span.ALL)).isEqualTo(Status.MOVED);
        child.finish(id, 1);
        assertThat(child.at(1)).isEqualTo(Map.of("x", 1L));
    }

    @Test
    void shouldRefuseToFreezeWithALockAndKeepToThatAnswer() {
        final Id id = range.lock(0, put(1, "a"));
        assertThat(range.freeze(1, 3).status()).isEqualTo(Status.REFUSED);

        range.finish(id, 1);

        assertThat(range.freeze(1, 3).status()).isEqualTo(Status.REFUSED);
        assertThat(range.freeze(2, 3).status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldRefuseToFreezeForANeighbourOfAnEarlierFormat() {
        assertThat(range.freeze(1, format - 1).status()).isEqualTo(Status.REFUSED);
        assertThat(new DrivenRange().freeze(1, 1).status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldServeNothingWhenItIsFrozen() {
        range.freeze(1, 3);

        assertThat(range.read(1, null).status()).isEqualTo(Status.MOVED);
        assertThat(range.prepare(LATER, put(1, "a"))).isEqualTo(Status.MOVED);
    }

    @Test
    void shouldKnowTheChangesOfItsNeighbourAfterAMerge() {
        final DrivenRange right = range.split(1, "m");
        right.commit(2, put(2, "x"));

        range.absorb(2, right);

        assertThat(range.prepare(LATER, get("x"))).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldDelayTheStepsOfAClearOnlyIfNoPinHoldsTheHorizon() {
        range.commit(1, put(5, "a", "b", "c"));
        range.finish(range.lock(1, clearAll()), new Decision(2, 0), Span.ALL);
        assertThat(range.range.horizonForClears()).isEqualTo(format == 3 ? 2 : 0);

        range.commit(3, put(5, "x", "y", "z"));
        range.finish(
                range.lock(3, footprint -> footprint.clear(new Span(key("x"), key("zz")))),
                new Decision(4, 4),
                Span.ALL);
        assertThat(range.range.horizonForClears()).isZero();
    }

    @Test
    void shouldReadEveryVersionAcrossTheUpgrade() {
        writeAndClear();
        range.upgraded();
        range.commit(3, put(3, "y"));
        assertThat(range.range.head().format())
                .as("a waiting clear delays the change")
                .isEqualTo(format);
        deleteCleared(range);
        assertThat(range.range.head().format()).isEqualTo(3);
        range.commit(4, put(4, "a", "y"));
        range.commit(5, delete("y"));

        assertThat(range.at(1)).hasSize(6).containsEntry("y", 5L);
        assertThat(range.at(2)).isEmpty();
        assertThat(range.at(3)).isEqualTo(Map.of("y", 3L));
        assertThat(range.at(4)).isEqualTo(Map.of("a", 4L, "y", 4L));
        do {
            range.apply(Out.of(RangeOperation.SWEEP).number(5));
        } while (range.range.head().oldBytes() > 0);
        assertThat(range.at(5)).isEqualTo(Map.of("a", 4L));
        assertThat(range.rows.dataBytes()).isEqualTo(range.range.head().liveBytes());
    }

    @Test
    void shouldFindADeletedKeyThatASweepHasMoved() {
        range.commit(1, put(1, "x"));
        range.commit(2, delete("x"));
        final Out separate = Out.of(RangeOperation.SWEEP).number(0).flag(true);
        range.apply(separate);
        assertThat(range.range.head().isMixed()).isEqualTo(format == 2);

        range.upgraded().apply(separate);

        assertThat(range.range.head().isMixed()).isFalse();
        assertThat(range.at(1)).isEqualTo(Map.of("x", 1L));
        assertThat(range.prepare(LATER, get("x"))).isEqualTo(Status.CONFLICT);
    }

    @Test
    void shouldGiveTheChildOfASplitItsOldValuesAndRewrittenKeys() {
        writeAndClear();
        range.commit(3, put(3, "x", "y"));
        range.commit(4, delete("x"));
        final DrivenRange child = range.split(1, "m");

        assertThat(child.at(1)).isEqualTo(Map.of("x", 5L, "y", 5L));
        assertThat(child.at(3)).isEqualTo(Map.of("x", 3L, "y", 3L));
        assertThat(child.at(4)).isEqualTo(Map.of("y", 3L));
        assertThat(child.rows.dataBytes()).isEqualTo(child.range.head().bytes());
        assertThat(range.rows.dataBytes()).isEqualTo(range.range.head().bytes());
    }

    @Test
    void shouldFindAKeyThatItsNeighbourHasDeletedBeforeAMerge() {
        final DrivenRange right = range.split(1, "m");
        right.commit(1, put(1, "x"));
        right.commit(2, delete("x"));
        range.upgraded().absorb(2, right);

        assertThat(range.at(1)).isEqualTo(Map.of("x", 1L));
        assertThat(range.prepare(LATER, get("x"))).isEqualTo(Status.CONFLICT);
    }
}
