package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.Chart;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Table;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Starts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The section of the page about one load on two clusters: their latency curves, the stages of a command, and each start. */
record LoadSection(Benchmark load, String anchor) {
    private static String text(final LoadFigure figure, final List<ForkRecord> starts) {
        final double ns = Math.exp(figure.level(starts));
        return figure == LoadFigure.RATE ? Format.count(1e9 / ns) + "/s" : time(ns);
    }

    /** Names the stage that has gained the most time, if a figure of the load is worse or may be. */
    static Optional<String> worseStage(final Benchmark load) {
        final boolean isWorse = load.verdicts().stream()
                .anyMatch(verdict -> verdict.outcome() == Outcome.REGRESSED
                        || (!verdict.outcome().passes() && Summary.effect(verdict) > 0));
        return stages(load).stream()
                .filter(stage -> isWorse && stage.growthNs() > 0)
                .max(Comparator.comparingDouble(Stage::growthNs))
                .map(stage -> String.format(
                        Locale.ROOT,
                        "Look at the stage \"%s\", which grew most in %s: from %s to %s.",
                        stage.name(),
                        load.key(),
                        time(stage.beforeNs()),
                        time(stage.afterNs())));
    }

    private record Stage(String name, double beforeNs, double afterNs) {
        double growthNs() {
            return afterNs - beforeNs;
        }
    }

    private static List<Stage> stages(final Benchmark load) {
        final Map<String, Double> after = Starts.stages(load.armB());
        final List<Stage> stages = new ArrayList<>();
        Starts.stages(load.armA()).forEach((name, ns) -> {
            if (after.containsKey(name)) {
                stages.add(new Stage(name, ns, after.get(name)));
            }
        });
        return stages;
    }

    /** Returns the section, and adds its chart to the list. */
    String render(final List<Chart> charts) {
        if (Benchmark.hasLatencies(load.armA()) && Benchmark.hasLatencies(load.armB())) {
            charts.add(new ForkCharts(load, anchor, 0).latency());
        }
        final Table stages = new Table("", "<stage", Role.OLD, Role.NEW, "change");
        for (final Stage stage : stages(load)) {
            stages.row(
                    stage.name(),
                    time(stage.beforeNs()),
                    time(stage.afterNs()),
                    (stage.growthNs() < 0 ? "-" : "+") + time(Math.abs(stage.growthNs())));
        }
        return String.format(
                Locale.ROOT,
                """
                <section class="benchmark" id="%1$s">
                <h2>%2$s</h2>
                <div class="charts one" data-group="%1$s-latency"></div>
                <h3>Mean time of a command in each stage</h3>
                <p>%3$s</p>
                %4$s<h3>Starts</h3>
                <p>Each pair of starts counts once in a verdict. Processor time is per command, for nodes and client, without the compiler.</p>
                %5$s</section>
                """,
                anchor,
                Words.html(load.key()),
                Words.html(worseStage(load).orElse("")),
                stages.rows().isEmpty() ? "<p class=\"empty\">Not recorded.</p>" : HtmlTables.render(stages),
                HtmlTables.render(starts()));
    }

    private Table starts() {
        final Table table = new Table(
                "",
                "<start",
                "rate",
                "rejected",
                "p50",
                "p99",
                "processor time",
                "turns",
                "full speed after",
                "compiler");
        for (final ForkRecord start : load.forks()) {
            final List<String> cells = new ArrayList<>(List.of(Role.of(start.arm()) + " #" + (start.block() + 1)));
            Arrays.stream(LoadFigure.values()).forEach(figure -> cells.add(text(figure, List.of(start))));
            cells.add(
                    2, Starts.detail(start, Starts.REJECTED).map(Format::share).orElse(Words.NONE));
            cells.add(Integer.toString(start.iterations().size()));
            cells.add(Starts.detail(start, Starts.FULL_SPEED)
                    .map(seconds -> Format.count(seconds) + " s")
                    .orElse("not settled"));
            cells.add(Starts.detail(start, Starts.COMPILER).map(Format::share).orElse(Words.NONE));
            table.row(cells.toArray(String[]::new));
        }
        return table;
    }

    private static String time(final double ns) {
        return Format.time(Math.round(ns));
    }
}
