package io.balsa.kv.tools.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.client.StateDifference;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.log.state.Origin;
import io.balsa.tools.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table that shows the status of a cluster, with one line per node. */
final class StatusTable {
    private static final List<String> HEADINGS = List.of(
            "node",
            "role",
            "term",
            "leader",
            "log",
            "commit",
            "applied",
            "lag",
            "sync",
            "mapped",
            "off-heap",
            "uptime",
            "pid",
            "origin",
            "clients");
    private static final Set<String> NUMBERS =
            Set.of("term", "leader", "log", "commit", "applied", "lag", "sync", "mapped", "off-heap", "uptime", "pid");
    private static final List<String> DISPENSABLE =
            List.of("pid", "mapped", "off-heap", "origin", "sync", "log", "leader", "uptime");
    private static final String NONE = "-";
    /** Used instead of a pid if this machine cannot tell whether the process is running. */
    private static final long ELSEWHERE = -1;

    private final List<Row> rows = new ArrayList<>();

    private record Row(
            int nodeId, String address, long pid, @Nullable StatusReport report) {}

    /** Returns the table of all nodes that were asked. */
    static StatusTable of(final ClusterSurvey survey) {
        final StatusTable table = new StatusTable();
        for (final ClusterSurvey.Node node : survey.nodes()) {
            final NodeProcess process = node.process();
            table.add(node.nodeId(), node.address(), process == null ? ELSEWHERE : process.pid(), node.report());
        }
        return table;
    }

    /**
     * Adds a node.
     *
     * @param nodeId id of the node, 0 if unknown
     * @param pid id of its process, 0 if no process is running, or {@link #ELSEWHERE}
     * @param report status of the node; null if the node does not answer
     */
    void add(final int nodeId, final String address, final long pid, final @Nullable StatusReport report) {
        rows.add(new Row(nodeId, address, pid, report));
    }

    /**
     * Returns the lines, headings first.
     *
     * @param width width of the terminal; if the table is wider, the least important columns are omitted
     */
    List<String> lines(final int width) {
        final long newest = newestIndex();
        final TextTable table = new TextTable(HEADINGS, NUMBERS);
        rows.forEach(row -> table.add(cells(row, newest)));
        final List<String> lines = new ArrayList<>(table.lines(width, DISPENSABLE));
        notes().forEach(lines::add);
        return lines;
    }

    /** Returns the table and its notes as one line of JSON. Later versions may add fields, but never rename or remove one. */
    String json(final List<String> moreNotes) {
        final ObjectNode all = JsonNodeFactory.instance.objectNode();
        final ArrayNode nodes = all.putArray("nodes");
        for (final Row row : rows) {
            final StatusReport report = row.report;
            final ObjectNode node = nodes.addObject()
                    .put("nodeId", row.nodeId)
                    .put("address", row.address)
                    .put("answers", report != null);
            if (report != null) {
                node.put("clusterId", report.clusterId())
                        .put("role", role(report))
                        .put("term", report.term())
                        .put("leaderId", report.leaderId())
                        .put("firstIndex", report.firstIndex())
                        .put("lastIndex", report.lastIndex())
                        .put("commitIndex", report.commitIndex())
                        .put("appliedIndex", report.appliedIndex())
                        .put("snapshotIndex", report.snapshotIndex())
                        .put("lag", Math.max(0, newestIndex() - report.appliedIndex()))
                        .put("sync", report.syncMode().name().toLowerCase(Locale.ROOT))
                        .put("mappedBytes", report.mappedBytes())
                        .put("offHeapBytes", report.offHeapBytes())
                        .put("uptimeMs", report.uptimeMs())
                        .put("pid", report.processId())
                        .put("origin", Origin.text(report.logOrigin()))
                        .put("zone", report.zone())
                        .put("rejoining", report.isRejoining());
            }
        }
        final ArrayNode notes = all.putArray("notes");
        Stream.concat(notes(), moreNotes.stream())
                .filter(line -> !line.isEmpty())
                .forEach(notes::add);
        return all.toString();
    }

    private Stream<String> notes() {
        return Stream.of(zones(), beginnings(), versions(), lateLimits(), differences(), rejoining())
                .flatMap(List::stream);
    }

