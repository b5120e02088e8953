package io.balsa.bench.peers;

import io.balsa.bench.peers.trial.PeerLoad;
import java.util.List;

/**
 * The plan of a comparison with other systems.
 *
 * @param systems names of the systems, spelled as on the command line; Balsa is the first
 * @param durable whether every node syncs a command to its disk before it acknowledges the command; if false, all data is in memory
 * @param nodes number of nodes in each cluster
 * @param clients number of clients that share each load; each has its own connection
 * @param rounds number of rounds; every system runs once in each round
 * @param loads loads of each system in each round, in this order
 * @param seconds measured duration of each load
 */
public record PeersPlan(
        List<String> systems,
        boolean durable,
        int nodes,
        int clients,
        int rounds,
        List<PeerLoad> loads,
        double seconds) {
    /** Shortest length of the warm-up before the first measurement. On two cores, three JVMs need about three times as long. */
    static final double FIRST_WARMUP_SECONDS = 20;

    static final double WARMUP_SECONDS = 1.5;

    /** Seconds to start a cluster, elect a leader and end a trial. */
    private static final double START_SECONDS = 6;

    /** Approximate speed at which a system writes the log for a recovery benchmark. */
    private static final double MEGABYTES_PER_SECOND = 30;

    /** Approximate speed at which a system fills a key-value store. */
    private static final double KEYS_PER_SECOND = 50_000;

    /** Returns the name that Balsa has in {@code systems}. */
    public String balsa() {
        return systems.get(0);
    }

    /** Returns approximately how long it takes to measure one system in one round. */
    double trialSeconds() {
        final double writingSeconds =
                loads.stream().mapToInt(PeerLoad::logMegabytes).sum() / MEGABYTES_PER_SECOND;
        final int keys = loads.stream()
                .mapToInt(load -> load.store() == null ? 0 : load.store().keys())
                .max()
                .orElse(0);
        return writingSeconds
                + keys / KEYS_PER_SECOND
                + START_SECONDS
                + 3 * FIRST_WARMUP_SECONDS
                + loads.size() * (WARMUP_SECONDS + seconds);
    }

    /** Returns the approximate duration of the run. */
    public double plannedSeconds() {
        return rounds * systems.size() * trialSeconds();
    }
}
