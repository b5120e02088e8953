package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.SampleStarts;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadComparisonTest {
    /** The margin of p99 is five times as wide, so this slowdown lies on it. */
    @Test
    void shouldStayOpenForTheFigureOfASearchWhenOnlyOthersAreCertain() {
        final List<ForkPairs> loads = ForkPairs.of(SampleStarts.pairs(4, 1.5, (_, _) -> 0, (_, _) -> 0), "A", "B");
        final Question asked = Question.ofPercent(10);

        assertThat(Starts.isCertain(loads, asked)).isTrue();
        assertThat(Starts.isCertain(loads, asked, key -> key.endsWith("p50"))).isTrue();
        assertThat(Starts.isCertain(loads, asked, key -> key.endsWith("p99"))).isFalse();
    }

    /** A slowdown of 1.5 lies on the margin, so the times stay uncertain. */
    @ParameterizedTest
    @CsvSource({
        "1, 0, 0, fail, true",
        "1, 0, 24, fail, false",
        "1, 0, 24, report, true",
        "3, 0, 24, fail, true",
        "1.5, 0, 0, fail, false",
        "1.5, 24, 24, fail, true",
        "1.5, 24, 24, report, false"
    })
    void shouldEndWhenTimesAndAllocationAreCertainOrOneOfThemIsWorse(
            final double slowdown,
            final double firstBytes,
            final double secondBytes,
            final String consequence,
            final boolean ends) {
        final List<ForkRecord> starts = SampleStarts.pairs(
                2, slowdown, (pair, turn) -> 0, (pair, turn) -> pair == 0 ? firstBytes : secondBytes);

        assertThat(LoadComparison.isDecided(
                        SampleStarts.judged(starts, Map.of(AllocationChange.CONSEQUENCE, consequence)),
                        ForkPairs.of(starts, "A", "B")))
                .isEqualTo(ends);
    }
}
