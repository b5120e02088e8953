package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkNotes;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import io.balsa.compare.reach.Scope;
import io.balsa.compare.result.Json;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Starts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What holds in all reports: a row agrees with itself, a verdict says what it covers, and the normal case has no warning. */
class ComparisonReportTest {
    private static final String VALUE = "([\\d,.]+) ?(?:[nµm]s/op|ops/s|[nµm]s|/s)";
    private static final String EFFECT = "(?:rate )?([+-][\\d.]+)%";
    private static final Pattern VALUES_FIRST = Pattern.compile(VALUE + "[ |,]+(?:new )?" + VALUE + "[ |:]+" + EFFECT);
    private static final Pattern EFFECT_FIRST =
            Pattern.compile(EFFECT + " +\\S+ to \\S+ +\\d+% +" + VALUE + " +" + VALUE);
    private static final int PAIRS = 12;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"ns/op, 100.0 ns/op, 120.0 ns/op", "ops/s, '10,000,000 ops/s', '8,333,333 ops/s'"})
    void shouldShowTheJudgedStatisticWhenOtherProcessesSpoilTheScore(
            final String unit, final String before, final String after) throws IOException {
        final SavedComparison comparison = compare((pair, arm) -> {
            final double cpu = arm.equals("A") ? 100 : 120;
            final double queued = arm.equals("B") && pair % 3 == 0 ? 50 : 0;
            return SampleForks.fork(
                    pair,
                    arm,
                    "Log.append",
                    new Iteration(cpu + queued, cpu, 0, 0, null, null, null, null, queued),
                    Map.of(ForkNotes.UNIT, unit));
        });

        assertThat(comparison.rows().map(Row::values)).containsExactly(new Row.Values(before, after));
        assertAgreement(comparison);
    }

    @Test
    void shouldAgreeForPercentilesAndNoisyForks() throws IOException {
        SampleComparison.write(folder);

        assertAgreement(SavedComparison.read(folder));
    }

    @Test
    void shouldShowEachMethodOfAGroupWithItsOwnValues() throws IOException {
        final SavedComparison comparison = compare((pair, arm) -> SampleForks.fork(
                pair,
                arm,
                "Queue.pair",
                List.of(new Iteration(100, 100, 0, 0, null, null, 0, null)),
                new ForkDetails(
                        List.of(),
                        Map.of("put", List.of(arm.equals("A") ? 40.0 : 50.0), "take", List.of(160.0)),
                        Map.of(),
                        ForkDetails.Fixtures.NONE,
                        false,
                        List.of(),
                        Map.of())));

        assertThat(comparison.rows().map(row -> row.name() + ": " + row.values().after()))
                .containsExactlyInAnyOrder(
                        "Queue.pair: 100.0 ns/op", "Queue.pair put: 50.00 ns/op", "Queue.pair take: 160.0 ns/op");
        assertAgreement(comparison);
    }

    @Test
    void shouldShowALowerRateOfAClusterWithAMinus() throws IOException {
        final SavedComparison comparison = compare((pair, arm) -> {
            final double ns = (arm.equals("A") ? 2_000 : 2_500) + 10 * (pair % 3);
            return new ForkRecord(
                    1,
                    pair,
                    0,
                    arm,
                    "Cluster.closed-1",
                    Map.of(),
                    Starts.UNIT,
                    800,
                    "2026-11-25T12:00:00Z",
                    70,
                    List.of(),
                    Collections.nCopies(2, new Iteration(ns, ns / 7, 0, 0, null, null, 0, null)),
                    Map.of("p50", 30 * ns, "p99", 9_000 * ns),
                    null,
                    null);
        });

        assertThat(ComparisonConsole.render(comparison))
                .containsPattern("closed-1 rate +REGRESSED +497,5\\d\\d/s +398,\\d+/s +rate -19.9%");
        assertAgreement(comparison);
    }

    @Test
    void shouldWarnOfNothingWhenTwoCommitsOrTwoJarsPass() throws IOException {
        final SavedComparison passed = compare((pair, arm) -> SampleForks.fork(pair, arm, 100, null));
        for (final List<String> commits :
                List.of(List.of("119d58833e", "0b51e55000"), List.of(Environment.UNKNOWN, Environment.UNKNOWN))) {
            final boolean areJars = commits.contains(Environment.UNKNOWN);
            final Environment here = passed.record().armA().environment();
            final SavedComparison comparison =
                    ranIn(here.of(commits.get(0), List.of(), areJars), here.of(commits.get(1), List.of(), areJars));

            assertThat(reports(comparison))
                    .allSatisfy(text -> assertThat(text)
                            .doesNotContain("nvironments differ", "Nothing", "ext:", "Next", "REMARK", "two commits")
                            .doesNotContain("≠ commit", "local changes", "uncommitted")
                            .doesNotContainPattern("unknown(?! part)"));
        }
    }

    @Test
    void shouldAdviseASearchOnlyBetweenTwoCommits() throws IOException {
        final Environment here = compare((pair, arm) -> SampleForks.fork(pair, arm, arm.equals("A") ? 100 : 150, null))
                .record()
                .armA()
                .environment();
        final Environment jar = here.of(Environment.UNKNOWN, List.of(), true);

        assertThat(ComparisonConsole.render(ranIn(here, here.of("0b51e55000", List.of(), false))))
                .contains("flame graphs", "bisect");
        assertThat(ComparisonConsole.render(ranIn(jar, jar)))
                .contains("flame graphs")
                .doesNotContain("bisect");
    }

    @Test
    void shouldWarnWhenTheJvmsDiffer() throws IOException {
        final Environment here = compare((pair, arm) -> SampleForks.fork(pair, arm, 100, null))
                .record()
                .armA()
                .environment();

        final SavedComparison comparison =
                ranIn(here, here.withNodes(new Environment.Jvm("VM", "vendor", "25"), List.of()));

        assertThat(ComparisonConsole.render(comparison)).containsSubsequence("Environments differ", "VM 25");
        assertThat(ComparisonMarkdown.write(comparison)).content().contains("The environments differ: JVM: ");
    }

    @Test
    void shouldNameTheFlagsOfTheForksAndNotThoseOfTheProgramThatStartedThem() throws IOException {
        final Iteration iteration = new Iteration(100, 100, 0, 0, null, null, 0, null);
        final Environment here = compare((pair, arm) -> SampleForks.fork(
                        pair,
                        arm,
                        pair % 2 == 0 ? "Log.append" : "Log.read",
                        iteration,
                        Map.of("JVM flags", pair % 2 == 0 ? "-Xmx123m" : "")))
                .record()
                .armA()
                .environment();
        final Environment starter = here.of(here.commit(), List.of("-XX:TieredStopAtLevel=1"), false);

        assertThat(ComparisonPage.write(ranIn(starter, starter)))
                .content()
                .contains("Log.append: -Xmx123m; Log.read: none")
                .doesNotContain("TieredStopAtLevel", "node flags");
    }

    @Test
    void shouldSayInTheVerdictWhatItCovers() throws IOException {
        final ComparisonRecord record =
                compare((pair, arm) -> SampleForks.fork(pair, arm, 100, null)).record();
        final Map<String, String> chosen = Map.of("Log.append", "calls Log.<init>", "Log.late", "calls it, too");

        final SavedComparison comparison =
                saved(record.covering(new Scope(48, chosen, "by calls", List.of("A$1.<init>"), List.of(), false)));

        final List<String> reports = reports(comparison);
        final String page = Files.readString(ComparisonPage.write(comparison));
        assertThat(reports.get(0).substring(reports.get(0).indexOf("PASS: "))).contains("1 of 48", "A$1.<init>");
        assertThat(reports.get(1)).containsSubsequence("**Not slower", "1 of 48", "A\\$1.&lt;init>", "Old: ");
        assertThat(reports.get(2)).contains("1 of 48");
        assertThat(page.substring(page.indexOf("class=\"banner"), page.indexOf("</section>")))
                .contains("1 of 48", "A$1.&lt;init&gt;");
        assertThat(page).contains("Chosen: calls Log.&lt;init&gt;");
    }

    @ParameterizedTest
    @CsvSource({"true, PASS", "false, INVALID"})
    void shouldPassWithoutForksOnlyIfNoneWasNeeded(final boolean needsNoFork, final Standing expected)
            throws IOException {
        Files.createFile(folder.resolve(ForkFile.NAME));

        final SavedComparison comparison = saved(SampleForks.begun(Kind.BRANCHES, PAIRS)
                .covering(new Scope(48, Map.of(), "the builds have the same code", List.of(), List.of(), needsNoFork)));

        assertThat(Summary.of(comparison).standing()).isEqualTo(expected);
        assertThat(Summary.of(comparison).next().isEmpty()).isEqualTo(needsNoFork);
        assertThat(reports(comparison)).allMatch(text -> text.contains("the builds have the same code"));
    }

    private static void assertAgreement(final SavedComparison comparison) throws IOException {
        final long rows = comparison.rows().count();
        final List<String> reports = reports(comparison);
        final String page = reports.get(3);
        for (final String report : reports.subList(0, 3)) {
            assertThat(agreeing(VALUES_FIRST.matcher(report), 1, 3)).as(report).isGreaterThanOrEqualTo(rows);
        }
        assertThat(agreeing(EFFECT_FIRST.matcher(page), 2, 1)).isEqualTo(rows);
        assertThat(agreeing(VALUES_FIRST.matcher(page), 1, 3) > 0).isNotEqualTo(comparison.hasClusters());
    }

    private static long agreeing(final Matcher row, final int values, final int effect) {
        long count = 0;
        for (; row.find(); count++) {
            final double before = Double.parseDouble(row.group(values).replace(",", ""));
            final double after = Double.parseDouble(row.group(values + 1).replace(",", ""));
            assertThat(100 * (after / before - 1))
                    .as(row.group())
                    .isCloseTo(Double.parseDouble(row.group(effect)), within(0.15));
        }
        return count;
    }

    /** Returns the console, the comment, the test results, and the text of the page. */
    private static List<String> reports(final SavedComparison comparison) throws IOException {
        final String page = Files.readString(ComparisonPage.write(comparison));
        return List.of(
                ComparisonConsole.render(comparison),
                Files.readString(ComparisonMarkdown.write(comparison)),
                Files.readString(ComparisonJUnit.write(comparison)),
                page.substring(page.indexOf("<body"), page.indexOf("</main>"))
                        .replaceAll("(?s)<svg.*?</svg>|<[^>]*>", " "));
    }

    private SavedComparison compare(final BiFunction<Integer, String, ForkRecord> fork) throws IOException {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int pair = 0; pair < PAIRS; pair++) {
            for (final String arm : List.of("A", "B")) {
                forks.add(fork.apply(pair, arm));
                ForkFile.append(folder.resolve(ForkFile.NAME), forks.get(forks.size() - 1));
            }
        }
        return saved(Judgement.of(SampleForks.begun(Kind.BRANCHES, PAIRS), forks, NoiseHistory.NONE));
    }

    private SavedComparison saved(final ComparisonRecord record) throws IOException {
        Json.write(folder.resolve("comparison.json"), record);
        return SavedComparison.read(folder);
    }

    /** Replaces the environments in the saved comparison. */
    private SavedComparison ranIn(final Environment before, final Environment after) throws IOException {
        final Path file = folder.resolve("comparison.json");
        final ObjectMapper json = new ObjectMapper();
        final ObjectNode record = (ObjectNode) json.readTree(file.toFile());
        record.putPOJO("armA", new ComparisonRecord.ArmRecord("A", "before", before));
        record.putPOJO("armB", new ComparisonRecord.ArmRecord("B", "after", after));
        json.writeValue(file.toFile(), record);
        return SavedComparison.read(folder);
    }
}
