package io.balsa.bench.report;

import io.balsa.bench.history.RunFigures;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.history.Figure;
import io.balsa.compare.report.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a run with the previous run of the same profile, topology, machine and JVM.
 *
 * <p>Even two runs of the same code differ, because the speed of the machine changes over time. So a difference is reported only if it is
 * at least 10%, and larger than the variation within each run. To judge a code change, use a comparison that runs both builds in turns.
 */
final class LastRun {
    private static final double LEAST_DIFFERENCE = 0.1;

    /** Highest number of earlier runs to examine in the search for the previous run. */
    private static final int TRIED = 20;

    private final Map<String, Figure> now;
    private final Map<String, Figure> then;

    private LastRun(final List<Figure> now, final List<Figure> then) {
        this.now = byMetric(now);
        this.then = byMetric(then);
    }

    private static Map<String, Figure> byMetric(final List<Figure> figures) {
        final Map<String, Figure> byMetric = new HashMap<>();
        figures.forEach(figure -> byMetric.put(figure.metric(), figure));
        return byMetric;
    }

    /**
     * Searches for the previous run in the parent directory of the given run.
     *
     * @throws IOException if this run cannot be read
     */
    static LastRun before(final RunDirectory directory) throws IOException {
        if (!RawLatencies.areKept(directory.path())) {
            return new LastRun(List.of(), List.of());
        }
        final RunRecord run = directory.readRun();
        final List<Figure> now = RunFigures.of(run, directory);
        for (final Path earlier : earlierThan(directory)) {
            try {
                final RunDirectory candidate = RunDirectory.open(earlier);
                final RunRecord other = candidate.readRun();
                if (other.series().equals(run.series())
                        && other.defects().isEmpty()
                        && isAlike(candidate.readEnvironment(), directory.readEnvironment())) {
                    return new LastRun(now, RunFigures.of(other, candidate));
                }
            } catch (final IOException e) {
                // This candidate is damaged or has another format version. Try the next older run.
                continue;
            }
        }
        return new LastRun(now, List.of());
    }

    private static List<Path> earlierThan(final RunDirectory directory) throws IOException {
        final Path runs = directory.path().toAbsolutePath().normalize().getParent();
        if (runs == null) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(runs)) {
            return all.filter(path -> path.getFileName().toString().compareTo(directory.id()) < 0)
                    .filter(path -> Files.isRegularFile(path.resolve("run.json")))
                    .sorted(Comparator.reverseOrder())
                    .limit(TRIED)
                    .toList();
        }
    }

    private static boolean isAlike(final Environment one, final Environment other) {
        return one.fingerprint().equals(other.fingerprint())
                && one.jvm().version().equals(other.jvm().version());
    }

    /**
     * Describes how a figure compares with the same figure of the previous run. The result is empty if one of the two runs does not have
     * the figure.
     */
    Optional<String> words(final String metric) {
        final Figure figure = now.get(metric);
        final Figure earlier = then.get(metric);
        if (figure == null || earlier == null) {
            return Optional.empty();
        }
        final double change = figure.value() - earlier.value();
        final double noise = Math.max(LEAST_DIFFERENCE * earlier.value(), spread(figure) + spread(earlier));
        if (Math.abs(change) <= noise) {
            return Optional.of("like the last run");
        }
        final boolean better = change > 0 == (figure.better() == Figure.Better.MORE);
        return Optional.of((better ? "better" : "worse") + " than the last run: " + Format.digits(earlier.value()) + " "
                + figure.unit());
    }

    private static double spread(final Figure figure) {
        final Double spread = figure.spread();
        return spread == null ? 0 : spread;
    }
}
