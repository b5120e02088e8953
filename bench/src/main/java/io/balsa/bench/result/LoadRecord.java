package io.balsa.bench.result;

import io.balsa.bench.cluster.ClusterEvent;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.stats.LatencySummary;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One load on the cluster, and its results.
 *
 * @param name name of the load, such as {@code closed-16} or {@code open-10000}; also the tag in the {@code .hlog}
 * @param kind CLOSED or OPEN
 * @param outstanding number of commands that a closed loop keeps outstanding; 0 for an open loop
 * @param ratePerSecond intended rate of an open loop; 0 for a closed loop
 * @param arrivals how the commands of an open loop are spread over time; null for a closed loop
 * @param arrivalSeed seed of the gaps between POISSON arrivals, else null
 * @param commandBytes mean size of the requests
 * @param warmupSeconds length of the load before the measured part
 * @param measuredSeconds length of the measured part
 * @param startSeconds start of the measured part, counted from the start of the run
 * @param probe name of the machine probe nearest in time; the latencies are compared with that probe's limit. The limit is the time that
 *     the hardware alone needs for a commit
 * @param outcomes how the operations ended; null in older runs
 * @param failure why there are no numbers, or null
 * @param aboveCapacity whether the only failure is a missed optional rate, which leaves the run valid
 * @param numbers the results; null if the load failed
 * @param events events on the nodes during the measured part, in order of time
 * @param waitsNs time during which requests have waited in the nodes, by reason
 * @param hlog file of the raw latencies, relative to the run's directory
 */
public record LoadRecord(
        String name,
        Kind kind,
        int outstanding,
        int ratePerSecond,
        Arrivals.@Nullable Kind arrivals,
        @Nullable Long arrivalSeed,
        int commandBytes,
        double warmupSeconds,
        double measuredSeconds,
        double startSeconds,
        String probe,
        @Nullable Outcomes outcomes,
        @Nullable String failure,
        boolean aboveCapacity,
        @Nullable Numbers numbers,
        List<ClusterEvent> events,
        Map<String, Long> waitsNs,
        String hlog) {
    /** The kind of a load, which decides when commands are sent. */
    public enum Kind {
        /** A command is sent when another one is answered. */
        CLOSED,
        /** Commands are sent at planned times, without waiting for answers. */
        OPEN
    }

    /**
     * The results of a load that did not fail.
     *
     * @param commandsPerSecond commands answered per second in the measured part
     * @param response latency from the intended time of sending; in a closed loop, the same as {@code service}
     * @param service latency from the actual time of sending
     * @param hiccup how late a sleeping thread of the load generator's JVM woke up during the load; null in older runs, which did not
     *     measure it
     * @param limitMultipleP50 median response time divided by the limit of the load's probe, which is the time that the hardware alone
     *     needs for a typical commit; null if the nodes may have run on other machines
     * @param limitMultipleP99 99th percentile of the response time divided by the same limit, or null
     * @param refusedShare share of the machine's processor time that its hypervisor or a CPU quota withheld during the load, 0 to 1; null
     *     if unknown
     * @param othersShare share of the machine's processor time that other programs used, 0 to 1; null if unknown
     * @param compilerShare share of the JIT compilers in the processor time of nodes and load generators, 0 to 1; null if unknown
     * @param cpuMicrosPerCommand CPU time of all nodes for one command; includes the load generator if the nodes ran in its JVM
     * @param allocatedBytesPerCommand heap allocated by the leader's agent threads for one command
     * @param syncsPerCommand syncs of the log per command, on all nodes together
     * @param collections garbage collections on all nodes together
     * @param operations response time of each kind of operation; empty if the workload has only one kind
     */
    public record Numbers(
            double commandsPerSecond,
            LatencySummary response,
            LatencySummary service,
            @Nullable LatencySummary hiccup,
            @Nullable Double limitMultipleP50,
            @Nullable Double limitMultipleP99,
            @Nullable Double refusedShare,
            @Nullable Double othersShare,
            @Nullable Double compilerShare,
            double cpuMicrosPerCommand,
            double allocatedBytesPerCommand,
            double syncsPerCommand,
            long collections,
            Map<String, LatencySummary> operations) {}

    /** Returns the words that replace the numbers of a load that has none. */
    public String failureText() {
        return (aboveCapacity ? "above capacity: " : "FAILED: ") + failure;
    }

    /** Returns the tag that identifies a load's service times in its {@code .hlog} file. */
    public static String serviceTag(final String name) {
        return name + ".service";
    }

    /** Returns the tag that identifies the hiccups (late wake-ups of a sleeping thread) in a load's {@code .hlog} file. */
    public static String hiccupTag(final String name) {
        return name + ".hiccup";
    }
}
