package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkDetails.Fixtures;
import io.balsa.compare.fork.ForkNotes;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Stretch;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import io.balsa.testing.Thorough;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private Random random = new Random(1);
    private final List<ForkRecord> forks = new ArrayList<>();
    private final double[] lucks = new double[2];

    private ForkPlan benchmark = ForkPlan.parse("Log.append", 6, 10, 100);
    private double seconds = 600;
    private double turnNoise = 0.005;
    private double forkNoise;
    private boolean livesOn = true;
    private int mostPairs = 12;
    private int mostStretches = 20;

    /** The time of the new build by the number of iterations that it has run alone in a row, as a multiple of its time in turns. */
    private IntToDoubleFunction alone = inRow -> 1;

    /** The scatter of the machine's speed between two runs that take no turns. */
    private double machineNoise;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPassWithFourPairsOfWhichOneIsLong(final boolean hasRoom) {
        livesOn = hasRoom;

        assertThat(Standing.of(compare(FLAT, FLAT))).isEqualTo(Standing.PASS);
        assertThat(warmups()).containsExactly(18, 6, 6, 6);
        assertThat(forks).filteredOn(fork -> fork.livedIterations() >= 70).hasSize(2);
    }

    @Test
    void shouldMeasureNoLongerBecauseEachBuildRunsAloneOnce() {
        compare(FLAT, FLAT);

        assertThat(ForkPairs.stretches(forks)).hasSize(2);
        assertThat(forks.stream().mapToInt(ForkRecord::livedIterations).sum()).isEqualTo(2 * 120);
    }

    /** A quota lasts for some time, an expiry costs more in turns, and a timed flush hits only a few iterations. */
    @ParameterizedTest
    @CsvSource({
        "100, 20, 1, 1.5, REGRESSED, true",
        "100, 40, 1, 1.25, REGRESSED, true",
        "100, 20, 1, 1.5, REGRESSED, false",
        "100, 0, 10, 4, REGRESSED, true",
        "120, 0, 1, 0.8, EQUIVALENT, true",
        "120, 0, 1, 0.8, EQUIVALENT, false",
        "70, 0, 1, 1.43, EQUIVALENT, true",
        "70, 0, 1, 2, REGRESSED, true",
        "100, 0, 1, 0.7, IMPROVED, true"
    })
    void shouldMeasureWithoutTurnsAndSaySoWhenRunningAloneContradictsThem(
            final double inTurns,
            final int from,
            final int every,
            final double factor,
            final Outcome expected,
            final boolean hasRoom) {
        livesOn = hasRoom;
        alone = inRow -> inRow >= from && inRow % every == 0 ? factor : 1;

        final ComparisonRecord found = compare(FLAT, age -> inTurns);

        assertThat(found.verdicts()).extracting(Verdict::outcome).containsExactly(expected);
        assertThat(found.remarks()).singleElement().asString().contains("without turns", "in turns", "alone");
        assertThat(BEGUN.counted(forks)).isNotEmpty().allMatch(ForkRecord::avoidsBias);
    }

    @ParameterizedTest
    @CsvSource({"100, 0.93, EQUIVALENT", "100, 1.04, EQUIVALENT", "200, 0.8, REGRESSED", "200, 3, REGRESSED"})
    void shouldKeepTheTurnsWhenRunningAloneGivesTheSameVerdict(
            final double inTurns, final double factor, final Outcome expected) {
        alone = inRow -> factor;

        assertThat(compare(FLAT, age -> inTurns).verdicts().get(0).outcome()).isEqualTo(expected);
        assertThat(ForkPairs.stretches(forks)).hasSize(2);
        assertThat(forks).noneMatch(ForkRecord::ranApart);
    }

    @ParameterizedTest
    @CsvSource({
        "130, 1, 0, have not run alone",
        "100, 1.5, 1, 'alone +50'",
        "130, 0.75, 1, 'in turns +30'",
        "130, 0.75, 2, 'in turns +30'"
    })
    void shouldGiveNoVerdictWhenTheTimeEndsBeforeRunningAloneHasConfirmedIt(
            final double inTurns, final double factor, final int stretches, final String reason) {
        turnNoise = 0.0001;
        alone = inRow -> factor;
        mostStretches = stretches;

        final ComparisonRecord found = compare(FLAT, age -> inTurns);

        assertThat(Standing.of(found)).isEqualTo(Standing.CANNOT_TELL);
        assertThat(found.verdicts().get(0).reasons().get(0)).contains(reason);
    }

    @Test
    void shouldPassWhenTheTimeEndsBeforeAHiddenSpeedUpIsProven() {
        livesOn = false;
        benchmark = ForkPlan.parse("Log.append", 4, 40, 100);
        compare(FLAT, FLAT);
        forks.replaceAll(fork -> fork.order() > 1
                ? fork
                : fork.with(new Stretch(false, List.of(fork.order() == 0 ? 100.0 : 50.0), List.of(1.0), Map.of())));
        mostStretches = 0;

        assertThat(Standing.of(compare(FLAT, FLAT))).isEqualTo(Standing.PASS);
        assertThat(new Continuation(BEGUN, new ComparisonPlan(List.of(benchmark), seconds, Question.DEFAULT, Map.of()))
                        .of(benchmark, forks)
                        .needsStretch())
                .isTrue();
    }

    /** Run {@code i} has the seed {@code i}. The machine's speed differs between any two runs without turns. */
    @Thorough
    @ParameterizedTest(name = "{0} ns in turns, alone times {1}, noise {2}")
    @CsvSource({
        "100, 1, 0.02, PASS, REGRESSED, 0.97",
        "100, 1, 0.10, PASS, REGRESSED, 0.9",
        "115, 1, 0.10, REGRESSED, PASS, 0.9",
        "100, 1.5, 0.10, REGRESSED, PASS, 0.9",
        "130, 0.77, 0.02, PASS, REGRESSED, 0.9",
        "130, 0.77, 0.04, PASS, REGRESSED, 0.8"
    })
    void shouldKeepTheErrorRatesWhenTheMachineDisturbsTheRunsAlone(
            final double inTurns,
            final double factor,
            final double noise,
            final Standing right,
            final Standing wrong,
            final double leastRight) {
        final int runs = 200;
        final List<Standing> results = new ArrayList<>();
        alone = inRow -> factor;
        machineNoise = noise;
        forkNoise = 0.01;
        mostPairs = 30;

        for (int seed = 0; seed < runs; seed++) {
            random = new Random(seed);
            forks.clear();
            results.add(Standing.of(compare(FLAT, age -> inTurns)));
        }

        assertThat((double) Collections.frequency(results, wrong) / runs).isLessThanOrEqualTo(0.03);
        assertThat((double) Collections.frequency(results, right) / runs).isGreaterThanOrEqualTo(leastRight);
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
    void shouldFindBurstsThatBeginLate() {
        assertThat(Standing.of(compare(FLAT, age -> age > 50 && age % 4 == 0 ? 1_000 : 100)))
                .isEqualTo(Standing.REGRESSED);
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
        final ForkPlan first = needs.of(benchmark, forks).nextPair(false);
        final List<IntToDoubleFunction> times = List.of(old, young);
        while (!needs.open(forks).isEmpty()) {
            final Evidence before = needs.of(benchmark, forks);
            final int block = forks.size() / 2;
            if (!before.needsStretch()) {
                if (block >= mostPairs || (before.bias().isPresent() && mostStretches < 3)) {
                    break;
                }
                forks.addAll(pair(block, before.nextPair(livesOn), times, before.bias()));
            }
            final Evidence known = needs.of(benchmark, forks);
            if (known.needsStretch()) {
                if (ForkPairs.stretches(forks).size() >= 2 * mostStretches) {
                    break;
                }
                runAlone(known, times);
            }
            for (final ToIntFunction<Evidence> step :
                    List.<ToIntFunction<Evidence>>of(Evidence::lateIterations, Evidence::finishingIterations)) {
                final int late = step.applyAsInt(needs.of(benchmark, forks));
                for (int side = 0; side < 2 && block > 0 && livesOn && late > 0; side++) {
                    final ForkRecord living = forks.get(side);
                    final List<Double> all = new ArrayList<>(living.warmup());
                    living.iterations().forEach(one -> all.add(one.time()));
                    all.addAll(liveOn(side, late, times, false));
                    forks.set(side, fork(side, first, all, living.warmup().size(), living.details()));
                }
            }
        }
        return needs.completed(Judgement.of(BEGUN, forks, NoiseHistory.NONE), forks);
    }

    private void runAlone(final Evidence known, final List<IntToDoubleFunction> times) {
        final ForkPlan plan = known.nextStretch();
        if (livesOn && known.livingPairMayRunAlone()) {
            for (int side = 0; side < 2; side++) {
                final List<Double> own = liveOn(side, plan.iterations(), times, true);
                final List<Double> operations = own.stream().map(ns -> 1e8 / ns).toList();
                forks.set(side, forks.get(side).with(new Stretch(true, own, operations, Map.of())));
            }
        } else {
            known.holding(pair(0, plan, times, Optional.of(""))).forEach(fork -> forks.set(fork.order(), fork));
        }
    }

    private List<Double> liveOn(
            final int side, final int count, final List<IntToDoubleFunction> times, final boolean isAlone) {
        final int age = forks.get(side).warmup().size() + forks.get(side).livedIterations();
        return run(side, age, count, times, isAlone, lucks[side]);
    }

    private List<Double> run(
            final int side,
            final int age,
            final int count,
            final List<IntToDoubleFunction> times,
            final boolean isAlone,
            final double luck) {
        final double level = luck + (isAlone ? machineNoise * random.nextGaussian() : 0);
        return IntStream.range(0, count)
                .mapToObj(i -> times.get(side).applyAsDouble(age + i)
                        * (isAlone && side == 1 ? alone.applyAsDouble(i) : 1)
                        * Math.exp(level + turnNoise * random.nextGaussian()))
                .toList();
    }

    private List<ForkRecord> pair(
            final int block, final ForkPlan plan, final List<IntToDoubleFunction> times, final Optional<String> bias) {
        final int warmups = Math.max(plan.leastWarmups(), (int) plan.warmupMs() / 100);
        final Map<String, String> settings = new HashMap<>(Map.of(ForkNotes.WARMUP_MS, "" + plan.warmupMs()));
        bias.ifPresent(reason -> settings.put(ForkNotes.APART, ForkNotes.BY_BIAS));
        final List<ForkRecord> pair = new ArrayList<>();
        for (int side = 0; side < 2; side++) {
            final double luck = forkNoise * random.nextGaussian();
            lucks[side] = forks.isEmpty() ? luck : lucks[side];
            pair.add(fork(
                    2 * block + side,
                    plan,
                    run(side, 0, warmups + plan.iterations(), times, bias.isPresent(), luck),
                    warmups,
                    new ForkDetails(
                            List.of(),
                            Map.of(),
                            Map.of(),
                            Fixtures.NONE,
                            false,
                            bias.stream().toList(),
                            settings)));
        }
        return pair;
    }

    private static ForkRecord fork(
            final int order,
            final ForkPlan plan,
            final List<Double> times,
            final int warmups,
            final ForkDetails details) {
        return new ForkRecord(
                1,
                order / 2,
                order,
                order % 2 == 0 ? "A" : "B",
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
                        times.stream().skip(warmups).map(ns -> 1e8 / ns).toList(),
                        Map.of(),
                        Map.of(),
                        Fixtures.NONE,
                        false,
                        details.remarks(),
                        details.settings(),
                        details.alone()));
    }
}
