package io.balsa.compare.comparison;

import io.balsa.compare.build.SameBytes;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Stretch;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkLengths;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Gate;
import io.balsa.compare.verdict.Interim;
import io.balsa.compare.verdict.LateTurns;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.StoppingRule;
import io.balsa.compare.verdict.Undisturbed;
import io.balsa.compare.verdict.Undisturbed.Finding;
import io.balsa.compare.verdict.Verdict;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What the forks of one benchmark have shown so far, and what they still lack. */
final class Evidence {
    /** A pass needs this many pairs, or as many iterations as they usually have. Fewer could miss rare bursts. */
    private static final int MANY_PAIRS = 12;

    /** Without a pair that lives on, each pair measures this many iterations until a pass has enough of them. */
    private static final int ITERATIONS_TO_PASS = 20;

    /** The first pair measures this many iterations after its stretch, and again after each pair while they disagree. */
    private static final int LATE_ITERATIONS = 16;

    /** A long pair that agrees goes on with this many iterations after each later pair. */
    private static final int FURTHER_LATE_ITERATIONS = 4;

    /** After another benchmark is proven slower, this one gets at most this many pairs for its verdict. */
    private static final int PAIRS_BESIDE_SLOWDOWN = 9;

    private static final String UNTOUCHED = "this benchmark has loaded no changed class";

    private final ForkPlan benchmark;
    private final ComparisonPlan plan;
    private final ComparisonRecord record;
    private final Question question;
    private final List<ForkRecord> forks;
    private final ForkPairs all;

    /** The pairs that count. */
    private final ForkPairs pairs;

    private final int count;
    private final int familySize;
    private final int changedAt;
    private final List<Verdict> verdicts;
    private final boolean runsSameBytes;

    /** What the stretches say about each verdict, by its key. */
    private final Map<String, Undisturbed> checks = new HashMap<>();

    /** The least favourable check of the verdicts that decide. An open verdict gets its first stretch, but needs pairs more than a second one. */
    private final Undisturbed check;

    /**
     * Judges the forks of a benchmark.
     *
     * @param record has the verdicts of the previous look, if there was one
     * @param familySize number of verdicts in the comparison
     */
    Evidence(
            final ForkPlan benchmark,
            final ComparisonPlan plan,
            final ComparisonRecord record,
            final List<ForkRecord> forks,
            final int familySize,
            final boolean loadsNoChange) {
        this.benchmark = benchmark;
        this.plan = plan;
        this.record = record;
        this.forks = forks;
        this.familySize = familySize;
        question = record.question();
        all = ForkPairs.of(forks, record.armA().name(), record.armB().name()).stream()
                .findFirst()
                .orElse(new ForkPairs(benchmark.key(), List.of(), List.of(), 0, 0));
        pairs = LateTurns.mature(all, question);
        count = pairs.armA().size();
        changedAt = LateTurns.changedAt(all, question);
        verdicts = Gate.among(pairs, question, familySize);
        runsSameBytes = (record.remarks().contains(SameBytes.UNAFFECTED) || loadsNoChange)
                && SettingDifferences.of(all.armA(), all.armB()).others().isEmpty();
        verdicts.forEach(verdict -> checks.put(verdict.key(), Undisturbed.of(pairs, verdict, question)));
        check = verdicts.stream()
                .filter(verdict -> provesSlower()
                        ? StoppingRule.provesSlower(verdict)
                        : verdict.outcome() != Outcome.INCONCLUSIVE
                                || ForkPairs.stretches(pairs.armB()).isEmpty())
                .map(verdict -> Objects.requireNonNull(checks.get(verdict.key())))
                .max(Comparator.comparing(Undisturbed::finding))
                .orElse(Undisturbed.NEEDLESS);
    }

    /** Returns whether the benchmark needs no more forks. */
    boolean isKnown() {
        if (missingPairs() > 0) {
            return false;
        }
        return isHopeless()
                || isSlower()
                || (!needsLateTurns()
                        && (showsOnlyNoise() || (isConfirmed() && hasFinalVerdicts() && missingIterations() == 0)));
    }

