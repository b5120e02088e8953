package io.balsa.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JmhSuiteTest {
    @TempDir
    private Path directory;

    @Thorough
    @Test
    void shouldKeepTheFiguresOfTheOthersWhenBenchmarksFail() throws IOException, ProfileException {
        final JmhSuite suite = suite("size=2");
        final List<String> begun = new ArrayList<>();

        final JmhSuite.Outcome outcome = suite.run(
                directory.resolve("jmh.json"), directory.resolve("jmh.log"), (number, name) -> begun.add(name));

        assertThat(begun).hasSize(3).hasSize(suite.count());
        assertThat(outcome.measured()).singleElement().satisfies(works -> {
            assertThat(works.parameters()).isEqualTo(Map.of("behaviour", "works", "size", "2"));
            assertThat(Objects.requireNonNull(works.cpuNsPerOp())).isPositive();
            assertThat(Objects.requireNonNull(works.steal())).isBetween(0.0, 1.0);
        });
        assertThat(outcome.failures())
                .hasSize(2)
                .anySatisfy(failure -> assertThat(failure)
                        .startsWith("a benchmark failed: benchmark=BrittleBenchmark.run {behaviour=throws, size=2}")
                        .contains("cause=java.lang.IllegalStateException: broken on purpose"))
                .anySatisfy(failure -> assertThat(failure).contains("{behaviour=exits, size=2}"));
    }

    @Test
    void shouldCountAllValuesWhenParametersAreHeldToNone() throws ProfileException {
        assertThat(suite("").count()).isEqualTo(9);
        assertThat(suite("size=2; behaviour=works, throws").count()).isEqualTo(2);
        assertThat(suite("").brief().count()).isEqualTo(1);
    }

    private static JmhSuite suite(final String parameters) throws ProfileException {
        return new JmhSuite(BenchSettings.of(Map.of(
                BenchSetting.JMH_INCLUDE.key(), "BrittleBenchmark",
                BenchSetting.JMH_PARAMETERS.key(), parameters,
                BenchSetting.JMH_WARMUP_ITERATIONS.key(), "1",
                BenchSetting.JMH_ITERATIONS.key(), "1",
                BenchSetting.JMH_ITERATION_MS.key(), "20")));
    }
}
