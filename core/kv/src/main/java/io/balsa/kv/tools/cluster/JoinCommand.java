package io.balsa.kv.tools.cluster;

import io.balsa.client.ClientException;
import io.balsa.client.FreePorts;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.JoinedNode;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.kv.tools.nodes.NodesElsewhere;
import io.balsa.kv.tools.nodes.WitnessSettings;
import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.network.OwnHost;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterLock;
import io.balsa.tools.ClusterTls;
import io.balsa.tools.CommandLines;
import io.balsa.tools.ServerOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts a new node on this machine, and makes it a voter of a cluster that runs elsewhere. */
@Command(
        name = "join",
        sortOptions = false,
        description = "Start a new node here, and add it to a running cluster. The other nodes need no change. After an"
                + " interruption, run this command again.")
final class JoinCommand implements Callable<Integer> {
    static final String WITNESS = "The node only votes: it stores no data, and never leads.";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    /**
     * Settings that are ignored in the {@code --config} file. That file may belong to another member, so these values do not apply to the
     * new node.
     */
    private static final List<String> OTHERS_KEYS = List.of("node.id", "members", "first.members", "data.dir");

    private final Supplier<Path> folder;
    private final StoreUser user;
    private final Duration startTimeout;
    private final PrintStream out;

    @Option(
            names = {"--seed", "--at"},
            defaultValue = "${env:BALSA_AT}",
            required = true,
            paramLabel = "ADDRESSES",
            description = "Client address of any member, as HOST:PORT; separate several addresses with commas.")
    private String seeds = "";

    @Option(
            names = "--advertise",
            paramLabel = "ADDRESS",
            description = "Address at which others reach the new node, as HOST or HOST:PEER_PORT:CLIENT_PORT. Default:"
                    + " the address in the node's own --config. Without one, the address from which this machine"
                    + " reaches the members, and free ports,"
                    + " starting at " + ClusterStart.DEFAULT_FIRST_PORT + ".")
    private @Nullable String advertise;

