package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import io.balsa.compare.fork.ScoreUnit;
import io.balsa.compare.report.Chart;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Page;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.JmhScore;
import io.balsa.compare.verdict.Level;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/** Shows the forks of one build, as text and as a page: the score of each benchmark with its interval, and its distribution. */
public final class SoloReport {
    /** The machine counts as busy if threads lacked a processor for more than this share of the time. */
    private static final double MOST_WAITING = 0.1;

    private final String label;
    private final Table times;
    private final List<String> warnings = new ArrayList<>();
    private final StringBuilder sections = new StringBuilder();
    private final List<Chart> charts = new ArrayList<>();
    private Standing standing = Standing.PASS;

    /**
     * Prepares the report.
     *
     * @param label name of the build
     * @param keys all benchmarks that should have run
     */
    public SoloReport(final String label, final List<String> keys, final List<ForkRecord> forks) {
        this.label = label;
        times = new Table(
                "Scores of " + label,
                "<benchmark",
                "score",
                "<" + Words.confidence(Question.CONFIDENCE),
                "bytes/op",
                "forks");
        for (final String key : keys) {
            final List<ForkRecord> own =
                    forks.stream().filter(fork -> fork.key().equals(key)).toList();
            if (own.isEmpty() || !own.stream().allMatch(ForkPairs::measured)) {
                standing = Standing.INVALID;
                times.remarkRow(
                        own.isEmpty()
                                ? "the time was over; allow more minutes"
                                : "FAILED: "
                                        + Objects.toString(
                                                own.get(own.size() - 1).failure(),
                                                "an iteration completed no operation"),
                        key);
            } else {
                add(key, own);
            }
        }
    }

    /** Prints the times, writes the page into a directory, and returns {@code INVALID} if a benchmark has no time. */
    public Standing tell(final Path directory, final PrintStream out) throws IOException {
        final Map<String, String> parts = Map.of(
                "title", Words.html("Benchmarks of " + label),
                "headline", Words.html(String.valueOf(directory.getFileName())),
                "comparison.css", Page.resource(SoloReport.class, "comparison.css"),
                "notice",
                        warnings.isEmpty()
                                ? ""
                                : Page.notice("busy", "The machine was busy for scores with (?)", warnings),
                "times", HtmlTables.render(times),
                "benchmarks", sections.toString());
        final Path page = Files.writeString(
                directory.resolve("index.html"),
                Page.render(Page.resource(SoloReport.class, "solo.html"), parts, charts));
        out.print("\n" + TextTables.render(times));
        if (!warnings.isEmpty()) {
            out.println(
                    "WARNING: the machine was busy, so scores with (?) may be too slow; stop other programs, or use fewer threads");
        }
        out.println("report: " + page.toAbsolutePath().normalize());
        return standing;
    }

    private void add(final String key, final List<ForkRecord> forks) {
        final double waiting =
                all(forks, one -> waiting(one, forks.get(0))).average().orElseThrow();
        final OptionalDouble steal = forks.stream()
                .flatMap(fork -> fork.iterations().stream())
                .flatMap(iteration -> Stream.ofNullable(iteration.steal()))
                .mapToDouble(Double::doubleValue)
                .average();
        final boolean isBusy = waiting + steal.orElse(0) > MOST_WAITING;
        if (isBusy) {
            warnings.add(key + ": threads waited for a processor during " + Format.share(waiting)
                    + " of the time, and the host of this machine took "
                    + (steal.isEmpty() ? "an unknown part" : Format.share(steal.getAsDouble())) + ".");
        }

        addRows(
                key + (isBusy ? " (?)" : ""),
                forks,
                Format.digits(Median.withDefaults()
                        .evaluate(all(forks, Iteration::allocatedBytes).toArray())));
        for (final String method : ForkPairs.methods(forks, forks)) {
            addRows(key + " " + method, ForkPairs.method(forks, method), "");
        }
        final String group = "b" + charts.size();
        charts.addAll(new ForkCharts(new Benchmark(key, List.of(), null, forks, forks, List.of(), null), group, 0)
                .alone(label));
        sections.append("<section class=\"benchmark\">\n<h2>" + Words.html(key)
                        + "</h2>\n<div class=\"charts pair\">\n")
                .append(DensityPlot.of(forks))
                .append("<div class=\"charts one\" data-group=\"" + group + "-warmup\"></div></div>\n")
                .append("<div class=\"charts one\" data-group=\"" + group + "-latency\"></div>\n</section>\n");
    }

    private void addRows(final String name, final List<ForkRecord> forks, final String bytes) {
        final JmhScore score = JmhScore.of(forks);
        addRow(name, Level.of(score, forks), forks, bytes);
        for (final Percentile percentile : Percentile.values()) {
            if (percentile.isIn(forks)) {
                final Level ns = Level.of(percentile, forks);
                final ScoreUnit unit = score.unit();
                addRow(
                        name + " " + percentile,
                        new Level(unit.fromNs(ns.value()), unit.fromNs(ns.low()), unit.fromNs(ns.high())),
                        forks,
                        "");
            }
        }
    }

    private void addRow(final String name, final Level level, final List<ForkRecord> forks, final String bytes) {
        final String interval = Double.isNaN(level.low())
                ? "too few forks"
                : JmhScore.digits(level.low()) + " to " + JmhScore.digits(level.high());
        times.row(name, JmhScore.of(forks).text(level.value()), interval, bytes, Integer.toString(forks.size()));
    }

    private static DoubleStream all(final List<ForkRecord> forks, final ToDoubleFunction<Iteration> figure) {
        return forks.stream().flatMap(fork -> fork.iterations().stream()).mapToDouble(figure);
    }

    /** Returns the share of an iteration in which the benchmark's threads, or any others of the machine, waited for a processor. */
    private static double waiting(final Iteration iteration, final ForkRecord fork) {
        final double threadNs = iteration.time() * (fork.scoreUnit().isRate() ? fork.threads() : 1);
        final double own = Objects.requireNonNullElse(iteration.queued(), 0.0) / threadNs;
        return Math.max(Math.min(1, own), Objects.requireNonNullElse(iteration.cpuPressure(), 0.0));
    }
}
