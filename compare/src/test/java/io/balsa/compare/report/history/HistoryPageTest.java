package io.balsa.compare.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.browser.Browser;
import io.balsa.browser.PageCheck;
import io.balsa.compare.history.Ancestry;
import io.balsa.compare.history.Figure;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.MetricHistory;
import io.balsa.compare.history.SampleHistory;
import io.balsa.compare.report.HistoryLink;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryPageTest {
    private static final Pattern DATA =
            Pattern.compile("<script type=\"application/json\" id=\"charts\">(.*?)</script>", Pattern.DOTALL);

    @TempDir
    static Path results;

    private static Path file;
    private static String page;
    private static JsonNode charts;

    @BeforeAll
    static void render() throws IOException {
        final Path report = Files.createDirectories(results.resolve("runs/r4/report"));
        Files.writeString(report.resolve("index.html"), "<p>");
        final Path slower =
                Files.createDirectories(results.resolve("comparisons/c" + SampleHistory.SLOWER + "/report"));
        Files.writeString(slower.resolve("index.html"), "<p>");
        file = HistoryPage.write(
                results,
                MetricHistory.of(
                        SampleHistory.records().stream()
                                .filter(record -> !record.dirty())
                                .toList(),
                        metric -> true,
                        Ancestry.UNKNOWN));
        page = Files.readString(file);
        final Matcher data = DATA.matcher(page);
        assertThat(data.find()).isTrue();
        charts = new ObjectMapper().readTree(data.group(1));
    }

    private static JsonNode chart(final String metric) {
        return StreamSupport.stream(charts.spliterator(), false)
                .filter(chart -> chart.get("title").asText().startsWith(metric))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldDrawOneChartPerMetricThatWasMeasuredMoreThanOnce() {
        assertThat(charts)
                .extracting(chart -> chart.get("title").asText().split("[, ]", 2)[0])
                .containsExactly(SampleHistory.TIME, SampleHistory.ALLOCATED, SampleHistory.THROUGHPUT);
        assertThat(page).containsSubsequence("<h2>xeon-", "Measured once (1)", SampleHistory.THROUGHPUT);
        for (final JsonNode chart : charts) {
            final String title = chart.get("title").asText();
            assertThat(page)
                    .as(title)
                    .contains("data-group=\"" + chart.get("group").asText() + "\"");
            assertThat(chart.get("x").size()).as(title).isPositive();
            assertThat(chart.get("labels")).as(title).hasSameSizeAs(chart.get("x"));
            assertThat(chart.get("series")).as(title).hasSize(3);
            for (final JsonNode series : chart.get("series")) {
                assertThat(series.get("y")).as(title).hasSameSizeAs(chart.get("x"));
            }
            assertThat(chart.get("series").get(0).get("y")).as(title).allMatch(JsonNode::isNumber);
        }
    }

    @Test
    void shouldMarkTheCommitAndTheEffectWhenALevelBegins() {
        final JsonNode marks = chart(SampleHistory.TIME).get("marks");

        assertThat(marks).hasSize(1);
        assertThat(marks.get(0).get("x").asDouble()).isEqualTo(SampleHistory.SLOWER + 0.5);
        assertThat(marks.get(0).get("word").asText())
                .matches(Pattern.quote(SampleHistory.commit7(SampleHistory.SLOWER)) + " \\+1[45]\\.\\d%");
        assertThat(chart(SampleHistory.THROUGHPUT).get("marks")).isEmpty();
        assertThat(page)
                .contains(SampleHistory.TIME + ", ns/op, less is better")
                .contains("Copy &lt;twice&gt; &amp; &quot;check&quot;")
                .contains("+24.00, worse");
    }

    @Test
    void shouldDrawTheSpreadAsABand() {
        final JsonNode series = chart(SampleHistory.TIME).get("series");

        final double value = series.get(0).get("y").get(0).asDouble();
        assertThat(series.get(1).get("y").get(0).asDouble()).isCloseTo(1.01 * value, Offset.offset(1e-9));
        assertThat(series.get(2).get("y").get(0).asDouble()).isCloseTo(0.99 * value, Offset.offset(1e-9));
    }

    @Test
    void shouldLeadFromAChangeToItsChartAndItsComparison() {
        for (final String metric : List.of(SampleHistory.TIME, SampleHistory.ALLOCATED)) {
            final String group = chart(metric).get("group").asText();
            assertThat(page).contains("<a href=\"#" + group + "\">" + metric, "id=\"" + group + "\"");
        }
        assertThat(page)
                .contains(
                        "<a href=\"comparisons/c12/report/index.html\">" + SampleHistory.commit7(SampleHistory.SLOWER))
                .doesNotContain("comparisons/c7/report");
    }

    @Slow
    @Test
    void shouldStayShortAndDrawAChartWhenItIsUnfolded(@TempDir final Path other) throws IOException {
        final List<Figure> figures = IntStream.range(0, 120)
                .mapToObj(i -> new Figure("load.open-" + i / 10 + ".p" + i, "ms", Figure.Better.LESS, 1, 0.1, 5))
                .toList();
        final List<HistoryRecord> records = IntStream.range(0, 3)
                .mapToObj(commit -> SampleHistory.record(commit, HistoryRecord.Kind.RUN, "cpu", false, figures))
                .toList();

        try (Browser browser = Browser.open(
                HistoryPage.write(other, MetricHistory.of(records, metric -> true, Ancestry.UNKNOWN)), other)) {
            assertThat(browser.evaluate("document.body.scrollHeight").asInt()).isLessThan(2_000);
            browser.evaluate("new Promise(opened => Object.assign(document.querySelector('details'),"
                    + " { ontoggle: () => opened(true), open: true }))");
            assertThat(browser.evaluate("document.querySelectorAll('canvas').length")
                            .asInt())
                    .isEqualTo(10);
        }
    }

    @Test
    void shouldLinkToARunOnlyWhenItIsStillThere() {
        assertThat(page).contains("<a href=\"runs/r4/report/index.html\">runs/r4</a>");
        assertThat(page).contains("<td class=\"left\">runs/r5</td>");
    }

    @Slow
    @Test
    void shouldBeReadableOnScreenAndPaperWhenOpened(@TempDir final Path scratch) throws IOException {
        try (Browser browser = Browser.open(file, scratch)) {
            assertThat(browser.dom()).contains("data-charts=\"" + charts.size() + "\"");
            PageCheck.check(browser);
        }
    }

    @Test
    void shouldBeLinkedFromReportsOnlyWhenItExists(@TempDir final Path elsewhere) throws IOException {
        final Path run = Files.createDirectories(elsewhere.resolve("results/runs/r1"));
        assertThat(HistoryLink.of(run)).isEmpty();

        HistoryPage.write(elsewhere.resolve("results"), List.of());

        assertThat(HistoryLink.of(run)).contains("\"../../../history.html\"");
    }
}
