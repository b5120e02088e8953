package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.machine.JavaProgram;
import io.balsa.bench.probe.ProcessUse;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.platform.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends loads to one cluster, from this JVM or from others. Threading: one thread at a time. */
public interface LoadSender extends AutoCloseable {
    /**
     * Connects to a started cluster, and builds the initial state of the workload. The load comes from the cluster's load hosts. If it has
     * none, the load comes from this JVM.
     *
     * @param logs directory for the output of other JVMs
     * @param tick called while this method waits, to show progress
     */
    static LoadSender open(
            final BenchCluster cluster, final BenchSettings settings, final Path logs, final Runnable tick)
            throws IOException, InterruptedException {
        if (cluster instanceof ProcessCluster processes
                && !processes.topology().loadHosts().isEmpty()) {
            final Thread caller = Thread.currentThread();
            return new LoadProcesses(processes, JavaProgram.of(LoadMain.class), List.of(), settings, logs, () -> {
                if (Thread.currentThread().equals(caller)) {
                    tick.run();
                }
            });
        }
        return LocalSender.open(cluster.clientConfig(), settings, tick);
    }

    /**
     * Runs a load to its end.
     *
     * @param hlog file on this machine for the raw latencies; null for none
     */
    SentLoad send(LoadSpec load, @Nullable Path hlog) throws IOException, InterruptedException;

    /** Returns the processor time that a cluster and this sender have used so far. */
    default ProcessUse useWith(final BenchCluster cluster) {
        return cluster.use();
    }

    /**
     * Sends a closed loop until the nodes and this sender are warm, or the limit in the settings is reached.
     *
     * <p>The JVM discards compiled code when it takes a branch for the first time. So each slice also has a status query, an unmeasured
     * start, and a moment of one of the other loads that will be measured.
     *
     * @throws IllegalStateException if commands fail
     */
    default WarmupRecord warmUp(
            final BenchCluster cluster,
            final BenchSettings settings,
            final int outstanding,
            final List<LoadSpec> others,
            final Progress progress)
            throws IOException, InterruptedException {
        final Warmup warmup = Warmup.of(settings, useWith(cluster));
        progress.phase("warm-up, %,d outstanding".formatted(outstanding), warmup.plannedSeconds());
        final double tenth = warmup.sliceSeconds() / 10;
        final LoadSpec main = new LoadSpec("warmup", outstanding, null, tenth, 7 * tenth);
        try (ClusterWatch watch = cluster.watch()) {
            for (int slice = 0; !warmup.isOver(); slice++) {
                final LoadSpec other = others.isEmpty() ? main : others.get(slice % others.size());
                rateOf(new LoadSpec("warmup", other.outstanding(), other.arrivals(), tenth, tenth), cluster);
                watch.awaitLeader(Duration.ofSeconds(10));
                warmup.onSlice(rateOf(main, cluster), useWith(cluster));
                progress.tick();
            }
        }
        progress.result(warmup.result().describe());
        return warmup.result();
    }

    private double rateOf(final LoadSpec slice, final BenchCluster cluster) throws IOException, InterruptedException {
        final SentLoad sent = send(slice, null);
        cluster.check();
        if (sent.failure() != null) {
            throw new IllegalStateException("the warm-up failed: " + sent.failure());
        }
        return sent.commandsPerSecond();
    }

    /** Disconnects the clients in this JVM. Other JVMs end with their cluster. */
    @Override
    default void close() {}
}
