package io.balsa.bench.report.peers;

import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.result.Remarks;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.comparison.Scale;
import io.balsa.compare.report.comparison.Svg;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Draws the factor by which Balsa is better than each of the other systems. There is one horizontal line (a lane) for each
 * combination of a metric, such as the throughput, and another system. Each round is a dot on that line. All lanes share one axis, on which
 * the ratio 1 is marked.
 */
final class RatioLanes {
    private static final int LANE = 22;
    private static final int AXIS = 18;
    private static final int TICKS = 7;

    /** The axis reaches at least from {@code 1 / LEAST_REACH} to {@code LEAST_REACH}. */
    private static final double LEAST_REACH = 2;

    private static final double MARGIN = 1.15;

    private final PeerFigures figures;
    private final Scale scale;

    RatioLanes(final PeerFigures figures) {
        this.figures = figures;
        final double[] ratios = figures.loads().stream()
                .flatMapToDouble(load -> PeerMeasure.of(load).stream()
                        .flatMapToDouble(measure -> figures.peers().stream()
                                .flatMapToDouble(peer -> DoubleStream.of(
                                        figures.advantage(peer, load, measure).ratios()))))
                .toArray();
        final double low =
                Math.min(1 / LEAST_REACH, DoubleStream.of(ratios).min().orElse(1));
        final double high = Math.max(LEAST_REACH, DoubleStream.of(ratios).max().orElse(1));
        scale = new Scale(low / MARGIN, high * MARGIN, true);
    }

    String render() {
        final StringBuilder html = new StringBuilder("<div class=\"lanes\">\n").append(axis());
        for (final PeerLoad load : figures.loads()) {
            for (final PeerMeasure measure : PeerMeasure.of(load)) {
                html.append("<h3>")
                        .append(HtmlTables.escape(measure.words() + ", " + HeadlineTable.words(figures.plan(), load)))
                        .append("</h3>\n");
                for (final String peer : figures.peers()) {
                    appendLane(html, peer, load, figures.advantage(peer, load, measure));
                }
            }
        }
        return html.append("</div>\n").toString();
    }

    private String axis() {
        final Svg svg = new Svg(AXIS, "scale: how many times better Balsa is");
        for (final double tick : scale.ticks(TICKS)) {
            svg.words(
                    "tick",
                    "middle",
                    scale.at(tick),
                    AXIS - 5,
                    Format.digits(tick).replaceFirst("\\.?0+$", "") + "×");
        }
        return "<div class=\"lane axis\"><span></span>" + svg + "<span></span></div>\n";
    }

    private void appendLane(
            final StringBuilder html, final String peer, final PeerLoad load, final Advantage advantage) {
        final String title = String.valueOf(figures.titles().get(peer));
        html.append("<div class=\"lane ")
                .append(advantage.side())
                .append("\"><span class=\"name\">")
                .append(HtmlTables.escape(title
                        + (figures.mark(peer, load).isEmpty()
                                ? figures.mark(figures.plan().balsa(), load)
                                : Remarks.COLD)))
                .append("</span>")
                .append(lane(title, color(peer), advantage))
                .append("<span class=\"words\">")
                .append(HtmlTables.escape(advantage.ratios().length == 0 ? "no figure" : advantage.words()))
                .append("</span></div>\n");
    }

    private Svg lane(final String title, final String color, final Advantage advantage) {
        final double middle = LANE / 2.0;
        final Svg svg = new Svg(LANE, "Balsa beside " + title + ": " + advantage.words());
        for (final double tick : scale.ticks(TICKS)) {
            svg.line(tick == 1 ? "one" : "grid", scale.at(tick), 0, scale.at(tick), LANE);
        }
        final double[] ratios = advantage.ratios();
        if (ratios.length > 0) {
            svg.line("reach " + color, scale.at(ratios[0]), middle, scale.at(ratios[ratios.length - 1]), middle);
        }
        for (final double ratio : ratios) {
            svg.mark("s-round", color, scale.at(ratio), middle, Format.digits(ratio) + "×");
        }
        return svg;
    }

    /** Returns the CSS class of a peer's colour. The peer has the same colour in the latency curves. */
    private String color(final String peer) {
        return "c" + List.copyOf(figures.titles().keySet()).indexOf(peer);
    }
}
