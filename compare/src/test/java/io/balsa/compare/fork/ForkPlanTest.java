package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.comparison.SampleForks;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the format in which benchmarks are named. */
class ForkPlanTest {
    @Test
    void shouldReadNameParametersAndModeWhenAllAreGiven() {
        final ForkPlan plan = ForkPlan.parse(" Log.append{size=256, sync = no}@sample ", 4, 5, 100);

        assertThat(plan.benchmark()).isEqualTo("Log.append");
        assertThat(plan.parameters()).isEqualTo(Map.of("size", "256", "sync", "no"));
        assertThat(plan.mode()).isEqualTo(ForkPlan.Mode.SAMPLE);
        assertThat(plan.key()).isEqualTo("Log.append{size=256, sync=no}");
    }

    @Test
    void shouldParseItsOwnKey() {
        final ForkPlan plan = ForkPlan.parse("Log.append{size=256, sync=no}", 4, 5, 100);

        assertThat(ForkPlan.parse(plan.key(), 4, 5, 100)).isEqualTo(plan);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "append", "Log.append{", "Log.append{}", "Log.append{size}", "a.b.c", "Log.append@tail"})
    void shouldNameTheExpectedFormatWhenTheTextIsInvalid(final String text) {
        assertThatThrownBy(() -> ForkPlan.parse(text, 4, 5, 100))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("expected=");
    }

    @ParameterizedTest
    @CsvSource({"10, 8, 10", "10, 42, 20", "10, 72, 30", "3, 72, 3", "12, 72, 12"})
    void shouldMeasureLongerAfterALongWarmUpUnlessTheUserHasChosen(
            final int iterations, final int warmups, final int expected) {
        final ForkRecord earlier = new ForkRecord(
                1,
                0,
                0,
                "A",
                "Log.append",
                Map.of(),
                "ns/op",
                100,
                "",
                1,
                Collections.nCopies(warmups, 1.0),
                List.of(),
                Map.of(),
                null,
                null);

        assertThat(ForkPlan.parse("Log.append", 6, iterations, 100)
                        .after(List.of(earlier))
                        .iterations())
                .isEqualTo(expected);
    }

    /** @param slow for how many iterations each fork of arm B was slow; those of arm A were fast at once */
    @ParameterizedTest
    @CsvSource({
        "6, '', 18",
        "6, 2, 6",
        "6, 12, 16",
        "6, 24, 30",
        "6, 2 24 3, 6",
        "6, 24 2 24, 30",
        "12, '', 18",
        "12, 24, 30",
        "40, 24, 40",
        "4, '', 4",
        "4, 24, 4"
    })
    void shouldOutlastTheSlowPhaseOfEarlierForksUnlessTheUserAsksForSpeed(
            final int least, final String slow, final int expected) {
        final List<ForkRecord> earlier = Stream.of(slow.split(" ", -1))
                .filter(count -> !count.isEmpty())
                .flatMap(count -> Stream.of(fork("A", 0), fork("B", Integer.parseInt(count))))
                .toList();

        final ForkPlan plan = ForkPlan.parse("Log.append", least, 10, 100).after(earlier);

        assertThat(plan.warmupIterations() + plan.addedWarmups()).isEqualTo(expected);
        assertThat(plan.mostWarmups()).isEqualTo(ForkPlan.LONGEST_WARMUP * least);
    }

    /** A busy machine disturbs iteration 26. */
    private static ForkRecord fork(final String arm, final int slow) {
        final List<ForkRecord.Iteration> iterations = IntStream.range(0, 30)
                .mapToObj(i -> new ForkRecord.Iteration(i < slow || i == 26 ? 5 : 1, 1, 0, 0, null, null, 0, null))
                .toList();
        return SampleForks.fork(0, arm, "Log.append", iterations, ForkDetails.NONE);
    }
}
