package io.balsa.bench.report.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.SamplePeers;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.browser.Browser;
import io.balsa.browser.PageCheck;
import io.balsa.compare.report.Chart;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

class PeersPageTest {
    @TempDir
    static Path place;

    private static PeersDirectory directory;
    private static Path file;
    private static String page;

    @BeforeAll
    static void render() throws IOException {
        directory = SamplePeers.write(place);
        file = PeersPage.write(directory);
        page = Files.readString(file);
    }

    @Test
    void shouldNameEveryFigureInWhichAPeerIsAhead() {
        final String banner = page.substring(page.indexOf("class=\"result"), page.indexOf("</section>"));

        assertThat(banner)
                .contains("Of 16 comparisons, Balsa wins 8 and another system wins 5; 3 are undecided")
                .contains("Faster 2 is ahead: commands/s, 256 outstanding (0.50×)")
                .doesNotContain("Slower");
    }

    @Test
    void shouldMarkTheSystemWhoseCompilerWasStillWorking() {
        assertThat(page).contains("had not settled", "Slower &lt;1&gt; (cold)").doesNotContain("Faster 2 (cold)");
    }

    @Test
    void shouldDrawOnlyTheOpenLoopsThatHaveReachedTheirRate() throws Exception {
        final Document picture = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.picture().toFile());

