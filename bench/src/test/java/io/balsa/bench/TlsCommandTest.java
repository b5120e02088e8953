package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.tls.Conscrypt;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsCommandTest {
    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"--rounds=0", "--seconds=NaN", "--outstanding=65537"})
    void shouldRejectOptionsBeforeItMeasures(final String option) {
        assertThat(tls(option)).isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString()).contains("out of range", option);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @Thorough
    void shouldMeasureEachKindOfConnectionAndLeaveOnlyResults() throws IOException {
        final Path profile = Files.createDirectories(folder.resolve("profiles/short"));
        Files.writeString(profile.resolve("bench.properties"), "warmup.seconds = 0.5");
        // Nine nodes start, and they end before large segments or optimized code pay off.
        Files.writeString(profile.resolve("node.properties"), "segment.bytes = 4m");
        Files.write(
                profile.resolve("jvm.args"),
                List.of("-XX:+UseSerialGC", "-Xmx256m", "-XX:MaxDirectMemorySize=4g", "-XX:TieredStopAtLevel=1"));

        assertThat(tls("--rounds=1", "--seconds=0.2", "--outstanding=4", "--profile=short"))
                .as(said.toString())
                .isZero();

        try (Stream<Path> left = Files.list(folder.resolve("results/tls"))) {
            assertThat(left)
                    .singleElement()
                    .satisfies(run -> assertThat(run.resolve("table.txt"))
                            .content()
                            .contains("plain", "TLS, JDK", Conscrypt.problem().isEmpty() ? "TLS, Conscrypt" : "TLS"));
        }
    }

    private int tls(final String... options) {
        final String home = System.setProperty("balsa.home", folder.toString());
        try {
            return Main.commandLine()
                    .setErr(new PrintWriter(said))
                    .execute(Stream.concat(Stream.of("tls"), Stream.of(options)).toArray(String[]::new));
        } finally {
            if (home == null) {
                System.clearProperty("balsa.home");
            } else {
                System.setProperty("balsa.home", home);
            }
        }
    }
}
