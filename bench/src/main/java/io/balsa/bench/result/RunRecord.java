package io.balsa.bench.result;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.stats.LatencySummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One run, saved as {@code run.json}. The fields of this record define the file's format. A test checks that docs/internals/result-files.md lists
 * each of them.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increased when a field changes its meaning or is removed
 * @param id name of the run's directory
 * @param startedAt start time in UTC, ISO 8601
 * @param elapsedSeconds length of the run, without the report
 * @param commit full hash, or {@code unknown}
 * @param dirty whether the work tree differed from the commit, except in {@code results}
 * @param durable whether the nodes synced before they acknowledged
 * @param cluster the cluster that was measured
 * @param problems what could not be measured or went wrong; empty if there were no problems. Until the run ends, one line says that it did
 *     not finish
 * @param regressions the problems that are faults of the measured build, such as a benchmark that allocates although it must not
 * @param settings effective values of the profile's {@code bench.properties}
 * @param nodeProperties effective settings of each node, without its id and addresses
 * @param hiccup how late sleeping threads woke up on the idle machine
 * @param probes measurements of the machine, in order of time
 * @param limit time that the hardware alone needs for a typical durable commit, as a range over all probes
 * @param knee the search for the highest rate that meets a latency objective; null if the profile does not ask for this search
 */
public record RunRecord(
        int schemaVersion,
        String id,
        String profile,
        String startedAt,
        double elapsedSeconds,
        String commit,
        boolean dirty,
        boolean durable,
        ClusterRecord cluster,
        List<String> problems,
        List<String> regressions,
        Map<String, String> settings,
        Map<String, String> nodeProperties,
        LatencySummary hiccup,
        List<MachineProbe> probes,
        LimitSpread limit,
        List<LoadRecord> loads,
        @Nullable KneeRecord knee,
        List<FailoverRecord> failovers,
        List<MicroRecord> benchmarks) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;

    /** Returns the topology of the nodes that the run has started. */
    public Topology topology() {
        return Topology.of(settings);
    }

    /** Returns whether the nodes ran on the machine that was probed. Only then does {@link #limit} apply to them. */
    public boolean ranHere() {
        return cluster.form() != ClusterForm.ADDRESSES && topology().hosts().isEmpty();
    }

    /** Returns the name of the runs that can be compared with this one: the profile, and topology and workload unless they are the defaults. */
    public String series() {
        return (topology().equals(Topology.DEFAULT)
                        ? profile
                        : profile + ", " + topology().describe())
                + Workloads.suffix(settings);
    }

    /** Returns why the run is not valid, with one line for each problem and each failed load. The list is empty if the run is valid. */
    public List<String> defects() {
        final List<String> defects = new ArrayList<>(problems);
        for (final LoadRecord load : loads) {
            if (load.failure() != null && !load.aboveCapacity()) {
                defects.add("load " + load.name() + ": " + load.failure());
            }
        }
        return defects;
    }
}
