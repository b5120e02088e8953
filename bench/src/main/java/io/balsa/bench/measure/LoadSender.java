package io.balsa.bench.measure;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
            return LoadMain.start(processes, JavaProgram.of(LoadMain.class), List.of(), settings, logs, () -> {
                        if (Thread.currentThread().equals(caller)) {
                            tick.run();
                        }
                    })
                    .sender();
        }
        return LocalSender.open(cluster.clientConfig(), settings, tick);
    }

    /**
     * Runs a load to its end.
     *
     * @param hlog file on this machine for the raw latencies; null for none
     * @param end when it completes, a sender in this JVM ends the measured part early
     */
    SentLoad send(LoadSpec load, @Nullable Path hlog, CompletableFuture<?> end)
            throws IOException, InterruptedException;

    /** Runs a load for its planned time. */
    default SentLoad send(final LoadSpec load, final @Nullable Path hlog) throws IOException, InterruptedException {
        return send(load, hlog, new CompletableFuture<>());
    }

    /** Returns the processor time that a cluster and this sender have used so far. */
    default ProcessUse useWith(final BenchCluster cluster) {
        return cluster.use();
    }

    /** Disconnects the clients. */
    @Override
    default void close() {}
}
