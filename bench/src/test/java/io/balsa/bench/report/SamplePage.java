package io.balsa.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.election.ElectionSweep;
import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.SamplePeers;
import io.balsa.bench.report.election.ElectionReport;
import io.balsa.bench.report.peers.PeersPage;
import io.balsa.bench.report.tuning.TuningPage;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.bench.tune.SampleTuning;
import io.balsa.bench.tune.TuningDirectory;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.flames.DiffPage;
import io.balsa.compare.flames.FlamePage;
import io.balsa.compare.flames.PageHead;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.Ancestry;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.MetricHistory;
import io.balsa.compare.history.SampleHistory;
import io.balsa.compare.report.comparison.ComparisonPage;
import io.balsa.compare.report.comparison.SampleComparison;
import io.balsa.compare.report.comparison.SavedComparison;
import io.balsa.compare.report.comparison.SoloReport;
import io.balsa.compare.report.history.HistoryPage;
import io.balsa.compare.result.Json;
import io.balsa.compare.scores.ResultFile;
import io.balsa.compare.scores.ScoreComparison;
import io.balsa.compare.scores.ScorePage;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Starts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Each kind of page, made from the sample data with long names. */
enum SamplePage {
    /** Has the sections of the knee and of the failovers. */
    RUN(SamplePage::run),
    COMPARISON_OF_BENCHMARKS(SamplePage::benchmarks),
    COMPARISON_OF_CLUSTERS(SamplePage::clusters),
    ONE_BUILD(SamplePage::oneBuild),
    RESULT_FILES(SamplePage::resultFiles),
    HISTOGRAM_LOG(SamplePage::histogramLog),
    HISTORY(SamplePage::history),
    TUNING(place -> tuning(SampleTuning.better(place, place, SamplePage.NAME))),
    REJECTED_TUNING(place -> tuning(SampleTuning.rejected(place, place))),
    PEERS(place -> peers(SamplePeers.write(place), "Faster 2")),
    GROUPS(place -> peers(SamplePeers.writeGroups(place), "other,")),
    EVENTS(place -> peers(SamplePeers.writeEvents(place), "Balsa")),
    ELECTIONS(place -> ElectionReport.write(place, new ElectionSweep(20, 1).run("86efc49", true, step -> {}))),
    FLAME_GRAPH(place -> FlamePage.write(place.resolve("a.html"), stacks(40), head(), ProfileEvent.CPU)),
    DIFFERENTIAL_FLAME_GRAPH(place -> DiffPage.write(
            place.resolve("a.html"), head(), ProfileEvent.CPU, "main", stacks(40), SamplePage.BRANCH, stacks(90)));

    /** Has 160 characters and no space. */
    static final String NAME = "com.example.storage.replication.SegmentedWriteAheadLogWithChecksumsBenchmark"
            + ".appendBatchAndWaitUntilAllFollowersHaveAcknowledgedIt_afterLeaderChange_coldCache_v2";

    /** Ends with a hash, which has no words. */
    private static final String BRANCH = "feature/retry_after_a_full_disk_0b51e55f3a9c4d7e8f60123456789abcdef01234";

    private final Writer writer;

    SamplePage(final Writer writer) {
        this.writer = writer;
    }

    private interface Writer {
        Path write(Path place) throws Exception;
    }

    /** Writes the page and its files into an empty folder, and returns the page. */
    Path write(final Path place) throws Exception {
        return writer.write(place);
    }

    private static Path run(final Path place) throws Exception {
        final RunDirectory run = SampleRun.write(place);
        rename(run.path(), "KvPutBenchmark.put", NAME);
        rename(run.path(), "\"quick\"", '"' + BRANCH + '"');
        Files.writeString(Files.createDirectories(run.path().resolve("flames")).resolve(NAME + ".html"), "<p>");
        HtmlReport.write(run);
        return run.report();
    }

    private static Path comparison(final Path place) throws IOException {
        final Path directory = Files.createDirectories(place.resolve("sample"));
        SampleComparison.write(directory);
        rename(directory, "CodecBenchmark.encode", NAME);
        rename(directory, "shorter <path>", BRANCH);
        return directory;
    }

    private static Path benchmarks(final Path place) throws IOException {
        return ComparisonPage.write(SavedComparison.read(comparison(place)));
    }

    private static Path clusters(final Path place) throws IOException {
        final Path directory = Files.createDirectories(place.resolve("sample"));
        final List<ForkRecord> starts = new ArrayList<>();
        for (int pair = 0; pair < 8; pair++) {
            starts.add(start(pair, "A", 2_232 + pair));
            starts.add(start(pair, "B", 2_677 - pair));
        }
        for (final ForkRecord start : starts) {
            ForkFile.append(directory.resolve(ForkFile.NAME), start);
        }
        final ComparisonRecord begun = SampleForks.begun(ComparisonRecord.Kind.BRANCHES, 8);
        Json.write(directory.resolve("comparison.json"), Judgement.of(begun, starts, NoiseHistory.NONE));
        return ComparisonPage.write(SavedComparison.read(directory));
    }

