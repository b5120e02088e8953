package io.balsa.tools.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.disk.PathText;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.format.LogConfig;
import io.balsa.log.shared.GroupSummary;
import io.balsa.log.shared.LogRewrites;
import io.balsa.log.shared.StoredLog;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The commands of {@link LogProgram} for the directory of a host with many groups.
 *
 * @param groupId the option {@code --group}
 */
record HostCommands(
        HostLayout layout, @Nullable Integer groupId, PrintStream out, boolean asJson, LongConsumer progress) {
    int report(final boolean inDetail) {
        final HostReport report = HostReport.of(layout, groupId, progress);
        final List<String> problems = report.problems();
        if (asJson) {
            out.println(Json.line(report.json()));
        } else {
            if (inDetail) {
                report.lines().forEach(out::println);
            } else if (problems.isEmpty()) {
                out.println("sound: " + layout.identity() + ", loops=" + layout.loopCount() + ", groups="
                        + report.groups().stream()
                                .filter(group -> !group.state().isRemoved())
                                .count());
            }
            problems.forEach(out::println);
        }
        return problems.isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    /** Runs an action on the chosen group. */
    void withGroup(final BiConsumer<StoredLog, GroupSummary> action) {
        for (int loop = 0; groupId != null && loop < layout.loopCount(); loop++) {
            final StoredLog log = new StoredLog(layout, loop, progress);
            final GroupSummary group = log.groups().get(groupId);
            if (group != null && !group.isRemoved()) {
                action.accept(log, group);
                return;
            }
        }
        throw new IllegalArgumentException(
                (groupId == null ? "the directory holds many groups" : "the host has no group " + groupId) + ": dir="
                        + layout.path() + "; choose a group with --group, from the list of "
                        + PathText.command("log inspect"));
    }

    void extract(final Path to) {
        withGroup((log, group) -> {
            LogRewrites.extract(layout, log, group, to, LogConfig.defaults(), progress);
            final long lostIndex = group.marks().lostIndex();
            out.println(
                    asJson
                            ? Json.line(Json.object()
                                    .put("directory", to.toString())
                                    .put("lastIndex", group.lastIndex())
                                    .put("mustCatchUpTo", lostIndex))
                            : "extracted: group=" + group.id() + ", lastIndex=" + group.lastIndex() + ", dir=" + to
                                    + (lostIndex == 0 ? "" : "; this replica may have lost entries"));
        });
    }

    int repair(final boolean dryRun) {
        if (groupId != null) {
            throw new IllegalArgumentException("a repair covers all groups of a damaged log; leave out --group");
        }
        final ObjectNode json = Json.object().put("dryRun", dryRun);
        final ArrayNode loops = json.putArray("loops");
        try (HostDirectory locked = HostDirectory.open(layout, LogConfig.defaults())) {
            for (int loop = 0; loop < locked.loopCount(); loop++) {
                final StoredLog log = new StoredLog(layout, loop, progress);
                if (!log.isSound()) {
                    repair(loop, log, dryRun, loops.addObject());
                }
            }
        }
        if (loops.isEmpty()) {
            throw new StorageException("log needs no repair: directory=" + layout.path()
                    + "; to check the snapshots, run " + PathText.command("log verify"));
        }
        out.println(
                asJson
                        ? Json.line(json)
                        : (dryRun ? "then" : "next")
                                + ": start the host. A marked group does not vote until it has caught up, so it needs a"
                                + " majority without losses. If a group is missing, join it again; do not create it."
                                + " If the status still shows a replica that you have removed, remove it again");
        return CommandLine.ExitCode.OK;
    }

    private void repair(final int loop, final StoredLog log, final boolean dryRun, final ObjectNode json) {
        final String old = dryRun
                ? null
                : LogRewrites.repair(layout, loop, log, LogConfig.defaults(), progress)
                        .toString();
        json.put("loop", loop)
                .putPOJO("marked", log.harmedIds())
                .putPOJO("missing", log.lostIds())
                .put("removedTo", old);
        if (!asJson) {
            out.println((dryRun ? "would repair" : "repaired") + ": loop=" + loop + ", marked groups="
                    + log.harmedIds().size() + ", groups known to be missing=" + log.lostIds()
                    + (dryRun ? "" : "; the damaged log is kept in " + old));
        }
    }
}
