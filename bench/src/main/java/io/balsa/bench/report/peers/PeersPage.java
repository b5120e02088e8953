package io.balsa.bench.report.peers;

import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.report.RawLatencies;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.report.Chart;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Page;
import io.balsa.compare.report.PercentileCurve;
import io.balsa.compare.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** Writes a comparison with other systems as one HTML page that works without a network. */
public final class PeersPage {
    /** An element of the template that only some kinds of page have. */
    private static final Pattern CONDITIONAL = Pattern.compile("(?s)<(\\w+) data-only=\"([^\"]*)\">(.*?)</\\1>");

    private final PeersDirectory directory;
    private final PeersRecord run;
    private final Environment environment;
    private final PeerFigures figures;
    private final LoadTables tables;

    private enum Kind {
        PEERS("Balsa beside its peers"),
        GROUPS("Balsa with many groups"),
        EVENTS("Balsa during events");

        private final String title;

        Kind(final String title) {
            this.title = title;
        }
    }

    private PeersPage(final PeersDirectory directory) throws IOException {
        this.directory = directory;
        run = directory.read();
        environment = directory.readEnvironment();
        figures = new PeerFigures(run);
        tables = new LoadTables(run);
    }

    /**
     * Renders a run from its files and writes the page. If the run has open loops, it also writes a picture of their latencies.
     *
     * @return the page
     * @throws IOException if a file cannot be read or written
     */
    public static Path write(final PeersDirectory directory) throws IOException {
        final PeersPage page = new PeersPage(directory);
        final Map<PeerLoad, Chart> curves = RawLatencies.areKept(directory.path()) ? page.curves() : Map.of();
        page.writePicture(curves);
        return Files.writeString(directory.report(), page.render(List.copyOf(curves.values())));
    }

    private void writePicture(final Map<PeerLoad, Chart> curves) throws IOException {
        final List<Chart> loads = curves.entrySet().stream()
                .filter(curve -> curve.getKey().hasRate())
                .map(Map.Entry::getValue)
                .toList();
        if (!loads.isEmpty()) {
            final String title =
                    "Latency by percentile, all rounds that did not fail: " + HeadlineTable.setup(run.plan());
            Files.writeString(
                    directory.picture(),
                    LatencyPicture.draw(title, List.copyOf(figures.titles().values()), loads));
        }
    }

    private String render(final List<Chart> curves) throws IOException {
        final Kind kind = run.plan().hasRaftGroups() ? Kind.GROUPS : run.plan().hasEvents() ? Kind.EVENTS : Kind.PEERS;
        final HeadlineTable headline = new HeadlineTable(run);
        final String banner =
                kind == Kind.PEERS ? PeersBanner.render(figures, run.withoutFigures()) : PeersBanner.failures(run);
        final List<Table> glance = kind == Kind.GROUPS ? List.of(headline.table()) : headline.tables();
        final List<Chart> charts = new ArrayList<>();
        String ratios = "";
        if (kind == Kind.GROUPS) {
            final GroupFigures groups = new GroupFigures(figures);
            ratios = HtmlTables.render(groups.ratios());
            charts.addAll(groups.charts());
            charts.addAll(CollectionCharts.of(figures));
        } else if (kind == Kind.PEERS && !figures.peers().isEmpty()) {
            ratios = new RatioLanes(figures).render();
        }
        charts.addAll(curves);
        final Map<String, String> parts = Map.ofEntries(
                Map.entry("peers.css", Page.resource(PeersPage.class, "peers.css")),
                Map.entry("title", kind.title),
                Map.entry("headline", HtmlTables.escape(headline())),
                Map.entry("banner", banner + RawLatencies.note(directory.path())),
                Map.entry("caption", HtmlTables.escape(headline.caption())),
                Map.entry("figures", glance.stream().map(HtmlTables::render).collect(Collectors.joining())),
                Map.entry("ratios", ratios),
                Map.entry("promise", HtmlTables.escape(promise())),
                Map.entry("clients", clients()),
                Map.entry("loads", loads()),
                Map.entry("machine", HtmlTables.render(tables.machine(environment))));
        return Page.render(templateOf(Page.resource(PeersPage.class, "peers.html"), kind), parts, charts);
    }

    /** Removes the elements that are meant for other kinds of page. */
    private static String templateOf(final String html, final Kind kind) {
        return CONDITIONAL.matcher(html).replaceAll(element -> {
            final String name = element.group(1);
            return element.group(2).contains(kind.name().toLowerCase(Locale.ROOT))
                    ? Matcher.quoteReplacement(
                            "<" + name + ">" + templateOf(element.group(3), kind) + "</" + name + ">")
                    : "";
        });
    }

    private String headline() {
        return HeadlineTable.setup(run.plan()) + " · " + run.plan().rounds() + " rounds · " + run.startedAt()
                + " · commit " + environment.commit7() + (environment.dirty() ? " with local changes" : "") + " · "
                + MachineFacts.sentence(run, environment);
    }

    private String promise() {
        return run.plan().durable()
                ? "every node syncs a command to its disk before it acknowledges the command"
                : "all data is in memory, and nothing is synced to a disk";
    }

    private String clients() {
        if (new HeadlineTable(run).hasVariants()) {
            return "One client process sends all commands, unless a title names more";
        }
        return run.plan().clients() == 1
                ? "One client sends all commands"
                : run.plan().clients() + " clients, each with its own connection, share each load";
    }

    private String loads() {
        final StringBuilder html = new StringBuilder();
        for (final PeerLoad load : figures.loads()) {
            html.append("<h3>")
                    .append(HtmlTables.escape(tables.load(load).title()))
                    .append("</h3>\n")
                    .append(HtmlTables.render(tables.load(load)));
        }
        return html.toString();
    }

    /**
     * Draws one chart for each load, with the latencies of all rounds together. A load that kills nodes has only one latency, so it has no
     * chart.
     */
    private Map<PeerLoad, Chart> curves() throws IOException {
        final Map<PeerLoad, Chart> charts = new LinkedHashMap<>();
        for (final PeerLoad load :
                figures.loads().stream().filter(PeerLoad::hasLatencies).toList()) {
            final List<Chart.Series> series = new ArrayList<>();
            final List<String> systems = List.copyOf(figures.titles().keySet());
            for (int i = 0; i < systems.size(); i++) {
                final Histogram latencies = latencies(systems.get(i), load);
                if (latencies.getTotalCount() > 0) {
                    series.add(new Chart.Series(
                            String.valueOf(figures.titles().get(systems.get(i))),
                            PercentileCurve.y(latencies),
                            "--s" + i));
                }
            }
            if (!series.isEmpty()) {
                charts.put(
                        load,
                        new Chart(
                                "curves",
                                PercentileCurve.KIND,
                                HeadlineTable.words(run.plan(), load),
                                PercentileCurve.x(),
                                series,
                                null,
                                List.of()));
            }
        }
        return charts;
    }

    private Histogram latencies(final String system, final PeerLoad load) throws IOException {
        final Histogram sum = LatencyHistogram.create();
        for (final LoadFigures round : figures.of(system, load)) {
            if (round.failure() == null) {
                directory.readHistograms(round.hlog(), load.key()).forEach(sum::add);
            }
        }
        return sum;
    }
}
