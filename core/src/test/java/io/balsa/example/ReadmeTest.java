package io.balsa.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the examples in the pages are the compiled ones, and that links in the pages lead to existing files and headings. */
class ReadmeTest {
    /** A link to a file of the repository, to a heading, or to both. */
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(?:#([^)]+))?\\)");

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @Test
    void shouldContainTheCompiledExample() throws IOException {
        final List<String> source =
                Files.readAllLines(ROOT.resolve("core/src/test/java/io/balsa/example/ReplicatedCounter.java"));
        final List<String> shown = source.subList(indexOf(source, "// [readme]") + 1, indexOf(source, "// [/readme]"));

        final String example =
                "public final class ReplicatedCounter implements TypedStateMachine<Long, String, Long> {\n"
                        + String.join("\n", shown).stripTrailing() + "\n}\n";

        assertThat(readme()).contains("```java\n" + example + "```");
        assertThat(example.lines().count()).isLessThanOrEqualTo(42);
    }

    @Test
    void shouldContainTheFilesOfTheLedgerInTheGuide() throws IOException {
        final String guide = Files.readString(ROOT.resolve("docs/start/first-service.md"));

        for (final String file : List.of(
                "ledger.args",
                "src/main/java/ledger/Ledger.java",
                "src/main/java/ledger/LedgerNode.java",
                "src/test/java/ledger/LedgerTest.java",
                "src/test/java/ledger/LedgerFaultsTest.java")) {
            final String content = Files.readString(ROOT.resolve("examples").resolve(file));
            assertThat(guide).contains("`" + file + "`").contains("\n" + content + "```");
        }
    }

    @Test
    void shouldContainTheStockInItsGuide() throws IOException {
        assertThat(Files.readString(ROOT.resolve("docs/build/disk.md")))
                .contains(Files.readString(ROOT.resolve("examples/src/main/java/stock/Stock.java")));
    }

    @Test
    void shouldLinkToExistingFilesAndHeadings() throws IOException {
        for (final Path page : pages()) {
            final Matcher links = LINK.matcher(Files.readString(page));
            while (links.find()) {
                final String file = links.group(1);
                final Path target = file.isEmpty() ? page : page.resolveSibling(file);
                assertThat(target).as("link in %s", page).exists();
                if (links.group(2) != null) {
                    assertThat(headings(target))
                            .as("link in %s to %s", page, file)
                            .contains(links.group(2));
                }
            }
        }
    }

    /** The page writes a package and a colon, and then classes of exactly this package. */
    @Test
    void shouldNameThePackageOfEachClassInTheArchitecture() throws IOException {
        final Pattern name = Pattern.compile("(module )?`([a-z.]+)`:|`([A-Z]\\w+)(?:\\.(\\w+))?`");
        for (final String line : Files.readAllLines(ROOT.resolve("docs/architecture.md"))) {
            final Matcher names = name.matcher(line);
            Path folder = null;
            while (names.find()) {
                if (names.group(2) != null) {
                    final String library = names.group(2).startsWith("consensus") ? "consensus" : "core";
                    final String module = names.group(1) == null ? library : names.group(2);
                    folder = ROOT.resolve(
                            module + "/src/main/java/io/balsa/" + names.group(2).replace('.', '/'));
                } else if (folder != null) {
                    final Path source = folder.resolve(names.group(3) + ".java");
                    assertThat(source).as(line).exists();
                    if (names.group(4) != null) {
                        assertThat(source).content().as(line).contains(" " + names.group(4) + "(");
                    }
                }
            }
        }
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(ROOT.resolve("README.md"), ROOT.resolve("CONTRIBUTING.md")),
                            docs.filter(page -> page.toString().endsWith(".md")))
                    .toList();
        }
    }

    /** Returns the anchors of the headings in a page: lower case, without punctuation, with a dash for each space. */
    private static List<String> headings(final Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String readme() throws IOException {
        return Files.readString(ROOT.resolve("README.md"));
    }

    private static int indexOf(final List<String> lines, final String marker) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).trim().equals(marker)) {
                return i;
            }
        }
        throw new AssertionError("no line says: " + marker);
    }
}