    boolean isSlower() {
        return provesSlower() && isConfirmed();
    }

    private boolean isConfirmed() {
        return check.finding() == Finding.AGREES;
    }

    /** Returns whether each build must run alone next. Builds with the same bytes need that only as a part of a long pair. */
    boolean needsStretch() {
        if (isHopeless() || isOutgrown()) {
            return false;
        }
        return check.finding() == Finding.MISSING
                ? !showsOnlyNoise() || wantsLongPair()
                : (check.finding() == Finding.DISPUTES || check.finding() == Finding.HINTS) && !showsOnlyNoise();
    }

    /** Returns why the benchmark must be measured without turns, if it must. */
    Optional<String> bias() {
        if (check.finding() == Finding.CONTRADICTS && !showsOnlyNoise()) {
            return Optional.of("measured without turns, which is less precise, because turns change the result: "
                    + disagreement(check));
        }
        return all.armB().stream()
                .filter(ForkRecord::avoidsBias)
                .flatMap(fork -> fork.details().remarks().stream())
                .findFirst();
    }

    private static String disagreement(final Undisturbed found) {
        return "in turns " + Percent.signed(found.turns()) + ", alone " + Percent.signed(found.effect());
    }

    /** Returns whether the pair that lives on may run the next stretch. It must still count, and runs only the first. */
    boolean livingPairMayRunAlone() {
        return changedAt == 0 && ForkPairs.stretches(forks).isEmpty();
    }

    /** Returns whether the next pair could go on with the first stretch. JMH allows no further single shots. */
    boolean stretchFollowsNextPair() {
        return count + 1 == StoppingRule.FORKS.fewestPairs()
                && benchmark.mode() != ForkPlan.Mode.SINGLE_SHOT
                && livingPairMayRunAlone();
    }

    /** Returns the plan of a stretch in new forks. */
    ForkPlan nextStretch() {
        return warmed().measuring(Undisturbed.iterations(benchmark));
    }

    /** Returns the records of the latest pair, with the stretches that these forks have run. */
    List<ForkRecord> holding(final List<ForkRecord> alone) {
        return alone.stream()
                .map(fork -> (fork.arm().equals(record.armA().name()) ? pairs.armA() : pairs.armB())
                        .get(count - 1)
                        .with(Stretch.of(fork)))
                .toList();
    }

    /** Describes the next stretch. */
    String beforeStretch() {
        return check.finding() == Finding.MISSING
                ? Interim.change(pairs) + "; each build now runs alone"
                : "each build runs alone again, in new forks";
    }

    private boolean provesSlower() {
        return isDue() && verdicts.stream().anyMatch(StoppingRule::provesSlower);
    }

    /** A continued comparison plans one more check: after the pairs that the previous look has advised. */
    private boolean isDue() {
        final int advised = record.verdicts().stream()
                .filter(this::isOwn)
                .mapToInt(verdict -> verdict.estimate() == null
                        ? 0
                        : verdict.estimate().n() + Objects.requireNonNullElse(verdict.morePairs(), 0))
                .max()
                .orElse(-1);
        return StoppingRule.FORKS.isDue(count) || count == advised;
    }

    /** Few pairs can show a trend by chance, or fail to prove a speed-up. */
    private boolean isFinal(final Verdict verdict) {
        return StoppingRule.isDecided(verdict) && (count >= MANY_PAIRS || isPlain(verdict));
    }

    private static boolean isPlain(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return verdict.outcome().isChange()
                || (verdict.outcome().passes()
                        && estimate != null
                        && estimate.effect() >= -verdict.band().change());
    }

    private boolean hasFinalVerdicts() {
        return isDue() && verdicts.stream().allMatch(this::isFinal);
    }

