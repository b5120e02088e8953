package io.balsa.bench.report.peers;

import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.PeersRecord.Missing;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.compare.report.HtmlTables;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Summarises which systems are ahead. The summary lists every figure in which another system is ahead of Balsa. It also lists the systems
 * that were not measured.
 */
final class PeersBanner {
    private PeersBanner() {}

    static String render(final PeerFigures figures, final List<Missing> missing) {
        final Map<Advantage.Side, Integer> counts = new EnumMap<>(Advantage.Side.class);
        final List<String> details = new ArrayList<>();
        for (final String peer : figures.peers()) {
            for (final PeerLoad load : figures.loads()) {
                for (final PeerMeasure measure : PeerMeasure.of(load)) {
                    final Advantage advantage = figures.advantage(peer, load, measure);
                    counts.merge(advantage.side(), 1, Integer::sum);
                    if (advantage.side() == Advantage.Side.PEER) {
                        details.add(figures.titles().get(peer) + " is ahead: " + measure.words() + ", "
                                + HeadlineTable.words(figures.plan(), load) + " (" + advantage.words() + ")");
                    }
                }
            }
        }
        if (figures.titles().keySet().stream().filter(figures.plan()::isBalsa).count() > 1) {
            details.add("This summary and the chart of ratios are about: "
                    + figures.titles().get(figures.plan().balsa()));
        }
        missing.forEach(system -> details.add("not measured: " + system.system() + ": " + system.reason()));
        return html(
                sentence(counts) + figures.doubt(),
                details,
                !counts.containsKey(Advantage.Side.BALSA) || counts.containsKey(Advantage.Side.PEER));
    }

    /** Lists the systems that were not measured completely; empty if there are none. */
    static String failures(final PeersRecord run) {
        final Stream<String> collections = run.trials().stream()
                .flatMap(trial -> trial.loads().stream()
                        .filter(figures ->
                                (figures.collection() != null || figures.load().event() != null)
                                        && figures.failure() != null)
                        .map(figures -> trial.system() + ": " + figures.words()));
        final List<String> lines = Stream.of(
                        run.missing().stream().map(system -> system.system() + ": " + system.reason()),
                        run.trials().stream()
                                .filter(trial -> trial.failure() != null)
                                .map(trial -> trial.system() + ": " + trial.failure()),
                        collections)
                .flatMap(some -> some)
                .distinct()
                .toList();
        return lines.isEmpty() ? "" : html("Some figures are missing.", lines, true);
    }

    private static String sentence(final Map<Advantage.Side, Integer> counts) {
        final int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        if (all == 0) {
            return "There is nothing to compare: either Balsa or all other systems have no figures.";
        }
        return ("Of %d comparisons, Balsa wins %d and another system wins %d; %d are undecided,"
                        + " because the rounds disagree or a load failed.")
                .formatted(
                        all,
                        counts.getOrDefault(Advantage.Side.BALSA, 0),
                        counts.getOrDefault(Advantage.Side.PEER, 0),
                        counts.getOrDefault(Advantage.Side.OPEN, 0) + counts.getOrDefault(Advantage.Side.UNKNOWN, 0));
    }

    private static String html(final String sentence, final List<String> details, final boolean isMixed) {
        final StringBuilder html = new StringBuilder("<section class=\"result")
                .append(isMixed ? " mixed" : "")
                .append("\">\n<p><b>")
                .append(HtmlTables.escape(sentence))
                .append("</b></p>\n<ul>");
        details.forEach(
                detail -> html.append("<li>").append(HtmlTables.escape(detail)).append("</li>"));
        return html.append("</ul>\n</section>\n").toString();
    }
}
