package io.balsa.ranges.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.ranges.RangeStatus;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Pin;
import io.balsa.ranges.protocol.Route;
import io.balsa.tools.ClusterException;
import io.balsa.tools.TextTable;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the hosts, the register, the ranges and the open snapshots. */
@Command(
        name = "status",
        description =
                "Show the hosts, the ranges with their leaders, and open snapshots. Fails if some keys cannot be used.")
final class StatusCommand implements Runnable {
    private static final Set<String> NUMBERS =
            Set.of("replicas", "leaders", "group", "bytes", "old bytes", "locks", "seconds");

    private final PrintStream out;

    @Mixin
    private StoreOptions options;

    @Mixin
    private KeyText text;

    @Option(names = "--json", description = "Print one JSON object instead of the tables.")
    private boolean isJson;

    StatusCommand(final PrintStream out) {
        this.out = out;
    }

    @Override
    public void run() {
        final ClientConfig config = options.config();
        final HostSurvey before = HostAdmin.of(config).survey();
        List<RangeStatus> ranges = List.of();
        List<Pin> pins = List.of();
        String problem = before.groups().isEmpty() && before.unseenGroups().isEmpty()
                ? RegisterClient.NO_REGISTER
                : "the register has no leader; start a majority of its hosts, or all hosts of a new store";
        if (leaderOf(before, Route.REGISTER_GROUP) != 0) {
            try (RangeStore store = RangeStore.open(config);
                    OpenSnapshots snapshots = new OpenSnapshots(config)) {
                ranges = store.ranges();
                pins = snapshots.list();
                problem = problemOf(ranges, store);
            } catch (final ClientException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        final boolean hasNewRange = ranges.stream().anyMatch(range -> leaderOf(before, range.groupId()) == 0);
        final HostSurvey survey = hasNewRange ? HostAdmin.of(config).survey() : before;
        final List<String> lines = isJson ? List.of(json(survey, ranges, pins, problem)) : tables(survey, ranges, pins);
        for (final String line : lines) {
            out.writeBytes(line.getBytes(UTF_8));
            out.println();
        }
        if (!problem.isEmpty()) {
            throw new ClusterException(problem);
        }
    }

    private static String problemOf(final List<RangeStatus> ranges, final RangeStore store) {
        final long silent =
                ranges.stream().filter(range -> !range.problem().isEmpty()).count();
        if (silent > 0) {
            return "some ranges do not answer: count=" + silent + "; start their hosts";
        }
        // This fails while a restore is unfinished.
        store.get(new byte[0]);
        return "";
    }

    private static int leaderOf(final HostSurvey survey, final int groupId) {
        return best(survey, groupId)
                .filter(ReplicaReport::isLeader)
                .mapToInt(ReplicaReport::hostId)
                .sum();
    }

    /** Returns the report of the best informed replica, if there is one. */
    private static Stream<ReplicaReport> best(final HostSurvey survey, final int groupId) {
        return survey.groups().getOrDefault(groupId, List.of()).stream().limit(1);
    }

    private static List<Integer> hostsOf(final HostSurvey survey, final int groupId) {
        return best(survey, groupId).flatMap(best -> best.voters().stream()).toList();
    }

    private static String problemOf(final HostSurvey survey, final int groupId, final String ofQuery) {
        final String ofGroup = survey.problemOf(groupId);
        return ofGroup.isEmpty() ? ofQuery : ofGroup;
    }

    private List<String> tables(final HostSurvey survey, final List<RangeStatus> ranges, final List<Pin> pins) {
        final TextTable hosts = new TextTable(List.of("host", "address", "replicas", "leaders"), NUMBERS);
        survey.hosts()
                .forEach((id, host) -> hosts.add(cells(
                        id,
                        host.address(),
                        host.replicas().size(),
                        host.replicas().stream().filter(ReplicaReport::isLeader).count())));
        final TextTable groups = new TextTable(
                List.of("group", "from key", "bytes", "old bytes", "locks", "leader", "hosts", "problem"), NUMBERS);
        groups.add(row(survey, Route.REGISTER_GROUP, "", "(register)", "-", "-", "-"));
        for (final RangeStatus range : ranges) {
            final Key from = Key.of(text.shown(range.from()));
            groups.add(
                    range.problem().isEmpty()
                            ? row(survey, range.groupId(), "", from, range.liveBytes(), range.oldBytes(), range.locks())
                            : row(survey, range.groupId(), range.problem(), from, "?", "?", "?"));
        }
        final List<String> lines = new ArrayList<>(hosts.lines());
        lines.addAll(survey.silentHosts());
        lines.add("");
        lines.addAll(groups.lines());
        if (!pins.isEmpty()) {
            final TextTable snapshots = new TextTable(List.of("snapshot", "seconds", "client"), NUMBERS);
            pins.forEach(pin -> snapshots.add(
                    pin.isOfFormatOne()
                            ? cells(pin.id(), "?", "?")
                            : cells(pin.id(), TimeUnit.MILLISECONDS.toSeconds(pin.ageMs()), pin.client())));
            lines.add("");
            lines.addAll(snapshots.lines());
        }
        return lines;
    }

    private static List<String> row(
            final HostSurvey survey, final int groupId, final String problem, final Object... figures) {
        final int leaderId = leaderOf(survey, groupId);
        final List<String> row = new ArrayList<>(cells(groupId));
        row.addAll(cells(figures));
        row.addAll(cells(
                leaderId == 0 ? "-" : leaderId,
                String.join(",", cells(hostsOf(survey, groupId).toArray())),
                problemOf(survey, groupId, problem)));
        return row;
    }

    private static List<String> cells(final Object... values) {
        return Stream.of(values).map(String::valueOf).toList();
    }

    private String json(
            final HostSurvey survey, final List<RangeStatus> ranges, final List<Pin> pins, final String problem) {
        final ObjectNode all = JsonNodeFactory.instance.objectNode().put("problem", problem);
        final ArrayNode hosts = all.putArray("hosts");
        survey.hosts().forEach((id, host) -> hosts.addObject().put("hostId", id).put("address", host.address()));
        survey.silentHosts().forEach(all.putArray("silentHosts")::add);
        describe(all.putObject("register"), survey, Route.REGISTER_GROUP, "");
        final ArrayNode array = all.putArray("ranges");
        for (final RangeStatus range : ranges) {
            final ObjectNode object = array.addObject();
            text.put(object, "from", range.from());
            object.put("liveBytes", range.liveBytes())
                    .put("oldBytes", range.oldBytes())
                    .put("locks", range.locks());
            describe(object, survey, range.groupId(), range.problem());
        }
        final ArrayNode snapshots = all.putArray("snapshots");
        pins.forEach(pin -> snapshots
                .addObject()
                .put("snapshot", pin.id().toString())
                .put("ageMs", pin.ageMs())
                .put("client", new String(pin.client().bytes(), UTF_8)));
        return all.toString();
    }

    private static void describe(
            final ObjectNode group, final HostSurvey survey, final int groupId, final String problem) {
        group.put("groupId", groupId)
                .put("leaderId", leaderOf(survey, groupId))
                .put("problem", problemOf(survey, groupId, problem));
        hostsOf(survey, groupId).forEach(group.putArray("hostIds")::add);
    }
}
