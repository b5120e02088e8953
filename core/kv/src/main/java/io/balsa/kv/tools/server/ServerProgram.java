package io.balsa.kv.tools.server;

import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageException;
import io.balsa.kv.KvGateways;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.kv.tools.GrowthMark;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.StoreErrors;
import io.balsa.log.directory.DataDirectory;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.node.ThreadingMode;
import io.balsa.tools.CommandLines;
import io.balsa.tools.ServerOptions;
import io.balsa.tools.ServerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs one node of the replicated key-value store, as a {@link ServerProcess}. */
@Command(name = "KvServer", description = "Runs one node of a replicated key-value store.", sortOptions = false)
public final class ServerProgram implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ServerOptions options;

    private ServerProgram() {}

    /** Runs the node until it stops, and returns the exit code. */
    public static int run(final String... arguments) {
        // Netty's events for the Flight Recorder load and set up the recorder, even if nothing is recorded.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        return CommandLines.run(commandLine(), System.out, arguments);
    }

    public static CommandLine commandLine() {
        final CommandLine commandLine = StoreErrors.reportedBy(CommandLines.of(new ServerProgram()));
        commandLine.getCommandSpec().usageMessage().footerHeading("%nSettings, with their defaults:%n");
        commandLine.getCommandSpec().usageMessage().footer(settingsHelp());
        return commandLine;
    }

    @Override
    public Integer call() throws InterruptedException {
        final Properties properties = options.properties();
        final KvGateways gateways = KvGateways.of(properties);
        final NodeConfig nodeConfig = ServerOptions.configOf(properties, ServerProgram::nodeConfig);
        gateways.checkPorts(nodeConfig);
        if (options.isCheck()) {
            gateways.check(nodeConfig);
            check(nodeConfig);
            spec.commandLine().getOut().println(ServerOptions.validLine(nodeConfig));
            return CommandLine.ExitCode.OK;
        }
        final KvStateMachine store = ServerProcess.started(KvStateMachine::new);
        final RaftNode node = ServerProcess.started(() -> RaftNode.launch(nodeConfig, store));
        start(gateways, node, store);
        GrowthMark.watch(node);
        return new ServerProcess(nodeConfig, node::awaitStop, node::failure, () -> {
                    gateways.close();
                    node.close();
                })
                .serve(spec.commandLine());
    }

    private static void check(final NodeConfig node) {
        ServerOptions.checkMachine(node);
        try {
            DataDirectory.check(
                    new FileDisk(),
                    node.dataDirectory(),
                    node.clusterId(),
                    node.nodeId(),
                    node.isOn(NodeSetting.WITNESS));
        } catch (final StorageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void start(final KvGateways gateways, final RaftNode node, final KvStateMachine store) {
        try {
            gateways.start(node, store);
        } catch (final RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /**
     * Returns the settings that this program would give its node, without the settings of the gateways.
     *
     * @throws IllegalArgumentException when this program would reject the settings
     */
    public static NodeConfig configOf(final Properties settings) {
        final Properties copy = new Properties();
        copy.putAll(settings);
        KvGateways.of(copy).close();
        return nodeConfig(copy);
    }

    /**
     * Like {@link #configOf}, for a node that is about to start on this machine.
     *
     * @throws IllegalArgumentException also when a port of the node must not open
     */
    public static NodeConfig configToStart(final Properties settings) {
        final Properties copy = (Properties) settings.clone();
        try (KvGateways gateways = KvGateways.of(copy)) {
            final NodeConfig config = ServerOptions.configOf(copy, ServerProgram::nodeConfig);
            gateways.checkPorts(config);
            return config;
        }
    }

    /**
     * Checks the settings of a node and its gateways for another machine.
     *
     * @throws IllegalArgumentException if the node would reject them on any machine
     */
    public static void checkSettings(final Properties settings) {
        final Properties copy = (Properties) settings.clone();
        try (KvGateways gateways = KvGateways.of(copy)) {
            gateways.checkSettings(nodeConfig(copy));
        }
    }

    private static NodeConfig nodeConfig(final Properties properties) {
        final NodeConfig nodeConfig =
                NodeProfile.defaults().properties(properties).build();
        if (nodeConfig.threadingMode() == ThreadingMode.INVOKER) {
            throw new IllegalArgumentException(
                    "this setting is only for nodes embedded in a program: threading.mode=INVOKER; use "
                            + ThreadingMode.SHARED_ADAPTIVE_SYNC + ", " + ThreadingMode.SHARED + " or "
                            + ThreadingMode.SHARED_INLINE_SYNC);
        }
        final int responseBytes = nodeConfig.getInt(NodeSetting.MAX_RESPONSE_BYTES);
        if (responseBytes < KvResponseLayout.MIN_CAPACITY) {
            throw new IllegalArgumentException("a setting is too small for the store's responses: "
                    + NodeSetting.MAX_RESPONSE_BYTES.key() + "=" + responseBytes + "; use at least "
                    + KvResponseLayout.MIN_CAPACITY);
        }
        return nodeConfig;
    }

    private static String[] settingsHelp() {
        final List<String> lines = new ArrayList<>(List.of(
                "  first.members=IDS                 ids of the first members, as in 1,2,3; default: all",
                "  advertise=HOST[:PEER_PORT:CLIENT_PORT]    address to announce, for a node that joins or has moved",
                "  bind=HOST[:PEER_PORT:CLIENT_PORT]         address to listen on, if others use a different address",
                "  leader.preferred=IDS              nodes that should lead, the highest priority first, as in 2,3",
                "  sync.policy=EVERY_BATCH           EVERY_BATCH: sync before acknowledging; NEVER: do not sync the log",
                "  threading.mode=SHARED_ADAPTIVE_SYNC       or SHARED: a separate thread does all syncs;"
                        + " SHARED_INLINE_SYNC: one thread does everything",
                "  tls.mode=OFF                      encrypt connections: OFF, OPTIONAL or REQUIRED",
                "  tls.certificate, tls.key, tls.authorities=FILE    PEM files, see docs/operate/security.md",
                "  archive.dir=DIR                   keep a copy of the log there, see docs/operate/backups.md",
                "  admin.users=NAMES                 the client certificates that may administer",
                "  etcd.port=PORT                    also serve clients of etcd, see docs/build/etcd.md"));
        for (final NodeSetting setting : NodeSetting.values()) {
            lines.add(String.format("  %-33s %s", setting.key() + "=" + setting.defaultValue(), setting.meaning()));
        }
        return lines.toArray(String[]::new);
    }
}
