package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.SampleStarts.Bytes;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Outcome;
import io.balsa.testing.Slow;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartAllocationTest {
    private static final Bytes NOTHING = (pair, turn) -> 0;
    private static final Map<String, String> REPORT = Map.of(AllocationChange.CONSEQUENCE, "report");

    @ParameterizedTest
    @CsvSource({
        "0, 16, 2, REGRESSED",
        "16, 0, 2, IMPROVED",
        "0, 0, 0, EQUIVALENT",
        "400, 416, 2, REGRESSED",
        "400, 416, 5, EQUIVALENT"
    })
    void shouldJudgeTwoPairsByTheMargin(
            final double old, final double young, final String margin, final Outcome expected) {
        final ComparisonRecord found = SampleStarts.judged(
                SampleStarts.pairs(2, 1, (pair, turn) -> old, (pair, turn) -> young),
                Map.of(AllocationChange.MARGIN, margin));

        assertThat(outcome(found)).isEqualTo(expected);
        assertThat(Standing.of(found) == Standing.REGRESSED).isEqualTo(expected == Outcome.REGRESSED);
    }

    @Test
    void shouldOnlyReportAnIncreaseIfAskedTo() {
        final ComparisonRecord found =
                SampleStarts.judged(SampleStarts.pairs(3, 1, NOTHING, (pair, turn) -> 16), REPORT);

        assertThat(outcome(found)).isEqualTo(Outcome.REGRESSED);
        assertThat(Standing.of(found)).isEqualTo(Standing.PASS);
    }

    @Test
    void shouldIgnoreSnapshotsAndStillFindAnObjectAmongThem() {
        final Bytes snapshots = (pair, turn) -> turn % 5 == 0 ? 80 : 0;
        final Bytes both = (pair, turn) -> 16 + snapshots.perCommand(pair, turn);

        assertThat(outcome(2, 1, NOTHING, snapshots)).isEqualTo(Outcome.EQUIVALENT);
        assertThat(outcome(2, 1, snapshots, both)).isEqualTo(Outcome.REGRESSED);
        assertThat(outcome(2, 1, snapshots, (pair, turn) -> pair == 0 && turn % 2 == 0 ? 96 : 16))
                .isEqualTo(Outcome.REGRESSED);
    }

    /** The answers to status requests cost the same in each turn, and fewer commands share them. */
    @Test
    void shouldNotTakeASlowerBuildForOneThatAllocatesMore() {
        assertThat(outcome(4, 50, NOTHING, NOTHING)).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(outcome(4, 50, NOTHING, (pair, turn) -> 16)).isEqualTo(Outcome.REGRESSED);
    }

    @Test
    void shouldNeitherFailNorPassWhileTheStartsDisagree() {
        final List<ForkRecord> starts = SampleStarts.pairs(3, 1, NOTHING, (pair, turn) -> pair == 0 ? 0 : 24);

        assertThat(outcome(SampleStarts.judged(starts, Map.of()))).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(Standing.of(SampleStarts.judged(starts, Map.of()))).isEqualTo(Standing.CANNOT_TELL);
        assertThat(Standing.of(SampleStarts.judged(starts, REPORT))).isEqualTo(Standing.PASS);
    }

    /** Cold code allocates more, so its starts can differ by more than the margin. */
    @Test
    void shouldNotPassEqualMediansThatCouldHideAnIncrease() {
        final Bytes cold = (pair, turn) -> 1_300 + 100 * (pair % 2);
        final Bytes warm = (pair, turn) -> 1_300 + 2 * (pair % 2);

        assertThat(outcome(2, 1, cold, cold)).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(standing(2, cold)).isEqualTo(Standing.CANNOT_TELL);
        assertThat(standing(ComparisonPlan.FEWEST_TO_PASS, cold)).isEqualTo(Standing.PASS);
        assertThat(standing(2, warm)).isEqualTo(Standing.PASS);
    }

    @Test
    void shouldProveNothingWithOnePair() {
        assertThat(outcome(1, 1, NOTHING, (pair, turn) -> 16)).isEqualTo(Outcome.INCONCLUSIVE);
    }

    @ParameterizedTest
    @CsvSource({"A, old", "B, new"})
    void shouldNotTakeAMissingCounterForZero(final String arm, final String word) {
        final List<ForkRecord> starts = SampleStarts.pairs(3, 1, NOTHING, (pair, turn) -> 16);
        starts.stream()
                .filter(start -> start.arm().equals(arm))
                .forEach(start -> start.details().counters().put(StartAllocation.UNCOUNTED, 1.0));

        final ComparisonRecord guarded = SampleStarts.judged(starts, Map.of());
        final ComparisonRecord reported = SampleStarts.judged(starts, REPORT);

        assertThat(guarded.allocations()).isEmpty();
        assertThat(Standing.of(guarded)).isEqualTo(Standing.INVALID);
        assertThat(guarded.problems()).singleElement().asString().contains("unknown", word + " build");
        assertThat(Standing.of(reported)).isEqualTo(Standing.PASS);
        assertThat(reported.remarks()).anyMatch(remark -> remark.contains("unknown"));
    }

    /** About half of the turns have a snapshot, so the median of a start jumps between two levels. */
    @Test
    @Slow
    void shouldHardlyEverBlameAnEqualBuildThatTakesManySnapshots() {
        int blamed = 0;
        for (int seed = 0; seed < 300; seed++) {
            final Random random = new Random(seed);
            final Bytes snapshots = (pair, turn) -> random.nextBoolean() ? 40 + random.nextDouble() : 0;
            blamed += outcome(2, 1, snapshots, snapshots) == Outcome.REGRESSED ? 1 : 0;
        }

        assertThat(blamed).as("of the seeds 0 to 299").isLessThanOrEqualTo(1);
    }

    private static Standing standing(final int pairs, final Bytes both) {
        return Standing.of(SampleStarts.judged(SampleStarts.pairs(pairs, 1, both, both), Map.of()));
    }

    private static Outcome outcome(final int pairs, final double slowdown, final Bytes old, final Bytes young) {
        return outcome(SampleStarts.judged(SampleStarts.pairs(pairs, slowdown, old, young), Map.of()));
    }

    private static Outcome outcome(final ComparisonRecord found) {
        assertThat(found.allocations()).hasSize(1);
        return found.allocations().get(0).outcome();
    }
}
