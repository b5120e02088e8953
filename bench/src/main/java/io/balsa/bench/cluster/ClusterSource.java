package io.balsa.bench.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The cluster that a run measures.
 *
 * @param addresses addresses of the nodes' client ports for {@link ClusterForm#ADDRESSES}, else empty
 */
public record ClusterSource(ClusterForm form, List<String> addresses) {
    /**
     * Returns the source for a cluster that the benchmark starts itself.
     *
     * @param word the name of PROCESSES or IN_PROCESS, as it is written in the settings
     */
    public static ClusterSource started(final String word) {
        return new ClusterSource(
                word.equals(ClusterForm.IN_PROCESS.word()) ? ClusterForm.IN_PROCESS : ClusterForm.PROCESSES, List.of());
    }

    /**
     * Creates the cluster, without starting it.
     *
     * @param place directory for the nodes' data
     * @param logs directory for the nodes' output
     * @param spec the nodes, if the run starts them
     * @throws IOException if a directory cannot be created
     */
    public BenchCluster open(final Path place, final Path logs, final ClusterSpec spec) throws IOException {
        return switch (form) {
            case PROCESSES -> ProcessCluster.create(place, logs, spec);
            case IN_PROCESS -> InProcessCluster.create(place, logs, spec.nodes());
            case ADDRESSES -> new RunningCluster(addresses);
        };
    }
}
