package io.balsa.tools.hosts;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The lines of {@code cluster status} that appear only at times: about catch-ups, stalled disks, drains, an upgrade, and placement. */
record HostNotes(HostSurvey survey) {
    private static final int MOST_VERSION_LINES = 10;

    List<String> lines() {
        final List<String> lines = new ArrayList<>();
        final Map<Integer, Long> catchUps = survey.hosts().values().stream()
                .flatMap(host -> host.replicas().stream())
                .filter(this::catchesUp)
                .collect(Collectors.groupingBy(ReplicaReport::hostId, TreeMap::new, Collectors.counting()));
        if (!catchUps.isEmpty()) {
            lines.add("replicas that still catch up: "
                    + catchUps.entrySet().stream()
                            .map(host -> host.getValue() + " on host " + host.getKey())
                            .collect(Collectors.joining(", ")));
        }
        survey.hosts().values().stream()
                .filter(host -> host.replicas().stream().anyMatch(HostNotes::hasStalledDisk))
                .forEach(host ->
                        lines.add("host " + host.hostId() + ": " + Impairment.Cause.STALLED_DISK.explanation()));
        survey.drainedHosts().stream()
                .filter(survey.hosts()::containsKey)
                .forEach(id -> lines.add(
                        "host " + id + " is drained, and gets no replica until: cluster hosts readmit " + id));
        lines.addAll(versions());
        final String placement = placement();
        if (placement != null) {
            lines.add("placement " + placement);
        }
        return lines;
    }

    /** Once the voters of such a host have moved, no group has this problem. */
    private static boolean hasStalledDisk(final ReplicaReport replica) {
        final Impairment impairment = replica.impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.STALLED_DISK;
    }

    /** A lag alone does not count, because the hosts have answered at different times. */
    boolean catchesUp(final ReplicaReport replica) {
        final ReplicaReport first =
                Objects.requireNonNull(survey.groups().get(replica.groupId())).get(0);
        final Impairment impairment = replica.impairment();
        return first.hasMember(replica.hostId())
                && replica.problem().isEmpty()
                && (impairment == null
                        ? first.isLeader() && replica.appliedIndex() < first.commitIndex() && replica.leaderId() == 0
                        : impairment.cause() == Impairment.Cause.CATCH_UP
                                || impairment.cause() == Impairment.Cause.REJOIN);
    }

    /** Returns a line for each state of an upgrade that some groups are in. */
    private List<String> versions() {
        final Map<String, Integer> groupCounts = new TreeMap<>();
        for (final List<ReplicaReport> replicas : survey.groups().values()) {
            final int newest = replicas.stream()
                    .mapToInt(ReplicaReport::newestCommandVersion)
                    .max()
                    .orElse(0);
            final int active = replicas.stream()
                    .mapToInt(ReplicaReport::commandVersion)
                    .max()
                    .orElse(0);
            if (newest > active) {
                groupCounts.merge(
                        "command version " + active + " is active, and " + newest + " waits", 1, Integer::sum);
            }
        }
        final List<String> lines = new ArrayList<>();
        groupCounts.forEach((state, count) -> lines.add(state + ": groups=" + count));
        final Map<String, List<Integer>> hostsByVersion = survey.hosts().values().stream()
                .filter(host -> host.replicas().stream()
                        .anyMatch(replica -> replica.problem().isEmpty()))
                .collect(Collectors.groupingBy(
                        HostNotes::newestVersions,
                        TreeMap::new,
                        Collectors.mapping(HostStatus::hostId, Collectors.toList())));
        if (!lines.isEmpty()) {
            hostsByVersion.forEach(
                    (versions, ids) -> lines.add("hosts " + ids + " can apply command version " + versions));
        }
        final List<Integer> lateIds = survey.hosts().values().stream()
                .filter(host -> host.replicas().stream()
                        .anyMatch(replica -> replica.newestCommandVersion() >= 0
                                && replica.newestCommandVersion() < replica.commandVersion()))
                .map(HostStatus::hostId)
                .toList();
        if (!lateIds.isEmpty()) {
            lines.add(
                    0,
                    "hosts " + lateIds + " got max.command.version too late: a newer version is active,"
                            + " so they cannot go back; remove the setting");
        }
        return lines.subList(0, Math.min(lines.size(), MOST_VERSION_LINES));
    }

    /** The groups of a host may run different services. */
    private static String newestVersions(final HostStatus host) {
        return host.replicas().stream()
                .mapToInt(ReplicaReport::newestCommandVersion)
                .filter(version -> version >= 0)
                .distinct()
                .sorted()
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(" or "));
    }

    /** Returns what placement does, or null if it is off everywhere. */
    @Nullable
    String placement() {
        final List<Integer> offIds = new ArrayList<>();
        String activity = "is choosing the host that acts";
        for (final HostStatus host : survey.hosts().values()) {
            final PlacementReport report = host.placement();
            if (report == null) {
                offIds.add(host.hostId());
            } else if (report.actingHostId() == host.hostId()
                    && !report.activity().isEmpty()) {
                return "on host " + host.hostId() + " " + report.activity();
            } else if (!report.activity().isEmpty()) {
                activity = report.activity();
            }
        }
        return offIds.size() == survey.hosts().size()
                ? null
                : offIds.isEmpty() ? activity : "waits, because it is off on the hosts " + offIds;
    }
}