    private int missingIterations() {
        final int seen =
                pairs.armB().stream().mapToInt(fork -> fork.iterations().size()).sum()
                        + ForkPairs.stretches(pairs.armB()).stream()
                                .mapToInt(one -> one.times().size())
                                .sum();
        return count >= MANY_PAIRS ? 0 : Math.max(0, MANY_PAIRS * ForkEffort.USUAL_ITERATIONS - seen);
    }

    /** Returns whether more forks cannot give a verdict: the sides are not comparable, or most of their pairs fail. */
    private boolean isHopeless() {
        return all.armA().isEmpty()
                ? all.forks() >= 2 * ComparisonPlan.FEWEST_TO_PASS || Judgement.failsOnlyInOld(record, forks)
                : all.failed() >= ComparisonPlan.FEWEST_TO_PASS + all.armA().size()
                        || SettingDifferences.of(all.armA(), all.armB()).forbidVerdict();
    }

    /** Returns whether the benchmark looks changed, and has too few pairs for a verdict. */
    boolean isUrgent() {
        return Interim.looksChanged(pairs, question) && pairsToVerdict() > 0;
    }

    NextPair.Candidate candidate() {
        // The first pair has the longest warm-up, so the latest one is the better guess.
        final double forkSeconds = forks.isEmpty()
                ? benchmark.seconds()
                : forks.get(forks.size() - 1).seconds()
                        - forks.get(forks.size() - 1).warmupMs() / 1e3;
        return new NextPair.Candidate(
                benchmark,
                (forks.size() + 1) / 2 + Math.max(0, ForkPairs.stretches(forks).size() / 2 - 1),
                Math.max(missingPairs(), needsStretch() && check.finding() == Finding.MISSING ? 1 : 0),
                Interim.worstEffect(pairs) - question.margin(),
                isUrgent(),
                2 * forkSeconds);
    }

    /** Returns how many more pairs must run before the result can count. */
    int missingPairs() {
        if (isHopeless()) {
            return 0;
        }
        if (isOutgrown() || (check.finding() == Finding.CONTRADICTS && !showsOnlyNoise())) {
            return ComparisonPlan.FEWEST_TO_PASS;
        }
        final int fewest = count > 0 && AllocationChange.looksChanged(pairs, AllocationChange.margin(record.settings()))
                ? plan.fewestForAllocation(question)
                : provesSlower() ? count : ComparisonPlan.FEWEST_TO_PASS;
        return Math.max(0, fewest - count);
    }

    /** Returns whether this look has time for more warm-up than the earlier pairs had. */
    private boolean isOutgrown() {
        return followedMs() < plan.fitted(benchmark, 2).warmupMs();
    }

    /** Returns how many more pairs are worth running, if the comparison fails anyway. */
    int pairsToVerdict() {
        final boolean hasVerdict = isKnown()
                || (isConfirmed() && !needsLateTurns() && verdicts.stream().allMatch(Evidence::isPlain));
        return Math.max(missingPairs(), hasVerdict || count >= PAIRS_BESIDE_SLOWDOWN ? 0 : 1);
    }

    /** If both arms run the same bytes, an estimate within the margin is enough. The bytes never contradict a measurement. */
    private boolean showsOnlyNoise() {
        return runsSameBytes && verdicts.stream().allMatch(Evidence::isWithinMargin);
    }

    private static boolean isWithinMargin(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return estimate != null
                && Math.max(
                                estimate.effect(),
                                Objects.requireNonNullElse(verdict.twin(), estimate)
                                        .low())
                        <= verdict.band().change();
    }

    /** A benchmark can load a changed class late. So only builds that are equal as a whole have no late state to differ in. */
    private boolean mayChangeLate() {
        return !(runsSameBytes && record.remarks().contains(SameBytes.UNAFFECTED));
    }

    /** Returns whether a pair should live on. */
    boolean wantsLongPair() {
        return benchmark.seeksSteadyState() && mayChangeLate() && changedAt == 0 && bias().isEmpty();
    }

    private boolean lacksLateTurns() {
        return wantsLongPair() && !LateTurns.agree(pairs, question);
    }

