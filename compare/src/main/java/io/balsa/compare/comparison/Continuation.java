package io.balsa.compare.comparison;

import io.balsa.compare.build.SameBytes;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Gate;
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
import java.util.stream.Stream;

/** Decides which further forks must run in a new or a continued comparison. */
final class Continuation {
    private static final Set<Outcome> OPEN = Set.of(Outcome.INCONCLUSIVE, Outcome.UNSTABLE);

    private final ComparisonRecord record;
    private final List<ForkRecord> earlier;
    private final ComparisonPlan plan;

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

    /** Returns the benchmarks that need more forks. A proven slowdown ends a new comparison, once each benchmark has a verdict. */
    List<ForkPlan> open(final List<ForkRecord> added) {
        final boolean isDecided = record.question().look() == 1
                && plan.benchmarks().stream().allMatch(one -> missingPairs(one.key(), added) == 0)
                && plan.benchmarks().stream().anyMatch(one -> isSlower(one.key(), added));
        return plan.benchmarks().stream()
                .filter(one -> !isDecided && !isKnown(one.key(), added))
                .toList();
    }

    /** Returns how many more pairs a benchmark must run before its result can be significant. */
    int missingPairs(final String key, final List<ForkRecord> added) {
        return Math.max(
                0,
                plan.fewestBlocks(record.question(), all(added))
                        - pairs(key, added).map(pairs -> pairs.forks() / 2).orElse(0));
    }

    /** If both arms have the same bytes, an estimate within the margin is enough. The bytes never contradict a measurement. */
    private boolean showsOnlyNoise(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return record.remarks().contains(SameBytes.UNAFFECTED)
                && estimate != null
                && Math.max(
                                estimate.effect(),
                                Objects.requireNonNullElse(verdict.twin(), estimate)
                                        .low())
                        <= verdict.band().change();
    }

    private boolean showsOnlyNoise(final ForkPairs pairs) {
        return Gate.paired(
                        Stream.concat(pairs.armA().stream(), pairs.armB().stream())
                                .toList(),
                        record.armA().name(),
                        record.armB().name(),
                        record.question())
                .stream()
                .allMatch(this::showsOnlyNoise);
    }

    /** Adds what the forks cannot show: that a benchmark had no time for an estimate, or that both arms ran the same bytes. */
    ComparisonRecord completed(final ComparisonRecord found, final List<ForkRecord> added) {
        final Map<String, Verdict> all = new LinkedHashMap<>();
        found.verdicts().forEach(verdict -> all.put(verdict.key(), verdict));
        for (final ForkPlan benchmark : plan.benchmarks()) {
            final String key = benchmark.key();
            final int missing = missingPairs(key, added);
            if (missing > 0 && (!all.containsKey(key) || all.get(key).estimate() == null)) {
                // The next look needs one more pair.
                all.put(
                        key,
                        new Verdict(
                                key,
                                Outcome.INCONCLUSIVE,
                                Metric.WALL_TIME,
                                null,
                                null,
                                Margin.of(record.question()),
                                missing + 1,
                                List.of("the time was over: missing pairs of forks=" + missing)));
            }
        }
        all.replaceAll((key, verdict) -> OPEN.contains(verdict.outcome()) && showsOnlyNoise(verdict)
                ? verdict.overruled(Outcome.EQUIVALENT, SameBytes.UNAFFECTED)
                : verdict);
        return found.judged(
                found.elapsedSeconds(), List.copyOf(all.values()), found.allocations(), found.problems(), false);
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
                                || Precision.suffices(pairs, record.question())
                                || showsOnlyNoise(pairs))
                        .isPresent();
    }

    private boolean isSlower(final String key, final List<ForkRecord> added) {
        return pairs(key, added)
                .filter(pairs -> Precision.provesSlower(pairs, record.question(), plan.verdicts(all(added))))
                .isPresent();
    }

    private List<ForkRecord> all(final List<ForkRecord> added) {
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
                .filter(verdict -> (verdict.key() + " ").startsWith(key + " "))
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
