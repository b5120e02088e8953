package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One symptom, a full memory, with each of its causes. */
class SnapshotBrakeTest {
    private static final int LIMIT = 10_000;
    private static final int RESERVE = 2_000;

    private long live;
    private long garbage;
    private long allocated;
    private long declared = Long.MAX_VALUE;
    private int collections;

    @ParameterizedTest
    @CsvSource({
        "garbage of the program, 5000, 0, 50, 0, 0",
        "a program that grows, 5000, 5, 0, 0, 0",
        "a program that has filled the memory, 9900, 0, 50, 0, 0",
        "garbage of the entries, 5000, 0, 0, 100, 6",
        "garbage of both, 5000, 0, 100, 100, 6",
        "garbage of the entries in a nearly full memory, 8400, 0, 0, 100, 10"
    })
    void shouldNeverHoldForAViewThatKeepsNothing(
            final String cause,
            final int start,
            final int growth,
            final int programGarbage,
            final int entryGarbage,
            final int mostCollections) {
        final SnapshotBrake brake = open(start);

        for (int i = 0; i < 1000; i++) {
            live += growth;
            garbage += programGarbage;
            allocated += growth + programGarbage;
            apply(brake, 0, entryGarbage);
        }

        assertThat(brake.hasHeld()).as(cause).isFalse();
        assertThat(collections).isLessThanOrEqualTo(mostCollections);
    }

    @Test
    void shouldNotHoldWhenTheProgramHasGrownWhileTheEntriesMadeGarbage() {
        final SnapshotBrake brake = open(5000);

        for (int i = 0; i < 1000; i++) {
            live = i < 100 ? 5000 : 8300;
            apply(brake, 0, 100);
        }

        assertThat(brake.hasHeld()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5000, 0, 0", "5000, 0, 100", "5000, 1000, 0", "5000, 1000, 100", "9000, 0, 0", "9000, 1000, 100"})
    void shouldHoldInTimeButNotEarlier(final int start, final int harmlessEntries, final int entryGarbage) {
        final SnapshotBrake brake = open(start);
        for (int i = 0; i < harmlessEntries; i++) {
            apply(brake, 0, 100);
        }

        while (!brake.isHolding() && live < LIMIT) {
            apply(brake, 10, entryGarbage);
        }

        assertThat(LIMIT - live).isBetween(RESERVE / 4L, (long) RESERVE);
        assertThat(brake.isUrgent()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void shouldTrustAViewThatKeepsLittleOfAGrowingState(final int kept) {
        declared = kept;
        final SnapshotBrake brake = open(5000);

        apply(brake, 5000, 0);

        assertThat(brake.isUrgent()).isFalse();
        assertThat(collections).isZero();
    }

    @Test
    void shouldFollowTheMemoryInBothDirections() {
        final SnapshotBrake brake = open(5000);
        apply(brake, 2700, 0);
        assertThat(List.of(brake.isUrgent(), brake.isHolding())).containsExactly(true, false);
        apply(brake, 400, 0);
        brake.onWrite();
        assertThat(brake.isHolding()).isTrue();

        live -= 4000;
        brake.onWrite();
        assertThat(brake.isUrgent()).isFalse();

        apply(brake, 4000, 0);
        assertThat(brake.isHolding()).isTrue();
        brake.release();
        assertThat(brake.isHolding()).isFalse();
    }

    private SnapshotBrake open(final long liveAtStart) {
        live = liveAtStart;
        final MemoryGauge.Area area = new MemoryGauge.Area(LIMIT / 4, RESERVE, this::free, () -> allocated);
        return new SnapshotBrake(new MemoryGauge(this::collect, List.of(area)), () -> declared);
    }

    private void apply(final SnapshotBrake brake, final int kept, final int dropped) {
        brake.beginBatch();
        live += kept;
        garbage += dropped;
        allocated += kept + dropped;
        // Like G1, this memory collects by itself before it is full.
        if (free() <= RESERVE / 2) {
            garbage = 0;
        }
        brake.count();
    }

    private long free() {
        return LIMIT - live - garbage;
    }

    private boolean collect(final BooleanSupplier isEnough) {
        collections++;
        garbage = 0;
        return isEnough.getAsBoolean();
    }
}
