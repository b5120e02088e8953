package io.balsa.bench.peers.trial;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The plan for one start of a system.
 *
 * @param system name of the system, spelled as on the command line
 * @param round first round of this start; the first round of a run is 1
 * @param clients number of clients that share each load
 * @param durable whether nodes sync before they acknowledge
 * @param memoryMegabytes memory of a node; 0 for no limit
 * @param loads all loads that may be requested
 * @param warmupSeconds warm-up of each load
 * @param seconds measured duration of each load
 * @param folder empty folder for the nodes' data; the caller deletes it
 * @param buffers a folder in memory, for buffers that processes share
 * @param output folder of the run, for latencies, logs and the results
 * @param settings settings of Balsa's nodes
 */
public record TrialPlan(
        String system,
        int round,
        int nodes,
        int clients,
        boolean durable,
        int memoryMegabytes,
        List<PeerLoad> loads,
        double warmupSeconds,
        double seconds,
        String folder,
        String buffers,
        String output,
        Hosts hosts,
        Map<String, String> settings) {
    /** An event may leave a client without a connection. */
    private static final double EVENT_DRAIN_SECONDS = (double) PeerSetup.CONNECT_TIMEOUT.toSeconds();

    /** Returns a name that is unique among the starts of a run. The logs are named after it. */
    public String key() {
        return system + "-" + round;
    }

    boolean hasRelays() {
        return loads.stream().anyMatch(load -> load.delayMs() > 0);
    }

    /** Returns the cluster, without the places of its nodes. */
    PeerSetup setup() {
        final Contender contender = Contender.of(system);
        final StoreLoad store = loads.get(0).store();
        PeerSetup setup = PeerSetup.EMPTY
                .with(PeerSetup.Key.NODES, nodes)
                .with(PeerSetup.Key.CLIENTS, clients)
                .with(PeerSetup.Key.DURABLE, durable)
                .with(
                        PeerSetup.Key.KILLS_NODES,
                        loads.stream().anyMatch(load -> load.isCold() || (load.kills() && load.groupCase() == null)))
                .with(PeerSetup.Key.BUFFERS, buffers)
                .with(PeerSetup.Key.GROUPS, contender.groups())
                .with(PeerSetup.Key.MACHINES, contender.machines())
                .with(PeerSetup.Key.MEMORY_MEGABYTES, memoryMegabytes)
                .with(
                        PeerSetup.Key.ACCOUNTS,
                        store != null && store.kind() == StoreLoad.Kind.TRANSFER ? store.keys() : 0);
        for (final Map.Entry<String, String> setting : settings.entrySet()) {
            setup = setup.withSetting(setting.getKey(), setting.getValue());
        }
        return setup;
    }

    /**
     * Returns the load that the measured clients send in a case of the plan.
     *
     * @param threads number of the sending threads. Several use random gaps, because with equal gaps they would all send at the same moments
     */
    LoadSpec loadOf(final PeerLoad load, final int threads) {
        final int rate = load.ratePerSecond();
        final Arrivals arrivals =
                !load.hasRate() ? null : threads == 1 ? Arrivals.constant(rate) : Arrivals.poisson(rate, 0);
        final double lead = load.isCold() ? 0 : warmupSeconds;
        return load.endsWithEvent()
                ? new LoadSpec(load.key(), load.ownOutstanding(), arrivals, lead, seconds, EVENT_DRAIN_SECONDS, true)
                : new LoadSpec(load.key(), load.ownOutstanding(), arrivals, lead, seconds);
    }

    Path nodeLog(final int node) {
        return Path.of(output, "nodes", key() + "-node-" + node + ".log");
    }

    /** Returns the file for the error output of the trial and its client processes. */
    public Path log() {
        return Path.of(output, "trials", key() + ".log");
    }
}