    private boolean needsLateTurns() {
        return lacksLateTurns() && !Interim.looksSlower(pairs, question);
    }

    /** Returns how many iterations the pair that lives on runs after another pair. They follow its stretch. A slowdown needs none. */
    int lateIterations() {
        if (!wantsLongPair() || count < StoppingRule.FORKS.fewestPairs() || Interim.looksSlower(pairs, question)) {
            return 0;
        }
        return lacksLateTurns() ? LATE_ITERATIONS : FURTHER_LATE_ITERATIONS;
    }

    /** Returns how many iterations a pass still lacks, if it lacks no pair. They are cheapest in the pair that lives on. */
    int finishingIterations() {
        return wantsLongPair() && !isKnown() && missingPairs() == 0 && hasFinalVerdicts() ? missingIterations() : 0;
    }

    /** Returns the plan of the next pair. If no pair lives on, one pair runs its late turns at once. */
    ForkPlan nextPair(final boolean hasLivingPair) {
        final ForkPlan warmed = warmed();
        if (bias().isPresent()) {
            // These forks measure what the later half of a stretch has shown.
            final int half = Undisturbed.iterations(benchmark) / 2;
            return warmed.warming(warmed.leastWarmups() + half, warmed.warmupMs())
                    .measuring(Math.max(half, benchmark.iterations()));
        }
        int iterations = benchmark.iterations();
        if (count > 0 && iterations == ForkEffort.USUAL_ITERATIONS) {
            final boolean mayPass = !hasLivingPair
                    && missingIterations() > 0
                    && !Interim.looksSlower(pairs, question)
                    && !runsSameBytes;
            iterations = Math.max(mayPass ? ITERATIONS_TO_PASS : 0, ForkLengths.iterations(benchmark, pairs, question));
        }
        if (count > 1 && !hasLivingPair && needsLateTurns()) {
            iterations =
                    Math.max(iterations, LateTurns.iterations(benchmark.iterationMs()) + ForkEffort.USUAL_ITERATIONS);
        }
        return warmed.measuring(iterations);
    }

    private ForkPlan warmed() {
        final ForkPlan warmed = ForkLengths.warmed(plan.fitted(benchmark, 2), forks);
        return warmed.warming(Math.max(changedAt, warmed.leastWarmups()), warmed.warmupMs());
    }

    /** Describes the scores, the estimate, and what the latest check has proven. */
    String state() {
        if (count == 0) {
            return changedAt > 0 ? lateChange() : "no pair has a result";
        }
        if (isHopeless()) {
            return "not comparable";
        }
        if (check.finding().compareTo(Finding.DISPUTES) >= 0 && !showsOnlyNoise()) {
            return bias().orElseGet(() -> disagreement(check) + ": nothing is certain yet");
        }
        final List<Verdict> checked = isDue()
                ? verdicts
                : Gate.among(pairs.range(0, StoppingRule.FORKS.latestCheck(count)), question, familySize);
        final Verdict told = checked.stream()
                .filter(isSlower() ? StoppingRule::provesSlower : verdict -> !StoppingRule.isDecided(verdict))
                .findFirst()
                .orElse(checked.get(0));
        if (all.failed() > 0) {
            return Interim.scores(pairs) + ", " + Interim.change(pairs) + ": failed forks=" + all.failed();
        }
        final String state = isSlower()
                ? "; " + Outcome.REGRESSED
                : isKnown()
                        ? "; done"
                        : told.estimate() != null && needsLateTurns() ? "; late turns must still agree" : "";
        return Interim.scores(pairs) + ", " + Interim.change(pairs) + ":"
                + (showsOnlyNoise() && isKnown() && !StoppingRule.isDecided(told)
                        ? " " + UNTOUCHED
                        : Interim.certain(told, pairs))
                + state;
    }

    private String lateChange() {
        return String.format(
                Locale.ROOT,
                "the new build became slower within %.1f s of running, so only pairs that warm up for that long count",
                changedAt * (benchmark.iterationMs() / 1e3));
    }

