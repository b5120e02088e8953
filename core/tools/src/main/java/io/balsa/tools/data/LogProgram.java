package io.balsa.tools.data;

import io.balsa.archive.ArchiveCheck;
import io.balsa.archive.ArchiveReport;
import io.balsa.backup.ArchiveBackup;
import io.balsa.backup.LogHistory;
import io.balsa.backup.ReadingProgress;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.OwnerOnly;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LogRepair;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.LogConfig;
import io.balsa.log.shared.LogRewrites;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The program of {@code scripts/log}: inspects the data directory of a node, and repairs its log.
 *
 * <p>Exit codes: 0 if the command succeeded and all data that it read is intact. 1 for damage or a failure. 2 for invalid arguments. 3 if
 * the command succeeded, but its output could not be written.
 */
@Command(
        name = "log",
        description = "Inspects the data directory of a running or stopped node, and repairs a damaged log.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "DIR is the data directory of one node. It contains node.id. Example: data/cluster/node-1/data.",
            "'dump' and 'who' also read an archive: give the archive.dir folder, or one node's folder inside it.",
            "Exit codes: 0 success; 1 damage or failure; 2 invalid arguments;"
                    + " 3 success, but the output could not be written"
        })
public final class LogProgram {
    private final BundledService service;
    private final PrintStream out;
    private final NanoClock clock;
    private final Disk disk = new FileDisk();

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description = "Print a JSON object. The commands 'dump' and 'who' print one object per line.")
    private boolean asJson;

    @Option(
            names = "--group",
            paramLabel = "ID",
            scope = ScopeType.INHERIT,
            description = "One group in the directory of a host.")
    private @Nullable Integer groupId;

    private LogProgram(final BundledService service, final PrintStream out, final NanoClock clock) {
        this.service = service;
        this.out = out;
        this.clock = clock;
    }

    public static CommandLine commandLine(final BundledService service, final PrintStream out, final NanoClock clock) {
        return CommandLines.of(new LogProgram(service, out, clock));
    }

    @Command(description = "Show identity, term, vote, snapshots and log segments.")
    int inspect(@Parameters(paramLabel = "DIR", description = "The node's data directory.") final Path directory) {
        final HostCommands host = hostAt(directory);
        if (host != null) {
            return host.report(true);
        }
        final DataReport report = read(directory);
        if (asJson) {
            out.println(Json.line(Json.of(report)));
        } else {
            DataReportText.lines(report).forEach(out::println);
            report.problems().forEach(problem -> out.println(System.lineSeparator() + problem));
        }
        return exitCode(report);
    }

    @Command(description = "Verify all checksums of the log and the snapshots, and say how to handle damage.")
    int verify(@Parameters(paramLabel = "DIR", description = "The node's data directory.") final Path directory) {
        final HostCommands host = hostAt(directory);
        if (host != null) {
            return host.report(false);
        }
        final DataReport report = read(directory);
        if (asJson) {
            out.println(Json.line(Json.of(report)));
            return exitCode(report);
        }
        report.problems().forEach(out::println);
        if (report.problems().isEmpty()) {
            out.println("sound: " + report.directory().identity() + ", segments="
                    + report.directory().log().segments().size() + ", snapshots="
                    + report.snapshots().size());
        }
        return exitCode(report);
    }

    @Command(description = "Print log entries: index, term, type, length and content.")
    int dump(
            @Parameters(paramLabel = "DIR", description = "The node's data directory, or an archive.")
                    final Path directory,
            @Option(
                            names = "--from",
                            paramLabel = "INDEX",
                            defaultValue = "1",
                            description = "First index; default: the first in the log.")
                    final long fromIndex,
            @Option(
                            names = "--to",
                            paramLabel = "INDEX",
                            defaultValue = "" + Long.MAX_VALUE,
                            showDefaultValue = CommandLine.Help.Visibility.NEVER,
                            description = "Last index; default: the last in the log.")
                    final long toIndex,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "Maximum number of entries; default: 1000.")
                    final long limit,
            @Option(names = "--full", description = "Print each command whole, however long it is.")
                    final boolean isFull) {
        if (limit < 1 || fromIndex < 1 || toIndex < fromIndex) {
            throw new IllegalArgumentException("invalid range of entries: --from=" + fromIndex + ", --to=" + toIndex
                    + ", --limit=" + limit + "; use at least 1 for each; --to must not be below --from");
        }
        final EntryDump dump = new EntryDump(new EntryText(service, isFull), out, asJson, limit);
        final HostCommands host = hostAt(directory);
        final int exitCode = readLog(
                directory,
                data -> {
                    if (host == null) {
                        dump.print(disk, data, fromIndex, toIndex);
                    } else {
                        host.withGroup((log, group) -> dump.print(log, group, fromIndex, toIndex));
                    }
                },
                archive -> dump.printArchived(disk, archive.fullestNode().folder(), fromIndex, toIndex));
        printNote(dump.isOvertaken() ? "the node has removed entries during the dump, so some may be missing" : null);
        printNote(dump.hasMore() ? "there are more entries; print them with --from or --limit" : null);
        return exitCode;
    }

    @Command(description = "Show who has changed a key of the store: index, time, user and request.")
    int who(
            @Parameters(paramLabel = "DIR", description = "The node's data directory, or an archive.")
                    final Path directory,
            @Parameters(paramLabel = "KEY", description = "The key.") final String key) {
        final BundledService.ChangePrinter changes = service.changePrinter(out, asJson);
        return readLog(
                directory,
                data -> printNote(changes.print(
                        key, audit -> LogHistory.replay(disk, data, audit, newProgress()), "snapshot.retained")),
                archive -> printNote(changes.print(key, archive::replayHistory, "archive.bytes")));
    }

    /**
     * Reads a data directory or an archive. For an archive, also prints the covered ranges, because an archive may have gaps. Returns the
     * exit code.
     */
    private int readLog(final Path directory, final Consumer<Path> ofData, final Consumer<ArchiveBackup> ofArchive) {
        final Path path = directory.toAbsolutePath().normalize();
        if (isDataDirectory(path) || !ArchiveCheck.isArchive(disk, path)) {
            ofData.accept(requireDirectory(path));
            return CommandLine.ExitCode.OK;
        }
        final ArchiveBackup archive = ArchiveBackup.of(disk, path, newProgress());
        ofArchive.accept(archive);
        final List<ArchiveReport> read = List.of(archive.fullestNode());
        ArchiveText.lines(read).forEach(this::printNote);
        return ArchiveText.isWhole(read) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private void printNote(final @Nullable String note) {
        if (note != null) {
            spec.commandLine().getErr().println(note);
        }
    }

    @Command(
            description = "Remove damaged entries from the log of a stopped node. Later entries are"
                    + " removed too, unless the newest snapshot covers the damage. Removed data is"
                    + " saved in a separate folder. After its start, the node gets"
                    + " missing entries from the other nodes, and does not vote until it has caught up.")
    int repair(
            @Parameters(paramLabel = "DIR", description = "The node's data directory.") final Path directory,
            @Option(names = "--dry-run", description = "Show what a repair would do, and change nothing.")
                    final boolean dryRun) {
        final HostCommands host = hostAt(directory);
        if (host != null) {
            return host.repair(dryRun);
        }
        final Path path = requireDirectory(directory);
        try (DataDirectory opened = DataDirectory.openExisting(disk, path, LogConfig.defaults())) {
            final DataReport report = DataReport.ofStopped(disk, path, newProgress());
            final String obstacle = report.obstacle();
            if (obstacle != null) {
                throw new StorageException("repairing the log would not help: " + obstacle);
            }
            final List<String> problems = report.problems();
            if (report.directory().log().isSound() && !problems.isEmpty()) {
                throw new StorageException(
                        "the log needs no repair, but something else is damaged: " + problems.get(0));
            }
            final NewestSnapshot snapshot = report.newestSnapshot();
            print(dryRun ? opened.previewRepair(snapshot) : opened.repairLog(snapshot), dryRun);
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Turn the data directory of a stopped RaftNode into that of a RaftHost with group 0. Needs space for a copy"
                            + " of the log. After an interruption, run it again. Earlier releases cannot read the result.")
    int convert(@Parameters(paramLabel = "DIR", description = "The node's data directory.") final Path directory) {
        final Path path = requireDirectory(directory);
        if (hostAt(path) == null) {
            Stream.concat(Stream.of(Damage.LOG_DIRECTORY), HostLayout.GROUP_FOLDERS.stream())
                    .map(path::resolve)
                    .forEach(LogProgram::requireMovable);
        }
        LogRewrites.convert(disk, path, LogConfig.defaults(), newProgress());
        out.println(
                asJson
                        ? Json.line(
                                Json.object().put("directory", path.toString()).put("group", 0))
                        : "converted: dir=" + path + "; start a RaftHost, which has the data as group 0");
        return CommandLine.ExitCode.OK;
    }

    private static boolean isMountPoint(final Path folder) {
        try {
            final Path parent = folder.getParent();
            return parent == null || !Files.getFileStore(folder).equals(Files.getFileStore(parent));
        } catch (final IOException e) {
            throw new ClusterException(
                    "the file system of the folder cannot be determined: folder=" + folder + ", cause=" + e, e);
        }
    }

    private static void requireMovable(final Path folder) {
        if (Files.isSymbolicLink(folder) || (Files.exists(folder) && isMountPoint(folder))) {
            throw new StorageException("a link or mount point cannot be moved: path=" + folder
                    + "; replace it with a folder that has its content");
        }
    }

    @Command(
            description =
                    "Copy the log and the snapshots of one --group of a host into a new data directory of a single node."
                            + " The commands 'log who' and 'backup recover' read such a directory.")
    int extract(
            @Parameters(paramLabel = "DIR", description = "The host's data directory.") final Path directory,
            @Option(names = "--to", required = true, paramLabel = "DIR", description = "The new directory.")
                    final Path to) {
        host(requireDirectory(directory)).extract(to.toAbsolutePath().normalize());
        return CommandLine.ExitCode.OK;
    }

    /** Returns null if the directory does not belong to a host with many groups. */
    private @Nullable HostCommands hostAt(final Path directory) {
        final Path path = directory.toAbsolutePath().normalize();
        if (HostLayout.isAt(disk, path)) {
            return host(path);
        }
        if (groupId != null && groupId != 0) {
            throw new IllegalArgumentException(
                    "not the data directory of a host with many groups: dir=" + path + "; leave out --group");
        }
        return null;
    }

    private HostCommands host(final Path path) {
        return new HostCommands(HostLayout.read(disk, path), groupId, out, asJson, newProgress());
    }

    private void print(final LogRepair.Outcome outcome, final boolean dryRun) {
        if (asJson) {
            out.println(Json.line(Json.object()
                    .put("dryRun", dryRun)
                    .put("file", outcome.file().toString())
                    .put("damage", outcome.damage())
                    .put("lastIndex", outcome.lastIndex())
                    .put("complete", outcome.isComplete())
                    .put("mustCatchUpTo", outcome.mustCatchUpTo())
                    .put("removedTo", outcome.removedTo().toString())));
            return;
        }
        out.println((dryRun ? "would repair" : "repaired") + ": file=" + outcome.file() + ", " + outcome.damage());
        out.println("the log " + (dryRun ? "would end" : "ends") + " with index " + outcome.lastIndex()
                + "; a copy of the damaged or removed data " + (dryRun ? "would be kept" : "is kept") + " in "
                + outcome.removedTo());
        out.println((dryRun ? "then" : "next") + ": start the node; " + consequence(outcome));
    }

    private static String consequence(final LogRepair.Outcome outcome) {
        if (outcome.isComplete()) {
            return "it still has every entry that it may have acknowledged";
        }
        return "it gets the missing entries from the other nodes, and does not vote until it has "
                + (outcome.mustCatchUpTo() == 0
                        ? "every entry that it had before, according to those nodes"
                        : "every committed entry up to index " + outcome.mustCatchUpTo())
                + ". A leader can be elected only if a majority of all members has lost no entries."
                + " Without such a majority, run balsa backup recover";
    }

    private DataReport read(final Path directory) {
        return DataReport.of(disk, requireDirectory(directory), newProgress());
    }

    private ReadingProgress newProgress() {
        return new ReadingProgress(spec.commandLine().getErr()::println, clock);
    }

    private static int exitCode(final DataReport report) {
        return report.problems().isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private static boolean isDataDirectory(final Path path) {
        return Stream.of("node.id", "hard-state", "log").map(path::resolve).anyMatch(Files::exists);
    }

    /** Returns the absolute path of a node's data directory. */
    static Path requireDirectory(final Path directory) {
        final Path path = directory.toAbsolutePath().normalize();
        if (isDataDirectory(path)) {
            return path;
        }
        if (OwnerOnly.isClosed(path)) {
            throw new IllegalArgumentException(
                    "permission denied: dir=" + path + "; run this command as the user of the node");
        }
        final Path below = path.resolve("data");
        throw new IllegalArgumentException("not the data directory of a node: dir=" + path + "; "
                + (Files.exists(below.resolve("node.id"))
                        ? "use " + below
                        : "use the directory that contains node.id, such as data/cluster/node-1/data"));
    }
}
