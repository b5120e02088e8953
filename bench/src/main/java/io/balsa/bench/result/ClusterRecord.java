package io.balsa.bench.result;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.probe.WarmupRecord;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that was measured.
 *
 * @param form where its nodes ran
 * @param nodes number of nodes; 0 if no cluster was measured
 * @param warmup how the cluster warmed up; null if it got no load, and in older runs
 */
public record ClusterRecord(
        ClusterForm form, int nodes, @Nullable WarmupRecord warmup) {
    /** Returns this record with a warm-up that no longer counts as settled. An earlier reason stays. */
    public ClusterRecord unsettled(final String reason) {
        return warmup == null || warmup.remark() != null
                ? this
                : new ClusterRecord(
                        form, nodes, new WarmupRecord(warmup.seconds(), null, warmup.compilerSeconds(), reason));
    }
}
