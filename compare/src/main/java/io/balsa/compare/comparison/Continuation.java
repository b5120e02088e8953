package io.balsa.compare.comparison;

import io.balsa.compare.build.SameBytes;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Gate;
import io.balsa.compare.verdict.Interim;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Precision;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which further forks must run in a new or a continued comparison. */
final class Continuation {
    private static final Set<Outcome> OPEN = Set.of(Outcome.INCONCLUSIVE, Outcome.UNSTABLE);

    private static final String UNTOUCHED = "this benchmark has loaded no changed class";

    /** After a proven slowdown, the other benchmarks still get their verdicts if that takes about this long at most. */
    private static final double BRIEF_SECONDS = 90;

    private final ComparisonRecord record;
    private final List<ForkRecord> earlier;
    private final ComparisonPlan plan;
    private Predicate<String> loadsNoChange = key -> false;

    /** Prepares a new comparison. */
    Continuation(final ComparisonRecord begun, final ComparisonPlan plan) {
        record = begun;
        earlier = List.of();
        this.plan = plan;
    }

    /**
     * Prepares the next look at a comparison. A look is one judgement of all forks that have run so far.
     *
     * @param earlier the forks that have run
     * @throws IOException if an earlier fork has failed; more forks cannot make such a comparison valid
     */
    Continuation(final ComparisonRecord before, final List<ForkRecord> earlier, final ComparisonPlan plan)
            throws IOException {
        final List<String> failures = Judgement.failures(earlier);
        if (!failures.isEmpty()) {
            throw new IOException("more forks cannot make this comparison valid: comparison=" + before.id() + ", "
                    + failures.get(0) + "; compare again without --resume");
        }
        record = before.asking(before.question().atLook(before.question().look() + 1));
        this.earlier = List.copyOf(earlier);
        this.plan = plan;
    }

    /** Returns the record of the comparison, with the number of this look. */
    ComparisonRecord record() {
        return record;
    }

    /** Sets the test for the benchmarks that run no changed code. */
    void knowing(final Predicate<String> untouched) {
        loadsNoChange = untouched;
    }

    /** Returns the benchmarks that need more forks. */
    List<ForkPlan> open(final List<ForkRecord> added) {
        return isDecided(added)
                ? List.of()
                : plan.benchmarks().stream()
                        .filter(one -> !isKnown(one.key(), added))
                        .toList();
    }

    /** A proven slowdown ends a new comparison, once each benchmark that looks changed has a verdict. */
    private boolean isDecided(final List<ForkRecord> added) {
        if (record.question().look() > 1 || plan.benchmarks().stream().noneMatch(one -> isSlower(one.key(), added))) {
            return false;
        }
        final double missingSeconds = plan.benchmarks().stream()
                .mapToDouble(one -> 2 * one.seconds() * missingPairs(one.key(), added))
                .sum();
        return (missingSeconds == 0 || missingSeconds > BRIEF_SECONDS)
                && plan.benchmarks().stream().noneMatch(one -> isUrgent(one.key(), added));
    }

    /** Returns whether a benchmark goes before the others: it has not run yet, or it looks changed and has too few pairs for a verdict. */
    boolean isUrgent(final String key, final List<ForkRecord> added) {
        return pairs(key, added)
                .map(pairs -> Interim.looksChanged(pairs, record.question()) && missingPairs(key, added) > 0)
                .orElse(true);
    }

    /** Returns how many more pairs a benchmark must run before its result can be significant. */
    int missingPairs(final String key, final List<ForkRecord> added) {
        final Optional<ForkPairs> pairs = pairs(key, added);
        if (pairs.filter(Continuation::isRefused).isPresent()) {
            return 0;
        }
        final boolean passes = pairs.filter(
                        known -> !known.armA().isEmpty() && !Interim.looksChanged(known, record.question()))
                .filter(this::wouldPass)
                .isPresent();
        final int fewest =
                passes ? plan.fewestToPass(record.question()) : plan.fewestBlocks(record.question(), all(added));
        return Math.max(0, fewest - pairs.map(known -> known.forks() / 2).orElse(0));
    }

    private static boolean isRefused(final ForkPairs pairs) {
        return SettingDifferences.of(pairs.armA(), pairs.armB()).forbidVerdict();
    }

    private boolean wouldPass(final ForkPairs pairs) {
        final List<Verdict> verdicts = verdicts(pairs);
        return verdicts.stream().allMatch(one -> one.outcome() == Outcome.EQUIVALENT)
                || (runsSameBytes(pairs) && verdicts.stream().allMatch(Continuation::isWithinMargin));
    }

    /** The builds can be equal as a whole, or only in the classes that this benchmark has loaded. */
    private boolean runsSameBytes(final ForkPairs pairs) {
        return (record.remarks().contains(SameBytes.UNAFFECTED) || loadsNoChange.test(pairs.key()))
                && SettingDifferences.of(pairs.armA(), pairs.armB()).others().isEmpty();
    }

    /** If both arms run the same bytes, an estimate within the margin is enough. The bytes never contradict a measurement. */
    private static boolean isWithinMargin(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return estimate != null
                && Math.max(
                                estimate.effect(),
                                Objects.requireNonNullElse(verdict.twin(), estimate)
                                        .low())
                        <= verdict.band().change();
    }

