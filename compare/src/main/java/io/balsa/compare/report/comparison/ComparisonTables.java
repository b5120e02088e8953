package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.StoppingRule;
import io.balsa.compare.verdict.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Creates the tables of a comparison. */
final class ComparisonTables {
    private final SavedComparison comparison;

    ComparisonTables(final SavedComparison comparison) {
        this.comparison = comparison;
    }

    /** Returns a table with one row per verdict. */
    Table verdicts() {
        final Table table = new Table(
                ("Verdicts: new against old " + comparison.setup()).strip(),
                "<benchmark",
                "<verdict",
                Role.OLD,
                Role.NEW,
                "effect",
                "<" + Words.confidence(confidence()),
                "margin",
                "p",
                "n",
                "<judged by");
        comparison.rows().forEach(row -> add(table, row));
        return table;
    }

    private void add(final Table table, final Row row) {
        final Verdict verdict = row.verdict();
        if (verdict.estimate() == null) {
            table.remarkRow(
                    verdict.reasons().stream().findFirst().orElse(""),
                    comparison.brief(row.name()),
                    verdict.outcome().toString(),
                    row.values().before(),
                    row.values().after());
            return;
        }
        table.row(
                comparison.brief(row.name()),
                verdict.outcome().toString(),
                row.values().before(),
                row.values().after(),
                row.effect(),
                row.interval(),
                row.margin(),
                Words.p(verdict.estimate().p()),
                Integer.toString(verdict.estimate().n()),
                verdict.metric().toString());
    }

    /** Returns a table of the benchmarks' own counters. They get no verdict, because only their author knows whether more is better. */
    Table counters() {
        final Table table =
                new Table("Counters: median, not judged", "<benchmark", "<counter", Role.OLD, Role.NEW, "change");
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
                Role.OLD,
                Role.NEW,
                "margin",
                "collections " + Role.OLD,
                "collections " + Role.NEW);
        for (final AllocationChange change : comparison.record().allocations()) {
            table.row(
                    comparison.brief(change.key()),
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
        final Table table = new Table("Environments differ", "<fact", "<" + Role.OLD, "<" + Role.NEW);
        Environments.warnings(comparison).forEach(fact -> table.row(fact.name(), fact.before(), fact.after()));
        return table;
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
