package io.balsa.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testing.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of the alerts with a tool of Prometheus. Skipped without it. */
class AlertsTest {

    @ParameterizedTest
    @ValueSource(strings = {"alerts", "ranges-alerts"})
    void shouldEachFireInATest(final String rules) throws IOException {
        final String tests = Files.readString(Path.of("../../dist/src/monitoring/" + rules + "-test.yml"));

        assertThat(Pattern.compile("- alert: (\\w+)")
                        .matcher(Files.readString(Path.of("../../dist/src/monitoring/" + rules + ".yml")))
                        .results())
                .isNotEmpty()
                .allSatisfy(
                        alert -> assertThat(tests).containsPattern(alert.group(1) + "\\s+exp_alerts:\\s+- exp_labels"));
    }

    @Slow
    @Test
    void shouldPassTheirTests() throws IOException, InterruptedException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
                "promtool is not installed");

        final Process process = new ProcessBuilder(
                        "promtool", "test", "rules", "alerts-test.yml", "ranges-alerts-test.yml")
                .directory(new File("../../dist/src/monitoring"))
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }
}
