package io.balsa.bench.report.peers;

import io.balsa.bench.peers.trial.CollectionCourse;
import io.balsa.compare.report.Chart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Draws the rate over time, with the rounds of the shared log's collector. */
final class CollectionCharts {
    private CollectionCharts() {}

    /** Returns one chart for each measured collection, also for one that has failed. */
    static List<Chart> of(final PeerFigures figures) {
        final List<Chart> charts = new ArrayList<>();
        figures.titles()
                .forEach((system, title) -> figures.loads().stream()
                        .flatMap(load -> figures.of(system, load).stream())
                        .forEach(round -> {
                            final CollectionCourse course = round.collection();
                            if (course != null && !course.intervals().isEmpty()) {
                                charts.add(chart(title + ", commands/s " + round.words(), course));
                            }
                        }));
        return charts;
    }

    /** Each point begins a step of the line. A last point ends the last step. */
    private static Chart chart(final String title, final CollectionCourse course) {
        final List<Double> x = new ArrayList<>();
        final List<@Nullable Double> y = new ArrayList<>();
        final List<Chart.Mark> marks = new ArrayList<>();
        final List<Chart.Event> rounds = new ArrayList<>();
        final int count = course.intervals().size();
        for (int i = 0; i <= count; i++) {
            x.add(Math.rint(course.fromSeconds(i) * 100) / 100);
            y.add(Math.rint(course.rate(Math.min(i, count - 1))));
        }
        long ended = 0;
        for (int i = 0; i < count; i++) {
            final CollectionCourse.Interval interval = course.intervals().get(i);
            if (interval.isCollecting()) {
                rounds.add(new Chart.Event(x.get(i), x.get(i + 1), "ROUND"));
            }
            if (interval.rounds() > ended) {
                ended = interval.rounds();
                marks.add(new Chart.Mark(x.get(i + 1), "round " + ended));
            }
        }
        return new Chart(
                "collection",
                "collection",
                title,
                x,
                List.of(new Chart.Series("commands/s", y)),
                null,
                marks,
                rounds,
                List.of());
    }
}
