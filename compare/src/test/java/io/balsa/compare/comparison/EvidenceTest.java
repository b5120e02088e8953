package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkDetails.Fixtures;
import io.balsa.compare.fork.ForkNotes;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whole comparisons of simulated forks, whose time depends on their age in iterations. */
class EvidenceTest {
    private static final ComparisonRecord BEGUN = SampleForks.begun(ComparisonRecord.Kind.BRANCHES, 3);
    private static final IntToDoubleFunction FLAT = age -> 100;

    private final Random random = new Random(1);
    private final List<ForkRecord> forks = new ArrayList<>();

    private ForkPlan benchmark = ForkPlan.parse("Log.append", 6, 10, 100);
    private double seconds = 600;
    private double turnNoise = 0.005;
    private double forkNoise;
    private boolean livesOn = true;
    private int mostPairs = 12;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPassWithFourPairsOfWhichOneIsLong(final boolean hasRoom) {
        livesOn = hasRoom;

        assertThat(Standing.of(compare(FLAT, FLAT))).isEqualTo(Standing.PASS);
        assertThat(warmups()).containsExactly(18, 6, 6, 6);
        assertThat(forks).filteredOn(fork -> fork.iterations().size() >= 70).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"19, true", "50, true", "80, true", "50, false"})
    void shouldFindASlowdownThatBeginsLate(final int fullAt, final boolean hasRoom) {
        livesOn = hasRoom;

        final Verdict verdict =
                compare(FLAT, age -> age < fullAt ? 100 : 400).verdicts().get(0);

        assertThat(verdict.outcome()).isEqualTo(Outcome.REGRESSED);
        assertThat(Math.exp(verdict.estimate().effect())).isBetween(3.9, 4.1);
        assertThat(BEGUN.counted(forks)).hasSize(2 * verdict.estimate().n());
    }

    @Test
    void shouldNameTheTotalTimeWhenOnlyBurstsAreSlower() {
        compare(FLAT, age -> age % 5 == 0 ? 1_000 : 100);
        final ComparisonPlan plan = new ComparisonPlan(List.of(benchmark), seconds, Question.DEFAULT, Map.of());

        assertThat(new Continuation(BEGUN, plan).of(benchmark, forks).state())
                .contains("ns/op, typical processor time ", ": total time slower by at least");
    }

    @Test
    void shouldNotPassWhenBurstsBeginLate() {
        assertThat(Standing.of(compare(FLAT, age -> age > 50 && age % 4 == 0 ? 1_000 : 100)))
                .isEqualTo(Standing.CANNOT_TELL);
    }

    @Test
    void shouldShortenTheWarmUpOnceWarmForksHaveShownTheSameChangesOfSpeed() {
        final IntToDoubleFunction machine = age -> age % 12 < 6 ? 100 : 150;

        compare(machine, machine);

        assertThat(warmups()).containsExactly(18, 18, 6, 6);
    }

    @Test
    void shouldNotPassWhenTheTimeEndsWhileLateTurnsDisagree() {
        mostPairs = 4;

        final Verdict verdict =
                compare(FLAT, age -> age < 102 ? 100 : 120).verdicts().get(0);

        assertThat(verdict.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(verdict.reasons().get(0)).contains("late turns");
    }

    @ParameterizedTest
    @CsvSource({"0, 400, 6", "40, 400, 50", "40, 25, 50", "56, 25, 60"})
    void shouldShortenADeclaredWarmUpOnlyToItsLastChangeOfSpeed(
            final int changeAt, final double before, final int later) {
        benchmark = benchmark.warming(0, 6_000);
        final IntToDoubleFunction time = age -> age < changeAt ? before : 100;

        assertThat(Standing.of(compare(time, time))).isEqualTo(Standing.PASS);
        assertThat(warmups()).containsExactly(60, later, later, later);
    }

    @ParameterizedTest
    @CsvSource({"6, 2, 18, 6", "6, 12, 18, 16", "6, 24, 18, 30", "12, 24, 18, 30", "40, 24, 40, 40", "4, 24, 4, 4"})
    void shouldOutlastASlowPhaseUnlessTheUserAsksForSpeed(
            final int least, final int slow, final int first, final int later) {
        benchmark = ForkPlan.parse("Log.append", least, 10, 100);
        mostPairs = 2;

        compare(FLAT, age -> age < slow ? 500 : 100);

        assertThat(warmups()).containsExactly(first, later);
    }

    @ParameterizedTest
    @CsvSource({"100, CANNOT_TELL", "400, REGRESSED"})
    void shouldSayWhatWasCutAndNeverPass(final double time, final Standing expected) {
        benchmark = benchmark.warming(0, 50_000);
        seconds = 60;

        final ComparisonRecord found = compare(FLAT, age -> time);

        assertThat(Standing.of(found)).isEqualTo(expected);
        assertThat(found.remarks())
                .singleElement()
                .asString()
                .contains("cut the declared warm-up: declared=50.0 s, followed=10.0 s");
    }

    @ParameterizedTest
    @CsvSource({"10, 0.2, 0, 30, 50", "10, 0.05, 0.2, 10, 10", "12, 0.2, 0, 12, 12"})
    void shouldSpendTheTimeWhereTheVarianceIsUnlessTheUserHasChosen(
            final int iterations, final double ofTurns, final double ofForks, final int least, final int most) {
        benchmark = ForkPlan.parse("Log.append", 4, iterations, 100);
        turnNoise = ofTurns;
        forkNoise = ofForks;

        compare(FLAT, FLAT);

        assertThat(forks.get(forks.size() - 1).iterations()).hasSizeBetween(least, most);
    }

    @ParameterizedTest
    @CsvSource({"Log.append, 10", "Log.append@sample, 40"})
    void shouldTakeMoreSamplesAfterALongWarmUp(final String name, final int iterations) {
        benchmark = ForkPlan.parse(name, 72, 10, 100);

        compare(FLAT, FLAT);

        assertThat(forks.get(forks.size() - 1).iterations()).hasSize(iterations);
    }

    @Test
    void shouldFollowACutWarmUpWhenContinuedWithMoreTime() {
        final IntToDoubleFunction late = age -> age < 400 ? 100 : 400;
        benchmark = benchmark.warming(0, 50_000);
        seconds = 60;
        assertThat(compare(FLAT, late).verdicts().get(0).reasons().get(0)).contains("raise --minutes");
        seconds = 600;
        livesOn = false;

        assertThat(Standing.of(compare(FLAT, late))).isEqualTo(Standing.REGRESSED);
        assertThat(warmups()).hasSize(4 + 3).contains(500);
    }

    private List<Integer> warmups() {
        return forks.stream()
                .filter(fork -> fork.arm().equals("B"))
                .map(fork -> fork.warmup().size())
                .toList();
    }

    private ComparisonRecord compare(final IntToDoubleFunction old, final IntToDoubleFunction young) {
        final Continuation needs =
                new Continuation(BEGUN, new ComparisonPlan(List.of(benchmark), seconds, Question.DEFAULT, Map.of()));
        ForkPlan first = needs.of(benchmark, forks).nextPair(false);
        for (int block = forks.size() / 2;
                block < mostPairs && !needs.open(forks).isEmpty();
                block++) {
            final ForkPlan next = needs.of(benchmark, forks).nextPair(livesOn);
            forks.addAll(List.of(fork(block, "A", next, old), fork(block, "B", next, young)));
            for (final ToIntFunction<Evidence> step :
                    List.<ToIntFunction<Evidence>>of(Evidence::lateIterations, Evidence::finishingIterations)) {
                final int late = step.applyAsInt(needs.of(benchmark, forks));
                if (block > 0 && livesOn && late > 0) {
                    first = first.measuring(first.iterations() + late);
                    forks.set(0, fork(0, "A", first, old));
                    forks.set(1, fork(0, "B", first, young));
                }
            }
        }
        return needs.completed(Judgement.of(BEGUN, forks, NoiseHistory.NONE), forks);
    }

    private ForkRecord fork(final int block, final String arm, final ForkPlan plan, final IntToDoubleFunction time) {
        final int warmups = Math.max(plan.leastWarmups(), (int) plan.warmupMs() / 100);
        final double luck = forkNoise * random.nextGaussian();
        final List<Double> times = IntStream.range(0, warmups + plan.iterations())
                .mapToObj(age -> time.applyAsDouble(age) * Math.exp(luck + turnNoise * random.nextGaussian()))
                .toList();
        return new ForkRecord(
                1,
                block,
                0,
                arm,
                plan.benchmark(),
                Map.of(),
                "ns/op",
                100,
                BEGUN.startedAt(),
                1,
                times.subList(0, warmups),
                times.stream()
                        .skip(warmups)
                        .map(ns -> new ForkRecord.Iteration(ns, ns, 0, 0, null, null, 0, null))
                        .toList(),
                Map.of(),
                null,
                null,
                new ForkDetails(
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Fixtures.NONE,
                        false,
                        List.of(),
                        Map.of(ForkNotes.WARMUP_MS, "" + plan.warmupMs())));
    }
}
