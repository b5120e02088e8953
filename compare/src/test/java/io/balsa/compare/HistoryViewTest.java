package io.balsa.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.Workplace;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.history.Figure;
import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryFile;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.history.SampleHistory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which machine's figures the history shows. */
class HistoryViewTest {
    private static final String RUNNER = "runner-4c-16g";
    private static final String LAPTOP = "laptop-8c-32g";

    @TempDir
    private Path folder;

    @Test
    void shouldShowAndNameTheOnlyMachineWhenThisOneHasNoHistory() throws IOException {
        measure(RUNNER, "parse");

        assertThat(history())
                .startsWith(
                        "this machine has no history, so another one is shown: this=" + here() + ", shown=" + RUNNER)
                .contains("parse, ops/s");
    }

    @Test
    void shouldShowOnlyThisMachineOnceItHasAHistory() throws IOException {
        measure(here(), "print");
        final String alone = history();
        measure(RUNNER, "parse");

        assertThat(history()).startsWith("print, ops/s").isEqualTo(alone);
        assertThat(history("parse"))
                .isEqualToIgnoringNewLines("nothing was measured: machine=" + here() + ", metric=parse");
    }

    @Test
    void shouldLetTheUserChooseAmongSeveralOtherMachines() throws IOException {
        measure(RUNNER, "parse");
        measure(LAPTOP, "print");

        assertThat(history()).startsWith("nothing was measured").contains("--fingerprint", RUNNER, LAPTOP);
        assertThat(history("--fingerprint", "laptop"))
                .startsWith("print, ops/s")
                .doesNotContain("parse");
    }

    @Test
    void shouldNeverReplaceAMachineThatTheUserNamed() throws IOException {
        measure(RUNNER, "parse");

        assertThat(history("--fingerprint", here()))
                .startsWith("nothing was measured")
                .doesNotContain("parse");
    }

    @Test
    void shouldSaySoWhenNoMachineHasAHistory() throws IOException {
        assertThat(history()).isEqualToIgnoringNewLines("nothing was measured: machine=" + here());
    }

    private String here() throws IOException {
        return EnvironmentReader.read(folder, folder, List.of()).fingerprint();
    }

    private void measure(final String machine, final String metric) throws IOException {
        final Figure figure = new Figure(metric, "ops/s", Better.MORE, 100, 1.0, 10);
        new HistoryFile(Files.createDirectories(folder.resolve(Workplace.NAME)))
                .append(SampleHistory.record(0, Kind.COMPARISON, machine, false, List.of(figure)));
    }

    private String history(final String... arguments) {
        final PrintStream usual = System.out;
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            assertThat(Main.commandLine(new HistoryVerb(folder)).execute(arguments))
                    .isZero();
        } finally {
            System.setOut(usual);
        }
        return printed.toString(UTF_8);
    }
}
