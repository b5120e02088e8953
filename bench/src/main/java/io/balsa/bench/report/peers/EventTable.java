package io.balsa.bench.report.peers;

import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.compare.history.Parts;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The figures of one system, with a column for each of its events. */
record EventTable(PeerFigures figures, String system) {
    Table table() {
        final Table table = new Table(
                "Events",
                Stream.concat(
                                Stream.of("<" + figures.titles().get(system)),
                                figures.loads().stream().map(PeerLoad::words))
                        .toArray(String[]::new));
        figures.loads().stream()
                .flatMap(load -> figures.of(system, load).stream())
                .flatMap(round -> round.facts().keySet().stream())
                .distinct()
                .forEach(fact -> table.row(row(fact, load -> fact(load, fact))));
        for (final PeerMeasure measure : List.of(PeerMeasure.MEDIAN, PeerMeasure.P99, PeerMeasure.LONGEST)) {
            table.row(row(measure.words(), load -> load.hasLatencies() ? figures.text(system, load, measure) : ""));
        }
        return table;
    }

    private String[] row(final String name, final Function<PeerLoad, String> cell) {
        return Stream.concat(Stream.of(name), figures.loads().stream().map(cell))
                .toArray(String[]::new);
    }

    private String fact(final PeerLoad load, final String name) {
        final double[] values = figures.of(system, load).stream()
                .flatMap(round -> Stream.ofNullable(round.facts().get(name)))
                .mapToDouble(Double::doubleValue)
                .toArray();
        if (values.length == 0) {
            return "";
        }
        final double median = Parts.median(values);
        return median >= 100 || median == Math.rint(median) ? Format.count(median) : "%.2f".formatted(median);
    }
}
