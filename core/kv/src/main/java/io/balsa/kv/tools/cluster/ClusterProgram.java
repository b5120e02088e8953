package io.balsa.kv.tools.cluster;

import io.balsa.codec.ClientFrame;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.StoreErrors;
import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.keys.HistoryCommand;
import io.balsa.kv.tools.keys.KeyCommands;
import io.balsa.kv.tools.keys.LeaseCommand;
import io.balsa.kv.tools.keys.LockCommand;
import io.balsa.kv.tools.keys.ScanCommand;
import io.balsa.kv.tools.keys.StoreClients;
import io.balsa.kv.tools.keys.TxnCommand;
import io.balsa.kv.tools.keys.UsersCommand;
import io.balsa.kv.tools.keys.WatchCommand;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterLocation;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.kv.tools.nodes.JoinedNode;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.kv.tools.nodes.NodesElsewhere;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterLock;
import io.balsa.tools.CommandLines;
import io.balsa.tools.hosts.HostTables;
import io.balsa.tools.hosts.HostsCommand;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * The program of {@code scripts/cluster}: runs a cluster of real processes on this machine, and sends requests to it.
 *
 * <p>Exit codes: 0 for success. 1 for a failure, a missing key, or an unexpected value. 2 for invalid arguments. 3 if the command
 * succeeded, but its output could not be written.
 */
@Command(
        name = "cluster",
        description = "Runs a key-value store on this machine, one process per node, and sends requests to it.",
        addMethodSubcommands = false,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Write -- before a key or value that begins with -, as in: cluster put -- temperature -5",
            "Exit codes: 0 success; 1 failure, missing key or unexpected value; 2 invalid arguments;",
            "3 the command succeeded, but its output could not be written"
        })
public final class ClusterProgram {
    /** A node is usually ready two seconds after its start. It can need ten times as long when other programs keep all cores busy. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_PORT = 65_535;
    private final PrintStream out;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Folder of the cluster; default: data/cluster in the work tree.")
    private @Nullable Path folder;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            scope = ScopeType.INHERIT,
            description = "Address this group of the hosts at --at.")
    private @Nullable Integer groupId;

    @Mixin
    private final StoreUser user = new StoreUser();

    private ClusterProgram(final PrintStream out) {
        this.out = out;
    }

    /** Runs one command, and returns the exit code. */
    public static int run(final String... arguments) {
        return CommandLines.run(commandLine(System.out, arguments), System.out, arguments);
    }

    /** If the arguments begin with a subcommand, the result has only that one. To read the options of all takes longer than a request. */
    public static CommandLine commandLine(final PrintStream out, final String... arguments) {
        final ClusterProgram command = new ClusterProgram(out);
        final StoreClients clients = new StoreClients(command::members, command.user);
        final List<Object> all = new ArrayList<>(CommandLine.getCommandMethods(ClusterProgram.class, null));
        Collections.addAll(
                all,
                new JoinCommand(command::folder, command.user, START_TIMEOUT, out),
                new TopCommand(command::cluster, command::members, out),
                new HostsCommand(() -> command.groupId != null, out),
                new KeyCommands.Get(clients, out),
                new KeyCommands.Put(clients, out),
                new KeyCommands.Append(clients, out),
                new KeyCommands.Delete(clients, out),
                new KeyCommands.Cas(clients, out),
                new ScanCommand(clients, out),
                new TxnCommand(clients, out),
                new WatchCommand(clients, out),
                new HistoryCommand(clients, out),
                new LockCommand(clients, out),
                new LeaseCommand(clients, out),
                new UsersCommand(clients, out));
        final List<Object> named = all.stream()
                .filter(each -> arguments.length > 0 && nameOf(each).equals(arguments[0]))
                .toList();
        final CommandLine commandLine =
                StoreErrors.reportedBy(CommandLines.of(command, (named.isEmpty() ? all : named).toArray()));
        // Options after the lock's name belong to the program that runs while the lock is held.
        Optional.ofNullable(commandLine.getSubcommands().get("lock")).ifPresent(lock -> lock.setStopAtPositional(true));
        return commandLine;
    }

