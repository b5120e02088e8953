package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how users can name benchmarks. */
class BenchmarkChoiceTest {
    private final BenchmarkChoice choice = new BenchmarkChoice(List.of(
            benchmark("org.log.LogBenchmark.append", Map.of("size", List.of("1", "8"), "disk", List.of("hdd", "ssd"))),
            benchmark("org.log.LogBenchmark.appendAll", Map.of()),
            benchmark("org.json.Parser.parse", Map.of()),
            benchmark("org.xml.Parser.parse", Map.of())));

    private static JmhBenchmark benchmark(final String name, final Map<String, List<String>> parameters) {
        return new JmhBenchmark(name, parameters, List.of(), null, List.of(), List.of("avgt"), 0, 0);
    }

    private List<String> find(final String wanted) {
        return choice.find(wanted, new ForkEffort(1, 1, 1)).stream()
                .map(ForkPlan::text)
                .toList();
    }

    @Test
    void shouldNameTheMatchingBenchmarksThatAnotherBuildLacks() {
        final JmhBenchmark kept =
                new JmhBenchmark("a.Log.read", Map.of(), List.of(), null, List.of(), List.of("avgt"), 0, 0);
        final BenchmarkChoice older = new BenchmarkChoice(List.of(
                kept, new JmhBenchmark("a.Log.trim", Map.of(), List.of(), null, List.of(), List.of("avgt"), 0, 0)));

        assertThat(older.missingIn(List.of(kept), "")).containsExactly("Log.trim");
        assertThat(older.missingIn(List.of(kept), "Log{size=1}@sample")).containsExactly("Log.trim");
        assertThat(older.missingIn(List.of(kept), "read|added")).isEmpty();
    }

    @Test
    void shouldSelectOnlyThisBenchmarkWhenNamed() {
        assertThat(find("LogBenchmark.appendAll")).containsExactly("LogBenchmark.appendAll");
        assertThat(find("LogBenchmark.append{size=1,disk=ssd}@sample"))
                .containsExactly("LogBenchmark.append{disk=ssd, size=1}@sample");
    }

    @Test
    void shouldSelectAllValuesWhenAParameterIsMissing() {
        assertThat(find("LogBenchmark.append{size=8}"))
                .containsExactly("LogBenchmark.append{disk=hdd, size=8}", "LogBenchmark.append{disk=ssd, size=8}");
        assertThat(find("LogBenchmark.append")).hasSize(4);
    }

    @Test
    void shouldNameAParameterWhenItHasNoValues() {
        final BenchmarkChoice open = new BenchmarkChoice(List.of(benchmark("a.Zip.read", Map.of("file", List.of()))));
        final ForkEffort effort = new ForkEffort(1, 1, 1);

        assertThatThrownBy(() -> open.find("Zip", effort))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a parameter has no values: benchmark=a.Zip.read, parameter=file");
        assertThat(open.find("Zip{file=x}", effort)).hasSize(1);
    }

    @Test
    void shouldSearchInFullNamesWhenGivenAPattern() {
        assertThat(find("log.*All|json")).containsExactly("LogBenchmark.appendAll", "json.Parser.parse");
        assertThat(find("")).hasSize(7);
    }

    @Test
    void shouldAddThePackageWhenTwoBenchmarksHaveTheSameName() {
        assertThat(find("Parser.parse")).containsExactly("json.Parser.parse", "xml.Parser.parse");
    }

    @ParameterizedTest
    @CsvSource({
        "LogBenchmark.apend, similar names: LogBenchmark.append",
        "Parser.parze, similar names: xml.Parser.parse",
        "zzzzzzzzzzzzzzz, available: LogBenchmark.append",
        "LogBenchmark.append{speed=1}, no such parameter",
        "(, neither a benchmark nor a regular expression"
    })
    void shouldNameSimilarBenchmarksWhenNoneMatches(final String wanted, final String said) {
        assertThatThrownBy(() -> find(wanted))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(said);
    }

    @Test
    void shouldCombineFlagsAsJmhDoesWhenABenchmarkHasItsOwn() {
        final JmhBenchmark own = new JmhBenchmark(
                "a.B.c", Map.of(), List.of("-Da"), List.of("-Xmx64m"), List.of("-Db"), List.of("avgt"), 0, 0);

        assertThat(own.jvmArguments(List.of("-Xmx1g"))).containsExactly("-Da", "-Xmx64m", "-Db");
        assertThat(benchmark("a.B.c", Map.of()).jvmArguments(List.of("-Xmx1g"))).containsExactly("-Xmx1g");
    }
}