    /** The role and a small lag do not show that an emptied node cannot vote yet. */
    private List<String> rejoining() {
        final List<String> ids = nodes(report -> report != null && report.isRejoining());
        return ids.isEmpty()
                ? List.of()
                : List.of(
                        "",
                        "These nodes do not vote before they have caught up. Keep all other voters running: nodes="
                                + ids);
    }

    /** Returns the zones of the nodes that answer. Zones are shown only if a node has a zone, or if commits need two zones. */
    private List<String> zones() {
        final List<StatusReport> reports =
                rows.stream().map(Row::report).filter(Objects::nonNull).toList();
        final Map<Integer, List<Integer>> nodes = new TreeMap<>();
        reports.stream()
                .filter(report -> report.zone() != 0 && !report.isWitness())
                .forEach(report -> nodes.computeIfAbsent(report.zone(), zone -> new ArrayList<>())
                        .add(report.nodeId()));
        final boolean isNeeded = reports.stream()
                .max(Comparator.comparingLong(StatusReport::appliedIndex))
                .map(StatusReport::needsTwoZones)
                .orElse(false);
        if (!isNeeded) {
            return nodes.isEmpty()
                    ? List.of()
                    : List.of("", "Commits need only a majority, which may be in one zone: nodes by zone=" + nodes);
        }
        final String rule = "Commits need two zones: nodes by zone=" + nodes;
        return nodes.size() > 1
                ? List.of("", rule)
                : List.of(
                        "",
                        rule,
                        "Fewer than two zones answer. Writes are blocked until two zones answer,"
                                + " or until you run: cluster zones lift");
    }

    /** Returns a warning if the states of the nodes differ. */
    private List<String> differences() {
        final Map<Integer, Integer> counts = new TreeMap<>();
        StateDifference first = StateDifference.NONE;
        for (final Row row : rows) {
            final StateDifference found = row.report == null ? StateDifference.NONE : row.report.stateDifference();
            if (found.members() > 0) {
                counts.put(row.nodeId, found.members());
                first = first.members() == 0 || found.differentIndex() < first.differentIndex() ? found : first;
            }
        }
        if (counts.isEmpty()) {
            return List.of();
        }
        return List.of(
                "",
                "The states of the nodes differ, although they have applied the same entries: last equal index="
                        + first.equalIndex() + ", first different index=" + first.differentIndex(),
                "For each node, the number of members with a different state: " + counts,
                adviceOnDifferences(counts));
    }

    /** Returns advice on which nodes to replace. A node counts as wrong if its state differs from a state that most members share. */
    private String adviceOnDifferences(final Map<Integer, Integer> counts) {
        final long replicas = rows.stream()
                .filter(row -> row.report == null || !row.report.isWitness())
                .count();
        final List<Integer> wrong = counts.keySet().stream()
                .filter(nodeId -> 2L * counts.getOrDefault(nodeId, 0) > replicas)
                .toList();
        return wrong.isEmpty() || 2L * wrong.size() > replicas
                ? "These numbers do not show which nodes are wrong."
                        + " If a node was just replaced, wait for the next comparison."
                : "Replace these nodes, because they differ from most others: nodes=" + wrong;
    }

    /** Returns a note about nodes whose release is too old for the active command version, or about nodes that block a newer version. */
    private List<String> versions() {
        final int inForce = highest(StatusReport::commandVersion);
        final int newest = highest(StatusReport::newestCommandVersion);
        final List<String> tooOld = nodes(report ->
                report != null && report.commandVersion() < inForce && report.newestCommandVersion() < inForce);
        final List<String> holding = nodes(report -> report == null || report.newestCommandVersion() < newest);
        if (!tooOld.isEmpty()) {
            return List.of(
                    "",
                    "Command version " + inForce
                            + " is active. These nodes are too old for it. Start them with the"
                            + " release that the others run: nodes=" + tooOld);
        }
        final boolean hasLeader = highest(StatusReport::leaderId) != 0;
        if (newest > inForce && hasLeader && !holding.isEmpty()) {
            return List.of(
                    "",
                    "Command version " + newest + " is not active yet. These nodes are down, run an older release,"
                            + " or are limited by max.command.version: nodes=" + holding);
        }
        return List.of();
    }

