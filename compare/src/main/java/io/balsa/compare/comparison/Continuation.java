package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Precision;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which further forks must run when a finished or killed comparison is continued. */
final class Continuation {
    private final ComparisonRecord record;
    private final List<ForkRecord> earlier;
    private final ComparisonPlan plan;
    private final List<ForkPlan> open;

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
        open = plan.benchmarks().stream()
                .filter(benchmark -> !isKnown(benchmark.key(), List.of()))
                .toList();
    }

    /** Returns the record of the comparison, with the number of looks (judgements) increased by one. */
    ComparisonRecord record() {
        return record;
    }

    /** Returns the benchmarks that need more forks. */
    List<ForkPlan> open() {
        return open;
    }

    /**
     * Returns the number of blocks that must run even after the time limit. A block runs one pair of forks for each benchmark. With fewer
     * blocks, some benchmark would have too few pairs for a significant result.
     */
    int fewestBlocks() {
        final int fewestPairs = open.stream()
                .mapToInt(benchmark -> pairs(benchmark.key(), List.of())
                        .map(pairs -> pairs.armA().size())
                        .orElse(0))
                .min()
                .orElse(0);
        return Math.max(1, plan.fewestBlocks(record.question(), earlier) - fewestPairs);
    }

    /**
     * Returns whether a benchmark has enough forks. The confidence interval must be narrow enough, and the benchmark must have run all
     * forks that its previous verdicts recommended.
     */
    boolean isKnown(final String key, final List<ForkRecord> added) {
        return pairs(key, added)
                .filter(pairs -> pairs.armA().size() >= advisedPairs(key))
                .filter(pairs -> Precision.suffices(pairs, record.question()))
                .isPresent();
    }

    private Optional<ForkPairs> pairs(final String key, final List<ForkRecord> added) {
        final List<ForkRecord> forks = Stream.concat(earlier.stream(), added.stream())
                .filter(fork -> fork.key().equals(key))
                .toList();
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
