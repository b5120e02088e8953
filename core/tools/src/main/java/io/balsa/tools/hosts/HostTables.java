package io.balsa.tools.hosts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import io.balsa.tools.TextTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a survey of hosts. The tables for {@code status} and {@code top} fit on a screen, whatever the number of groups. */
public record HostTables(HostSurvey survey) {
    private static final int SHOWN_GROUPS = 10;
    private static final Set<String> NUMBERS = Set.of(
            "zone", "replicas", "leaders", "stopped", "max lag", "up", "term", "commit", "active", "entries/s", "cpu");

    public List<String> status(final int width) {
        final TextTable table = new TextTable(
                List.of("host", "address", "zone", "replicas", "leaders", "stopped", "max lag", "up"), NUMBERS);
        for (final HostStatus host : survey.hosts().values()) {
            table.add(cells(
                    host.hostId(),
                    host.address(),
                    host.zone() == 0 ? "-" : host.zone(),
                    host.replicas().size(),
                    count(host, ReplicaReport::isLeader),
                    count(host, replica -> !replica.problem().isEmpty()),
                    maxLag(host.replicas()),
                    host.uptimeMs() / 1000 + " s"));
        }
        final List<String> lines = new ArrayList<>(table.lines(width, List.of("up", "address")));
        lines.addAll(summary());
        new HostNotes(survey).lines().forEach(note -> lines.add(oneLine(note)));
        return lines;
    }

