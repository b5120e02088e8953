package io.balsa.compare.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The history shows no change that the comparison of the same forks has not found. */
class AgreementTest {
    private static final int PAIRS = 12;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a longer sleep spreads the harness over fewer calls, 1e7 1e5 53, 4e7 4e5 212, 5, score time total",
        "the same in reverse, 4e7 4e5 212, 1e7 1e5 53, 5, score time total",
        "slower code that allocates more, 100 100 24, 200 200 48, 5, score time cpu total allocated",
        "only more allocation, 100 100 0, 100 100 24, 5, allocated",
        "a part of a byte, 100 100 0.01, 100 100 0.4, 5, ''",
        "processor time beside a sleep, 1e7 1e5 53, 1e7 2e5 53, 5, ''",
        "a slowdown that the user accepts, 100 100 0, 110 110 0, 25, ''"
    })
    void shouldShowOnlyTheChangesOfTheComparison(
            final String name, final String old, final String young, final double margin, final String expected) {
        assertThat(String.join(" ", changed(old, young, margin, true))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1e7 1e5 53, 4e7 4e5 212, false", "100 100 0.01, 100 100 0.4, false", "100 100 24, 200 200 48, true"})
    void shouldDiscountTheBytesOfTheHarnessInOldLines(final String old, final String young, final boolean isShown) {
        assertThat(changed(old, young, 5, false).contains("allocated")).isEqualTo(isShown);
    }

    /** Each build is described by its wall time, processor time and bytes per operation. */
    private static List<String> changed(
            final String old, final String young, final double margin, final boolean hasVerdicts) {
        final List<ForkRecord> forks = new ArrayList<>(forks("A", old));
        forks.addAll(forks("B", young));
        final ComparisonRecord begun =
                SampleForks.begun(ComparisonRecord.Kind.BRANCHES, PAIRS).asking(Question.ofPercent(margin));
        final Against found = ForkFigures.against(Judgement.of(begun, forks, NoiseHistory.NONE), forks);
        final HistoryRecord first = line(0, forks("A", old), null);
        final Against against =
                new Against(first.commit(), found.effects(), hasVerdicts ? found.unproven() : List.of());
        return MetricHistory.of(List.of(first, line(1, forks("B", young), against)), metric -> true, Ancestry.UNKNOWN)
                .stream()
                .filter(row -> !row.changes().isEmpty())
                .map(row -> row.key().metric().replace("fork.Log.append.", ""))
                .toList();
    }

    private static HistoryRecord line(final int number, final List<ForkRecord> forks, final @Nullable Against against) {
        final String time = "2026-12-01T00:00:00Z";
        return new HistoryRecord(
                HistoryRecord.SCHEMA_VERSION,
                Kind.COMPARISON,
                "one",
                time,
                null,
                "machine",
                "17",
                "commit" + number,
                time,
                "subject",
                false,
                ForkFigures.of(forks),
                against,
                null);
    }

    private static List<ForkRecord> forks(final String arm, final String build) {
        final String[] costs = build.split(" ", -1);
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < PAIRS; block++) {
            final double noise = 1 + 0.001 * (arm.equals("A") ? block % 3 : block % 4);
            final ForkRecord.Iteration iteration = new ForkRecord.Iteration(
                    noise * Double.parseDouble(costs[0]),
                    noise * Double.parseDouble(costs[1]),
                    Double.parseDouble(costs[2]),
                    0,
                    null,
                    null,
                    0,
                    null);
            forks.add(new ForkRecord(
                    ForkRecord.SCHEMA_VERSION,
                    block,
                    block,
                    arm,
                    "Log.append",
                    Map.of(),
                    "ns/op",
                    100,
                    "2026-12-01T00:00:00Z",
                    3,
                    List.of(),
                    List.of(iteration),
                    Map.of(),
                    null,
                    null));
        }
        return forks;
    }
}
