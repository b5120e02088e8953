package io.balsa.kv.tools;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.OfflineBackup;
import io.balsa.node.RemainingNode;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.agrona.concurrent.SystemNanoClock;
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
 * Main class of {@code scripts/backup}: backs up a cluster, and creates a new cluster from a backup.
 *
 * <p>Exit codes: 0 success, and the data read is intact; 1 damage or failure; 2 invalid arguments; 3 success, but the output was lost.
 */
@Command(
        name = "backup",
        description = "Backs up a cluster, verifies a backup, and creates a new cluster from one.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Exit codes: 0 success, 1 damage or failure, 2 invalid arguments, 3 success, but the output was lost"
        })
public final class BackupProgram {
    private static final int DEFAULT_FIRST_PORT = 7500;
    private static final long ANY_CLUSTER = 0;

    private final PrintStream out;
    private final Disk disk = new FileDisk();

    @Spec
    private CommandSpec spec;

    @Mixin
    private final UserOption user = new UserOption();

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print a JSON object.")
    private boolean asJson;

    private BackupProgram(final PrintStream out) {
        this.out = out;
    }

    /** Runs one command, then exits the JVM. */
    public static void main(final String[] arguments) {
        System.exit(CommandLines.run(commandLine(System.out), System.out, arguments));
    }

    static CommandLine commandLine(final PrintStream out) {
        return CommandLines.of(new BackupProgram(out));
    }

    @Command(
            description =
                    "Back up every write acknowledged so far, while the cluster is running. A node writes a snapshot,"
                            + " which is copied to FILE. If the node is on another machine, its client port sends the"
                            + " copy.")
    int create(
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "FILE",
                            description = "The new backup. An existing file is never replaced.")
                    final Path to,
            @Option(
                            names = {"--at", "--node"},
                            paramLabel = "HOST:PORT",
                            description =
                                    "Client addresses of one or more nodes, separated by commas; nodes on this machine"
                                            + " are preferred. Default: the nodes that scripts/cluster started.")
                    final @Nullable String addresses,
            @Option(
                            names = "--dir",
                            paramLabel = "DIR",
                            description =
                                    "Folder of the cluster that scripts/cluster started; default: data/cluster in the"
                                            + " work tree.")
                    final @Nullable Path folder,
            @Option(
                            names = "--timeout",
                            paramLabel = "SECONDS",
                            defaultValue = "600",
                            description = "Time limit for the snapshot; default: 600.")
                    final long timeoutSeconds) {
        if (timeoutSeconds < 1) {
            throw new IllegalArgumentException("not a time: --timeout=" + timeoutSeconds + "; use 1 or more seconds");
        }
        final Path file = requirePlace(to);
        final Duration timeout = Duration.ofSeconds(timeoutSeconds);
        final ClusterBackup backup =
                new ClusterBackup(disk, user, spec.commandLine().getErr());
        if (addresses == null) {
            final ClusterProcesses cluster = ClusterProgram.findCluster(folder);
            print("backup", backup.create(cluster.clientAddresses(), cluster.clusterId(), file, timeout));
        } else {
            print("backup", backup.create(addresses, ANY_CLUSTER, file, timeout));
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Back up the key-value store from the data directories of its nodes, when a majority of them is"
                            + " lost, or to undo a mistake. The directories are not changed. Name all that are left: the"
                            + " best one is used.")
    int recover(
            @Parameters(
                            paramLabel = "DIR",
                            arity = "1..*",
                            description = "Data directory of a node. It contains node.id, as data/cluster/node-1/data.")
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
                            description =
                                    "Leave out later writes. A date and a time, such as 2026-12-24T17:30:00; default:"
                                            + " now.")
                    final @Nullable Instant until,
            @Option(
                            names = "--until-index",
                            paramLabel = "INDEX",
                            defaultValue = "" + Long.MAX_VALUE,
                            showDefaultValue = CommandLine.Help.Visibility.NEVER,
                            description = "Leave out later log entries. scripts/log dump shows them; default: all.")
                    final long lastIndex) {
        if (lastIndex < 1) {
            throw new IllegalArgumentException("not the index of an entry: --until-index=" + lastIndex);
        }
        final Path file = requirePlace(to);
        final OfflineBackup backup = OfflineBackup.of(
                disk, directories.stream().map(LogProgram::requireDirectory).toList(), progress());
        final long lastMs = until == null ? Long.MAX_VALUE : until.toEpochMilli();
        final SnapshotFile created = backup.create(KvStateMachine::new, lastIndex, lastMs, file);
        final PrintWriter err = spec.commandLine().getErr();
        for (final RemainingNode node : backup.nodes()) {
            err.println("node " + node.identity().nodeId() + ": last index=" + node.lastIndex() + ", term="
                    + node.lastTerm() + ", dir=" + node.directory());
        }
        final long missing = backup.highestIndex() - backup.nodes().get(0).lastIndex();
        if (missing > 0) {
            err.println("missing: the cluster has had " + missing + " more entries, up to index "
                    + backup.highestIndex() + "; if another data directory still exists, name it, too");
        }
        print("backup", created);
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Check all of a backup, and describe it.")
    int verify(@Parameters(paramLabel = "FILE", description = "The backup.") final Path file) {
        print("whole", ClusterRestore.verify(disk, requireFile(file), progress()));
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description = "Create a new cluster from a backup. Start it with: cluster start --dir DIR. To run a node on"
                    + " another machine, copy DIR/node-I/data there.")
    int restore(
            @Parameters(paramLabel = "FILE", description = "The backup.") final Path file,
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
                                    "Id of the new cluster. It must differ from the old one, so that old and new nodes"
                                            + " reject each other.")
                    final long clusterId,
            @Option(
                            names = "--nodes",
                            paramLabel = "N",
                            defaultValue = "3",
                            description = "Number of nodes, 1 to 9; default: 3.")
                    final int size) {
        final Path target = absolute(folder);
        final ClusterProcesses cluster = ClusterRestore.restore(
                disk, requireFile(file), target, clusterId, size, DEFAULT_FIRST_PORT, progress());
        final long index = SnapshotCopy.describe(disk, absolute(file)).head().index();
        if (asJson) {
            out.println(Json.line(Json.of(cluster, target).put("index", index)));
            return CommandLine.ExitCode.OK;
        }
        cluster.nodes()
                .forEach(node -> out.println("node " + node.member().nodeId() + "  data " + node.dataDirectory()));
        out.println("restored: cluster=" + clusterId + ", index=" + index
                + "; start it with: scripts/cluster start --dir " + target);
        return CommandLine.ExitCode.OK;
    }

    private void print(final String outcome, final SnapshotFile file) {
        out.println(asJson ? Json.line(Json.of(file)) : outcome + ": " + description(file));
    }

    private ReadingProgress progress() {
        return new ReadingProgress(spec.commandLine().getErr(), SystemNanoClock.INSTANCE);
    }

    private static String description(final SnapshotFile file) {
        final SnapshotHead head = file.head();
        return "file=" + file.path() + ", index=" + head.index() + ", term=" + head.term() + ", bytes=" + file.length()
                + ", cluster=" + head.writer().clusterId() + ", written by node "
                + head.writer().nodeId() + ", " + head.membership();
    }

    private static Path requirePlace(final Path to) {
        final Path file = absolute(to);
        final Path place = file.getParent();
        if (Files.exists(file) || place == null || !Files.isDirectory(place)) {
            throw new IllegalArgumentException(
                    "not a place for a backup: --to=" + file + "; name a new file in an existing folder");
        }
        return file;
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
