package io.balsa.bench.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.node.StageFile;
import io.balsa.tools.ClusterException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A cluster that was already running, on any machines. The run sends load and queries to it, but never stops it. */
public final class RunningCluster implements BenchCluster {
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);
    private static final long ANY_CLUSTER = 0;

    private final List<String> addresses;
    private long clusterId = ANY_CLUSTER;

    /**
     * Creates the cluster without connecting; {@link #start} connects.
     *
     * @param addresses addresses of the client ports of all members, {@code host:port}
     * @throws IllegalArgumentException if an address is invalid
     */
    public RunningCluster(final List<String> addresses) {
        this.addresses = List.copyOf(addresses);
        checkAddresses();
    }

    /**
     * Queries all nodes.
     *
     * @throws ClusterException if the cluster cannot be measured; the message says why and what to do
     */
    @Override
    public void start() {
        try (ClusterWatch watch = watch()) {
            clusterId = watch.awaitLeader(LEADER_TIMEOUT).get(0).clusterId();
        }
    }

    /**
     * Checks that the nodes run the key-value store. A load for the store would damage the state of another service.
     *
     * @throws ClusterException if they do not
     */
    public void checkStore() {
        try (KvClient client = KvClient.open(clientConfig().build())) {
            client.checkService();
        } catch (final KvException | ClientException e) {
            throw new ClusterException("cannot measure " + String.join(",", addresses) + ": " + e.getMessage(), e);
        }
    }

    @Override
    public ClientConfig.Builder clientConfig() {
        return ClientConfig.builder().members(String.join(",", addresses)).clusterId(clusterId);
    }

    /**
     * Checks the addresses by building the client settings. An invalid address is then reported early, before the run spends time on
     * measuring the machine.
     */
    private void checkAddresses() {
        clientConfig().build();
    }

    @Override
    public ClusterWatch watch() {
        return new ClusterWatch(addresses, clusterId, false);
    }

    @Override
    public Optional<StageFile> stageTimes(final int nodeId) {
        return Optional.empty();
    }

    @Override
    public void close() {
        // The cluster was started outside this run, so it is not stopped here.
    }
}
