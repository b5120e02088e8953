package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadOptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ab . --jdk-b x|--jdk-b needs --load",
                "ab . --load --flames|--flames does not work with --load",
                "ab . --load --jdk-a x|not the home directory of a JDK",
                "ab . --load --profile-b nowhere|nowhere",
                "aa --load --loads=closed-0|closed-256,open-5000",
                "aa --load --loads=open-5,|closed-256,open-5000",
                "aa --load --loads=|no load to compare"
            })
    void shouldRejectOptionsBeforeItBuilds(final String arguments, final String message) {
        final StringWriter said = new StringWriter();
        final String home = System.setProperty("balsa.home", "..");
        try {
            assertThat(Main.commandLine().setErr(new PrintWriter(said)).execute(arguments.split(" ", -1)))
                    .isEqualTo(Main.EXIT_USAGE);
        } finally {
            System.getProperties().compute("balsa.home", (key, value) -> home);
        }
        assertThat(said.toString()).contains(message);
    }
}
