package io.balsa.compare.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.history.HistoryRecord.Lineage;
import io.balsa.compare.history.MetricHistory.Change;
import io.balsa.compare.verdict.NoiseHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which commits a history blames. Of 21 commits, one makes one of three benchmarks slower by a tenth, and the others change nothing.
 * Each commit is measured on a different day. By then the speed of the machine has changed by up to a quarter, and sometimes the JVM is
 * different.
 */
class BlameTest {
    private static final int COMMITS = 21;
    private static final int GUILTY = 13;
    private static final int PAIRS = 16;
    private static final List<String> BENCHMARKS = List.of("Log.append", "Codec.encode", "Ring.offer");

    private final List<HistoryRecord> records = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldBlameOnlyTheSlowCommitWhenEachWasComparedWithTheOneBefore(final int seed) {
        final Random random = new Random(1_000L * seed);
        for (int commit = 1; commit < COMMITS; commit++) {
            compare(random, commit - 1, commit, "17.0.15+6");
        }

        assertThat(blamed()).containsExactly(commit(GUILTY));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldBlameOnlyTheSlowCommitWhenAllWereComparedWithTheFirst(final int seed) {
        final Random random = new Random(1_000L * seed);
        for (int commit = 1; commit < COMMITS; commit++) {
            compare(random, 0, commit, "17.0.15+6");
        }

        assertThat(blamed()).containsExactly(commit(GUILTY));
    }

    @Test
    void shouldBlameNoCommitWhenTheJvmChanged() {
        final Random random = new Random(7);
        for (int commit = 1; commit < GUILTY; commit++) {
            compare(random, commit - 1, commit, commit < 7 ? "17.0.15+6" : "25.0.1+8");
        }

        assertThat(blamed()).isEmpty();
        assertThat(MetricHistory.of(records, metric -> true, Ancestry.UNKNOWN))
                .extracting(history -> history.key().java())
                .contains("17.0.15", "25.0.1");
    }

    @Test
    void shouldNotShowChangesOfTheMachineWhenCommitsAreJoined() {
        final Random random = new Random(8);
        for (int commit = 1; commit < GUILTY; commit++) {
            compare(random, 0, commit, "17.0.15+6");
        }

        final MetricHistory history = MetricHistory.of(records, "fork.Log.append.time"::equals, Ancestry.UNKNOWN)
                .get(0);

        assertThat(history.points()).hasSize(GUILTY);
        final double last = history.points().get(GUILTY - 1).figure().value();
        assertThat(history.points())
                .allSatisfy(point -> assertThat(point.figure().value() / last).isBetween(0.95, 1.05));
    }

    @Test
    void shouldInterruptTheRowWhenNoComparisonJoinsTwoCommits() {
        final Random random = new Random(9);
        compare(random, 0, 1, "17.0.15+6");
        compare(random, 2, 3, "17.0.15+6");

        final MetricHistory history = MetricHistory.of(records, "fork.Log.append.time"::equals, Ancestry.UNKNOWN)
                .get(0);

        assertThat(history.points()).extracting(Point::isJoined).containsExactly(true, true, false, true);
    }

    private List<String> blamed() {
        return MetricHistory.of(records, metric -> true, Ancestry.UNKNOWN).stream()
                .flatMap(history -> history.changes().stream()
                        .filter(Change::isOfCommit)
                        .map(change ->
                                history.points().get(change.at()).record().commit()))
                .distinct()
                .toList();
    }

    private static String commit(final int number) {
        return String.format("c%039d", number);
    }

    /** Adds the two lines that a comparison writes. */
    private void compare(final Random random, final int from, final int to, final String jvm) {
        final double today = 0.25 * (2 * random.nextDouble() - 1);
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < PAIRS; block++) {
            for (final String benchmark : BENCHMARKS) {
                final double now = today + 0.1 * random.nextGaussian();
                forks.add(fork(block, "A", benchmark, now + level(from, benchmark) + 0.02 * random.nextGaussian()));
                forks.add(fork(block, "B", benchmark, now + level(to, benchmark) + 0.02 * random.nextGaussian()));
            }
        }
        final String directory = "comparisons/" + records.size();
        records.add(record(directory, from, jvm, arm(forks, "A"), null));
        final Against found = ForkFigures.against(
                Judgement.of(SampleForks.begun(ComparisonRecord.Kind.BRANCHES, PAIRS), forks, NoiseHistory.NONE),
                forks);
        records.add(record(
                directory, to, jvm, arm(forks, "B"), new Against(commit(from), found.effects(), found.unproven())));
    }

    private static double level(final int commit, final String benchmark) {
        return commit >= GUILTY && benchmark.equals(BENCHMARKS.get(0)) ? Math.log(1.1) : 0;
    }

    private static List<ForkRecord> arm(final List<ForkRecord> forks, final String arm) {
        return forks.stream().filter(fork -> fork.arm().equals(arm)).toList();
    }

    private HistoryRecord record(
            final String directory,
            final int commit,
            final String jvm,
            final List<ForkRecord> forks,
            final @Nullable Against against) {
        return new HistoryRecord(
                HistoryRecord.SCHEMA_VERSION,
                Kind.COMPARISON,
                directory,
                Instant.parse("2026-12-01T00:00:00Z")
                        .plusSeconds(records.size())
                        .toString(),
                null,
                "machine",
                jvm,
                commit(commit),
                Instant.parse("2026-11-01T00:00:00Z").plusSeconds(commit).toString(),
                "Change " + commit,
                false,
                ForkFigures.of(forks),
                against,
                new Lineage(List.of(commit(commit - 1)), List.of()));
    }

    private static ForkRecord fork(final int block, final String arm, final String benchmark, final double log) {
        final double time = 100 * Math.exp(log);
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                block,
                block,
                arm,
                benchmark,
                Map.of(),
                "ns/op",
                100,
                "2026-12-01T00:00:00Z",
                3,
                List.of(),
                List.of(new ForkRecord.Iteration(time, time, 0.01, 0, null, null, 0, null)),
                Map.of(),
                null,
                null);
    }
}
