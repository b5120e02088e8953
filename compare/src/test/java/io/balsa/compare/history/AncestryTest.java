package io.balsa.compare.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.compare.report.history.HistoryTables;
import io.balsa.compare.verdict.Estimate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which commits a history blames if their times do not show their order. All commits have the same time, as after a rebase. */
class AncestryTest {
    private static final String TIME = "fork.Log.append.time";
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");

    private final List<HistoryRecord> records = new ArrayList<>();
    private SampleRepository repository;
    private String base;
    private Instant committedAt = START;

    @BeforeEach
    void create(@TempDir final Path folder) throws IOException, InterruptedException {
        repository = SampleRepository.in(folder);
        base = repository.commit("base");
    }

    @Test
    void shouldBlameOnlyTheSlowCommitWhenABisectionMeasuredThemOutOfOrder() throws Exception {
        final String before = repository.commit("before");
        final String slow = repository.commit("slow");
        final String after = repository.commit("after");
        compare(after, 2);
        compare(slow, 2);
        compare(before, 1);

        assertThat(blamed()).containsExactly(slow);
    }

    @Test
    void shouldNotBlameACommitWhenAnotherBranchIsFaster() throws Exception {
        final String fast = repository.commit("fast");
        repository.git().carryOut("no branch", "checkout", "--quiet", "--detach", base);
        compare(fast, 0.5);
        compare(repository.commit("unchanged"), 1);

        assertThat(blamed()).containsExactly(fast);
    }

    @Test
    void shouldNotBlameACommitWhenADeletedBranchWasFaster() throws Exception {
        compare("0123456789".repeat(4), 0.5);
        final String unchanged = repository.commit("unchanged");
        compare(unchanged, 1);

        assertThat(blamed()).doesNotContain(base, unchanged);
    }

    @Test
    void shouldNameARangeWhenCommitsInBetweenWereNotMeasured() throws Exception {
        repository.commit("slow");
        final String unchanged = repository.commit("unchanged");
        final String slower = repository.commit("slower");
        compare(unchanged, 2);
        compare(slower, 4);

        assertThat(HistoryTables.changesInWords(List.of(history())).lines().skip(2))
                .satisfiesExactly(
                        range -> assertThat(range)
                                .contains(base.substring(0, 7) + ".." + unchanged.substring(0, 7))
                                .doesNotContain("subject"),
                        one -> assertThat(one)
                                .contains(slower.substring(0, 7), "subject")
                                .doesNotContain(".."));
    }

    @Test
    void shouldSortAChildAfterItsParentWhenItsClockWasBehind() throws Exception {
        final String slow = repository.commit("slow");
        add(base, 100, null);
        committedAt = START.minusSeconds(3600);
        add(slow, 200, against(2));

        assertThat(blamed()).containsExactly(slow);
    }

    @Test
    void shouldRelateOnlyComparedCommitsWhenTheCloneLacksThoseOfOldLines() {
        base = "a".repeat(40);
        compare("b".repeat(40), 4);
        compare("c".repeat(40), 1);

        assertThat(blamed()).containsExactly("b".repeat(40));
        assertThat(history().changes().get(0).rangeStart()).isEqualTo("aaaaaaa");
        assertThat(history().points()).extracting(Point::isJoined).containsExactly(true, true, false);
    }

    @Test
    void shouldKeepTheOrderWhenTheCloneHasLostTheCommits(@TempDir final Path results) throws Exception {
        final String before = repository.commit("before");
        final String slow = repository.commit("slow");
        repository.commit("unmeasured");
        final String after = repository.commit("after");
        repository.git().carryOut("no branch", "checkout", "--quiet", "--detach", base);
        final String other = repository.commit("other");
        for (final String commit : List.of(after, slow, other, before)) {
            compare(commit, commit.equals(after) || commit.equals(slow) ? 2 : 1);
        }
        final HistoryRecorder recorder = new HistoryRecorder(repository.path(), results);
        for (final HistoryRecord one : records) {
            final Environment environment =
                    SampleEnvironment.of("AMD EPYC", "17").of(one.commit(), List.of(), false);
            recorder.append(one.kind(), results, one.measuredAt(), null, environment, one.figures(), one.against());
        }

        final MetricHistory history = MetricHistory.of(new HistoryFile(results).read(), TIME::equals, Ancestry.UNKNOWN)
                .get(0);

        assertThat(history.points())
                .extracting(point -> point.record().commit())
                .containsSubsequence(base, before, slow, after);
        assertThat(history.changes()).singleElement().satisfies(change -> {
            assertThat(history.points().get(change.at()).record().commit()).isEqualTo(slow);
            assertThat(change.rangeStart()).isNull();
        });
    }

    private MetricHistory history() {
        return MetricHistory.of(records, TIME::equals, Ancestry.of(repository.git(), records))
                .get(0);
    }

    private List<String> blamed() {
        final MetricHistory history = history();
        return history.changes().stream()
                .map(change -> history.points().get(change.at()).record().commit())
                .toList();
    }

    /** Adds a comparison with the base. */
    private void compare(final String commit, final double factor) {
        add(base, 100, null);
        add(commit, 100 * factor, against(factor));
    }

    private Against against(final double factor) {
        final double effect = Math.log(factor);
        final Estimate estimate = new Estimate(effect, effect - 0.01, effect + 0.01, 0.95, 0.001, 16);
        return new Against(base, Map.of(TIME, estimate), List.of());
    }

    private void add(final String commit, final double ns, final @Nullable Against against) {
        records.add(new HistoryRecord(
                HistoryRecord.SCHEMA_VERSION,
                Kind.COMPARISON,
                "comparisons/" + records.size(),
                START.plusSeconds(records.size()).toString(),
                null,
                "machine",
                "17.0.15+6",
                commit,
                committedAt.toString(),
                "subject",
                false,
                List.of(new Figure(TIME, "ns/op", Better.LESS, ns, 1.0, 16)),
                against,
                null));
    }
}
