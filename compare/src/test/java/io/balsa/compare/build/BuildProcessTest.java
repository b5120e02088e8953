package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Thorough
class BuildProcessTest {
    /** Prints its arguments, and ends when the test has deleted the file that the first one names. */
    public static final class SlowBuild {
        private SlowBuild() {}

        public static void main(final String[] arguments) {
            List.of(arguments).forEach(System.out::println);
            Spin.until(() -> !Files.exists(Path.of(arguments[0])));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "[INFO] --- resources:3.3.1:resources @ app ---, [\033[1;34mINFO\033[m] --- compiler:3.13.0:compile @ app ---, compiler:3.13.0:compile @ app",
        "> Task :compileJava, > Task :jmhClasses UP-TO-DATE, :jmhClasses",
        "cc -c one.c, cc -c two.c, still building"
    })
    void shouldShowTheLatestStepWhileABuildRuns(
            final String first, final String second, final String step, @TempDir final Path project) throws Exception {
        final Path running = Files.createFile(project.resolve("running"));
        final List<String> progress = new ArrayList<>();
        final List<String> command = List.of(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                SlowBuild.class.getName(),
                running.toString(),
                first,
                second,
                "a line that is no step");

        new BuildProcess(project, project.resolve("log"), line -> {
                    progress.add(line);
                    if (line.endsWith(step) || progress.size() == 12) {
                        running.toFile().delete();
                    }
                })
                .run(command, Map.of());

        assertThat(progress).last().asString().matches(" +\\d+ s: \\Q" + step + "\\E");
    }
}
