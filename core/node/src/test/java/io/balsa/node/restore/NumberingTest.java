package io.balsa.node.restore;

import static io.balsa.statemachine.RestoreEpoch.LENGTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.log.state.Origin;
import io.balsa.statemachine.RestoreEpoch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberingTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    @ParameterizedTest
    @ValueSource(longs = {1, Origin.RESTORE_STEP + 5, LENGTH - 1, LENGTH, LENGTH + 5, 2 * LENGTH - 1})
    void shouldBeginAnEpochUnlessTheNumbersAreKept(final long index) {
        assertThat(RestoreEpoch.of(Numbering.NEW.ofCluster(index))).isGreaterThan(index / LENGTH);
        assertThat(RestoreEpoch.of(Numbering.NEW.ofGroup(index))).isGreaterThan(index / LENGTH);
        assertThat(Numbering.KEPT.ofCluster(index)).isEqualTo(index);
        assertThat(RestoreEpoch.of(Numbering.KEPT.ofGroup(index))).isZero();
        for (final Numbering numbering : Numbering.values()) {
            assertThat(numbering.ofGroup(index)).isGreaterThan(index);
            assertThat(numbering.ofGroup(index) % Origin.RESTORE_STEP).isZero();
        }
    }

    @Test
    void shouldRaiseAboveAnEarlierRestoreThatHadAMillionWritesASecond() {
        final long first = RestoreEpoch.raised(5, NOW_MS);

        assertThat(RestoreEpoch.raised(5, NOW_MS + 1_000)).isGreaterThan(first + 1_000_000);
        assertThat(RestoreEpoch.raised(first + 5, NOW_MS + 1_000)).isEqualTo(RestoreEpoch.raised(5, NOW_MS + 1_000));
    }

    @Test
    void shouldRaiseWhenTheClockIsBehindTheBackup() {
        final long first = RestoreEpoch.raised(5, NOW_MS);

        assertThat(RestoreEpoch.raised(first, 1)).isEqualTo(first + 1_000_000_000_000L);
        assertThat(RestoreEpoch.raised(5, 1)).isGreaterThan(LENGTH);
    }
}
