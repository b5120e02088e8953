package io.balsa.bench.report.tuning;

import io.balsa.bench.tune.CandidateRecord;
import io.balsa.bench.tune.Figures;
import io.balsa.bench.tune.ParetoFront;
import io.balsa.bench.tune.Phase;
import io.balsa.bench.tune.TrialRecord;
import io.balsa.bench.tune.TuningRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.apache.commons.statistics.descriptive.Median;

/**
 * The points in the plots, each with three figures: throughput, p99.9 and processor time. The points come from the three phases of a
 * search, which the package {@code io.balsa.bench.tune} describes: screen, race and confirmation. In the race and confirmation
 * phases, each candidate is one point, which shows the medians of its trials. In the screen phase, each trial is one point.
 *
 * @param screen trials of the screen phase
 * @param candidates the candidates; the first one is the unchanged profile
 */
record Points(List<Point> screen, List<Point> candidates) {
    private static final double NS_PER_MS = 1e6;

    /** A figure that an axis of a plot shows. */
    enum Axis {
        THROUGHPUT("commands/s, more is better", -1),
        TAIL("p99.9 in ms, less is better", 1),
        CPU("CPU per command in µs, less is better", 1);

        private final String words;
        private final int sign;

        Axis(final String words, final int sign) {
            this.words = words;
            this.sign = sign;
        }

        String words() {
            return words;
        }

        double of(final Point point) {
            return switch (this) {
                case THROUGHPUT -> point.commandsPerSecond();
                case TAIL -> point.tailMs();
                case CPU -> point.cpuMicros();
            };
        }

        /** Returns the point's value on this axis. The value is negated if necessary, so that less is always better. */
        double cost(final Point point) {
            return sign * of(point);
        }
    }

    /**
     * A point.
     *
     * @param name name of the candidate or trial
     * @param words the name and the changed settings, as text
     * @param trials number of trials that the point represents
     * @param front whether the point is on the Pareto front: no other candidate is better in one figure and at least as good in the others
     */
    record Point(
            String name,
            String words,
            int trials,
            double commandsPerSecond,
            double tailMs,
            double cpuMicros,
            boolean front) {
        private Point onFront(final boolean isOn) {
            return new Point(name, words, trials, commandsPerSecond, tailMs, cpuMicros, isOn);
        }
    }

    /** Creates the points from the trials of a search, without failed trials. */
    static Points of(final TuningRecord tuning, final List<TrialRecord> trials) {
        final List<Point> screen = new ArrayList<>();
        final Map<String, List<TrialRecord>> byCandidate = new LinkedHashMap<>();
        byCandidate.put(tuning.from(), new ArrayList<>());
        for (final TrialRecord trial : trials) {
            final Figures figures = trial.figures();
            if (figures != null && trial.phase() == Phase.SCREEN) {
                screen.add(point(trial.candidate(), List.of(trial)));
            } else if (figures != null) {
                // The confirmation also runs the unchanged profile under a second name. Show the trials of both names
                // as one point.
                final String name = trial.changes().isEmpty() ? tuning.from() : trial.candidate();
                byCandidate.computeIfAbsent(name, key -> new ArrayList<>()).add(trial);
            }
        }
        final List<Point> candidates = new ArrayList<>();
        byCandidate.forEach((name, members) -> {
            if (!members.isEmpty()) {
                candidates.add(point(name, members));
            }
        });
        return new Points(screen, marked(candidates));
    }

    private static List<Point> marked(final List<Point> points) {
        final boolean[] front = ParetoFront.of(points.stream()
                .map(point -> new double[] {Axis.THROUGHPUT.cost(point), Axis.TAIL.cost(point), Axis.CPU.cost(point)})
                .toArray(double[][]::new));
        final List<Point> marked = new ArrayList<>();
        for (int i = 0; i < front.length; i++) {
            marked.add(points.get(i).onFront(front[i]));
        }
        return marked;
    }

    private static Point point(final String name, final List<TrialRecord> members) {
        final String changes = CandidateRecord.words(members.get(0).changes());
        return new Point(
                name,
                changes.isEmpty() ? name : name + ": " + changes,
                members.size(),
                median(members, Figures::commandsPerSecond),
                median(members, figures -> figures.p999Ns() / NS_PER_MS),
                median(members, Figures::cpuMicrosPerCommand),
                false);
    }

    private static double median(final List<TrialRecord> members, final ToDoubleFunction<Figures> figure) {
        final double[] values = members.stream()
                .map(TrialRecord::figures)
                .filter(figures -> figures != null)
                .mapToDouble(figure)
                .toArray();
        return Median.withDefaults().evaluate(values);
    }
}