    @Option(
            names = "--node-id",
            paramLabel = "ID",
            description = "Id of the new node; default: an unused id. With TLS, give the id from its certificate.")
    private int nodeId;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Further settings of the new node, such as those for TLS. You can use the file of"
                    + " another member. The address, witness and zone apply only if its node.id is that of"
                    + " --node-id; members and data.dir never do.")
    private @Nullable Path config;

    @Option(names = "--witness", description = WITNESS)
    private boolean isWitness;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Any other setting; repeat the option for more.")
    private Map<String, String> further = new LinkedHashMap<>();

    /** Information about the cluster, from the first member that answered. {@code address} is the address of that member. */
    private record Seed(String address, long clusterId, Collection<String> otherMembers) {}

    JoinCommand(final Supplier<Path> folder, final StoreUser user, final Duration startTimeout, final PrintStream out) {
        this.folder = folder;
        this.user = user;
        this.startTimeout = startTimeout;
        this.out = out;
    }

    @Override
    public Integer call() {
        CommandLines.checkAtLeast("--node-id", nodeId == 0 ? null : nodeId, 1);
        final boolean isNew;
        final JoinedNode node;
        final Member self;
        final ClusterLock lock = ClusterLock.take(folder.get());
        try (lock) {
            final Optional<JoinedNode> joined = JoinedNode.find(folder.get());
            isNew = joined.isEmpty();
            joined.ifPresent(this::requireSameSettings);
            node = joined.orElseGet(this::create);
            self = start(node);
        }
        final ClusterMembers members =
                new ClusterMembers(seeds + "," + self.clientAddress(), node.clusterId(), user, out);
        if (isNew) {
            members.promote(self.nodeId(), self.clientAddress());
        } else {
            // Add the node again, because it may have been removed since the last run of this command.
            members.add(self.nodeId());
        }
        return CommandLine.ExitCode.OK;
    }

    /** Rejects settings that differ from those stored by the first run of this command. A repeated run uses only the stored settings. */
    private void requireSameSettings(final JoinedNode joined) {
        final Properties given = givenSettings();
        if (nodeId != 0) {
            given.setProperty("node.id", Integer.toString(nodeId));
        }
        final Properties stored = ServerOptions.read(joined.settingsFile());
        for (final String key : given.stringPropertyNames()) {
            final String value = given.getProperty(key);
            final String before = stored.getProperty(key, "");
            // If the user gave only a host for advertise, the first run has stored that host with two ports.
            if (!before.equals(value)
                    && !("advertise".equals(key) && before.matches(Pattern.quote(value) + ":\\d+:\\d+"))) {
                throw new IllegalArgumentException(
                        "the node in this folder has already joined, with different settings: " + key + "="
                                + before + ", given=" + value + "; change them in " + joined.settingsFile()
                                + ", and run: cluster restart " + joined.nodeId());
            }
        }
    }

    /** Starts the node unless it is running, and returns its addresses. */
    private Member start(final JoinedNode joined) {
        new NodesElsewhere(joined).checkNoOriginal();
        final NodeProcess node =
                joined.node().isRunning() ? joined.node() : joined.restart(joined.nodeId(), startTimeout);
        joined.awaitAnswer(node, startTimeout);
        out.println("node " + joined.nodeId() + " is running: clients="
                + node.member().clientAddress() + ", pid=" + node.pid() + ", settings=" + joined.settingsFile());
        return node.member();
    }

    /**
     * Creates the new node. Checks as much as possible before the node is added to the cluster. Otherwise, a mistake would leave the
     * cluster with a learner that never runs.
     */
    private JoinedNode create() {
        if (ClusterProcesses.find(folder.get()).isPresent()) {
            throw new ClusterException("this folder contains a cluster already: dir=" + folder.get()
                    + "; add a node to it with: cluster add, or use another folder with --dir");
        }
        final Properties settings = givenSettings();
        final NodeConfig given = ServerProgram.configOf(preliminary(settings, "localhost:1:2"));
        final TlsConfig tls = given.tls();
        if (tls.mode() != TlsMode.OFF && nodeId == 0) {
            throw new IllegalArgumentException(
                    "with TLS, the node id must match the node's certificate; give that id with --node-id");
        }
        ClusterTls.useForJoined(tls);
        final Seed seed = askSeeds(settings.containsKey("cluster.id") ? given.clusterId() : 0);
        final @Nullable String chosen = settings.getProperty("advertise");
        final String address = address(chosen, seed);
        settings.setProperty("advertise", address);
        final NodeConfig node = ServerProgram.configToStart(preliminary(settings, address));
        check(node, seed);
        if (chosen != null) {
            requireOwnAddress(
                    node.self(),
                    Stream.concat(Stream.of(seed.address().strip()), seed.otherMembers().stream())
                            .toList());
        }
        if (!node.listening().equals(node.self())) {
            requireReachable(node.self(), node.listening());
        }
        final ClusterMembers members = new ClusterMembers(seeds, seed.clusterId(), user, out);
        if (node.isOn(NodeSetting.WITNESS)) {
            members.checkRoomForWitness();
        }
        try {
            settings.putAll(members.join(nodeId, JoinedNode.requestId(folder.get())));
            return JoinedNode.create(
                    folder.get(), settings, NodeProfile.ofDefaults().jvmArguments());
        } catch (final IOException e) {
            throw new ClusterException(
                    "the folder cannot be written: dir=" + folder.get() + ", cause=" + e
                            + "; remove the cause, and repeat the command",
                    e);
        }
    }

    /** Returns the settings from the file and the options. */
    Properties givenSettings() {
        final Properties settings = config == null ? new Properties() : ServerOptions.read(config);
        if (!Integer.toString(nodeId).equals(settings.getProperty("node.id"))) {
            settings.remove("advertise");
            settings.remove(NodeSetting.ZONE.key());
            settings.remove(NodeSetting.WITNESS.key());
        } else if (settings.containsKey("members")) {
            Stream.of(settings.getProperty("members").split(",", -1))
                    .map(Member::parse)
                    .filter(member -> member.nodeId() == nodeId)
                    .forEach(self -> settings.putIfAbsent("advertise", self.address()));
        }
        OTHERS_KEYS.forEach(settings::remove);
        if (isWitness) {
            WitnessSettings.applyTo(settings);
        }
        for (final String key : further.keySet()) {
            if (OTHERS_KEYS.contains(key)) {
                throw new IllegalArgumentException("the command 'join' chooses this setting itself: --set " + key
                        + "; use --node-id for the id, and --dir for the node's folder");
            }
        }
        settings.putAll(further);
        if (advertise != null) {
            settings.setProperty("advertise", advertise);
        }
        // Make the paths absolute, because the node may start in another working directory.
        for (final String key : settings.stringPropertyNames()) {
            if (key.matches("(etcd\\.)?tls\\.(certificate|key|authorities)|archive\\.dir")) {
                settings.setProperty(key, absolute(key, settings.getProperty(key)));
            }
        }
        return settings;
    }

    /** Makes a path absolute. Leaves an empty value unchanged, so that the check of the settings reports it. */
    static String absolute(final String key, final String text) {
        return text.isBlank()
                ? text
                : NodeConfig.settingOf(NodeConfig.pathOf(key, text).toAbsolutePath());
    }

    private Seed askSeeds(final long clusterId) {
        final List<String> problems = new ArrayList<>();
        for (final String address : seeds.split(",", -1)) {
            try (StatusProbe probe = StatusProbe.of(address, clusterId)) {
                final StatusReport report = probe.ask(PROBE_TIMEOUT);
                final Map<Integer, String> others = new LinkedHashMap<>(probe.otherMembers());
                // Omit the new node itself. It is in the list if an earlier attempt has made it a learner.
                others.remove(nodeId);
                return new Seed(address, report.clusterId(), others.values());
            } catch (final ClientException e) {
                problems.add(e.getMessage());
            }
        }
        throw new ClusterException("no member answers: " + String.join(", ", problems)
                + "; give the client port of a running member, and the settings for TLS if the cluster uses it");
    }

    /** Returns the value for the setting {@code advertise}. Chooses free ports if the operator has given no ports. */
    private static String address(final @Nullable String given, final Seed seed) {
        if (given != null && given.matches(".*[^:]:\\d+(:\\d+)?")) {
            return given;
        }
        final String host = given != null ? given : ownHost(seed);
        // Start the search above the ports of all members on this machine. Otherwise, the new node could take the ports
        // of a stopped member.
        final int firstPort = seed.otherMembers().stream()
                .filter(member -> member.startsWith(host + ":"))
                .mapToInt(member -> Integer.parseInt(member.substring(member.lastIndexOf(':') + 1)) + 1)
                .reduce(ClusterStart.DEFAULT_FIRST_PORT, Math::max);
        final List<Integer> ports = FreePorts.find(firstPort, 2);
        return host + ":" + ports.get(0) + ":" + ports.get(1);
    }

    /**
     * Returns the address from which this machine reaches another member. Uses the seed address only if there is no other member. The seed
     * address may be a tunnel or a local port, so it may not show how members reach this machine.
     */
    private static String ownHost(final Seed seed) {
        final String other = seed.otherMembers().stream().findFirst().orElse(seed.address());
        try {
            return OwnHost.towards(other);
        } catch (final IOException e) {
            throw new ClusterException(
                    "this machine cannot reach a member: address=" + other + ", cause=" + e
                            + "; check the network, or give the address of this machine with --advertise",
                    e);
        }
    }

    /** Returns the settings, with placeholders for the settings that the cluster decides later. */
    private Properties preliminary(final Properties settings, final String address) {
        final Properties trial = new Properties();
        trial.setProperty("cluster.id", "1");
        trial.putAll(settings);
        trial.setProperty("advertise", address);
        // A witness must not be in first.members, so give it a placeholder id that is not in that list.
        final int anyId = settings.containsKey(NodeSetting.WITNESS.key()) ? Integer.MAX_VALUE : 1;
        trial.setProperty("node.id", Integer.toString(nodeId == 0 ? anyId : nodeId));
        trial.setProperty("first.members", nodeId == 1 ? "2" : "1");
        final Path nodeFolder = ClusterFolder.nodeFolder(folder.get(), nodeId);
        trial.setProperty("data.dir", NodeConfig.settingOf(NodeProcess.dataDirectory(nodeFolder)));
        return trial;
    }

    /**
     * Checks that the members and their clients would reach the node at its address.
     *
     * @param members client addresses of the members
     */
    static void requireOwnAddress(final Member node, final List<String> members) {
        if (members.contains(node.clientAddress())) {
            throw new IllegalArgumentException("another member already has this address: advertise=" + node.address()
                    + "; give the address of this machine with --advertise, or remove that member first");
        }
        if (OwnHost.isLoopbackEverywhere(node.clientAddress())
                && !members.stream().allMatch(OwnHost::isLoopbackEverywhere)) {
            throw new IllegalArgumentException(
                    "other machines cannot connect to this address: advertise=" + node.address() + ", members="
                            + members + "; use an address in the members' network, or omit --advertise");
        }
    }

    /** Checks that the certificate matches the cluster id and the node id, and that the node can open its ports. */
    private static void check(final NodeConfig node, final Seed seed) {
        final String mismatch = node.tls().mismatch(seed.clusterId(), node.nodeId());
        if (mismatch != null) {
            throw new IllegalArgumentException(mismatch);
        }
        try {
            FreePorts.check(node.listening().host(), node.listening().peerPort());
            FreePorts.check(node.listening().host(), node.listening().clientPort());
        } catch (final IOException e) {
            throw new ClusterException(
                    "the new node could not listen: address=" + node.listening().address() + ", cause=" + e.getMessage()
                            + "; use free ports and an address of this machine, or add --set bind=0.0.0.0",
                    e);
        }
    }

    /**
     * Checks that the advertised address leads to the address on which the node listens. The check is needed because this command later
     * connects to the node at the advertised address.
     */
    private static void requireReachable(final Member advertised, final Member bound) {
        try {
            FreePorts.checkReachable(bound.host(), bound.clientPort(), advertised.host(), advertised.clientPort());
        } catch (final IOException e) {
            throw new ClusterException(
                    "the new node could not be reached: advertise=" + advertised.address() + ", bind=" + bound.address()
                            + ", cause=" + e + "; advertise an address at which this machine can also reach itself",
                    e);
        }
    }
}
