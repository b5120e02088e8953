package io.balsa.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PathOrderTest {
    private static final Path SOURCES = Path.of("src", "main", "java", "io", "balsa", "bench", "jmh");
    private static final Pattern IN_TABLE = Pattern.compile("(?m)^ \\*   (\\w+Benchmark(?:\\.\\w+)?) ");

    @Test
    void shouldFollowTheTableOfThePackageWhenBenchmarksAreSorted() throws IOException {
        final List<String> table = IN_TABLE.matcher(Files.readString(SOURCES.resolve("package-info.java")))
                .results()
                .map(match -> match.group(1))
                .map(name -> name.contains(".") ? name : name + ".run")
                .toList();

        assertThat(table)
                .hasSizeGreaterThan(10)
                .isSortedAccordingTo((one, other) -> PathOrder.of(one) - PathOrder.of(other));
    }

    /** Each name must exist. Otherwise, the gate would never run that benchmark. */
    @Test
    void shouldFindEveryBenchmarkThatMustNotAllocate() {
        assertThat(Pattern.compile("\\w+Benchmark").matcher(PathOrder.STEADY).results())
                .hasSizeGreaterThan(10)
                .allSatisfy(name ->
                        assertThat(SOURCES.resolve(name.group() + ".java")).exists());
    }

    @Test
    void shouldKnowEveryBenchmarkThereIs() throws IOException {
        final int last = PathOrder.of("OfAnEarlierVersion.run");
        try (Stream<Path> files = Files.list(SOURCES)) {
            final List<String> benchmarks = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("Benchmark.java"))
                    .toList();

            assertThat(benchmarks)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(PathOrder.of(file)).isLessThan(last));
        }
    }
}