    /** A node that has applied a version above its own limit knows that version. So the limit comes from a setting. */
    private List<String> lateLimits() {
        final List<String> ids =
                nodes(report -> report != null && report.newestCommandVersion() < report.commandVersion());
        return ids.isEmpty()
                ? List.of()
                : List.of(
                        "",
                        "Command version " + highest(StatusReport::commandVersion)
                                + " is already active, so no node can go back."
                                + " Remove max.command.version, which was set too late: nodes=" + ids);
    }

    private List<String> nodes(final Predicate<@Nullable StatusReport> which) {
        return rows.stream()
                .filter(row -> which.test(row.report))
                .map(row -> row.nodeId == 0 ? row.address : Integer.toString(row.nodeId))
                .toList();
    }

    private int highest(final ToIntFunction<StatusReport> version) {
        return rows.stream()
                .map(Row::report)
                .filter(report -> report != null && !report.isWitness())
                .mapToInt(version)
                .max()
                .orElse(0);
    }

    /**
     * Returns a warning if the nodes have logs with different origins. The origin is an id that identifies the history of a log. Origins
     * differ when a majority has started again with empty disks.
     */
    private List<String> beginnings() {
        final Map<String, List<Integer>> nodes = new TreeMap<>();
        for (final Row row : rows) {
            if (row.report != null && row.report.logOrigin() != 0) {
                nodes.computeIfAbsent(origin(row.report.logOrigin()), origin -> new ArrayList<>())
                        .add(row.nodeId);
            }
        }
        if (nodes.size() < 2) {
            return List.of();
        }
        return List.of(
                "",
                "The logs of these nodes have " + nodes.size()
                        + " different origins, so the nodes reject each other: nodes by origin=" + nodes,
                "To keep the majority's data, first stop all nodes with another origin. Then empty their directories.",
                "To keep a minority's data, do not empty any directory, because that could prevent leader elections.",
                "Instead, put back the old directories of the majority, or run balsa backup recover.");
    }

    /** Returns the index from which the lag of a node is measured. It is the maximum of the leader's last index and all commit indexes. */
    private long newestIndex() {
        long newest = 0;
        for (final Row row : rows) {
            final StatusReport report = row.report;
            if (report != null) {
                newest = Math.max(newest, report.role() == NodeRole.LEADER ? report.lastIndex() : report.commitIndex());
            }
        }
        return newest;
    }

    private static List<String> cells(final Row row, final long newest) {
        final StatusReport report = row.report;
        final String id = row.nodeId == 0 ? NONE : Integer.toString(row.nodeId);
        if (report == null) {
            final String role = row.pid == 0 && row.nodeId != 0 ? "down" : "no answer";
            final String pid = row.pid <= 0 ? NONE : Long.toString(row.pid);
            return List.of(
                    id, role, NONE, NONE, NONE, NONE, NONE, NONE, NONE, NONE, NONE, NONE, pid, NONE, row.address);
        }
        return List.of(
                id,
                role(report),
                Long.toString(report.term()),
                report.leaderId() == 0 ? NONE : Integer.toString(report.leaderId()),
                report.firstIndex() + ".." + report.lastIndex(),
                Long.toString(report.commitIndex()),
                Long.toString(report.appliedIndex()),
                Long.toString(Math.max(0, newest - report.appliedIndex())),
                report.syncMode().name().toLowerCase(Locale.ROOT),
                megabytes(report.mappedBytes()),
                megabytes(report.offHeapBytes()),
                uptime(Duration.ofMillis(report.uptimeMs())),
                Long.toString(report.processId()),
                origin(report.logOrigin()),
                row.address);
    }

    /** Returns the first half of a log's origin (its random id), as text. This half is enough to distinguish two origins. */
    private static String origin(final long number) {
        return number == 0 ? NONE : Origin.text(number).substring(0, Integer.BYTES * 2);
    }

    private static String megabytes(final long bytes) {
        return (bytes >> 20) + "MB";
    }

    static String role(final StatusReport report) {
        return report.isWitness()
                ? "witness"
                : report.role().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String uptime(final Duration duration) {
        if (duration.toDays() > 0) {
            return duration.toDays() + "d" + duration.toHoursPart() + "h";
        }
        if (duration.toHours() > 0) {
            return duration.toHours() + "h" + duration.toMinutesPart() + "m";
        }
        if (duration.toMinutes() > 0) {
            return duration.toMinutes() + "m" + duration.toSecondsPart() + "s";
        }
        return duration.toSeconds() + "s";
    }
}
