package io.balsa.tools.data;

import io.balsa.archive.ArchiveReport;
import io.balsa.backup.ArchiveBackup;
import io.balsa.backup.ClusterBackup;
import io.balsa.backup.GroupBackups;
import io.balsa.backup.GroupSet;
import io.balsa.backup.OfflineBackup;
import io.balsa.backup.PartialBackupException;
import io.balsa.backup.ReadingProgress;
import io.balsa.backup.ReplayedState;
import io.balsa.client.ClientConfig;
import io.balsa.client.StatusProbe;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.PathText;
import io.balsa.node.restore.Numbering;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import io.balsa.tools.UserOption;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The program of {@code scripts/backup}: backs up a cluster, and creates a new cluster from a backup or an archive.
 *
 * <p>Exit codes: 0 if the command succeeded and all data that it read is intact. 1 for damage or a failure. 2 for invalid arguments. 3 if
 * the command succeeded, but its output could not be written.
 */
@Command(
        name = "backup",
        description = "Backs up a cluster, verifies a backup or an archive, and creates a new cluster from one.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Exit codes: 0 success, 1 damage or failure, 2 invalid arguments, 3 success, but the output could not be written"
        })
public final class BackupProgram {
    private static final int DEFAULT_FIRST_PORT = 7500;
    private static final long ANY_CLUSTER = 0;
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);
    private static final String SOURCE =
            "A backup file or folder, an archive, a snapshot of etcd, or the file member/snap/db of etcd."
                    + " For an archive, give the folder from the setting archive.dir, or one node's folder inside it.";

    private final BundledService service;
    private final InputStream in;
    private final PrintStream out;
    private final Disk disk = new FileDisk();

    @Spec
    private CommandSpec spec;

    @Mixin
    private final UserOption user;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print a JSON object.")
    private boolean asJson;

    private BackupProgram(final BundledService service, final InputStream in, final PrintStream out) {
        this.service = service;
        this.in = in;
        this.out = out;
        user = service.newUserOption();
    }

    public static CommandLine commandLine(final BundledService service, final InputStream in, final PrintStream out) {
        return CommandLines.of(new BackupProgram(service, in, out));
    }

    @Command(
            description =
                    "Back up every write acknowledged so far, while the cluster is running. A node writes a snapshot,"
                            + " which is copied to FILE. If the node is on another machine, the snapshot is"
                            + " downloaded from the node's client port.")
    int create(
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "FILE",
                            description = "The new backup. An existing file is never replaced.")
                    final Path to,
            @Option(
                            names = "--at",
                            paramLabel = "HOST:PORT",
                            description =
                                    "Client addresses of one or more nodes, separated by commas; nodes on this machine"
                                            + " are preferred. Default: the nodes of 'cluster start'.")
                    final @Nullable String addresses,
            @Option(
                            names = "--dir",
                            paramLabel = "DIR",
                            description = "Folder of the nodes of 'cluster start'; default: data/cluster in the"
                                    + " work tree.")
                    final @Nullable Path folder,
            @Option(
                            names = "--timeout",
                            paramLabel = "SECONDS",
                            defaultValue = "600",
                            description = "Time limit for the snapshot; default: 600.")
                    final long timeoutSeconds,
            @Option(names = "--group", paramLabel = "ID", description = "Back up this group of hosts with many groups.")
                    final @Nullable Integer groupId,
            @Option(
                            names = "--all-groups",
                            description =
                                    "Back up all groups of the hosts. FILE is then a new folder. If a group does not answer, the others are still"
                                            + " saved, and the exit code is 1.")
                    final boolean allGroups,
            @Option(
                            names = "--without",
                            split = ",",
                            paramLabel = "I",
                            description = "With --all-groups: hosts that need not answer.")
                    final int @Nullable [] goneIds) {
        if (goneIds != null && !allGroups) {
            throw new IllegalArgumentException("--without needs --all-groups; add that, or remove --without");
        }
        if (allGroups && groupId != null) {
            throw new IllegalArgumentException(
                    "--group and --all-groups cannot be used together; give only one of them");
        }
        if (timeoutSeconds < 1) {
            throw new IllegalArgumentException(
                    "the timeout is too short: --timeout=" + timeoutSeconds + "; use 1 or more seconds");
        }
        final Path file = requirePlace(to);
        final Duration timeout = Duration.ofSeconds(timeoutSeconds);
        final PrintWriter err = spec.commandLine().getErr();
        final LocalClusters.Cluster cluster = addresses == null
                ? service.localClusters().find(folder)
                : new LocalClusters.Cluster(ANY_CLUSTER, addresses);
        final String nodes = cluster.clientAddresses();
        final long clusterId = cluster.id();
        final IntFunction<byte[]> credentials = id -> user.credentials(ClientConfig.builder()
                .members(nodes)
                .clusterId(clusterId)
                .group(id)
                .build());
        final ClientConfig config =
                ClientConfig.builder().members(nodes).clusterId(clusterId).build();
        if (allGroups) {
            try {
                GroupBackups.of(config, err::println)
                        .create(file, timeout, credentials::apply, goneIds == null ? new int[0] : goneIds);
            } catch (final PartialBackupException e) {
                err.println(e.getMessage());
            }
            return report("backup", file);
        }
        final byte[] token = groupId == null ? user.credentials(config) : credentials.apply(groupId);
        final Function<String, StatusProbe> probes = address -> {
            final StatusProbe probe = StatusProbe.of(address, clusterId);
            probe.credentials(token);
            return probe;
        };
        print(
                "backup",
                new ClusterBackup(disk, probes, err::println, groupId, LEADER_TIMEOUT)
                        .create(nodes, file, head -> head, timeout));
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description = "Back up the key-value store from the data directories of its nodes. Use this"
                    + " after losing a majority of the nodes, or to undo a mistake. The directories are"
                    + " not changed. Give all data directories that still exist: their logs are merged. The command"
                    + " lists what may be lost, and asks for confirmation before it writes the backup.")
    int recover(
            @Parameters(
                            paramLabel = "DIR",
                            arity = "1..*",
                            description =
                                    "Data directory of a node. It contains node.id. Example: data/cluster/node-1/data.")
                    final List<Path> directories,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "FILE",
                            description = "The new backup. An existing file is never replaced.")
                    final Path to,
            @Option(
                            names = "--until",
                            paramLabel = "TIME",
                            converter = MomentOption.class,
                            description = "Leave out writes after this time. " + MomentOption.FORM + "; default: now.")
                    final @Nullable Instant until,
            @Option(
                            names = "--until-index",
                            paramLabel = "INDEX",
                            defaultValue = "" + Long.MAX_VALUE,
                            showDefaultValue = CommandLine.Help.Visibility.NEVER,
                            description = "Leave out log entries after this index; default: keep all."
                                    + " The command 'log dump' shows the indexes.")
                    final long lastIndex,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "20",
                            description = "List at most this many of the entries that are left out; default: 20.")
                    final long limit,
            @Option(names = "--yes", description = "Accept the losses without asking. Use this in scripts.")
                    final boolean isConfirmed) {
        requireIndex("--until-index", lastIndex);
        if (limit < 0) {
            throw new IllegalArgumentException("the limit is negative: --limit=" + limit + "; use 0 or more");
        }
        final Path file = requirePlace(to);
        final OfflineBackup backup = OfflineBackup.of(
                disk, directories.stream().map(LogProgram::requireDirectory).toList(), progress());
        final long lastMs = until == null ? Long.MAX_VALUE : until.toEpochMilli();
        try (ReplayedState state = backup.replay(service::newStateMachine, lastIndex, lastMs)) {
            final LossList losses = new LossList(new EntryText(service), backup, state, limit);
            losses.lines().forEach(spec.commandLine().getErr()::println);
            if (!isConfirmed && !confirm()) {
                throw new ClusterException("not confirmed, so nothing was written; type yes, or add --yes in a script");
            }
            final SnapshotFile created = state.write(file);
            out.println(asJson ? Json.line(Json.of(created, losses)) : "backup: " + description(created));
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(
            name = "recover-group",
            description = "Back up a group that has lost its majority, from the best replica on the running hosts. The"
                    + " command says what may be lost, and asks for confirmation. Then use restore-group --replace.")
    void recoverGroup(
            @Mixin final GroupOnHosts group,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "FILE",
                            description = "The new backup. An existing file is never replaced.")
                    final Path to,
            @Option(names = "--yes", description = "Accept the losses without asking. Use this in scripts.")
                    final boolean isConfirmed) {
        final PrintWriter err = spec.commandLine().getErr();
        print("backup", group.backups(err).recover(group.id, requirePlace(to), warning -> {
            warning.forEach(err::println);
            return isConfirmed || confirm();
        }));
    }

    @Command(
            name = "restore-group",
            description = "Restore one group into running hosts, under its own id or a new one."
                    + " After an interruption, run this command again.")
    void restoreGroup(
            @Parameters(
                            paramLabel = "FILE",
                            description = "A backup file, or the folder of a backup of all groups that has this id.")
                    final Path source,
            @Mixin final GroupOnHosts group,
            @Option(
                            names = "--on",
                            split = ",",
                            paramLabel = "I",
                            description = "The hosts that vote; default with --replace: the old voters.")
                    final int @Nullable [] hostIds,
            @Option(
                            names = "--replace",
                            description =
                                    "Delete the group that has this id now, with all its writes since the backup.")
                    final boolean replaces,
            @Mixin final RevisionOptions revisions) {
        final Numbering numbering = revisions.numbering();
        final PrintWriter err = spec.commandLine().getErr();
        final GroupBackups backups = group.backups(err);
        final Path backup = requireGroups(source);
        final int[] voters = hostIds == null ? new int[0] : hostIds;
        final SnapshotFile file = GroupSet.verifyGroup(disk, backup, group.id, err::println);
        backups.restore(file, group.id, voters, replaces, numbering);
        out.println(
                asJson
                        ? Json.line(Json.object().put("group", group.id).put("source", backup.toString()))
                        : "restored: group=" + group.id + ", source=" + backup);
    }

    private boolean confirm() {
        final PrintWriter err = spec.commandLine().getErr();
        err.print(System.lineSeparator() + "Type yes to accept this and write the backup: ");
        err.flush();
        final Scanner answers = new Scanner(in, StandardCharsets.UTF_8);
        if (!answers.hasNextLine()) {
            err.println();
            return false;
        }
        return "yes".equalsIgnoreCase(answers.nextLine().strip());
    }

    @Command(
            description = "Check a whole backup or archive, and describe it. For an archive, list the time ranges"
                    + " that it covers. A gap between these ranges counts as damage.")
    int verify(@Parameters(paramLabel = "FILE|ARCHIVE", description = SOURCE) final Path source) {
        if (GroupSet.isAt(disk, source)) {
            return report("whole", absolute(source));
        }
        if (service.isForeign(source)) {
            try (ImportedBackup imported = service.importFile(disk, absolute(source), ANY_CLUSTER, progress())) {
                out.println(asJson ? Json.line(imported.json()) : "whole: " + imported.description());
            }
            return CommandLine.ExitCode.OK;
        }
        if (!Files.isDirectory(source)) {
            print("whole", GroupSet.verifyFile(disk, requireFile(source), progress()));
            return CommandLine.ExitCode.OK;
        }
        final List<ArchiveReport> nodes =
                ArchiveBackup.of(disk, absolute(source), progress()).nodes();
        (asJson ? List.of(Json.line(ArchiveText.json(nodes))) : ArchiveText.lines(nodes)).forEach(out::println);
        return ArchiveText.isWhole(nodes) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    @Command(
            description = "Create a new cluster from a backup, or from a point in time in an archive. Start it with:"
                    + " cluster start --dir DIR. To run node I on another machine, copy DIR/node-I/data there.")
    int restore(
            @Parameters(paramLabel = "FILE|ARCHIVE", description = SOURCE) final Path source,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "DIR",
                            description = "Folder of the new cluster; must be new or empty.")
                    final Path folder,
            @Option(
                            names = "--cluster-id",
                            required = true,
                            paramLabel = "ID",
                            description =
                                    "Id of the new cluster. It must differ from the old id, so that old and new nodes"
                                            + " reject each other.")
                    final long clusterId,
            @Option(
                            names = "--nodes",
                            paramLabel = "N",
                            defaultValue = "3",
                            description = "Number of nodes, 1 to 9, or of hosts for groups; default: 3.")
                    final int size,
            @Option(
                            names = "--at",
                            paramLabel = "TIME",
                            converter = MomentOption.class,
                            description = "The point in time to restore from an archive. " + MomentOption.FORM
                                    + "; default: the newest state.")
                    final @Nullable Instant time,
            @Option(
                            names = "--at-index",
                            paramLabel = "INDEX",
                            description = "The last log entry to take from an archive, instead of a time.")
                    final @Nullable Long index,
            @Mixin final RevisionOptions revisions,
            @Mixin final HostsRestore hosts) {
        final Numbering numbering = revisions.numbering();
        if (time != null && index != null) {
            throw new IllegalArgumentException("--at and --at-index cannot be used together; give only one of them");
        }
        final Path target = absolute(folder);
        if (hosts.isWanted(disk, source)) {
            if (time != null || index != null) {
                throw new IllegalArgumentException(
                        "groups are restored as they were saved; leave out --at and --at-index");
            }
            restoreHosts(source, target, clusterId, size, numbering, hosts);
            return CommandLine.ExitCode.OK;
        }
        if (Files.isDirectory(source)) {
            if (index != null) {
                requireIndex("--at-index", index);
            }
            final RestoreFolder place = ClusterRestore.requirePlace(service.localClusters(), disk, target, size);
            new ArchiveRestore(
                            service,
                            disk,
                            absolute(source),
                            clusterId,
                            spec.commandLine().getErr())
                    .withBackup(time, index, place, backup -> createCluster(backup, place, clusterId, size, numbering));
            return CommandLine.ExitCode.OK;
        }
        final Path file = requireFile(source);
        if (time != null || index != null) {
            throw new IllegalArgumentException("a backup contains the state of only one point in time: file=" + file
                    + "; leave out --at and --at-index, or restore from an archive (setting archive.dir)");
        }
        final RestoreFolder place = ClusterRestore.requirePlace(service.localClusters(), disk, target, size);
        if (service.isForeign(file)) {
            place.withBackup(
                    ".importing",
                    spec.commandLine().getErr(),
                    backup -> convert(file, backup, clusterId),
                    backup -> createCluster(backup, place, clusterId, size, numbering));
        } else {
            createCluster(file, place, clusterId, size, numbering);
        }
        return CommandLine.ExitCode.OK;
    }

    private void restoreHosts(
            final Path source,
            final Path target,
            final long clusterId,
            final int size,
            final Numbering numbering,
            final HostsRestore hosts) {
        final PrintWriter err = spec.commandLine().getErr();
        final GroupSet set = hosts.read(disk, requireGroups(source), err);
        hosts.check(set, clusterId, size);
        hosts.restore(disk, set.files(), new RestoreFolder(disk, target), clusterId, size, numbering, err);
        print("restored", target, set);
        err.println(
                "start host N with node.id=N, cluster.id=" + clusterId + " and data.dir=" + target.resolve("host-N"));
    }

    private void convert(final Path file, final Path backup, final long clusterId) {
        try (ImportedBackup imported = service.importFile(disk, file, clusterId, progress())) {
            spec.commandLine().getErr().println("importing: " + imported.description());
            imported.write(backup);
        }
    }

    private void createCluster(
            final Path backup,
            final RestoreFolder target,
            final long clusterId,
            final int size,
            final Numbering numbering) {
        final Map<Integer, Path> directories = ClusterRestore.restore(
                service.localClusters(),
                disk,
                backup,
                target,
                clusterId,
                size,
                DEFAULT_FIRST_PORT,
                numbering,
                progress());
        final long index = SnapshotCopy.describe(disk, backup).head().index();
        if (asJson) {
            out.println(Json.line(Json.of(clusterId, target.path(), directories).put("index", index)));
            return;
        }
        directories.forEach((nodeId, data) -> out.println("node " + nodeId + "  data " + data));
        out.println("restored: cluster=" + clusterId + ", index=" + index + "; start it with: "
                + PathText.command("cluster start --dir ") + PathText.quoted(target.path()));
    }

    private static void requireIndex(final String option, final long index) {
        if (index < 1) {
            throw new IllegalArgumentException("not the index of an entry: " + option + "=" + index);
        }
    }

    private void print(final String outcome, final SnapshotFile file) {
        out.println(
                asJson
                        ? Json.line(Json.of(file))
                        : outcome + ": " + description(file) + ", "
                                + file.head().membership());
    }

    /** Verifies and describes a backup of all groups, and returns the exit code. */
    private int report(final String outcome, final Path folder) {
        final GroupSet set = GroupSet.verify(disk, folder, spec.commandLine().getErr()::println);
        print(set.gaps().isEmpty() ? outcome : "partial", folder, set);
        return set.gaps().isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private void print(final String outcome, final Path folder, final GroupSet set) {
        out.println(
                asJson
                        ? Json.line(Json.of(folder, set))
                        : outcome + ": folder=" + folder + ", groups="
                                + set.files().size()
                                + (set.gaps().isEmpty() ? "" : "; the backup lacks " + set.gaps()));
    }

    private ReadingProgress progress() {
        return new ReadingProgress(spec.commandLine().getErr()::println);
    }

    private static String description(final SnapshotFile file) {
        final SnapshotHead head = file.head();
        return "file=" + file.path() + ", index=" + head.index() + ", term=" + head.term() + ", bytes=" + file.length()
                + ", cluster=" + head.writer().clusterId() + ", written by node "
                + head.writer().nodeId();
    }

    private Path requirePlace(final Path to) {
        final Path file = absolute(to);
        final Path place = file.getParent();
        if (disk.isTaken(file) || place == null || !Files.isDirectory(place)) {
            throw new IllegalArgumentException("the backup cannot be written to this path: --to=" + file
                    + "; name a new file in an existing folder");
        }
        return file;
    }

    private Path requireGroups(final Path source) {
        return GroupSet.isAt(disk, source) ? absolute(source) : requireFile(source);
    }

    private static Path requireFile(final Path file) {
        final Path path = absolute(file);
        if (!Files.isRegularFile(path)) {
            throw new IllegalArgumentException("no such file: " + path);
        }
        return path;
    }

    private static Path absolute(final Path path) {
        return path.toAbsolutePath().normalize();
    }
}
