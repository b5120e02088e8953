package io.balsa.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.browser.Browser;
import io.balsa.browser.LayoutCheck;
import io.balsa.compare.report.HistoryLink;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Opens every kind of page on a phone and on a desktop, after its folder has moved. {@code -Dbalsa.pictures=FOLDER} keeps a picture of
 * each.
 */
@Slow
class EveryPageTest {
    private static final Map<SamplePage, Path> PAGES = new EnumMap<>(SamplePage.class);

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeAndMove() throws Exception {
        final Path results = Files.createDirectories(folder.resolve("results"));
        final Path elsewhere = Files.createDirectories(folder.resolve("else where/results"));
        Files.writeString(results.resolve(HistoryLink.PAGE), "<p>");
        for (final SamplePage kind : SamplePage.values()) {
            final Path place = Files.createDirectories(results.resolve(kind.name()));
            PAGES.put(kind, elsewhere.resolve(results.relativize(kind.write(place))));
            Files.move(place, elsewhere.resolve(kind.name()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeReadableAndHaveNoDeadLink(final SamplePage kind) throws IOException {
        final List<String> faults = new ArrayList<>();
        for (final int width : List.of(Browser.PHONE, Browser.DESKTOP)) {
            try (Browser browser = Browser.open(PAGES.get(kind), width, folder)) {
                browser.unfold();
                LayoutCheck.faults(browser, width).forEach(fault -> faults.add(kind + ", " + width + " px, " + fault));
                faults.addAll(browser.complaints());
                final String pictures = System.getProperty("balsa.pictures");
                if (pictures != null) {
                    browser.photograph(Path.of(pictures, kind + "-" + width + ".png"));
                }
            }
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void shouldHaveASampleOfEveryTemplate() throws IOException {
        final List<String> pages = new ArrayList<>();
        for (final Path page : PAGES.values()) {
            pages.add(Files.readString(page));
        }
        for (final String module : List.of("bench", "compare")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/resources"))) {
                final List<Path> templates =
                        files.filter(file -> file.toString().endsWith(".html")).toList();
                assertThat(templates).isNotEmpty();
                for (final Path template : templates) {
                    // No page has all sections that are marked data-only, so each line may be in another page.
                    assertThat(Files.readString(template).split("\\{\\{[^}]+}}| data-only=\"[^\"]*\"|\n"))
                            .as("SamplePage has pages with every part of %s", template)
                            .allMatch(fixed -> pages.stream().anyMatch(page -> page.contains(fixed)));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"RUN", "COMPARISON_OF_BENCHMARKS", "HISTOGRAM_LOG", "GROUPS", "HISTORY"})
    void shouldShowTheValuesOfEachKindOfChartToMouseAndKeyboard(final SamplePage kind) throws IOException {
        try (Browser browser = Browser.open(PAGES.get(kind), folder)) {
            browser.unfold();
            final int kinds = browser.evaluate("""
                    [...new Map([...document.querySelectorAll("figure[data-kind]")].map(one => [one.dataset.kind, one])).values()]
                      .map((figure, i) => figure.dataset.tried = i).length
                    """).asInt();
            assertThat(kinds).isPositive();
            for (int i = 0; i < kinds; i++) {
                final String figure = "figure[data-tried='" + i + "']";
                final String text = "document.querySelector(`" + figure + "`).innerText";
                final String idle = browser.evaluate(text).asText();

                browser.evaluate("document.querySelector(`" + figure + " [tabindex]`).focus()");
                browser.press("Home");
                final String first = browser.evaluate(text).asText();
                browser.press("ArrowRight");
                assertThat(List.of(idle, first, browser.evaluate(text).asText()))
                        .doesNotHaveDuplicates();

                browser.evaluate("document.activeElement.blur()");
                assertThat(browser.evaluate(text).asText()).isEqualTo(idle);
                browser.pointAt(figure + " .u-over");
                assertThat(browser.evaluate(text).asText()).isNotEqualTo(idle);
                browser.pointAt("h1");
            }
        }
    }

    @Test
    void shouldNameTheBuildsOnTheFirstScreenOfAPhone() throws IOException {
        try (Browser browser = Browser.open(PAGES.get(SamplePage.COMPARISON_OF_BENCHMARKS), Browser.PHONE, folder)) {
            assertThat(browser.evaluate("document.querySelector('.arms').getBoundingClientRect().bottom")
                            .asInt())
                    .isBetween(1, 400);
        }
    }

    @ParameterizedTest
    @CsvSource({"RUN, 1200", "COMPARISON_OF_BENCHMARKS, 1200", "TUNING, 1024"})
    void shouldKeepTheColumnsOfItsTablesInASmallWindow(final SamplePage kind, final int width) throws IOException {
        try (Browser browser = Browser.open(PAGES.get(kind), width, folder)) {
            assertThat(LayoutCheck.faults(browser, width)).isEmpty();
            assertThat(browser.evaluate(
                                    "[...document.querySelectorAll('table.cards')].map(one => one.className).join()")
                            .asText())
                    .isEmpty();
        }
    }

    @Test
    void shouldLinkToTheHistoryWhenTheFolderHasNotMoved() throws Exception {
        final Path page = SamplePage.COMPARISON_OF_CLUSTERS.write(folder.resolve("results/not moved ü%"));

        try (Browser browser = Browser.open(page, folder)) {
            assertThat(browser.evaluate("document.querySelector('header a').href")
                            .asText())
                    .endsWith("/results/history.html");
        }
    }
}
