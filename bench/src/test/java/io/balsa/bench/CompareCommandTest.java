package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.testing.Slow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class CompareCommandTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "compare . --new-jdk x|--new-jdk: not a JDK",
                "compare . --load --iterations 3|--iterations does not work with --load",
                "compare --save a --new-jvm-arg=-Xint|takes no --new-jdk or --new-jvm-arg",
                "compare . --allocation warn|found=warn",
                "gate --new-jvm-arg=-Xint|Unknown option: '--new-jvm-arg",
                "aa --resume|Unknown option: '--resume",
                "compare --base main --baseline old|both name the old build",
                "compare --minutes 1|use --base, --baseline or --save",
                "compare --base main --minutes 0|a positive number of minutes",
                "compare --save ../up|not a valid name",
                "compare --benchmarks Ring --resume|takes no --resume",
                "compare --base main appendd|no such benchmark",
                "compare main --exclude .|all benchmarks are excluded",
                "compare main . append --load|takes no benchmarks",
                "compare . --load --flames|--flames does not work with --load",
                "compare . --load --old-jdk x|--old-jdk: not a JDK",
                "compare . --load --profile-b nowhere|nowhere",
                "bisect a b --loads closed-1|--loads needs --load",
                "bisect a b|or use --load",
                "bisect a b LogAppend --load|--load takes no benchmarks",
                "bisect a b --load --iterations 3|--iterations does not work with --load",
                "bisect a b --load --loads=closed-0|closed-256,open-5000",
                "diff-flame a --groups 3|--groups needs --load",
                "diff-flame a b LogAppend --load|--load takes no benchmarks",
                "diff-flame a --load --loads=|no load to compare",
                "diff-flame a --load --seconds 0|--seconds must be above 0",
                "fastest --minutes 0|--minutes: ",
                "fastest --margin 50|Unknown option",
                "aa --load --loads=closed-0|closed-256,open-5000",
                "aa --load --loads=open-5,|closed-256,open-5000",
                "aa --load --loads=|no load to compare"
            })
    void shouldRejectOptionsBeforeItBuilds(final String arguments, final String message) {
        assertThat(run(arguments, Main.EXIT_USAGE)).contains(message);
    }

    @Test
    void shouldListTheSelectedBenchmarks() {
        assertThat(run("compare --list --exclude Cluster|Transport|Entry --exclude Propose", 0)
                        .lines())
                .containsExactly("LogAppendBenchmark.append{payloadLength=256}");
    }

    @Test
    void shouldPlanWithTheOptionsOfVersus() {
        final String line =
                "compare . --warmup-iterations=0 --iterations=3 --iteration-ms=7 --allocation=report --new-jvm-arg=-Xint";
        final CompareOptions options = (CompareOptions) Main.commandLine()
                .parseArgs(line.split(" ", -1))
                .subcommand()
                .commandSpec()
                .mixins()
                .get("options")
                .userObject();

        final ComparisonPlan plan = new Comparisons(null, options.profile(Path.of("..")), null, options).plan();

        assertThat(plan.benchmarks())
                .allMatch(fork -> fork.warmupIterations() == 0 && fork.iterations() == 3 && fork.iterationMs() == 7);
        assertThat(plan.settings())
                .containsEntry("compare.allocation", "report")
                .containsEntry("compare.jvms", "old, new with -Xint");
    }

    private static String run(final String arguments, final int exitCode) {
        final StringWriter said = new StringWriter();
        final String home = System.setProperty("balsa.home", "..");
        try {
            assertThat(Main.commandLine()
                            .setOut(new PrintWriter(said))
                            .setErr(new PrintWriter(said))
                            .execute(arguments.split(" ", -1)))
                    .isEqualTo(exitCode);
        } finally {
            System.getProperties().compute("balsa.home", (key, value) -> home);
        }
        return said.toString();
    }
}