    private static String nameOf(final Object subcommand) {
        return subcommand instanceof Method method
                ? method.getName()
                : subcommand.getClass().getAnnotation(Command.class).name();
    }

    @Command(description = "Start a cluster and wait for its leader. A stopped cluster keeps its data.")
    int start(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "N",
                            description = "Number of nodes, 1 to 9; default: 3. An existing cluster keeps its size.")
                    final @Nullable Integer size,
            @Option(
                            names = "--base-port",
                            paramLabel = "PORT",
                            description = "First port to try; default: "
                                    + ClusterStart.DEFAULT_FIRST_PORT
                                    + ". For an existing cluster, the default is its previous first port.")
                    final @Nullable Integer wantedPort,
            @Option(
                            names = "--profile",
                            paramLabel = "NAME",
                            description = "Use the settings in profiles/NAME."
                                    + " Without this option, an existing cluster keeps its settings.")
                    final @Nullable String profileName,
            @Option(
                            names = "--tls",
                            description = "Encrypt all connections with TLS, with certificates for tests. This also"
                                    + " applies to later starts of this cluster.")
                    final boolean tls,
            @Option(
                            names = "--etcd",
                            description = "Also serve clients of etcd. This also applies to later starts of this"
                                    + " cluster.")
                    final boolean etcd) {
        if (wantedPort != null && (wantedPort < 1 || wantedPort > MAX_PORT)) {
            throw new IllegalArgumentException("not a port: --base-port=" + wantedPort + "; use 1 to " + MAX_PORT);
        }
        if (size != null) {
            ClusterProcesses.checkSize(size);
        }
        final boolean hasOptions = size != null || wantedPort != null || profileName != null || tls || etcd;
        // These options apply only to a whole cluster. If any is given, treat the folder as a whole cluster.
        // ClusterStart then rejects it if it holds only a joined node.
        final Optional<JoinedNode> joined = hasOptions ? Optional.empty() : JoinedNode.find(folder());
        if (joined.isPresent()) {
            joined.get().checkStopped();
            return restart(joined.get().nodeId());
        }
        final @Nullable NodeProfile profile = profileName == null
                ? null
                : NodeProfile.load(ClusterLocation.home().resolve("profiles"), profileName);
        new ClusterStart(folder(), START_TIMEOUT, out).start(size, wantedPort, profile, tls, etcd);
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Found a cluster that has one first member, beyond loopback. Run it once, at the installation."
                            + " Other clusters found themselves, and the command only waits for them.")
    int init(
            @Option(names = "--at", paramLabel = "ADDRESSES", description = ClusterMembers.ADDRESSES)
                    final @Nullable String addresses) {
        members(addresses).init(START_TIMEOUT);
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Show the status of each node, such as its role, term, log indexes, lag and memory use.")
    int status(
            @Option(names = "--at", paramLabel = "ADDRESSES", description = ClusterMembers.ADDRESSES)
                    final @Nullable String addresses,
            @Option(names = "--json", description = "Print one JSON object instead of the table.") final boolean isJson,
            @Option(
                            names = "--check",
                            description = "Exit with 1 and name the problems, unless there is a leader and each"
                                    + " member serves.")
                    final boolean isCheck) {
        final ClusterSurvey survey = addresses == null
                ? ClusterSurvey.of(cluster())
                : members(addresses).surveyRunning();
        if (survey.isOfHosts()) {
            final HostTables tables = new HostTables(members(addresses).surveyHosts());
            final List<String> unfounded = members(addresses).foundingReasons(tables.survey());
            final List<String> waits = Stream.concat(
                            unfounded.stream(), ClusterSurvey.waitsOf(tables.survey()).stream())
                    .toList();
            (isJson
                            ? Stream.of(tables.json(waits))
                            : Stream.concat(tables.status(terminalWidth()).stream(), waits.stream()))
                    .forEach(out::println);
            if (isCheck) {
                StatusCheck.checkHosts(tables.survey(), null);
                StatusCheck.requireNone(unfounded);
            }
            return CommandLine.ExitCode.OK;
        }
        if (isJson) {
            out.println(StatusTable.of(survey)
                    .json(Stream.concat(survey.waits().stream(), survey.notesOnMissingAddresses().stream())
                            .toList()));
        } else {
            StatusTable.of(survey).lines(terminalWidth()).forEach(out::println);
            survey.impairments().forEach(out::println);
            survey.waits().forEach(out::println);
            survey.notesOnMissingAddresses().forEach(note -> out.println(System.lineSeparator() + note));
        }
        if (isCheck && groupId != null) {
            StatusCheck.checkHosts(members(addresses).surveyGroup(), groupId);
        } else if (isCheck) {
            StatusCheck.checkNodes(survey, addresses == null ? membersOf(cluster()) : members(addresses));
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Kill a node with kill -9, to simulate a crash.")
    int kill(@Parameters(paramLabel = "I", description = "The node.") final int nodeId) {
        final NodeProcess node = cluster().node(nodeId);
        final long pid = node.pid();
        if (!node.kill()) {
            throw new ClusterException("the node is not running: node=" + nodeId);
        }
        out.println("node " + nodeId + " killed: pid=" + pid);
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Start a node again. A running node is stopped first.")
    int restart(@Parameters(paramLabel = "I", description = "The node.") final int nodeId) {
        final ClusterLock lock = ClusterLocation.lock(folder());
        try (lock) {
            final NodeProcess node = cluster().restart(nodeId, START_TIMEOUT);
            out.println("node " + nodeId + " is running: pid=" + node.pid());
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Transfer leadership to a node.")
    int lead(
            @Parameters(paramLabel = "I", description = "The node.") final int nodeId,
            @Option(names = "--at", paramLabel = "ADDRESSES", description = ClusterMembers.ADDRESSES)
                    final @Nullable String addresses) {
        final ClusterMembers members =
                addresses == null ? membersKnowing(runningCluster(), nodeId) : members(addresses);
        members.lead(nodeId);
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Choose the nodes that should lead. This restarts the running nodes, one at a time.")
    int prefer(
            @Parameters(
                            arity = "1..*",
                            split = ",",
                            paramLabel = "I",
                            description = "The nodes, the highest priority first; 0 for none.")
                    final List<Integer> nodeIds) {
        final ClusterLock lock = ClusterLocation.lock(folder());
        try (lock) {
            new ClusterPreference(START_TIMEOUT, user, out).prefer(cluster().whole(), nodeIds);
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description = "Add a node. It becomes a voter when it has caught up. After an interruption,"
                    + " run this command again. To start a new node on another machine, run 'cluster join' there.")
    int add(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "I",
                            description = "Id of the new node, which must be running. Requires --at.")
                    final @Nullable Integer nodeId,
            @Option(
                            names = "--at",
                            paramLabel = "ADDRESSES",
                            description = ClusterMembers.ADDRESSES + " Include the new node's address.")
                    final @Nullable String addresses,
            @Option(
                            names = "--witness",
                            description = JoinCommand.WITNESS
                                    + " Not allowed with --at: start that node with witness=1 instead.")
                    final boolean isWitness) {
        if (isWitness && addresses != null) {
            throw new IllegalArgumentException(
                    "--witness is not allowed with --at; start the node with witness=1, and omit --witness");
        }
        if ((nodeId == null) != (addresses == null)) {
            throw new IllegalArgumentException("give both the node id and --at, or neither; for a running"
                    + " node, write: add I --at HOST:PORT,HOST:PORT");
        }
        if (nodeId != null) {
            members(addresses).add(nodeId);
        } else {
            final ClusterLock lock = ClusterLocation.lock(folder());
            try (lock) {
                new ClusterGrowth(START_TIMEOUT, user, out)
                        .grow(runningCluster().whole(), isWitness);
            }
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description = "Remove a node from the cluster. If it runs on this machine, also stop it. Its data is kept.")
    int remove(
            @Parameters(paramLabel = "I", description = "The node.") final int nodeId,
            @Option(names = "--at", paramLabel = "ADDRESSES", description = ClusterMembers.ADDRESSES)
                    final @Nullable String addresses) {
        if (addresses != null) {
            members(addresses).remove(nodeId);
            return CommandLine.ExitCode.OK;
        }
        final ClusterFolder before = runningCluster();
        membersKnowing(before, nodeId).remove(nodeId);
        if (before.contains(nodeId)) {
            final ClusterLock lock = ClusterLocation.lock(folder());
            try (lock) {
                // Read the folder again: another command may have changed it before the lock was taken.
                final ClusterFolder cluster = cluster();
                cluster.stop(List.of(cluster.node(nodeId)));
                cluster.onRemoved(nodeId);
            }
            out.println("node " + nodeId + " stopped");
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description = "Require that each write is stored in two zones,"
                    + " or turn this rule off ('lift') while a zone is unreachable.")
    int zones(
            @Parameters(
                            paramLabel = "require|lift",
                            description = "Use 'require' only if each node has the setting 'zone'.")
                    final String verb,
            @Option(names = "--at", paramLabel = "ADDRESSES", description = ClusterMembers.ADDRESSES)
                    final @Nullable String addresses) {
        if (!verb.equals("require") && !verb.equals("lift")) {
            throw new IllegalArgumentException("unknown argument of 'zones': " + verb + "; write require or lift");
        }
        members(addresses).twoZones(verb.equals("require"));
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Shut down all nodes. Their data is kept.")
    int stop() {
        final ClusterFolder cluster = cluster();
        final List<NodeProcess> running =
                cluster.nodes().stream().filter(NodeProcess::isRunning).toList();
        final List<NodeProcess> killed = cluster.stop(running);
        boolean done = killed.isEmpty();
        for (final NodeProcess node : cluster.nodes()) {
            final boolean isElsewhere =
                    !running.contains(node) && cluster.status(node).isPresent();
            final String how = killed.contains(node)
                    ? "killed, because it did not stop in time: log=" + node.logFile()
                    : running.contains(node) ? "stopped" : isElsewhere ? NodesElsewhere.INVISIBLE : "was not running";
            out.println("node " + node.member().nodeId() + " " + how);
            done &= !isElsewhere;
        }
        return done ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    /** Returns the terminal width that the script passes. The script passes no width when the output is not a terminal. */
    private static int terminalWidth() {
        return Integer.getInteger("balsa.columns", Integer.MAX_VALUE);
    }

    private ClusterFolder cluster() {
        checkNoGroup();
        return ClusterLocation.find(folder);
    }

    private ClusterFolder runningCluster() {
        final ClusterFolder cluster = cluster();
        cluster.checkReachable();
        return cluster;
    }

    /** @param addresses null for the cluster on this machine, which must be running */
    private ClusterMembers members(final @Nullable String addresses) {
        CommandLines.checkAtLeast("--group", groupId, 0);
        return addresses == null
                ? membersOf(runningCluster())
                : new ClusterMembers(
                        addresses, 0, Objects.requireNonNullElse(groupId, ClientFrame.NO_GROUP), user, out);
    }

    private ClusterMembers membersOf(final ClusterFolder cluster) {
        return new ClusterMembers(cluster.clientAddresses(), cluster.clusterId(), user, out);
    }

    /**
     * Rejects an unknown node id if the folder contains a whole cluster. If the folder contains a single node, the leader checks the id.
     */
    private ClusterMembers membersKnowing(final ClusterFolder cluster, final int nodeId) {
        if (cluster instanceof ClusterProcesses && !cluster.contains(nodeId)) {
            ClusterSurvey.of(cluster).checkKnown(nodeId);
        }
        return membersOf(cluster);
    }

    private Path folder() {
        checkNoGroup();
        return ClusterLocation.folder(folder);
    }

    private void checkNoGroup() {
        if (groupId != null) {
            throw new IllegalArgumentException("the cluster on this machine has only one group: --group=" + groupId
                    + "; omit --group, or name hosts with --at");
        }
    }
}
