package io.balsa.bench.cluster;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.NodeSetting;
import io.balsa.rig.machine.SshSettings;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How many nodes a cluster has, where they run, and how far apart they are.
 *
 * @param nodes number of nodes, 1 to {@link #MAX_NODES}
 * @param delayMs added delay of each message between two nodes; a round trip grows by twice this time
 * @param slowFollowerMs further delay of each message to and from the last node; 0 for none
 * @param hosts machines that take the nodes in turn; empty for this machine
 * @param loadHosts machines that send the load; empty for this machine
 */
public record Topology(int nodes, double delayMs, double slowFollowerMs, List<String> hosts, List<String> loadHosts) {
    /** Maximum number of nodes. */
    public static final int MAX_NODES = 9;

    /** Three nodes on this machine, without a delay. */
    public static final Topology DEFAULT = new Topology(3, 0, 0, List.of(), List.of());

    /** With longer delays, elections and the last answers of a load would exceed the timeouts of a run. */
    private static final int MAX_DELAY_MS = 500;

    /** An election takes two round trips. The timeout must be well above that, or candidates keep interrupting each other. */
    private static final int ROUND_TRIPS_PER_ELECTION_TIMEOUT = 5;

    /** @throws IllegalArgumentException if the values contradict each other */
    public Topology {
        hosts = List.copyOf(hosts);
        loadHosts = List.copyOf(loadHosts);
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("a cluster has 1 to " + MAX_NODES + " nodes: nodes=" + nodes);
        }
        if (delayMs + slowFollowerMs > MAX_DELAY_MS) {
            throw new IllegalArgumentException("two nodes can be at most " + MAX_DELAY_MS + " ms apart: found="
                    + millis(delayMs + slowFollowerMs));
        }
        if (nodes == 1 && delayMs + slowFollowerMs > 0) {
            throw new IllegalArgumentException("a delay between nodes needs at least two nodes: nodes=1");
        }
        Stream.concat(hosts.stream(), loadHosts.stream()).forEach(SshSettings::checkHost);
        if (hosts.size() > nodes) {
            throw new IllegalArgumentException("more hosts than nodes: hosts=" + hosts.size() + ", nodes=" + nodes
                    + "; name machines for the load with --load-hosts");
        }
        if (hosts.isEmpty() && !loadHosts.isEmpty()) {
            throw new IllegalArgumentException(
                    "other machines cannot send load to nodes on loopback; name the machines of the nodes with --hosts");
        }
    }

    /** Returns the topology that settings describe. */
    public static Topology of(final BenchSettings settings) {
        return of(settings.values());
    }

    /** Returns the topology in the saved settings of a measurement. Missing keys have their defaults. */
    public static Topology of(final Map<String, String> settings) {
        final Function<BenchSetting, String> value = key -> settings.getOrDefault(key.key(), key.defaultValue());
        return new Topology(
                Integer.parseInt(value.apply(BenchSetting.CLUSTER_NODES)),
                number(value.apply(BenchSetting.CLUSTER_DELAY_MS)),
                number(value.apply(BenchSetting.CLUSTER_SLOW_FOLLOWER_MS)),
                names(value.apply(BenchSetting.HOSTS_NODES)),
                names(value.apply(BenchSetting.HOSTS_LOAD)));
    }

    private static double number(final String text) {
        return text.isEmpty() ? 0 : Double.parseDouble(text);
    }

    private static List<String> names(final String list) {
        return list.isEmpty()
                ? List.of()
                : Stream.of(list.split(",", -1)).map(String::strip).toList();
    }

    /** Returns the id of the slow follower; 0 if there is none. */
    public int slowNodeId() {
        return slowFollowerMs > 0 ? nodes : 0;
    }

    /** Returns the added delay of a message from one node to another. */
    public long delayNs(final int fromId, final int toId) {
        final boolean isSlow = fromId == slowNodeId() || toId == slowNodeId();
        return fromId == toId ? 0 : Math.round((delayMs + (isSlow ? slowFollowerMs : 0)) * 1e6);
    }

    /** Returns the added round trip from a leader to each of its followers. */
    public long[] addedRoundTripsNs() {
        return IntStream.rangeClosed(2, nodes)
                .mapToLong(nodeId -> 2 * delayNs(1, nodeId))
                .toArray();
    }

    /** Returns the delay to the farthest follower that a commit needs. Only a cluster of two needs its slow follower. */
    public double quorumDelayMs() {
        return delayMs + (nodes == 2 ? slowFollowerMs : 0);
    }

    /** Raises the election timeout of a profile to suit the delays, unless the profile sets the timeout itself. */
    public NodeProfile applyTo(final NodeProfile profile) {
        final Properties settings = new Properties();
        settings.putAll(profile.nodeProperties());
        final double timeoutMs = ROUND_TRIPS_PER_ELECTION_TIMEOUT * 2 * (delayMs + slowFollowerMs);
        final long ticks = Math.round(timeoutMs / NodeSetting.TICK_MS.valueIn(settings));
        if (ticks > NodeSetting.ELECTION_TICKS.valueIn(settings)) {
            settings.putIfAbsent(NodeSetting.ELECTION_TICKS.key(), Long.toString(ticks));
        }
        return new NodeProfile(profile.jvmArguments(), settings);
    }

    /** Returns a description, such as {@code 5 nodes, 20 ms apart}. Different topologies have different descriptions. */
    public String describe() {
        return nodes
                + (nodes == 1 ? " node" : " nodes")
                + (hosts.isEmpty() ? "" : " on " + String.join(", ", hosts))
                + (delayMs == 0 ? "" : ", " + millis(delayMs) + " apart")
                + (slowFollowerMs == 0 ? "" : ", one follower " + millis(slowFollowerMs) + " further away")
                + (loadHosts.isEmpty() ? "" : ", load from " + String.join(", ", loadHosts));
    }

    private static String millis(final double ms) {
        return BigDecimal.valueOf(ms).stripTrailingZeros().toPlainString() + " ms";
    }
}
