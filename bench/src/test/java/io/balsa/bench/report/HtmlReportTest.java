package io.balsa.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.browser.Browser;
import io.balsa.browser.PageCheck;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class HtmlReportTest {
    private static final Pattern DATA =
            Pattern.compile("<script type=\"application/json\" id=\"charts\">(.*?)</script>", Pattern.DOTALL);
    /** Everything that could make a browser or a script use the network. */
    private static final Pattern FETCH = Pattern.compile(
            "(src|href|action|data|poster)\\s*=\\s*[\"']?\\s*(https?:)?//|url\\(|@import|<link|<iframe|<img"
                    + "|\\bfetch\\(|XMLHttpRequest|WebSocket|EventSource|sendBeacon|importScripts",
            Pattern.CASE_INSENSITIVE);

    /** Counts the visible parts of bars, and those that exceed their bar. */
    private static final String BARS = """
        (() => {
          const parts = [...document.querySelectorAll(".bar i")].map(part => [part, part.getBoundingClientRect()]);
          const seen = parts.filter(([part, box]) => box.width > 0 && box.height > 0
              && getComputedStyle(part).backgroundColor !== "rgba(0, 0, 0, 0)");
          const outside = parts.filter(([part, box]) => box.right > part.parentElement.getBoundingClientRect().right + 1);
          return "seen=" + seen.length + ", outside=" + outside.length;
        })()
        """;

    @TempDir
    static Path runs;

    private static RunDirectory run;
    private static String page;
    private static JsonNode charts;

    @BeforeAll
    static void render() throws IOException, ProfileException {
        run = SampleRun.write(runs);
        HtmlReport.write(run);
        page = Files.readString(run.report());
        final Matcher data = DATA.matcher(page);
        assertThat(data.find()).isTrue();
        charts = new ObjectMapper().readTree(data.group(1));
    }

    @Test
    void shouldHoldDataForEveryChartWhenRendered() {
        assertThat(charts)
                .extracting(chart -> chart.get("group").asText())
                .contains("closed", "open", "layers", "knee", "time", "scatter", "failover");
        for (final JsonNode chart : charts) {
            final String title = chart.get("title").asText();
            final int points = chart.get("x").size();
            assertThat(points).as(title).isGreaterThan(3);
            assertThat(chart.get("series")).as(title).isNotEmpty();
            for (final JsonNode series : chart.get("series")) {
                assertThat(series.get("y")).as(title).hasSize(points);
                assertThat(StreamSupport.stream(series.get("y").spliterator(), false)
                                .filter(JsonNode::isNumber)
                                .count())
                        .as(title + ", " + series.get("name"))
                        .isGreaterThan(3);
            }
        }
    }

    /** An iteration has only a few batches that take milliseconds. So JMH's own objects are many bytes per batch. */
    @Thorough
    @Test
    void shouldNotCountAllocationsOfTheHarness(@TempDir final Path others) throws Exception {
        final RunDirectory slow = SampleRun.write(others);
        final Path file = slow.path().resolve("run.json");
        final JsonNode record = new ObjectMapper().readTree(file.toFile());
        final ObjectNode ring = (ObjectNode) record.get("benchmarks").get(1);
        ring.put("score", 4e6).put("allocatedBytesPerOp", 50);
        Files.writeString(file, record.toString());
        HtmlReport.write(slow);
        assertThat(Files.readString(slow.report())).contains("<b>0.000 B/op</b>");

        ring.put("score", 4e3);
        Files.writeString(file, record.toString());
        HtmlReport.write(slow);
        assertThat(Files.readString(slow.report())).contains("<b>50.00 B/op</b>");
    }

    @Test
    void shouldDrawEachLoadThatHasNumbersOverTimeWhenRendered() {
        final List<String> titles = StreamSupport.stream(charts.spliterator(), false)
                .filter(chart -> chart.get("group").asText().equals("time"))
                .map(chart -> chart.get("title").asText())
                .toList();

        assertThat(titles)
                .containsExactly(
                        "closed-1", "closed-16", "closed-256", "open-1000", "open-5000", "open-10000", "open-25000");
    }

    @Test
    void shouldShowResponseServiceAndHiccupTogetherWhenALoadWasOpen() {
        final JsonNode layers = chart("layers", "open-10000");

        assertThat(layers.get("series"))
                .extracting(series -> series.get("name").asText())
                .containsExactly("response", "service", "hiccup");
    }

    @Test
    void shouldMarkObjectiveAndKneeWhenTheRateWasRaised() {
        final JsonNode knee = chart("knee", "p99 by rate");

        assertThat(knee.get("x")).hasSize(8);
        assertThat(knee.get("series").get(1).get("y")).allMatch(value -> value.asDouble() == 10);
        assertThat(knee.get("marks").get(0).get("x").asDouble()).isEqualTo(22_627);
        assertThat(page)
                .contains("Knee: 22,627/s, for p99 within 10.00 ms")
                .contains("no: rate missed: intended=32,000/s, achieved=28,100/s");
    }

    @Test
    void shouldDrawEventsOfNodesAboveTheirTimes() {
        final JsonNode events = chart("time", "open-1000").get("events");

        assertThat(events).hasSize(18);
        assertThat(events.get(16).get("kind").asText()).isEqualTo("COLLECTION");
        assertThat(events.get(16).get("from").asDouble()).isEqualTo(5.5);
        assertThat(page).contains("Events while loads were measured");
    }

    @Test
    void shouldNameTheReasonsOfWaits() {
        assertThat(page)
                .containsSubsequence(
                        "Why requests waited",
                        "open-50000",
                        ">service<",
                        ">the state machine is busy; make its commands cheaper, or use more groups<");
    }

    @Thorough
    @Test
    void shouldNotSayThatEventsWereNotMeasuredWhenThereWereNone(@TempDir final Path others)
            throws IOException, ProfileException {
        final RunDirectory calm = SampleRun.write(others);
        final Path file = calm.path().resolve("run.json");
        final JsonNode record = new ObjectMapper().readTree(file.toFile());
        record.get("loads").forEach(load -> ((ObjectNode) load).putArray("events"));
        Files.writeString(file, record.toString());
        HtmlReport.write(calm);
        final String html = Files.readString(calm.report());

        assertThat(html.substring(html.indexOf("<h2>Percentiles over time"), html.indexOf("<h2>Where the time goes")))
                .doesNotContain("Events while loads were measured", "Not measured");
    }

    @Thorough
    @Test
    void shouldShowTheRatesAndNameNoKneeWhenTheSearchDidNotEnd(@TempDir final Path others)
            throws IOException, ProfileException {
        final RunDirectory killed = SampleRun.write(others);
        final Path file = killed.path().resolve("run.json");
        final JsonNode record = new ObjectMapper().readTree(file.toFile());
        ((ObjectNode) record.get("knee")).putNull("ratePerSecond");
        Files.writeString(file, record.toString());

        HtmlReport.write(killed);

        assertThat(Files.readString(killed.report()))
                .contains("<h3>Knee: the search did not finish, for p99 within ", "<td>26,909</td>")
                .doesNotContain("highest rate that meets this objective", "knee 22,627/s");
        assertThat(page).contains("highest rate that meets this objective", "knee 22,627/s");
    }

    @Test
    void shouldScatterRecoveryTimesAndDrawOnlyThreeKillsWhenThereWereMany() {
        assertThat(chart(
                                "scatter",
                                "Seconds from each kill to the next commit: shortest 0.48, median 0.66, longest 0.91")
                        .get("x"))
                .hasSize(7);
        assertThat(StreamSupport.stream(charts.spliterator(), false)
                        .filter(chart -> chart.get("group").asText().equals("failover"))
                        .map(chart -> chart.get("title").asText()))
                .containsExactly(
                        "Kill 3: acknowledgements per second",
                        "Kill 7: acknowledgements per second",
                        "Kill 4: acknowledgements per second");
    }

    private static JsonNode chart(final String group, final String title) {
        return StreamSupport.stream(charts.spliterator(), false)
                .filter(chart -> chart.get("group").asText().equals(group)
                        && chart.get("title").asText().equals(title))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldDrawTheLimitInTheUnitOfTheAxisWhenLatencyIsShown() {
        final JsonNode percentiles = charts.get(0);

        assertThat(percentiles.get("kind").asText()).isEqualTo("percentiles");
        assertThat(percentiles.get("limit").asDouble()).isBetween(0.3, 0.8);
    }

    @Test
    void shouldAgreeWithTheTableWhenPercentilesAreDrawn() throws IOException {
        final double p90 = charts.get(0).get("series").get(0).get("y").get(20).asDouble();

        final long fromTable = Objects.requireNonNull(
                        run.readRun().loads().get(0).numbers())
                .response()
                .p90Ns();
        assertThat(charts.get(0).get("x").get(20).asDouble()).isEqualTo(10.0);
        assertThat(p90).isEqualTo(fromTable / 1e6);
    }

    @Test
    void shouldFetchNothingWhenOpened() {
        assertThat(FETCH.matcher(page)
                        .results()
                        .map(found -> page.substring(
                                Math.max(0, found.start() - 30), Math.min(page.length(), found.end() + 30))))
                .isEmpty();
        assertThat(page).contains("Content-Security-Policy\" content=\"default-src 'none'");
    }

    @Test
    void shouldBeReadableOnScreenAndPaperWhenOpened(@TempDir final Path scratch) throws IOException {
        try (Browser browser = Browser.open(run.report(), scratch)) {
            assertThat(browser.dom()).contains("data-charts=\"" + charts.size() + "\"");
            assertThat(browser.evaluate(
                                    "[...document.querySelectorAll('nav a')].map(link => document.querySelector(link.hash).id).join()")
                            .asText())
                    .startsWith("closed-loops,open-loops,hiccups,");
            PageCheck.check(browser);
        }
    }

    /** Two loads: seven bars of six parts each, and the leader's own sync under two of them. */
    @Test
    void shouldDrawABarOfEveryPartWhenStageTimesWereNoted(@TempDir final Path scratch) throws IOException {
        try (Browser browser = Browser.open(run.report(), scratch)) {
            assertThat(browser.evaluate(BARS).asText()).isEqualTo("seen=" + 2 * (7 * 6 + 2) + ", outside=0");
        }
        assertThat(page).contains("title=\"followers: ");
    }

    @Thorough
    @Test
    void shouldReportMissingStageTimesWhenNoneWereRecorded(@TempDir final Path others)
            throws IOException, ProfileException {
        final RunDirectory other = SampleRun.write(others);
        Files.delete(other.path().resolve("stages.json"));

        HtmlReport.write(other);

        final String html = Files.readString(other.report());
        assertThat(html).contains("Not measured in this run: stage times.").doesNotContain("class=\"bar\"");
    }

    @Test
    void shouldBeShortAndBeginWithTheRateWhenOnlyAnOpenLoopRan(@TempDir final Path others, @TempDir final Path scratch)
            throws IOException, ProfileException {
        final RunDirectory soak = SampleRun.write(others);
        final Path file = soak.path().resolve("run.json");
        final JsonNode record = new ObjectMapper().readTree(file.toFile());
        final Iterator<JsonNode> loads = record.get("loads").iterator();
        while (loads.hasNext()) {
            if (!loads.next().get("name").asText().equals("open-10000")) {
                loads.remove();
            }
        }
        Files.writeString(file, record.toString());

        HtmlReport.write(soak);

        assertThat(Files.readString(soak.report()))
                .contains("<span>open-10000, median</span>", "<span>open-10000, p99</span>");
        try (Browser browser = Browser.open(soak.report(), scratch)) {
            assertThat(browser.evaluate("document.body.innerText").asText())
                    .contains("Not measured in this run: closed loops.", "Commands are sent at fixed times")
                    .doesNotContain("A fixed number of outstanding commands");
            PageCheck.check(browser);
        }
    }

    @Test
    void shouldExplainNoChartsWhenNoLoadRan(@TempDir final Path others, @TempDir final Path scratch)
            throws IOException, ProfileException {
        final RunDirectory benchmarks = SampleRun.write(others);
        final Path file = benchmarks.path().resolve("run.json");
        final JsonNode record = new ObjectMapper().readTree(file.toFile());
        ((ObjectNode) record).putArray("loads");
        Files.writeString(file, record.toString());

        HtmlReport.write(benchmarks);

        try (Browser browser = Browser.open(benchmarks.report(), scratch)) {
            assertThat(browser.evaluate("document.body.innerText").asText())
                    .contains("Stages alone")
                    .doesNotContain("Response, service, hiccups", "Percentiles over time");
        }
    }

    @Test
    void shouldShowTypicalAndSlowestCommandsWhenStagesAreShownOnTheConsole() throws IOException {
        final String text = ConsoleReport.render(run.readRun(), run.readEnvironment(), run.readStages());

        assertThat(text)
                .containsPattern(
                        "load +commands +of +outside +total +append +send +disks +followers +apply +answer +own sync")
                .containsPattern("closed-16 +all +20,000 +-?0\\.\\d+ +0\\.\\d+ ")
                .containsPattern("closed-16 +typical +2,000 ")
                .containsPattern("open-10000 +slowest 1% +200 ");
    }

    @Test
    void shouldShowTheReasonInsteadOfNumbersWhenALoadFailed() {
        assertThat(page).contains("FAILED: rate missed: intended=50,000/s, achieved=41,200/s");
    }

    @Test
    void shouldSayThatTheRunIsNotValidAndWhyWhenARateWasMissed() throws IOException {
        final String text = ConsoleReport.render(run.readRun(), run.readEnvironment(), run.readStages());
        final String markdown = MarkdownReport.render(run.readRun(), run.readEnvironment());
        final String reason = "load open-50000: rate missed: intended=50,000/s, achieved=41,200/s";

        assertThat(page)
                .contains("<details class=\"notice invalid\"><summary>NOT VALID</summary>", "<li>" + reason + "</li>");
        assertThat(text).contains("NOT VALID: There are 2 problems", "    " + reason + "\n");
        assertThat(markdown).contains("### Balsa bench: NOT VALID", "- " + reason + "\n");
    }

    @Test
    void shouldShowBenchmarksInTheOrderOfACommandsWay() {
        assertThat(page.indexOf("RingBenchmark.ingress")).isBetween(1, page.indexOf("KvPutBenchmark.put"));
    }

    @Test
    void shouldHoldTheCommitPathAloneToItsClaimWhenOtherBenchmarksAllocate() {
        assertThat(page).contains("LogRecoveryBenchmark.open", "21,400").contains("<b>0.000 B/op</b>");
    }

    @Test
    void shouldEscapeTextWhenItContainsMarkup() {
        assertThat(page).contains("benchmarks &lt;not&gt; run: cause=&quot;lock&quot; &amp; key");
    }

    @Thorough
    @Test
    void shouldLinkFlameGraphsWhenSomeWereDrawn(@TempDir final Path other) throws IOException, ProfileException {
        final RunDirectory drawn = SampleRun.write(other);
        Files.writeString(
                Files.createDirectories(drawn.path().resolve("flames")).resolve("Log.append-size-1 cpu.html"), "<p>");
        HtmlReport.write(drawn);

        assertThat(Files.readString(drawn.report())).contains("href=\"../flames/Log.append-size-1%20cpu.html\"");
        assertThat(page).doesNotContain("Flame graphs");
    }

    @Test
    void shouldShowRejectedAndFailedOperationsBesideTheRate() throws IOException {
        assertThat(page)
                .containsPattern("closed-16</td><td>[\\d,]+</td><td>87.5%</td><td>0%<")
                .contains("87.5% rejected", "open-50000</td><td>-</td><td>0%</td><td>0.3%<");
        assertThat(MarkdownReport.render(run.readRun(), run.readEnvironment())).contains("rejected", "87.5%");
    }

    @Test
    void shouldMarkEveryFigureOfALoadInWhichTheCompilerWorked(@TempDir final Path others) throws Exception {
        final RunDirectory cold = SampleRun.write(others);
        final Path file = cold.path().resolve("run.json");
        final JsonNode record = new ObjectMapper().readTree(file.toFile());
        ((ObjectNode) record.at("/loads/1/numbers")).put("compilerShare", 0.59);
        Files.writeString(file, record.toString());

        HtmlReport.write(cold);

        assertThat(cold.report())
                .content()
                .contains("closed-16 59%", "not settled", ">closed-16 (cold)<")
                .doesNotContain(">closed-16<", "\"closed-16\"", "closed-1 (cold)", "closed-16 (?)");
    }

    @Test
    void shouldLeaveNoPlaceWhenFilled() {
        assertThat(page.substring(0, page.indexOf("<script"))).doesNotContain("{{");
    }
}
