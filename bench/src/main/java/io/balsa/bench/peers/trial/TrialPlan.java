package io.balsa.bench.peers.trial;

import io.balsa.compare.result.Schema;
import java.util.List;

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
        String output) {
    static final Schema<TrialPlan> SCHEMA = new Schema<>(TrialPlan.class, "plan of a trial", 1);

    /** Returns a name that is unique among the starts of a run. The logs are named after it. */
    public String key() {
        return system + "-" + round;
    }
}
