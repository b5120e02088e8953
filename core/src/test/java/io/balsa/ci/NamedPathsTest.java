package io.balsa.ci;

import static io.balsa.ci.FakeCheckout.REAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scripts choose checks by the paths of changed files. A pattern for a folder that has moved would never match, and nothing would fail. */
class NamedPathsTest {
    private static final Pattern INNERMOST_CHOICE = Pattern.compile("\\(([^()]*)\\)");

    /** A path from the root, up to its last complete name before a wildcard or a variable. */
    private static final Pattern PATH = Pattern.compile("\\^?([\\w.-]+(?:/[\\w.-]+)+)(?:/.*|\\$?)");

    @Test
    void shouldNameOnlyPathsThatExist() throws IOException {
        for (final String script : List.of("quick", "run", "full", "select", "changes.sh", "lib.sh", "programs.sh")) {
            assertThat(missingPathsIn(Files.readString(REAL.resolve(".ci/" + script))))
                    .as(".ci/" + script)
                    .isEmpty();
        }
    }

    @Test
    void shouldFindAMissingPathInEachBranchOfAPattern() {
        assertThat(missingPathsIn("""
                changed '^(core/(pom\\.xml|gone/)|bench/(rig|moved)/[^/]*)' && dist/lost "core/target/$jar"
                awk '{ if (/^docs\\/old\\//) print }'
                """)).containsExactlyInAnyOrder("core/gone", "bench/moved", "dist/lost", "docs/old");
    }

    private static List<String> missingPathsIn(final String script) {
        return Stream.of(script.replace("\\", "")
                        .replaceAll("\\(/(\\^\\S*)/\\)", " $1 ")
                        .split("[\\s'\";]+"))
                .flatMap(NamedPathsTest::branchesOf)
                .map(PATH::matcher)
                .filter(Matcher::matches)
                .map(path -> path.group(1).replaceFirst("\\.$", ""))
                .filter(path -> !path.startsWith("../"))
                .filter(path -> Files.isDirectory(REAL.resolve(Path.of(path).getName(0))))
                .filter(path -> !path.matches("(.*/)?target(/.*)?") && !Files.exists(REAL.resolve(path)))
                .distinct()
                .toList();
    }

    /** Turns {@code a/(b|c)} into {@code a/b} and {@code a/c}. */
    private static Stream<String> branchesOf(final String pattern) {
        final Matcher choice = INNERMOST_CHOICE.matcher(pattern);
        if (!choice.find()) {
            return Stream.of(pattern);
        }
        return Stream.of(choice.group(1).split("\\|", -1))
                .flatMap(branch ->
                        branchesOf(pattern.substring(0, choice.start()) + branch + pattern.substring(choice.end())));
    }
}
