package io.balsa.tools.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.disk.PathText;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.shared.GroupSummary;
import io.balsa.log.shared.StoredLog;
import io.balsa.snapshot.SnapshotInspector;
import io.balsa.snapshot.SnapshotReport;
import io.balsa.tools.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that was found in the data directory of a host with many groups. */
record HostReport(HostLayout layout, List<StoredLog> logs, List<Group> groups) {
    /** A group or tombstone. */
    record Group(int loop, GroupSummary state, List<SnapshotReport> snapshots) {
        long snapshotIndex() {
            return DataReport.newestOf(snapshots).index();
        }
    }

    /**
     * Like {@link DataReport#of}.
     *
     * @param only the one group to report, or null for all
     */
    static HostReport of(final HostLayout layout, final @Nullable Integer only, final LongConsumer progress) {
        final HostReport first = ofStopped(layout, only, progress);
        return first.problems().isEmpty() ? first : ofStopped(layout, only, progress);
    }

    private static HostReport ofStopped(
            final HostLayout layout, final @Nullable Integer only, final LongConsumer progress) {
        final List<StoredLog> logs = new ArrayList<>();
        final List<Group> groups = new ArrayList<>();
        for (int loop = 0; loop < layout.loopCount(); loop++) {
            logs.add(new StoredLog(layout, loop, progress));
            for (final GroupSummary group : logs.get(loop).groups().values()) {
                if (only == null || only == group.id()) {
                    groups.add(new Group(loop, group, snapshotsOf(layout, loop, logs.get(loop), group, progress)));
                }
            }
        }
        if (only != null && groups.isEmpty()) {
            throw new IllegalArgumentException("the host has no such group: --group=" + only + "; "
                    + PathText.command("log inspect") + " lists its groups");
        }
        groups.sort(Comparator.comparingInt(group -> group.state().id()));
        return new HostReport(layout, logs, groups);
    }

    /** Returns the files and the record, oldest first. */
    private static List<SnapshotReport> snapshotsOf(
            final HostLayout layout,
            final int loop,
            final StoredLog log,
            final GroupSummary group,
            final LongConsumer progress) {
        final List<SnapshotReport> reports = new ArrayList<>(
                SnapshotInspector.inspect(layout.disk(), layout.directoryOf(group.id()), layout.identity(), progress));
        try {
            final SnapshotRecord record = log.snapshotOf(group);
            if (record != null) {
                reports.add(
                        record.index() > DataReport.newestOf(reports).index() ? reports.size() : 0,
                        SnapshotInspector.inspect(layout.disk(), record, layout.logOf(loop)));
            }
        } catch (final StorageException e) {
            // A running host may have freed the segment.
            reports.add(new SnapshotReport(layout.logOf(loop), null, e.getMessage()));
        }
        return reports;
    }

    /** Returns one line per problem, with what to do. */
    List<String> problems() {
        final List<String> problems = new ArrayList<>();
        for (final StoredLog log : logs) {
            DataReport.addProblems(problems, log.inspection());
            if (!log.isSound()) {
                problems.add("groups that may have lost data: "
                        + (log.harmedIds().size() + log.lostIds().size())
                        + "; for details, run " + PathText.command("log repair --dry-run ")
                        + PathText.quoted(layout.path()));
            }
        }
        for (final Group group : groups) {
            group.snapshots().forEach(snapshot -> DataReport.add(problems, snapshot.damage()));
            if (group.snapshotIndex() < group.state().baseIndex()) {
                problems.add("entries are missing between snapshot and log: group="
                        + group.state().id() + ", log begins after="
                        + group.state().baseIndex() + ", newest intact snapshot ends at=" + group.snapshotIndex()
                        + "; put the missing snapshot back, or remove the group from this host and join it again");
            }
        }
        return problems;
    }

    List<String> lines() {
        final List<String> lines = new ArrayList<>(List.of(
                "directory   " + layout.path(), "identity    " + layout.identity() + ", a host with many groups", ""));
        final List<String> numbers = List.of("group", "loop", "term", "vote", "snapshot", "first", "last", "catch-up");
        final TextTable table = new TextTable(
                Stream.concat(numbers.stream(), Stream.of("first members")).toList(), Set.copyOf(numbers));
        for (final Group group : groups) {
            final GroupSummary state = group.state();
            table.add(Stream.<Object>of(
                            state.id(),
                            group.loop(),
                            state.marks().term(),
                            state.marks().votedFor(),
                            group.snapshotIndex(),
                            state.baseIndex() + 1,
                            state.lastIndex(),
                            state.marks().lostIndex(),
                            state.isRemoved() ? "removed" : Arrays.toString(state.firstMembers()))
                    .map(String::valueOf)
                    .toList());
        }
        lines.addAll(table.lines());
        for (int loop = 0; loop < logs.size(); loop++) {
            lines.addAll(List.of("", "records of loop " + loop));
            lines.addAll(DataReportText.segments(logs.get(loop).inspection().segments()));
        }
        return lines;
    }

    ObjectNode json() {
        final ObjectNode node = Json.of(layout.path(), problems(), layout.identity());
        final ArrayNode loops = node.putArray("loops");
        logs.forEach(log -> Json.put(loops.addObject(), log.inspection()));
        final ArrayNode all = node.putArray("groups");
        for (final Group group : groups) {
            final GroupSummary state = group.state();
            final ArrayNode snapshots = all.addObject()
                    .put("group", state.id())
                    .put("loop", group.loop())
                    .put("removed", state.isRemoved())
                    .putPOJO("firstMembers", state.firstMembers())
                    .put("term", state.marks().term())
                    .put("votedFor", state.marks().votedFor())
                    .put("mustCatchUpTo", state.marks().lostIndex())
                    .put("baseIndex", state.baseIndex())
                    .put("lastIndex", state.lastIndex())
                    .putArray("snapshots");
            group.snapshots().forEach(snapshot -> Json.put(snapshots.addObject(), snapshot));
        }
        return node;
    }
}
