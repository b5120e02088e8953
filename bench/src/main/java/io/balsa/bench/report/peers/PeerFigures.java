package io.balsa.bench.report.peers;

import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.result.Remarks;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.history.Parts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The measured values of a run by system, load and round. A load has no values for a round in which it failed. For example, a load fails if
 * it does not reach its requested rate.
 */
final class PeerFigures {
    private final PeersRecord run;
    private final Map<String, String> titles = new LinkedHashMap<>();

    PeerFigures(final PeersRecord run) {
        this.run = run;
        for (final String system : run.plan().systems()) {
            run.trials().stream()
                    .filter(trial ->
                            trial.system().equals(system) && !trial.loads().isEmpty())
                    .findFirst()
                    .ifPresent(trial -> titles.put(system, run.title(trial)));
        }
    }

    /** Returns the measured systems with their display names, in the requested order. */
    Map<String, String> titles() {
        return titles;
    }

    /** Returns the measured systems that Balsa can be compared with; empty if Balsa was not measured. */
    List<String> peers() {
        if (!titles.containsKey(run.plan().balsa())) {
            return List.of();
        }
        return titles.keySet().stream()
                .filter(system -> !run.plan().isBalsa(system))
                .toList();
    }

    PeersPlan plan() {
        return run.plan();
    }

    List<PeerLoad> loads() {
        return run.plan().loads();
    }

    /** Returns a load's results in all rounds, in order, including the rounds in which the load failed. */
    List<LoadFigures> of(final String system, final PeerLoad load) {
        return run.trials().stream()
                .filter(trial -> trial.system().equals(system))
                .flatMap(trial -> find(trial, load).stream())
                .toList();
    }

    /** Returns the mark of a doubted figure if the compiler was still working in any round, or may have been; otherwise nothing. */
    String mark(final String system, final PeerLoad load) {
        final boolean isUnknown = run.trials().stream()
                .filter(trial -> trial.system().equals(system))
                .flatMap(trial -> Stream.ofNullable(trial.warmup()))
                .anyMatch(warmup -> warmup.compilerSeconds() == null);
        return isUnknown || of(system, load).stream().anyMatch(round -> Warmup.isCold(round.compilerShare()))
                ? Remarks.COLD
                : "";
    }

    /** Returns the sentence that explains the mark, after a space; empty if no figure has it. */
    String doubt() {
        return titles.keySet().stream()
                        .allMatch(system -> loads().stream()
                                .allMatch(load -> mark(system, load).isEmpty()))
                ? ""
                : " Figures with" + Remarks.COLD
                        + " had not settled: the compiler was still working in a round, or its time is unknown.";
    }

    /** Returns the sentence that names each figure which lacks some of its rounds, after a space; empty if there is none. */
    String failedRounds() {
        final List<String> figures = new ArrayList<>();
        titles.forEach((system, title) -> {
            for (final PeerLoad load : loads()) {
                final List<LoadFigures> rounds = of(system, load);
                final long failed =
                        rounds.stream().filter(round -> round.failure() != null).count();
                if (failed > 0 && failed < rounds.size()) {
                    figures.add("%d of %d for %s, %s"
                            .formatted(failed, rounds.size(), title, HeadlineTable.words(plan(), load)));
                }
            }
        });
        return figures.isEmpty() ? "" : " Failed rounds do not count: " + String.join("; ", figures) + ".";
    }

    /** Returns the median over the rounds; empty if the load failed in all of them. */
    OptionalDouble median(final String system, final PeerLoad load, final PeerMeasure measure) {
        final double[] values = IntStream.rangeClosed(1, run.plan().rounds())
                .mapToObj(round -> value(system, round, load, measure))
                .flatMapToDouble(OptionalDouble::stream)
                .toArray();
        return values.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(Parts.median(values));
    }

    /** Returns the median as text, with its mark; a dash if there is none. */
    String text(final String system, final PeerLoad load, final PeerMeasure measure) {
        final OptionalDouble median = median(system, load, measure);
        return median.isEmpty() ? "-" : measure.text(median.getAsDouble()) + mark(system, load);
    }

    /** Compares Balsa with another system, round by round. */
    Advantage advantage(final String peer, final PeerLoad load, final PeerMeasure measure) {
        return advantage(run.plan().balsa(), peer, load, measure);
    }

    /** Compares any two systems, round by round. */
    Advantage advantage(final String system, final String peer, final PeerLoad load, final PeerMeasure measure) {
        return Advantage.of(IntStream.rangeClosed(1, run.plan().rounds())
                .mapToObj(round -> {
                    final OptionalDouble ours = value(system, round, load, measure);
                    final OptionalDouble theirs = value(peer, round, load, measure);
                    return ours.isPresent() && theirs.isPresent()
                            ? OptionalDouble.of(measure.advantage(ours.getAsDouble(), theirs.getAsDouble()))
                            : OptionalDouble.empty();
                })
                .flatMapToDouble(OptionalDouble::stream)
                .toArray());
    }

    private OptionalDouble value(final String system, final int round, final PeerLoad load, final PeerMeasure measure) {
        final Optional<LoadFigures> figures = run.trials().stream()
                .filter(trial -> trial.system().equals(system) && trial.round() == round)
                .findFirst()
                .flatMap(trial -> find(trial, load));
        final LatencySummary latency = figures.map(LoadFigures::latency).orElse(null);
        return latency == null || figures.get().failure() != null || !measure.isKnown(figures.get())
                ? OptionalDouble.empty()
                : OptionalDouble.of(measure.value(figures.get(), latency));
    }

    private static Optional<LoadFigures> find(final PeerTrial trial, final PeerLoad load) {
        return trial.loads().stream()
                .filter(figures -> figures.load().equals(load))
                .findFirst();
    }
}
