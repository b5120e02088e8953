package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.Workplace;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.JmhBenchmark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BuildComparisonTest {
    private static Map<String, String> settings(final double margin) {
        return new BuildComparison(
                        Path.of(""),
                        new Workplace(Path.of("unused")),
                        CommandLine.populateCommand(new CompareOptions(), "--margin=" + margin))
                .plan(List.of())
                .settings();
    }

    /** A comparison can only be continued with the same settings. The margin is one of them, because it belongs to the question. */
    @Test
    void shouldChangeTheSettingsWhenTheMarginChanges() {
        assertThat(settings(2)).isNotEqualTo(settings(5)).isEqualTo(settings(2));
    }

    @Test
    void shouldLeaveOutABenchmarkWhenTheOlderBuildHasOtherParameters() throws IOException {
        final List<ForkPlan> chosen = Stream.of("Log.append{size=64}", "Log.read{size=64}", "Log.sync", "Log.trim")
                .map(text -> ForkPlan.parse(text, 14, 10, 100))
                .toList();
        final Map<String, List<String>> sizes = Map.of("size", List.of("8"));
        final List<JmhBenchmark> earlier = List.of(
                benchmark("a.Log.append", sizes), benchmark("a.Log.read", Map.of()), benchmark("a.Log.sync", sizes));
        final List<String> remarks = new ArrayList<>();

        assertThat(CommonBenchmarks.of(
                        chosen, earlier, List.of(benchmark("a.Log.append", Map.of("size", List.of("64")))), remarks))
                .containsExactly(chosen.get(0));
        assertThat(remarks)
                .singleElement()
                .asString()
                .contains("were not compared")
                .endsWith(": Log.read, Log.sync, Log.trim");
    }

    private static JmhBenchmark benchmark(final String name, final Map<String, List<String>> parameters) {
        return new JmhBenchmark(name, parameters, List.of(), null, List.of(), List.of("avgt"), 0, 0);
    }
}
