package io.balsa.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the figures in the pages with the reports in {@code results/campaign}. With {@code -Dbalsa.accept=true}, it writes them instead.
 *
 * <p>A table after {@code <!-- campaign: PART -->} selects cells of that part's report, by the names of their rows and columns.
 */
class FiguresTest {
    private static final Path CAMPAIGN = ReadmeTest.ROOT.resolve("results/campaign");
    private static final String ROWS = "((?:\\|.*\n)+)";
    private static final Pattern MARKED = Pattern.compile("<!-- campaign: (\\w+) -->\n\n" + ROWS);

    @Test
    void shouldShowTheFiguresOfEachPartAndNoOthers() throws IOException {
        final Set<Path> used = new HashSet<>();
        for (final Path page : ReadmeTest.pages()) {
            final String text = Files.readString(page);
            final StringBuilder filled = new StringBuilder();
            int copied = 0;
            for (final Matcher table = MARKED.matcher(text); table.find(); copied = table.end()) {
                final Path part = CAMPAIGN.resolve(table.group(1));
                used.add(part);
                filled.append(text, copied, table.start(2)).append(fill(table.group(2), part));
            }
            filled.append(text.substring(copied));
            if (Boolean.getBoolean("balsa.accept")) {
                Files.writeString(page, filled);
            }
            assertThat(page)
                    .usingCharset(UTF_8)
                    .as("to copy the figures, add -Dbalsa.accept=true")
                    .hasContent(filled.toString());
        }
        assertThat(parts()).containsExactlyInAnyOrderElementsOf(used);
    }

    @Test
    void shouldHaveAllPartsFromOneCommit() throws IOException {
        final Set<String> commits = new HashSet<>();
        for (final Path part : parts()) {
            commits.add(Files.readString(part.resolve("commit")));
        }
        assertThat(commits).hasSize(1);
    }

    @Test
    void shouldShowEachResultInWhichBalsaWasBehind() throws IOException {
        final Pattern belowOne = Pattern.compile("(^|\\()0\\.\\d+( to [\\d.]+)?×");
        final List<String> owed = new ArrayList<>();
        for (final Path part : parts()) {
            figuresOf(part).values().stream()
                    .filter(cell -> belowOne.matcher(cell).find())
                    .forEach(owed::add);
        }

        assertThat(ReadmeTest.ROOT.resolve("docs/measure/figures.md"))
                .content(UTF_8)
                .contains(owed);
    }

    private static List<Path> parts() throws IOException {
        try (Stream<Path> files = Files.list(CAMPAIGN)) {
            return files.filter(Files::isDirectory).toList();
        }
    }

    private static String fill(final String table, final Path part) throws IOException {
        final Map<List<String>, String> figures = figuresOf(part);
        final List<String> lines = new ArrayList<>(table.lines().toList());
        final List<String> head = cellsOf(lines.get(0));
        for (int i = 2; i < lines.size(); i++) {
            final String row = nameOf(cellsOf(lines.get(i)));
            final StringBuilder line = new StringBuilder("|");
            for (final String column : head) {
                final String figure = figures.get(List.of(head.get(0), row, column));
                assertThat(figure)
                        .as("%s: row=%s, column=%s", part, row, column)
                        .isNotNull();
                line.append(' ').append(figure).append(" |");
            }
            lines.set(i, line.toString());
        }
        return String.join("\n", lines) + "\n";
    }

    /** The key of a cell is the first heading of its table, its row, and its column. Of two equal headings, the first counts. */
    private static Map<List<String>, String> figuresOf(final Path part) throws IOException {
        final Map<List<String>, String> figures = new HashMap<>();
        final String report = Files.readString(part.resolve("report.md"));
        for (final MatchResult table :
                Pattern.compile(ROWS).matcher(report).results().toList()) {
            final List<List<String>> rows =
                    table.group().lines().map(FiguresTest::cellsOf).toList();
            final List<String> head = rows.get(0);
            for (final List<String> row : rows.subList(2, rows.size())) {
                for (int column = 0; column < row.size(); column++) {
                    figures.putIfAbsent(List.of(head.get(0), nameOf(row), head.get(column)), row.get(column));
                }
            }
        }
        return figures;
    }

    private static String nameOf(final List<String> row) {
        return row.get(0).replace(" (?)", "").replace(" (cold)", "");
    }

    private static List<String> cellsOf(final String line) {
        return Stream.of(line.substring(1, line.length() - 1).split("\\|", -1))
                .map(String::strip)
                .toList();
    }
}