    private boolean showsOnlyNoise(final ForkPairs pairs) {
        return runsSameBytes(pairs) && verdicts(pairs).stream().allMatch(Continuation::isWithinMargin);
    }

    /** Judges a benchmark as if it were alone. */
    private List<Verdict> verdicts(final ForkPairs pairs) {
        return Gate.paired(
                Stream.concat(pairs.armA().stream(), pairs.armB().stream()).toList(),
                record.armA().name(),
                record.armB().name(),
                record.question());
    }

    /** Describes what is known about a benchmark: its scores, its estimate with the interval, and its state. */
    String state(final String key, final List<ForkRecord> added) {
        final Optional<ForkPairs> found =
                pairs(key, added).filter(pairs -> !pairs.armA().isEmpty());
        if (found.isEmpty() || isRefused(found.get())) {
            return found.isEmpty() ? "no pair has a result" : "not comparable";
        }
        final String state = isSlower(key, added)
                ? Outcome.REGRESSED.toString()
                : isKnown(key, added)
                        ? "done"
                        : Interim.looksChanged(found.get(), record.question()) ? "looks changed" : "open";
        return Interim.scores(found.get()) + ", " + Interim.change(found.get(), record.question()) + ": " + state;
    }

    /** Adds what the forks cannot show: that a benchmark has too few pairs for an estimate and why, or that both arms ran the same bytes. */
    ComparisonRecord completed(final ComparisonRecord found, final List<ForkRecord> added) {
        final String cause = found.cutShort()
                ? "interrupted"
                : isDecided(added) ? "another benchmark is slower" : "the time was over";
        final Map<String, Verdict> all = new LinkedHashMap<>();
        found.verdicts().forEach(verdict -> all.put(verdict.key(), verdict));
        for (final ForkPlan benchmark : plan.benchmarks()) {
            final String key = benchmark.key();
            final Optional<ForkPairs> pairs =
                    pairs(key, added).filter(known -> !known.armA().isEmpty());
            final int missing = missingPairs(key, added);
            if (missing > 0 && (!all.containsKey(key) || all.get(key).estimate() == null)) {
                all.put(key, undecided(key, missing, cause));
                pairs.stream()
                        .flatMap(known -> known.withMethods().stream())
                        .forEach(part -> all.put(
                                part.key(),
                                undecided(
                                        part.key(),
                                        missing,
                                        "so far " + Interim.change(part, record.question()) + "; " + cause)));
            }
            pairs.filter(this::runsSameBytes)
                    .ifPresent(known -> all.replaceAll((name, verdict) ->
                            isOf(verdict, key) && OPEN.contains(verdict.outcome()) && isWithinMargin(verdict)
                                    ? verdict.overruled(Outcome.EQUIVALENT, UNTOUCHED)
                                    : verdict));
        }
        return found.judged(
                found.elapsedSeconds(),
                List.copyOf(all.values()),
                found.allocations(),
                found.problems(),
                found.cutShort());
    }

    private Verdict undecided(final String key, final int missing, final String cause) {
        // The next look needs one more pair.
        return new Verdict(
                key,
                Outcome.INCONCLUSIVE,
                Metric.WALL_TIME,
                null,
                null,
                Margin.of(record.question()),
                missing + 1,
                List.of(cause + ": missing pairs of forks=" + missing));
    }

    private static boolean isOf(final Verdict verdict, final String key) {
        return (verdict.key() + " ").startsWith(key + " ");
    }

    /**
     * Returns whether a benchmark has enough forks. Unless it is proven slower or always fails, it must be precise and have run all
     * forks that its previous verdicts recommended.
     */
    boolean isKnown(final String key, final List<ForkRecord> added) {
        return isSlower(key, added)
                || pairs(key, added)
                        .filter(pairs ->
                                missingPairs(key, added) == 0 && pairs.armA().size() >= advisedPairs(key))
                        .filter(pairs -> pairs.armA().isEmpty()
                                || isRefused(pairs)
                                || Precision.suffices(pairs, record.question())
                                || showsOnlyNoise(pairs))
                        .isPresent();
    }

    private boolean isSlower(final String key, final List<ForkRecord> added) {
        return pairs(key, added)
                .filter(pairs -> Precision.provesSlower(pairs, record.question(), plan.verdicts(all(added))))
                .isPresent();
    }

    /** Returns the forks of all looks. */
    List<ForkRecord> all(final List<ForkRecord> added) {
        return Stream.concat(earlier.stream(), added.stream()).toList();
    }

    private Optional<ForkPairs> pairs(final String key, final List<ForkRecord> added) {
        final List<ForkRecord> forks =
                all(added).stream().filter(fork -> fork.key().equals(key)).toList();
        return ForkPairs.of(forks, record.armA().name(), record.armB().name()).stream()
                .findFirst();
    }

    /**
     * Returns how many pairs of forks a benchmark needs. This is the highest number that any of its verdicts recommends, including the
     * verdicts on its percentiles. The key of a percentile's verdict consists of the benchmark's key, a space and the percentile.
     */
    private int advisedPairs(final String key) {
        return record.verdicts().stream()
                .filter(verdict -> isOf(verdict, key))
                .mapToInt(Continuation::advisedPairs)
                .max()
                .orElse(0);
    }

    private static int advisedPairs(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        final Integer more = verdict.morePairs();
        return estimate == null || more == null ? 0 : estimate.n() + more;
    }
}
