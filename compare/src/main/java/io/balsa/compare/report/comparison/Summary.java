package io.balsa.compare.report.comparison;

import io.balsa.compare.build.BenchmarkCode;
import io.balsa.compare.build.SameBytes;
import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.reach.Scope;
import io.balsa.compare.report.Format;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarises a comparison in a few lines.
 *
 * @param standing the overall result
 * @param answer the answer to the question "Is the new build slower?", worded as the start of a sentence
 * @param counts number of verdicts by outcome, in words
 * @param worst a description of the benchmark with the worst verdict, or of those that got faster; for an invalid comparison, its first
 *     problem. May be empty
 * @param scope what the verdict covers and what it does not, one sentence per line; empty if that was not recorded
 * @param next what the user should do, one step per line; empty if nothing is left to do
 */
public record Summary(
        Standing standing, String answer, String counts, String worst, List<String> scope, List<String> next) {
    private static final double SECONDS_PER_MINUTE = 60;
    private static final int NAMED_GAINS = 3;
    private static final Comparator<Row> BY_EFFECT = Comparator.comparingDouble(row -> effect(row.verdict()));

    /** Creates the summary. */
    public static Summary of(final SavedComparison comparison) {
        final ComparisonRecord record = comparison.record();
        final Standing standing = Standing.of(record);
        return new Summary(
                standing,
                answer(record, standing),
                counts(record) + edits(record),
                comparison.brief(worst(comparison, standing)),
                scope(comparison),
                next(comparison));
    }

    private static List<String> scope(final SavedComparison comparison) {
        final Scope scope = comparison.record().scope();
        final long ran = comparison.benchmarks().stream()
                .filter(benchmark -> !benchmark.forks().isEmpty())
                .count();
        return scope == null ? List.of() : scope.lines((int) ran);
    }

    private static String answer(final ComparisonRecord record, final Standing standing) {
        final boolean isSlower = having(record, Outcome.REGRESSED).findAny().isPresent();
        final boolean isFaster = having(record, Outcome.IMPROVED).findAny().isPresent();
        return switch (standing) {
            case REGRESSED -> isSlower ? "Slower" : "Allocates more";
            case INVALID -> record.cutShort() ? "Interrupted" : "Not comparable";
            case CANNOT_TELL -> record.lacksCommonBenchmarks() ? "No benchmark runs in both builds" : "Cannot tell yet";
            case PASS -> isFaster ? "Faster" : notSlower(record);
        };
    }

    private static String notSlower(final ComparisonRecord record) {
        if (record.verdicts().isEmpty()) {
            return "No benchmark is affected";
        }
        return record.remarks().contains(SameBytes.UNAFFECTED)
                ? "The same classes and resources"
                : "Not slower by more than "
                        + Percent.unsigned(record.verdicts().get(0).band().change());
    }

    private static String counts(final ComparisonRecord record) {
        final List<String> words = new ArrayList<>();
        for (final Outcome outcome : Outcome.values()) {
            final long count = having(record, outcome).count();
            if (count > 0) {
                words.add(count + " " + outcome.toString().toLowerCase(Locale.ROOT));
            }
        }
        final String times = words.isEmpty()
                ? (record.needsNoFork() ? "no fork was needed" : "nothing was compared")
                : String.join(", ", words) + " of " + record.verdicts().size()
                        + (record.notCompared().isEmpty() ? "" : "; other benchmarks were not compared");
        final long more = allocations(record, Outcome.REGRESSED).count();
        final long less = allocations(record, Outcome.IMPROVED).count();
        return times
                + (more > 0 ? "; " + more + (more == 1 ? " allocates" : " allocate") + " more" : "")
                + (less > 0 ? "; " + less + (less == 1 ? " allocates" : " allocate") + " less" : "");
    }

    private static String edits(final ComparisonRecord record) {
        return record.remarks().stream()
                .filter(remark -> remark.startsWith(BenchmarkCode.EDITED))
                .map(remark -> remark.replace(BenchmarkCode.EDITED, "; edited: "))
                .collect(Collectors.joining());
    }

    private static String worst(final SavedComparison comparison, final Standing standing) {
        final ComparisonRecord record = comparison.record();
        return switch (standing) {
            case REGRESSED ->
                rows(comparison, Outcome.REGRESSED)
                        .max(BY_EFFECT)
                        .map(row -> "worst: " + row.change())
                        .or(() -> mostAllocating(record)
                                .map(change -> "worst: " + change.key() + " allocates more: " + Words.bytes(change)))
                        .orElse("");
            case INVALID ->
                record.problems().stream().findFirst().map(Words::gist).orElse("");
            case CANNOT_TELL ->
                Stream.concat(rows(comparison, Outcome.UNSTABLE), rows(comparison, Outcome.INCONCLUSIVE))
                        .max(Comparator.comparingDouble(row -> upTo(row.verdict())))
                        .map(row -> "least certain: " + row.change() + ", "
                                + row.verdict().outcome())
                        .orElse("");
            case PASS ->
                gains(comparison)
                        .or(() -> comparison.rows().max(BY_EFFECT).map(row -> "slowest: " + row.change()))
                        .orElse("");
        };
    }

    /** Names what got faster, the largest gain first. */
    private static Optional<String> gains(final SavedComparison comparison) {
        final List<String> gains = rows(comparison, Outcome.IMPROVED)
                .sorted(BY_EFFECT)
                .map(Row::change)
                .toList();
        return gains.stream()
                .limit(NAMED_GAINS)
                .reduce((first, second) -> first + "; " + second)
                .map(named -> "faster: " + named
                        + (gains.size() > NAMED_GAINS ? "; and " + (gains.size() - NAMED_GAINS) + " more" : ""));
    }

    private static Stream<Row> rows(final SavedComparison comparison, final Outcome outcome) {
        return comparison.rows().filter(row -> row.verdict().outcome() == outcome);
    }

    private static List<String> next(final SavedComparison comparison) {
        final ComparisonRecord record = comparison.record();
        final List<String> next = new ArrayList<>();
        if (record.problems().size() > (record.cutShort() ? 1 : 0)) {
            next.add("Solve the problems above and compare again. Until then, the verdicts use incomplete data.");
        }
        if (comparison.hasClusters()) {
            comparison
                    .benchmarks()
                    .forEach(load ->
                            LoadSection.worseStage(load).map(comparison::brief).ifPresent(next::add));
        }
        if (having(record, Outcome.REGRESSED).findAny().isPresent()) {
            final boolean areCommits = !record.armA()
                    .environment()
                    .commit()
                    .equals(record.armB().environment().commit());
            next.add("Find the cause of the slowdown: compare flame graphs of both builds"
                    + (areCommits ? ", or bisect the commits between them." : ".")
                    + (comparison.hasClusters() ? " For clusters, give --load to diff-flame or bisect." : ""));
        }
        if (allocations(record, Outcome.REGRESSED).findAny().isPresent()) {
            next.add("Find the code that allocates: look at an allocation profile of the new build.");
        }
        final long more = having(record, Outcome.INCONCLUSIVE)
                .filter(verdict -> verdict.morePairs() != null)
                .count();
        final boolean byMaven = record.settings().containsKey(ComparisonRecord.BY_MAVEN);
        if (more == 0 && record.cutShort()) {
            next.add(
                    record.kind() == ComparisonRecord.Kind.BRANCHES
                            ? "Continue with " + (byMaven ? "-Dresume." : "--resume.")
                            : "Compare again.");
        }
        if (more > 0) {
            final String resume = byMaven ? "-Dresume -Dminutes=" : "--resume --minutes ";
            next.add((record.kind() == ComparisonRecord.Kind.BRANCHES
                            ? "Continue with " + resume
                            : "Run longer, with --minutes ")
                    + Format.count(minutesToDecide(comparison))
                    + ": this would probably decide " + more + " of the inconclusive verdicts.");
        }
        final long close = having(record, Outcome.INCONCLUSIVE).count() - more;
        if (close > 0 && record.kind() == ComparisonRecord.Kind.BASELINE) {
            next.add("Run both builds in turns. This finds much smaller changes than a"
                    + " comparison with saved results: compare --base "
                    + record.armA().environment().commit7());
        } else if (close > 0) {
            next.add("Use a quieter machine or a different margin: it would take too many forks to decide " + close
                    + " of the inconclusive verdicts.");
        }
        firstUnstable(record)
                .ifPresent(verdict -> next.add("Find out why this benchmark is unstable: " + verdict.key() + ": "
                        + verdict.reasons().stream().findFirst().orElse("no reason was recorded") + "."));
        if (record.verdicts().isEmpty() && !record.cutShort() && !record.needsNoFork()) {
            next.add(
                    record.lacksCommonBenchmarks()
                            ? "Accept the change without a verdict, or run the new benchmarks against the old library with "
                                    + (byMaven ? "-Dversus.newBenchmarks." : "--new-benchmarks.")
                            : "There is no verdict. Compare at least one benchmark.");
        }
        return List.copyOf(next);
    }

    /**
     * Estimates how many minutes are needed to decide the inconclusive verdicts. The estimate leaves out benchmarks with precise results,
     * because a continued comparison does not run them again.
     */
    private static double minutesToDecide(final SavedComparison comparison) {
        final double missingSeconds = comparison.benchmarks().stream()
                .mapToDouble(one ->
                        one.missingSeconds(comparison.record().elapsedSeconds() / Math.max(1, comparison.forks())))
                .sum();
        final boolean canGoOn = comparison.record().kind() == ComparisonRecord.Kind.BRANCHES;
        final double doneSeconds = canGoOn ? 0 : comparison.record().elapsedSeconds();
        return Math.max(1, Math.ceil((doneSeconds + missingSeconds) / SECONDS_PER_MINUTE));
    }

    private static Optional<Verdict> firstUnstable(final ComparisonRecord record) {
        return having(record, Outcome.UNSTABLE).findFirst();
    }

    private static Stream<Verdict> having(final ComparisonRecord record, final Outcome outcome) {
        return record.verdicts().stream().filter(verdict -> verdict.outcome() == outcome);
    }

    private static Stream<AllocationChange> allocations(final ComparisonRecord record, final Outcome outcome) {
        return record.allocations().stream().filter(change -> change.outcome() == outcome);
    }

    private static Optional<AllocationChange> mostAllocating(final ComparisonRecord record) {
        return allocations(record, Outcome.REGRESSED)
                .max(Comparator.comparingDouble(change -> change.bytesB() - change.bytesA()));
    }

    static double effect(final Verdict verdict) {
        return verdict.estimate() == null ? 0 : verdict.estimate().effect();
    }

    private static double upTo(final Verdict verdict) {
        return verdict.estimate() == null
                ? Double.POSITIVE_INFINITY
                : verdict.estimate().high();
    }
}