    /** Counts the groups, and lists equal problems together, each with its advice. */
    private List<String> summary() {
        final Map<String, List<Integer>> byProblem = Stream.concat(
                        survey.groups().keySet().stream(), survey.unseenGroups().keySet().stream())
                .collect(Collectors.groupingBy(survey::problemOf, TreeMap::new, Collectors.toList()));
        final int healthy =
                Objects.requireNonNullElse(byProblem.remove(""), List.of()).size();
        final List<String> lines = new ArrayList<>(survey.silentHosts());
        Collections.addAll(
                lines,
                "",
                "groups: " + (survey.groups().size() + survey.unseenGroups().size()) + ", healthy: " + healthy);
        byProblem.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().size()))
                .limit(SHOWN_GROUPS)
                .forEach(entry -> lines.add(some(entry.getValue()) + ": " + oneLine(entry.getKey())
                        + duration(entry.getValue()) + ". To do: "
                        + survey.adviceFor(entry.getValue().getFirst())));
        if (!byProblem.isEmpty()) {
            lines.add("For all of them, run: cluster hosts groups --unhealthy");
        }
        return lines;
    }

    private String duration(final List<Integer> groupIds) {
        final long seconds = groupIds.stream().mapToLong(this::impairedMs).max().orElse(0) / 1000;
        return seconds == 0 ? "" : " (for " + seconds + " s)";
    }

    /** Returns the longest time for which a member has been unable to serve. */
    private long impairedMs(final int groupId) {
        final List<ReplicaReport> replicas = survey.groups().getOrDefault(groupId, List.of());
        return replicas.stream()
                .filter(replica -> replicas.get(0).hasMember(replica.hostId()))
                .flatMap(replica -> Stream.ofNullable(replica.impairment()))
                .mapToLong(Impairment::durationMs)
                .max()
                .orElse(0);
    }

    private static String some(final List<Integer> groupIds) {
        return "group " + groupIds.get(0) + (groupIds.size() > 1 ? " and " + (groupIds.size() - 1) + " more" : "");
    }

    List<String> groups(final Predicate<ReplicaReport> isShown) {
        final TextTable table = new TextTable(
                List.of("group", "leader", "voters", "learners", "term", "commit", "max lag", "problem"), NUMBERS);
        survey.groups().forEach((id, replicas) -> {
            final ReplicaReport first = replicas.get(0);
            if (replicas.stream().anyMatch(isShown)) {
                table.add(cells(
                        id,
                        leader(first),
                        ids(first.voters()),
                        ids(first.learners()),
                        first.term(),
                        first.commitIndex(),
                        maxLag(replicas),
                        oneLine(survey.problemOf(id)) + duration(List.of(id))));
            }
        });
        return table.lines();
    }

    /** Shows the rates since an earlier survey. The entries of a group count for the host that leads it. */
    public List<String> top(final HostSurvey before, final int width) {
        final TextTable hosts = new TextTable(
                List.of("host", "address", "replicas", "leaders", "active", "entries/s", "max lag", "cpu"), NUMBERS);
        final Map<ReplicaReport, Double> rates = new LinkedHashMap<>();
        for (final HostStatus host : survey.hosts().values()) {
            final HostStatus earlier = before.hosts().getOrDefault(host.hostId(), host);
            final long passedMs = host.uptimeMs() - earlier.uptimeMs();
            double total = 0;
            for (final ReplicaReport replica : host.replicas()) {
                final long entries = replica.commitIndex()
                        - before.groups()
                                .getOrDefault(replica.groupId(), List.of(replica))
                                .get(0)
                                .commitIndex();
                if (replica.isLeader() && passedMs > 0 && entries > 0) {
                    rates.put(replica, entries * 1e3 / passedMs);
                    total += entries * 1e3 / passedMs;
                }
            }
            hosts.add(cells(
                    host.hostId(),
                    host.address(),
                    host.replicas().size(),
                    count(host, ReplicaReport::isLeader),
                    count(host, rates::containsKey),
                    passedMs > 0 ? Math.round(total) : "-",
                    maxLag(host.replicas()),
                    passedMs > 0 ? (host.cpuNs() - earlier.cpuNs()) / passedMs / 10_000 + "%" : "-"));
        }
        final List<String> lines = new ArrayList<>(hosts.lines(width, List.of("address", "replicas")));
        lines.addAll(summary());
        if (!rates.isEmpty()) {
            final TextTable busiest = new TextTable(List.of("busiest group", "leader", "voters", "entries/s"), NUMBERS);
            rates.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .limit(SHOWN_GROUPS)
                    .forEach(rate -> busiest.add(cells(
                            rate.getKey().groupId(),
                            leader(rate.getKey()),
                            ids(rate.getKey().voters()),
                            Math.round(rate.getValue()))));
            lines.add("");
            lines.addAll(busiest.lines());
        }
        return lines;
    }

    public String json(final List<String> waits) {
        final ObjectNode all = JsonNodeFactory.instance.objectNode();
        final ArrayNode hosts = all.putArray("hosts");
        final HostNotes notes = new HostNotes(survey);
        all.put("placement", notes.placement());
        survey.hosts()
                .forEach((id, host) -> hosts.addObject()
                        .put("hostId", id)
                        .put("address", host.address())
                        .put("zone", host.zone())
                        .put("replicas", host.replicas().size())
                        .put("leaders", count(host, ReplicaReport::isLeader))
                        .put("catchingUp", count(host, notes::catchesUp))
                        .put(
                                "sizeBytes",
                                host.replicas().stream()
                                        .mapToLong(ReplicaReport::sizeBytes)
                                        .sum())
                        .put("uptimeMs", host.uptimeMs()));
        survey.silentHosts().forEach(all.putArray("silentHosts")::add);
        waits.forEach(all.putArray("waits")::add);
        survey.unseenGroups().keySet().forEach(all.putArray("unseenGroups")::add);
        final ArrayNode groups = all.putArray("groups");
        survey.groups().forEach((id, replicas) -> {
            final ReplicaReport first = replicas.get(0);
            final ObjectNode group = groups.addObject()
                    .put("groupId", id)
                    .put("leaderId", first.isLeader() ? first.hostId() : 0)
                    .put("term", first.term())
                    .put("commitIndex", first.commitIndex())
                    .put("maxLag", maxLag(replicas))
                    .put("sizeBytes", first.sizeBytes())
                    .put("commandVersion", first.commandVersion())
                    .put("impairedMs", impairedMs(id))
                    .put("problem", survey.problemOf(id));
            first.voters().forEach(group.putArray("voters")::add);
            first.learners().forEach(group.putArray("learners")::add);
        });
        return all.toString();
    }

    /** Returns the most entries that one of the replicas has not applied. A replica that is no member does not count. */
    private long maxLag(final List<ReplicaReport> replicas) {
        long lag = 0;
        for (final ReplicaReport replica : replicas) {
            final ReplicaReport first = Objects.requireNonNull(survey.groups().get(replica.groupId()))
                    .get(0);
            lag = Math.max(lag, first.hasMember(replica.hostId()) ? first.commitIndex() - replica.appliedIndex() : 0);
        }
        return lag;
    }

    private static long count(final HostStatus host, final Predicate<ReplicaReport> condition) {
        return host.replicas().stream().filter(condition).count();
    }

    private static Object leader(final ReplicaReport first) {
        return first.isLeader() ? first.hostId() : "-";
    }

    private static String ids(final List<Integer> ids) {
        return ids.isEmpty() ? "-" : String.join(",", cells(ids.toArray()));
    }

    /** A problem may contain the message of a service's exception. */
    private static String oneLine(final String text) {
        return text.isEmpty() ? text : text.replaceAll("\\p{Cc}", " ");
    }

    private static List<String> cells(final Object... values) {
        return Stream.of(values).map(String::valueOf).toList();
    }
}
