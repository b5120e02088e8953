package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompareCommandTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ab . --jdk-b x|--new-jdk needs --load",
                "compare --base main --baseline old|both name the old build",
                "compare --minutes 1|use --base, --baseline or --save",
                "compare --base main --minutes 0|a positive number of minutes",
                "compare --save ../up|not a valid name",
                "compare --save old --resume|need --base or --baseline",
                "compare --base main appendd|no such benchmark",
                "compare main --exclude .|all benchmarks are excluded",
                "compare main . append --load|takes no benchmarks",
                "ab . --load --flames|--flames does not work with --load",
                "ab . --load --jdk-a x|not the home directory of a JDK",
                "ab . --load --profile-b nowhere|nowhere",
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
