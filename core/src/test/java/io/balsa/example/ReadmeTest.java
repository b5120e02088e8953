package io.balsa.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the examples in the pages are the compiled ones, and that links in the pages lead to existing files and headings. */
class ReadmeTest {
    /** A link to a file of the repository, to a heading, or to both. */
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(?:#([^)]+))?\\)");

    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @Test
    void shouldShowAShortServiceThatCompiles(@TempDir final Path classes) throws IOException {
        final Path source = ROOT.resolve("examples/Counter.java");
        final String[] arguments = {"-d", classes.toString(), "-proc:none", source.toString()};

        assertThat(ROOT.resolve("README.md")).content().contains("```java\n" + Files.readString(source) + "```");
        assertThat(Files.readAllLines(source)).hasSizeLessThanOrEqualTo(25);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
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
        final List<Path> sources = Checkout.sourceFolders("consensus", "core", "etcd", "ranges", "testkit");
        final Pattern name = Pattern.compile("(module )?`([a-z.]+)`:|`([A-Z]\\w+)(?:\\.(\\w+))?`");
        for (final String line : Files.readAllLines(ROOT.resolve("docs/architecture.md"))) {
            final Matcher names = name.matcher(line);
            Path folder = null;
            while (names.find()) {
                if (names.group(2) != null) {
                    final String path = "io/balsa/" + names.group(2).replace('.', '/');
                    folder = sources.stream()
                            .map(root -> root.resolve(path))
                            .filter(Files::exists)
                            .findFirst()
                            .orElse(Path.of(path));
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

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(
                                            "README.md",
                                            "CONTRIBUTING.md",
                                            "compare/README.md",
                                            "compare/method.md",
                                            "results/README.md",
                                            "extensions/protobuf/README.md",
                                            "bench/peers/ignite/README.md")
                                    .map(ROOT::resolve),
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
}