    private long followedMs() {
        return all.armB().stream().mapToLong(ForkRecord::warmupMs).max().orElse(0);
    }

    private Optional<String> cut() {
        return followedMs() < benchmark.warmupMs() && !isHopeless()
                ? Optional.of(plan.cut(benchmark, followedMs()))
                : Optional.empty();
    }

    /** Returns what the reader must know about the warm-up. */
    List<String> remarks() {
        return Stream.concat(cut().stream(), changedAt > 0 ? Stream.of(lateChange()) : Stream.empty())
                .map(remark -> benchmark.key() + ": " + remark)
                .toList();
    }

    /**
     * Adds what the intervals cannot show: what a pass still lacks, or that both arms ran the same bytes.
     *
     * @param found the verdicts of all benchmarks, by key
     * @param cause why no more forks ran
     */
    void complete(final Map<String, Verdict> found, final String cause) {
        if (isHopeless()) {
            return;
        }
        final String fewPairs = cause + ": missing pairs of forks=" + missingPairs();
        if (count < StoppingRule.FORKS.fewestPairs()) {
            for (final ForkPairs part : pairs.withMethods()) {
                found.put(
                        part.key(),
                        new Verdict(
                                part.key(),
                                Outcome.INCONCLUSIVE,
                                Metric.WALL_TIME,
                                null,
                                null,
                                Margin.of(question),
                                missingPairs() + 1,
                                List.of((count == 0 ? "" : "so far " + Interim.change(part) + "; ") + fewPairs)));
            }
        }
        final Optional<String> lack = Optional.of(fewPairs)
                .filter(reason -> missingPairs() > 0)
                .or(() -> Optional.of(cause + ": the late turns of a long pair have not confirmed the result")
                        .filter(reason -> lacksLateTurns()));
        found.replaceAll((key, verdict) -> isOwn(verdict) ? completed(verdict, cause, lack) : verdict);
    }

    private Verdict completed(final Verdict verdict, final String cause, final Optional<String> lack) {
        if (cut().isPresent() && mayChangeLate() && verdict.outcome() != Outcome.REGRESSED && count > 0) {
            return verdict.overruled(Outcome.UNSTABLE, cut().orElseThrow());
        }
        final Optional<String> doubt = doubt(verdict);
        if (doubt.isPresent()) {
            return verdict.overruled(Outcome.INCONCLUSIVE, cause + ": " + doubt.get())
                    .with(missingPairs() + 1, List.of());
        }
        if (lack.isPresent()) {
            // The next look needs one more pair.
            return verdict.outcome().passes()
                    ? verdict.overruled(Outcome.INCONCLUSIVE, lack.get()).with(missingPairs() + 1, List.of())
                    : verdict;
        }
        return runsSameBytes && !verdict.outcome().passes() && isWithinMargin(verdict)
                ? verdict.overruled(Outcome.EQUIVALENT, UNTOUCHED)
                : verdict;
    }

    private static boolean isClaim(final Verdict verdict) {
        return verdict.outcome().passes() || verdict.outcome() == Outcome.REGRESSED;
    }

    /** Returns why a pass or a slowdown must not be reported without further runs alone. */
    private Optional<String> doubt(final Verdict verdict) {
        return Optional.ofNullable(checks.get(verdict.key()))
                .filter(found ->
                        isClaim(verdict) && found.finding().compareTo(Finding.MISSING) >= 0 && !showsOnlyNoise())
                .map(found -> found.finding() == Finding.MISSING
                        ? "the builds have not run alone yet, which must confirm the turns"
                        : "the builds disagree with the turns when they run alone: " + disagreement(found));
    }

    /** The key of a verdict on a percentile or a method consists of the benchmark's key, a space and that part. */
    private boolean isOwn(final Verdict verdict) {
        return (verdict.key() + " ").startsWith(benchmark.key() + " ");
    }
}
