package io.balsa.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the manual tells its readers with the package, the release and the tests. */
class ManualTest {
    private static final Path ROOT = ReadmeTest.ROOT;
    private static final Path OPERATE = ROOT.resolve("docs/operate");

    /** Words with a meaning of their own in the code. "Rest" and "mark" count only in the forms that plain English rarely has. */
    private static final String JARGON =
            "[\\s\\[*](class archive|archive|campaign|convoy|duty cycle|keeper|origin|register"
                    + "|survey|sweep|tombstone|turn|verdict|rests|resting|(?:a|the|no|loss|commit) mark)s?\\b";

    @Test
    void shouldGiveOperatorsOnlyTheCommandsOfThePackage() throws IOException {
        for (final Path page : ReadmeTest.pages()) {
            if (page.startsWith(OPERATE)) {
                assertThat(find(page, "(scripts/[a-z]+|(?:`|\\n {4,})(?:cluster|log|backup|ranges) [a-z]+)"))
                        .as("%s: write balsa VERB", page)
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "build", "operate", "measure", "reference"})
    void shouldNeedNoInternalsOnAPageForUsers(final String folder) throws IOException {
        assertThat(ReadmeTest.pages())
                .filteredOn(page -> page.startsWith(ROOT.resolve("docs").resolve(folder)))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(page).content().doesNotContain("internals/", "architecture.md"));
    }

    @Test
    void shouldShowUsersOnlyTheJargonThatTheGlossaryDefines() throws IOException {
        final List<String> glossary = find(ROOT.resolve("docs/start/concepts.md"), "(?m)^\\| \\[?([a-z ]+[a-z])");

        for (final Path page : ReadmeTest.pages()) {
            if (Stream.of("docs/internals", "docs/architecture.md", "CONTRIBUTING.md")
                    .map(ROOT::resolve)
                    .noneMatch(page::startsWith)) {
                assertThat(find(page, JARGON))
                        .as("%s: use the usual term", page)
                        .isSubsetOf(glossary);
            }
        }
    }

    @Test
    void shouldPublishEachLibraryThatAPageNamesWithItsDependencies() throws IOException {
        final Set<String> published = new HashSet<>();
        final Set<String> needed = new HashSet<>();
        for (final Path module : Checkout.modules()) {
            final Path pom = module.resolve("pom.xml");
            if (find(ROOT.resolve("pom.xml"), "<artifact>balsa-(\\w+)<")
                    .contains(module.getFileName().toString())) {
                continue;
            }
            published.addAll(find(pom, "</parent>\\s*<artifactId>([\\w-]+)<"));
            needed.addAll(
                    find(
                            pom,
                            "<dependency>\\s*<groupId>io.balsa</groupId>\\s*<artifactId>([\\w-]+)</artifactId>(?!\\s*<scope>test)"));
        }
        for (final Path page : ReadmeTest.pages()) {
            needed.addAll(find(page, "io\\.balsa(?::|</groupId>\\s*<artifactId>)([\\w-]+)"));
        }

        assertThat(needed).contains("balsa-bench", "balsa-rig").isSubsetOf(published);
    }

    @Test
    void shouldNameOnlyTestsThatExist() throws IOException {
        final Map<String, Path> named = new HashMap<>();
        for (final Path page : ReadmeTest.pages()) {
            find(page, "`([A-Z]\\w+Test)\\b").forEach(test -> named.put(test + ".java", page));
        }
        assertThat(named).isNotEmpty();
        final Stream<Path> modules = Stream.concat(Checkout.modules().stream(), Stream.of(ROOT.resolve("bench/peers")));
        for (final Path module : modules.toList()) {
            try (Stream<Path> files = Files.walk(module.resolve("src"))) {
                files.forEach(file -> named.remove(file.getFileName().toString()));
            }
        }

        assertThat(named).isEmpty();
    }

    /** Returns the first group of each match. */
    private static List<String> find(final Path file, final String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
