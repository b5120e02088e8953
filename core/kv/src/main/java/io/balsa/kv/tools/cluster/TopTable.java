package io.balsa.kv.tools.cluster;

import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.tools.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table of {@code scripts/cluster top}: a summary, and one line per node. */
final class TopTable {
    private static final List<String> HEADINGS = List.of(
            "node",
            "role",
            "writes/s",
            "reads/s",
            "commit p50",
            "commit p99",
            "sync p50",
            "sync p99",
            "behind",
            "cpu",
            "clients",
            "term",
            "uptime",
            "address");
    private static final Set<String> TEXTS = Set.of("node", "role", "address");
    private static final Set<String> NUMBERS = Set.copyOf(
            HEADINGS.stream().filter(heading -> !TEXTS.contains(heading)).toList());
    private static final List<String> DISPENSABLE =
            List.of("uptime", "term", "clients", "address", "sync p50", "cpu", "commit p50", "reads/s", "sync p99");
    private static final String NONE = "-";

    private final List<Row> rows = new ArrayList<>();

    private record Row(
            int nodeId,
            String address,
            @Nullable StatusReport report,
            @Nullable NodeRates rates) {}

    /**
     * Adds a node.
     *
     * @param nodeId id of the node, 0 if unknown
     * @param report newest report, null if the node does not answer
     * @param rates rates of the node; null if they are not known
     */
    void add(
            final int nodeId,
            final String address,
            final @Nullable StatusReport report,
            final @Nullable NodeRates rates) {
        rows.add(new Row(nodeId, address, report, rates));
    }

    /**
     * Returns the lines: the summary, an empty line, the headings and the nodes.
     *
     * @param width width of the terminal; if the table is wider, the least important columns are omitted
     */
    List<String> lines(final int width) {
        final TextTable table = new TextTable(HEADINGS, NUMBERS);
        rows.stream().sorted(Comparator.comparingInt(Row::nodeId)).forEach(row -> table.add(cells(row)));
        final List<String> lines = new ArrayList<>(List.of(summary(), ""));
        lines.addAll(table.lines(width, DISPENSABLE));
        return lines;
    }

    private String summary() {
        final List<StatusReport> reports =
                rows.stream().map(Row::report).filter(Objects::nonNull).toList();
        final String leader = reports.stream()
                .filter(report -> report.role() == NodeRole.LEADER)
                .max(Comparator.comparingLong(StatusReport::term))
                .map(report -> "node " + report.nodeId() + " leads")
                .orElse("NO LEADER");
        final List<NodeRates> rates =
                rows.stream().map(Row::rates).filter(Objects::nonNull).toList();
        // Count only the leader's writes: every node applies all writes, and applies old writes again after a restart.
        // Add up the queries of all nodes, because only one node answers each query.
        final long writes = rates.stream()
                .filter(node -> node.now().role() == NodeRole.LEADER)
                .mapToLong(NodeRates::commandsPerSecond)
                .max()
                .orElse(0);
        final long reads = rates.stream().mapToLong(NodeRates::queriesPerSecond).sum();
        return leader + ", " + reports.size() + " of " + rows.size() + " nodes answer, " + writes + " writes/s, "
                + reads + " reads/s";
    }

    private static List<String> cells(final Row row) {
        final StatusReport report = row.report;
        final NodeRates rates = row.rates;
        final String id = row.nodeId == 0 ? NONE : Integer.toString(row.nodeId);
        final List<String> cells = new ArrayList<>();
        cells.add(id);
        cells.add(report == null ? "no answer" : StatusTable.role(report));
        cells.add(rates == null ? NONE : Long.toString(rates.commandsPerSecond()));
        cells.add(rates == null ? NONE : Long.toString(rates.queriesPerSecond()));
        cells.add(rates == null ? NONE : quantile(rates.commitTimes(), 0.5));
        cells.add(rates == null ? NONE : quantile(rates.commitTimes(), 0.99));
        cells.add(rates == null ? NONE : quantile(rates.syncTimes(), 0.5));
        cells.add(rates == null ? NONE : quantile(rates.syncTimes(), 0.99));
        cells.add(report == null || report.stateAgeNs() < 0 ? NONE : time(report.stateAgeNs()));
        cells.add(rates == null ? NONE : rates.cpuPercent() + "%");
        cells.add(report == null ? NONE : Integer.toString(report.connections()));
        cells.add(report == null ? NONE : Long.toString(report.term()));
        cells.add(report == null ? NONE : StatusTable.uptime(Duration.ofMillis(report.uptimeMs())));
        cells.add(row.address);
        return cells;
    }

    private static String quantile(final TimeDistribution times, final double part) {
        return times.count() == 0 ? NONE : time(times.quantileNs(part));
    }

    /** Returns a short text, such as {@code 85us}, {@code 1.2ms} or {@code 34s}. */
    static String time(final long timeNs) {
        final double us = timeNs / 1e3;
        if (us < 1e3) {
            return Math.round(us) + "us";
        }
        final String unit = us < 1e6 ? "ms" : "s";
        final double value = us < 1e6 ? us / 1e3 : us / 1e6;
        return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%.0f", value) + unit;
    }
}
