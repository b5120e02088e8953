package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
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
    @CsvSource({
        "-1, -1, '', 0",
        "6, 1000, '', 6000",
        "2, -1, '', 20000",
        "-1, 500, '', 2500",
        "0, -1, '', 0",
        "6, 1000, -warmup 2s, 12000",
        "6, 1000, -warmupIterations 1, 1000"
    })
    void shouldTakeTheWarmUpFromAnnotationsAndTheBuild(
            final int count, final long lengthMs, final String option, final long expectedMs) {
        final JmhBenchmark annotated = new JmhBenchmark(
                "a.Log.append", Map.of(), List.of(), null, List.of(), List.of("avgt"), count, lengthMs);
        final List<JmhBenchmark> listed = new BenchmarkModule(List.of(), List.of(option)).configure(List.of(annotated));

        assertThat(ForkPlan.parse("Log.append", 6, 10, 100).declaredIn(listed).warmupMs())
                .isEqualTo(expectedMs);
        assertThat(ForkPlan.parse("Log.read", 6, 10, 100).declaredIn(listed).warmupMs())
                .isZero();
    }
}