    private static ForkRecord start(final int pair, final String arm, final double ns) {
        final Map<String, Double> stages = Map.of("stage.disks", 400 * ns, "stage.apply", 10e3);
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                pair,
                0,
                arm,
                "Cluster.closed-256",
                Map.of("profile", BRANCH),
                Starts.UNIT,
                800,
                "2026-01-01T00:00:00Z",
                70,
                List.of(),
                Collections.nCopies(2, new ForkRecord.Iteration(ns, ns, 0, 0, null, null, 0, null)),
                Map.of(LoadFigure.P50.figure(), 250 * ns, LoadFigure.P99.figure(), 900 * ns),
                null,
                null,
                new ForkDetails(List.of(), Map.of(), stages, ForkDetails.Fixtures.NONE, false, List.of(), Map.of()));
    }

    private static Path oneBuild(final Path place) throws IOException {
        final Path directory = comparison(place);
        final List<ForkRecord> forks = ComparisonDirectory.open(directory).readForks().stream()
                .filter(fork -> fork.arm().equals("B") && fork.block() < 3)
                .toList();
        new SoloReport(BRANCH, forks.stream().map(ForkRecord::key).distinct().toList(), forks)
                .tell(directory, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        return directory.resolve("index.html");
    }

    /** The scores differ only in their fourth digit. */
    private static Path resultFiles(final Path place) throws IOException {
        final List<ResultFile> files = new ArrayList<>();
        for (final String file : List.of("main", BRANCH.replace('/', '_'))) {
            final StringBuilder text =
                    new StringBuilder("Benchmark,Mode,Threads,Samples,Score,Score Error (99.9%),Unit,Param: shape\n");
            for (int i = 0; i < 4; i++) {
                final int score = 1_201_000 + 3_000 * i + 1_000 * files.size();
                text.append(NAME + ",thrpt,1,5," + score + ",900,ops/s," + BRANCH + i + "\n");
            }
            files.add(ResultFile.read(Files.writeString(place.resolve(file + ".csv"), text), null));
        }
        return ScorePage.write(ScoreComparison.of(files), place);
    }

    private static Path histogramLog(final Path place) throws Exception {
        final Path log = SampleRun.write(place).path().resolve(ResultDirectory.hlog("closed-1"));
        Files.writeString(log, Files.readString(log).replace("Tag=closed-1,", "Tag=" + NAME + ","));
        return ScorePage.write(ScoreComparison.of(List.of(ResultFile.read(log, null))), place);
    }

    private static Path history(final Path place) throws IOException {
        final List<HistoryRecord> records = SampleHistory.records().stream()
                .filter(record -> !record.dirty())
                .toList();
        for (final HistoryRecord record : records) {
            final Path report = place.resolve(record.directory()).resolve("report");
            Files.writeString(Files.createDirectories(report).resolve("index.html"), "<p>");
        }
        final List<MetricHistory> histories = new ArrayList<>();
        for (final MetricHistory history : MetricHistory.of(records, metric -> true, Ancestry.UNKNOWN)) {
            final MetricHistory.Key key = history.key();
            final String metric = key.metric().replace("LogAppendBenchmark.append", NAME);
            final List<MetricHistory.Change> changes = new ArrayList<>(history.changes());
            // Changes in neighbouring commits compete for the place of their labels.
            history.changes().forEach(one -> changes.add(new MetricHistory.Change(one.at() + 1, 80, 90, false)));
            histories.add(new MetricHistory(
                    new MetricHistory.Key(
                            key.fingerprint(), key.java(), key.profile(), metric, key.unit(), key.better()),
                    history.points(),
                    changes));
        }
        return HistoryPage.write(place, histories);
    }

    private static Path tuning(final TuningDirectory directory) throws IOException {
        rename(directory.path(), "\"default\"", '"' + BRANCH + '"');
        return TuningPage.write(directory);
    }

    private static Path peers(final PeersDirectory directory, final String title) throws IOException {
        rename(directory.path(), '"' + title, '"' + BRANCH + " " + title);
        return PeersPage.write(directory);
    }

    private static PageHead head() {
        return PageHead.of(NAME, SampleEnvironment.of("Xeon", "17"), BRANCH, ProfileEvent.CPU, List.of("1 fork"));
    }

    private static Stacks stacks(final int samples) throws IOException {
        return Stacks.parse("main_[j];" + NAME + "_[j] " + samples + "\nmain_[j];io/balsa/Kept.run_[j] 60\n");
    }

    private static void rename(final Path directory, final String name, final String longName) throws IOException {
        boolean isFound = false;
        try (Stream<Path> files = Files.list(directory)) {
            for (final Path file :
                    files.filter(each -> each.toString().endsWith("json")).toList()) {
                final String text = Files.readString(file);
                isFound |= text.contains(name);
                Files.writeString(file, text.replace(name, longName));
            }
        }
        assertThat(isFound).as("the sample has the name %s", name).isTrue();
    }
}
