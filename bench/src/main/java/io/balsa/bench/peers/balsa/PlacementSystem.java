package io.balsa.bench.peers.balsa;

import io.balsa.bench.cluster.ServiceNode;
import io.balsa.bench.peers.system.EventNotes;
import io.balsa.bench.peers.system.EventSystem;
import io.balsa.bench.peers.system.Nodes;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.HostAdmin;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Five hosts with default settings under a skewed load. Each host starts with as many replicas as the others. The rate of group i is
 * proportional to 1 / i, and the 200 busiest groups are on the hosts 1 to 3. Placement is paused until the second event.
 */
public final class PlacementSystem implements EventSystem {
    /** The name of this system in plans and results. */
    public static final String NAME = "placement";

    /** The number of hosts. */
    public static final int HOSTS = 5;

    /** The events, in order. */
    public static final List<String> EVENTS = List.of("before", "during its moves", "at the end");

    private static final int GROUPS = 1_000;
    private static final int BEFORE_SECONDS = 30;
    private static final int END_SECONDS = 10;

    /** Placement spreads nothing until each host has run for this long. */
    private static final long SETTLING_MS = NodeSetting.PLACEMENT_REPLACE_MS.defaultValue() / 10;

    /** The service loader calls this constructor. */
    public PlacementSystem() {}

    /** Runs a host. */
    public static void main(final String[] arguments) throws InterruptedException {
        final Properties settings = new Properties();
        settings.putAll(Map.of("placement", "1", "admin.users", "*"));
        final NodeConfig config = BalsaNode.member(PeerSetup.parse(arguments), Integer.parseInt(arguments[0]))
                .properties(settings)
                .build();
        ServiceNode.runHost(() -> config, 0, groupId -> new CountingMachine(0));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return NAME;
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(PlacementSystem.class, node, "-Xms512m", "-Xmx512m", "-XX:-UseG1GC", "-XX:+UseSerialGC");
    }

    /** Also creates the groups. All events share one client. */
    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        final HostAdmin admin = HostAdmin.of(GroupsPort.config(setup));
        // This call fails until its host answers.
        Patience.await("the hosts", PeerSetup.CONNECT_TIMEOUT, () -> {
            IntStream.rangeClosed(1, HOSTS).forEach(id -> admin.readmit(id, line -> {}));
            return true;
        });
        admin.pausePlacement(true);
        for (int i = 0; i < HOSTS; i++) {
            admin.create(i * GROUPS / HOSTS, GROUPS / HOSTS, 1 + i, 1 + (i + 1) % HOSTS, 1 + (i + 2) % HOSTS);
        }
        final double[] sums =
                IntStream.rangeClosed(1, GROUPS).mapToDouble(rank -> 1.0 / rank).toArray();
        Arrays.parallelPrefix(sums, Double::sum);
        return new GroupsPort(setup.with(PeerSetup.Key.GROUPS, GROUPS), commandBytes, tag -> {
            final int found = Arrays.binarySearch(sums, new SplittableRandom(tag).nextDouble(sums[GROUPS - 1]));
            return found < 0 ? -found - 1 : found;
        });
    }

    @Override
    public void cause(final String event, final Nodes nodes, final EventNotes notes) throws InterruptedException {
        final PlacementWatch watch = new PlacementWatch(HostAdmin.of(GroupsPort.config(nodes.setup())), notes);
        switch (EVENTS.indexOf(event)) {
            case 0 ->
                watch.skew(Math.max(
                        Math.min(BEFORE_SECONDS, notes.seconds()), (SETTLING_MS - watch.shortestUptimeMs()) / 1e3));
            case 1 -> watch.moves(notes.seconds());
            default -> watch.skew(Math.min(END_SECONDS, notes.seconds()));
        }
    }
}
