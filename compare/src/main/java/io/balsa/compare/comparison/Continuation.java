package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which further forks must run in a new or a continued comparison. */
final class Continuation {

    /** After a proven slowdown, the other benchmarks still get their verdicts if that takes about this long at most. */
    private static final double BRIEF_SECONDS = 90;

    /** With its late turns, a pair takes about as long as this many forks of the least length. */
    private static final int PAIR_FORKS = 4;

    private final ComparisonRecord record;
    private final List<ForkRecord> earlier;
    private final ComparisonPlan plan;
    /** Judging takes time, and only one benchmark changes with each pair. The thread that reports an interruption reads this, too. */
    private final Map<ForkPlan, Judged> judged = new ConcurrentHashMap<>();

    private record Judged(List<Object> inputs, Evidence evidence) {}

    private Predicate<String> loadsNoChange = key -> false;

    /** Prepares a new comparison. */
    Continuation(final ComparisonRecord begun, final ComparisonPlan plan) {
        record = begun;
        earlier = new CopyOnWriteArrayList<>();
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
        final List<String> failures = Judgement.failures(Judgement.comparable(before, earlier));
        if (!failures.isEmpty()) {
            throw new IOException("more forks cannot make this comparison valid: comparison=" + before.id() + ", "
                    + failures.get(0) + "; compare again without --resume");
        }
        record = before.asking(before.question().atLook(before.question().look() + 1));
        this.earlier = new CopyOnWriteArrayList<>(earlier);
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

    /** Returns what the forks of all looks show about a benchmark. */
    Evidence of(final ForkPlan benchmark, final List<ForkRecord> added) {
        final List<ForkRecord> all = all(added);
        final List<ForkRecord> own = benchmark.among(all);
        final int familySize = plan.verdicts(all);
        final boolean isUntouched = loadsNoChange.test(benchmark.key());
        final List<Object> inputs = List.of(own, familySize, isUntouched);
        return judged.compute(
                        benchmark,
                        (key, known) -> known != null && known.inputs().equals(inputs)
                                ? known
                                : new Judged(
                                        inputs, new Evidence(benchmark, plan, record, own, familySize, isUntouched)))
                .evidence();
    }

    /** Returns the benchmarks that need more forks. A proven slowdown ends a new comparison, once each benchmark that looks changed has a verdict. */
    List<ForkPlan> open(final List<ForkRecord> added) {
        if (!hasFailed(added)) {
            return plan.benchmarks().stream()
                    .filter(one -> !of(one, added).isKnown())
                    .toList();
        }
        final boolean isBrief = plan.benchmarks().stream()
                        .mapToDouble(one ->
                                PAIR_FORKS * one.seconds() * of(one, added).pairsToVerdict())
                        .sum()
                <= BRIEF_SECONDS;
        return plan.benchmarks().stream()
                .filter(one -> isBrief
                        ? of(one, added).pairsToVerdict() > 0
                        : of(one, added).isUrgent())
                .toList();
    }

    private boolean hasFailed(final List<ForkRecord> added) {
        return record.question().look() == 1
                && plan.benchmarks().stream().anyMatch(one -> of(one, added).isSlower());
    }

    /** Adds what the intervals cannot show; see {@link Evidence#complete}. */
    ComparisonRecord completed(final ComparisonRecord found, final List<ForkRecord> added) {
        final String cause = found.cutShort()
                ? "interrupted"
                : hasFailed(added) ? "another benchmark is slower" : "the time was over";
        final Map<String, Verdict> all = new LinkedHashMap<>();
        final List<String> remarks = new ArrayList<>();
        found.verdicts().forEach(verdict -> all.put(verdict.key(), verdict));
        for (final ForkPlan benchmark : plan.benchmarks()) {
            of(benchmark, added).complete(all, cause);
            remarks.addAll(of(benchmark, added).remarks());
        }
        return found.remarking(remark -> remark.contains(ComparisonPlan.CUT), remarks)
                .judged(
                        found.elapsedSeconds(),
                        List.copyOf(all.values()),
                        found.allocations(),
                        found.problems(),
                        found.cutShort());
    }

    /** Replaces the records of earlier looks that have got a stretch in this one. */
    void replace(final List<ForkRecord> newer) {
        newer.forEach(fork -> earlier.replaceAll(known -> known.order() == fork.order() ? fork : known));
    }

    /** Returns the forks of all looks. */
    List<ForkRecord> all(final List<ForkRecord> added) {
        return Stream.concat(earlier.stream(), added.stream()).toList();
    }
}
