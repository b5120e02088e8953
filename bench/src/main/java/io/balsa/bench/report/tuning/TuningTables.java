package io.balsa.bench.report.tuning;

import io.balsa.bench.tune.CandidateRecord;
import io.balsa.bench.tune.Effect;
import io.balsa.bench.tune.MetricVerdict;
import io.balsa.bench.tune.Objective;
import io.balsa.bench.tune.TuningRecord;
import io.balsa.compare.report.Table;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The tables of a search for better settings. */
final class TuningTables {
    private final TuningRecord tuning;

    TuningTables(final TuningRecord tuning) {
        this.tuning = tuning;
    }

    /** Returns the table of the confirmation, which compares the winner with the profile in new trials. */
    Table confirmation() {
        final Table table = new Table(
                "Confirmation: " + winner() + " against " + tuning.from(),
                "<figure",
                "<verdict",
                "change",
                "<interval",
                "noise margin",
                tuning.from() + " against itself");
        for (final MetricVerdict verdict : tuning.verdicts()) {
            final Objective metric = verdict.metric();
            table.row(
                    metric.figure(),
                    verdict.outcome().name(),
                    Percent.signed(verdict.estimate().effect()),
                    interval(verdict.estimate()),
                    Percent.around(verdict.band().change()),
                    Percent.signed(verdict.identical().effect()));
        }
        return table;
    }

    /** Returns the changes of the winner. */
    String winner() {
        return tuning.candidates().stream()
                .filter(candidate -> candidate.name().equals(tuning.winner()))
                .map(candidate -> CandidateRecord.words(candidate.changes()))
                .collect(Collectors.joining());
    }

    private static String interval(final Estimate estimate) {
        return Percent.signed(estimate.low()) + " to " + Percent.signed(estimate.high());
    }

    /**
     * Returns the table of the race, which is the second phase of the search. Each row is one candidate: a combination of changed settings.
     * The rows are in the order in which the candidates were created.
     */
    Table race() {
        final Table table =
                new Table("Race, against " + tuning.from(), "<candidate", "rounds", "cost", "<changes", "<end");
        final String winner = tuning.promoted() ? "winner" : "winner, but not confirmed";
        for (final CandidateRecord candidate : tuning.candidates()) {
            if (candidate.rounds() == 0) {
                continue;
            }
            final String dropped = candidate.dropped();
            table.row(
                    candidate.name(),
                    Integer.toString(candidate.rounds()),
                    Percent.signed(candidate.estimate()),
                    CandidateRecord.words(candidate.changes()),
                    dropped != null
                            ? dropped
                            : candidate.name().equals(tuning.winner()) ? winner : "took part in all rounds");
        }
        return table;
    }

    /**
     * Returns the table of the screening, which is the first phase of the search. Each row shows the effect of changing one setting. The
     * best change comes first.
     */
    Table factors() {
        final Table table = new Table(
                "Screening: effect of each change, noise " + Percent.around(tuning.screenMargin()),
                "<factor",
                "<from",
                "<to",
                "trials",
                Objective.THROUGHPUT.figure(),
                "p99.9",
                "CPU",
                "<" + tuning.objective().word(),
                "<");
        for (final Effect effect : effects()) {
            table.row(
                    effect.factor(),
                    effect.before(),
                    effect.level(),
                    Integer.toString(effect.trials()),
                    Percent.signed(effect.throughput()),
                    Percent.signed(effect.p999()),
                    Percent.signed(effect.cpu()),
                    Percent.signed(effect.objective()),
                    finding(effect).words);
        }
        return table;
    }

    /** Returns the effects, sorted from best to worst. */
    List<Effect> effects() {
        return tuning.effects().stream()
                .sorted(Comparator.comparingDouble(Effect::objective))
                .toList();
    }

    /** What the whole search has found out about one change. */
    enum Finding {
        BETTER("better", Outcome.IMPROVED),
        WORSE("worse", Outcome.REGRESSED),
        REJECTED("rejected", Outcome.REGRESSED),
        NOT_CONFIRMED("not confirmed", Outcome.INCONCLUSIVE),
        NOISE("within noise", Outcome.EQUIVALENT);

        final String words;
        final Outcome look;

        Finding(final String words, final Outcome look) {
            this.words = words;
            this.look = look;
        }
    }

    /** The confirmation overrules the screening, because it measures the changes directly. */
    Finding finding(final Effect effect) {
        final boolean isOfWinner = tuning.candidates().stream()
                .anyMatch(candidate -> candidate.name().equals(tuning.winner())
                        && effect.level().equals(candidate.changes().get(effect.factor())));
        if (isOfWinner && !harm().isEmpty()) {
            return Finding.REJECTED;
        }
        if (Math.abs(effect.objective()) <= tuning.screenMargin()) {
            return Finding.NOISE;
        }
        if (effect.objective() > 0) {
            return Finding.WORSE;
        }
        return isOfWinner && tuning.promoted() ? Finding.BETTER : Finding.NOT_CONFIRMED;
    }

    /** Returns the figures that a rejected winner has made worse; empty if there are none. */
    String harm() {
        return tuning.verdicts().stream()
                .filter(verdict -> !tuning.promoted() && verdict.outcome() == Outcome.REGRESSED)
                .map(verdict -> verdict.metric().figure())
                .collect(Collectors.joining(" and "));
    }
}
