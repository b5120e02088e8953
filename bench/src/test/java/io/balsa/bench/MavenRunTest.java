package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class MavenRunTest {
    @ParameterizedTest
    @CsvSource({"0, BUILD SUCCESS", "1, BUILD FAILURE"})
    void shouldNameTheReportAfterMavensSummary(final String exitCode, final String summary) throws IOException {
        final ProcessBuilder maven = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                FakeMaven.class.getName(),
                exitCode);
        maven.environment().put("CLASSPATH", System.getProperty("java.class.path"));

        try (BufferedReader output = maven.redirectErrorStream(true).start().inputReader()) {
            final List<String> lines = output.lines().toList();
            assertThat(lines).endsWith("a later line", summary, "report: a.html");
        }
    }

    static final class FakeMaven {
        private FakeMaven() {}

        public static void main(final String[] arguments) throws InterruptedException {
            try {
                // A class among the JVM's flags runs instead of the suite.
                MavenRun.main(new String[] {".", "unused.jar", FakeSuite.class.getName() + " " + arguments[0]});
                System.out.println("BUILD SUCCESS");
            } catch (final IOException e) {
                System.out.println("BUILD FAILURE");
            }
        }
    }

    static final class FakeSuite {
        private FakeSuite() {}

        public static void main(final String[] arguments) {
            System.out.println("report: a.html");
            System.out.println("a later line");
            System.exit(Integer.parseInt(arguments[0]));
        }
    }
}
