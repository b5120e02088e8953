package io.balsa.ranges.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangesSetupTest {
    @ParameterizedTest
    @CsvSource({"ranges.memroy.bytes=1g, unknown setting: ranges.memroy.bytes", "ranges.quiet.ms=1, out of range"})
    void shouldWriteNothingThatAHostWouldRefuse(final String setting, final String message, @TempDir final Path place) {
        final StringWriter errors = new StringWriter();

        final int exitCode = RangesSetup.commandLine(System.out)
                .setErr(new PrintWriter(errors, true))
                .execute("--ranges", "--admin=anna", "10.0.0.1", "--set=" + setting, "--dir=" + place.resolve("a"));

        assertThat(errors.toString()).contains(message);
        assertThat(exitCode).isEqualTo(2);
        assertThat(place).isEmptyDirectory();
    }
}