        assertThat(picture.getDocumentElement().getTextContent())
                .contains("Balsa", "Slower <1>", "10,000/s", "99.9%", "1 ms")
                .doesNotContain("outstanding");
        assertThat(picture.getElementsByTagName("polyline").getLength())
                .as("three systems in the legend, and two curves")
                .isEqualTo(5);
    }

    @Test
    void shouldContinueALongLegendOnTheNextLine() {
        final List<String> systems = List.of("a".repeat(60), "b".repeat(60));
        final Chart load = new Chart(
                "curves",
                "",
                "1,000/s",
                List.of(1.0),
                List.of(new Chart.Series(systems.get(0), List.of(2.0), "")),
                null,
                List.of());

        assertThat(LatencyPicture.draw("", systems, List.of(load)))
                .containsPattern("<text x=\"90.0\" y=\"48.0\".*>a+<")
                .containsPattern("<text x=\"90.0\" y=\"66.0\".*>b+<");
    }

    @Test
    void shouldNameAFigureThatLacksSomeOfItsRounds() throws IOException {
        final PeersRecord whole = directory.read();
        final LoadFigures missed = new LoadFigures(
                SamplePeers.RATE, "rate missed", 1, null, 1, 1, null, null, 0, "", null, null, Map.of());
        final List<PeerTrial> trials = new ArrayList<>(whole.trials());
        trials.set(0, new PeerTrial("balsa", "Balsa", 1, null, List.of(missed), null));
        final PeersRecord run =
                new PeersRecord(PeersRecord.SCHEMA_VERSION, "", whole.plan(), List.of(), List.of(), null, trials);

        assertThat(new HeadlineTable(run).caption())
                .contains("Failed rounds do not count: 1 of 3 for Balsa, 10,000/s.");
        assertThat(new HeadlineTable(whole).caption()).doesNotContain("Failed rounds");
    }

    @Test
    void shouldSayWhyASystemIsMissing() {
        assertThat(page)
                .contains("not measured: absent: it is not installed", "not measured: broken: it does not start")
                .doesNotContain("Broken 3");
    }

    @Test
    void shouldGiveNoFigureOfARateThatWasMissed() throws IOException {
        final String table = new HeadlineTable(directory.read()).markdown(directory.readEnvironment());

        assertThat(table.lines().filter(line -> line.contains("10,000/s")))
                .singleElement()
                .asString()
                .endsWith("| - |");
        assertThat(page).contains("<td class=\"left\">rate missed</td>");
    }

    @Test
    void shouldShowMachineAndCommitWithTheHeadlineTable() throws IOException {
        assertThat(new HeadlineTable(directory.read()).markdown(directory.readEnvironment()))
                .contains("| Balsa | Slower <1> | Faster 2 |")
                .contains("(3.0×)")
                .contains("`balsa bench peers --mode durable` at commit", "Xeon", "withheld 10%")
                .contains(
                        "busy cores were paused 12% of the time, for up to 25 ms, because the hypervisor limits processor");
    }

    @Test
    void shouldNotTakeAnUnknownDisturbanceForNone() throws IOException {
        final LoadFigures unknown =
                new LoadFigures(SamplePeers.ONE, null, 1, null, 1, 1, null, null, 0, "", null, null, Map.of());
        final LoadFigures known = directory.read().trials().get(0).loads().get(0);

        assertThat(MachineFacts.disturbances(runOf(unknown)))
                .singleElement()
                .asString()
                .contains("unknown");
        assertThat(MachineFacts.disturbances(runOf(unknown, known))).anyMatch(fact -> fact.contains("withheld 10%"));
    }

    @Test
    void shouldNotTakeAnUnknownCompilerTimeForWarmCode() throws IOException {
        final LoadFigures unknown =
                new LoadFigures(SamplePeers.ONE, null, 1, null, 1, 1, null, null, 0, "", null, null, Map.of());
        final PeerFigures figures = new PeerFigures(runAfter(new WarmupRecord(10, null, null, "unknown"), unknown));

        assertThat(figures.mark("balsa", SamplePeers.ONE)).contains("(cold)");
    }

    private static PeersRecord runOf(final LoadFigures... loads) throws IOException {
        return runAfter(null, loads);
    }

    private static PeersRecord runAfter(final @Nullable WarmupRecord warmup, final LoadFigures... loads)
            throws IOException {
        final PeerTrial trial = new PeerTrial("balsa", "Balsa", 1, null, List.of(loads), warmup);
        return new PeersRecord(
                PeersRecord.SCHEMA_VERSION, "", directory.read().plan(), List.of(), List.of(), null, List.of(trial));
    }

    @Slow
    @Test
    void shouldGiveRatiosOverTheNumberOfGroups() throws IOException {
        final PeersDirectory groups = SamplePeers.writeGroups(place);

        assertThat(new HeadlineTable(groups.read()).markdown(groups.readEnvironment()))
                .contains(
                        "rate, to a RaftNode | 0.50 | 0.33 | 0.25 |",
                        "rate, to other | - | 1.67 | - |",
                        "time to catch up, 10,000/s while a host returns | - | - | 6.00 s | 8.00 s | - |",
                        "to without it | - | 2.00 | 2.00 |",
                        "while the log is collected, to before | - | - | 0.70 |",
                        "to as many state machines in 3 groups | - | - | 0.67 |",
                        "groups created: time, to Base | - | - | 0.5",
                        "--groups 1,100,10000");
        assertThat(PeersPage.write(groups))
                .content(UTF_8)
                .contains("absent@100: it is not installed", "share of a core per node in %", "round 2");
    }

    @Slow
    @Test
    void shouldCompareEachVariantWithEachPeer() throws IOException {
        final PeersDirectory variants = SamplePeers.writeVariants(place, 4);

        assertThat(new HeadlineTable(variants.read()).markdown(variants.readEnvironment()))
                .contains(
                        "| rate to postgres+client | rate to postgres+statement |",
                        "| ranges+default | 25,000 |",
                        "| 1.5× (1.0 to 3.0×) | 2.0× (1.3 to 4.0×) |",
                        "| 0.75× (0.50 to 1.5×) | 1.0× (0.67 to 2.0×) |")
                .doesNotContain("rate to ranges");
        assertThat(PeersPage.write(variants))
                .content(UTF_8)
                .contains("0.75× (0.50 to 1.5×)", "are about: ranges+default");
    }

    @Test
    void shouldEscapeText() {
        assertThat(page).contains("Slower &lt;1&gt;", "Xeon &lt;8&gt;").doesNotContain("<8>", "{{");
    }

    @Slow
    @Test
    void shouldBeReadableOnScreenAndPaperWhenOpened(@TempDir final Path scratch) throws IOException {
        try (Browser browser = Browser.open(file, scratch)) {
            assertThat(browser.dom()).contains("</html>");
            PageCheck.check(browser);
        }
    }
}
