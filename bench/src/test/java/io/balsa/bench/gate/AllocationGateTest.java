package io.balsa.bench.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate accepts benchmarks that allocate nothing, and shows where others allocate. */
class AllocationGateTest {
    @TempDir
    private Path directory;

    @Test
    @Thorough
    void shouldDrawWhereWhenABenchmarkAllocates() throws Exception {
        final AllocationGate gate = gate("\\.AllocatingBenchmark\\.");

        final AllocationGate.Verdict verdict = gate.run((number, name) -> {});

        assertThat(verdict.measured()).hasSize(2);
        assertThat(verdict.offenders()).singleElement().satisfies(offender -> {
            assertThat(offender.record().parameters()).isEqualTo(Map.of("allocates", "true"));
            assertThat(offender.record().allocatedBytesPerOp()).isGreaterThanOrEqualTo(40);
            assertThat(offender.where()).startsWith("flame graph of the allocations: ");
            assertThat(Files.readString(
                            Path.of(offender.where().substring("flame graph of the allocations: ".length()))))
                    .contains("AllocatingBenchmark.make", "long[]");
        });
    }

    @Test
    @Thorough
    void shouldNameTheBenchmarkWhenNoFlameGraphCanBeDrawn() throws Exception {
        Files.writeString(directory.resolve("flame"), "in the way of the folder for the pages");

        final BenchSettings settings =
                settings("\\.AllocatingBenchmark\\.").with(BenchSetting.JMH_PARAMETERS, "allocates=true");

        final AllocationGate.Verdict verdict = new AllocationGate(settings, false, directory).run((number, name) -> {});

        assertThat(verdict.offenders()).singleElement().satisfies(offender -> {
            assertThat(offender.record().name()).isEqualTo("AllocatingBenchmark.make");
            assertThat(offender.where()).startsWith("no flame graph: ");
        });
    }

    @Slow
    @Test
    void shouldRunTheFirstParametersAloneWhenItIsBrief() throws Exception {
        final AllocationGate gate = new AllocationGate(settings("\\.AllocatingBenchmark\\."), true, directory);
        final List<Integer> numbers = new ArrayList<>();

        final AllocationGate.Verdict verdict = gate.run((number, name) -> numbers.add(number));

        assertThat(gate.count()).isEqualTo(1);
        assertThat(numbers).containsExactly(1);
        assertThat(verdict.measured())
                .singleElement()
                .satisfies(record -> assertThat(record.parameters()).isEqualTo(Map.of("allocates", "false")));
        assertThat(verdict.offenders()).isEmpty();
    }

    @Test
    void shouldRefuseWhenNoBenchmarkIsChosen() {
        assertThatThrownBy(() -> gate("\\.NoSuchBenchmark\\.").run((number, name) -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("NoSuchBenchmark");
    }

    private AllocationGate gate(final String include) throws Exception {
        return new AllocationGate(settings(include), false, directory);
    }

    /** Returns settings for short iterations. The gate itself makes them longer before it rejects a benchmark. */
    private static BenchSettings settings(final String include) throws Exception {
        return BenchSettings.of(Map.of(
                BenchSetting.JMH_INCLUDE.key(), include,
                BenchSetting.JMH_FORKS.key(), "1",
                BenchSetting.JMH_ITERATION_MS.key(), "5",
                BenchSetting.JMH_WARMUP_ITERATIONS.key(), "2",
                BenchSetting.JMH_ITERATIONS.key(), "2"));
    }
}
