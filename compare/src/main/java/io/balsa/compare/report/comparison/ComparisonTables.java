package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.EnvironmentFacts;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.StoppingRule;
import io.balsa.compare.verdict.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Creates the tables of a comparison. */
final class ComparisonTables {
    private final SavedComparison comparison;
    private final String armA;
    private final String armB;

    ComparisonTables(final SavedComparison comparison) {
        this.comparison = comparison;
        armA = comparison.record().armA().name();
        armB = comparison.record().armB().name();
    }

    /** Returns a table with one row per verdict. */
    Table verdicts() {
        final Table table = new Table(
                ("Verdicts: change of the " + (comparison.hasClusters() ? "time per operation, " : "score, ") + armB
                                + " against " + armA + " " + comparison.setup())
                        .strip(),
                "<benchmark",
                "<verdict",
                armA,
                armB,
                "effect",
                "<" + Words.confidence(confidence()),
                "margin",
                "p",
                "n",
                "<judged by");
        for (final Benchmark benchmark : comparison.benchmarks()) {
            for (final Verdict verdict : benchmark.verdicts()) {
                addVerdict(table, benchmark, verdict);
            }
        }
        return table;
    }

    private void addVerdict(final Table table, final Benchmark benchmark, final Verdict verdict) {
        if (verdict.estimate() == null) {
            table.remarkRow(
                    verdict.reasons().stream().findFirst().orElse(""),
                    comparison.brief(verdict.key()),
                    verdict.outcome().toString(),
                    level(benchmark, verdict, benchmark.armA()),
                    level(benchmark, verdict, benchmark.armB()));
            return;
        }
        table.row(
                comparison.brief(verdict.key()),
                verdict.outcome().toString(),
                level(benchmark, verdict, benchmark.armA()),
                level(benchmark, verdict, benchmark.armB()),
                Words.effect(verdict.estimate(), benchmark.isRate()),
                Words.interval(verdict.estimate(), benchmark.isRate()),
                Percent.unsigned(verdict.band().change()),
                Words.p(verdict.estimate().p()),
                Integer.toString(verdict.estimate().n()),
                verdict.metric().toString());
    }

    /** Returns the value that was measured for one arm (one side of the comparison), as text with a unit. */
    static String level(final Benchmark benchmark, final Verdict verdict, final List<ForkRecord> arm) {
        if (Starts.areIn(arm)) {
            return LoadSection.level(verdict, arm);
        }
        final OptionalDouble level = benchmark.level(verdict, arm);
        if (level.isEmpty() || !Double.isFinite(level.getAsDouble())) {
            return Words.NONE;
        }
        return benchmark.score().text(level.getAsDouble());
    }

    /** Returns a table of the benchmarks' own counters. They get no verdict, because only their author knows whether more is better. */
    Table counters() {
        final Table table = new Table("Counters: median, not judged", "<benchmark", "<counter", armA, armB, "change");
        for (final Benchmark benchmark : comparison.benchmarks()) {
            benchmark
                    .counters()
                    .forEach(row -> table.row(benchmark.key(), row.get(0), row.get(1), row.get(2), row.get(3)));
        }
        return table;
    }

    /** Returns a table of the allocated bytes per operation. */
    Table allocations() {
        final Map<String, String> settings = comparison.record().settings();
        final Table table = new Table(
                "Allocation: median bytes per operation",
                "<benchmark",
                "change",
                "<verdict",
                armA,
                armB,
                "margin",
                "collections " + armA,
                "collections " + armB);
        for (final AllocationChange change : comparison.record().allocations()) {
            table.row(
                    change.key(),
                    // An unproven difference may be JMH's own bytes, whose factor is that of the time.
                    change.bytesA() < 1 || change.outcome() == Outcome.INCONCLUSIVE
                            ? String.format(Locale.ROOT, "%+.1f B", change.bytesB() - change.bytesA())
                            : Words.amount(Math.log(change.bytesB() / change.bytesA())),
                    change.outcome().toString(),
                    Format.digits(change.bytesA()),
                    Format.digits(change.bytesB()),
                    Percent.unsigned(Math.log1p(AllocationChange.margin(settings)))
                            + (AllocationChange.fails(settings) ? "" : ", only reported"),
                    collections(change.key(), true),
                    collections(change.key(), false));
        }
        return table;
    }

    private String collections(final String key, final boolean ofA) {
        return comparison.benchmarks().stream()
                .filter(benchmark -> benchmark.key().equals(key))
                .findFirst()
                .map(benchmark -> Format.count(collections(ofA ? benchmark.armA() : benchmark.armB())))
                .orElse(Words.NONE);
    }

    /** Returns the number of garbage collections in all measured iterations. */
    private static long collections(final List<ForkRecord> forks) {
        return forks.stream()
                .flatMap(fork -> fork.iterations().stream())
                .mapToLong(ForkRecord.Iteration::collections)
                .sum();
    }

    /** Returns a table with the differences between the environments of the arms. */
    Table differences() {
        final Table table = new Table("Environments differ", "<fact", "<" + armA, "<" + armB);
        final Map<String, String> factsB = factsB();
        factsA().forEach((fact, valueA) -> {
            final String valueB = factsB.getOrDefault(fact, "");
            if (!valueA.equals(valueB)) {
                table.row(fact, valueA, valueB);
            }
        });
        return table;
    }

    /** Returns the environment of arm A, the reference. */
    Map<String, String> factsA() {
        return EnvironmentFacts.of(comparison.record().armA().environment());
    }

    /** Returns the environment of arm B, which is compared with the reference. */
    Map<String, String> factsB() {
        return EnvironmentFacts.of(comparison.record().armB().environment());
    }

    /** Returns the highest planned confidence that all intervals have. Those of ranks have a little more than was planned. */
    private double confidence() {
        final Question question = comparison.record().question();
        final StoppingRule rule = comparison.hasClusters() ? StoppingRule.STARTS : StoppingRule.FORKS;
        final double least = comparison.record().verdicts().stream()
                .flatMap(verdict -> Stream.ofNullable(verdict.estimate()))
                .mapToDouble(Estimate::confidence)
                .min()
                .orElse(1);
        return DoubleStream.of(rule.confidence(question), rule.lastConfidence(question))
                .filter(planned -> planned <= least)
                .findFirst()
                .orElse(question.confidence());
    }
}
