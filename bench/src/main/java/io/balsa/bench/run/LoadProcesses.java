package io.balsa.bench.run;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.cluster.Worker;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.compare.environment.Environment;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** One {@link LoadMain} on each load machine of a cluster. They send equal parts of each load, and their results are added up. */
public final class LoadProcesses implements LoadSender {
    /** Time for connecting before a load, and for the last answers after it. */
    private static final double GRACE_SECONDS = 60;

    private static final double PREPARATION_SECONDS = 3_600;

    private final List<Machine> machines;
    private final List<Worker> generators = new ArrayList<>();
    private final Environment.Jvm jvm;

    /**
     * Starts and connects the generators. The first one builds the initial state of the workload.
     *
     * @param program {@link LoadMain}, with any JDK and build
     * @param logs directory for the error output of the generators
     * @param tick called while a method waits, to show progress
     */
    public LoadProcesses(
            final ProcessCluster cluster,
            final JavaProgram program,
            final List<String> jvmFlags,
            final BenchSettings settings,
            final Path logs,
            final Runnable tick)
            throws IOException, InterruptedException {
        machines = cluster.loadMachines();
        for (int i = 0; i < machines.size(); i++) {
            final Path log = logs.resolve(i == 0 ? "client.log" : "client-" + (i + 1) + ".log");
            final List<String> command = cluster.clientCommand(machines.get(i), program, jvmFlags);
            generators.add(new Worker("the load generator", machines.get(i), command, log, () -> {
                tick.run();
                cluster.check();
            }));
        }
        jvm = connect(generators.get(0), cluster, settings, true);
        for (int i = 1; i < machines.size(); i++) {
            final String seed = Integer.toString(settings.integer(BenchSetting.WORKLOAD_SEED) ^ i);
            connect(generators.get(i), cluster, settings.with(BenchSetting.WORKLOAD_SEED, seed), false);
        }
    }

    private static Environment.Jvm connect(
            final Worker generator, final ProcessCluster cluster, final BenchSettings settings, final boolean prepares)
            throws IOException, InterruptedException {
        return generator
                .tell(new LoadMain.Setup(cluster.clientAddresses(), cluster.clusterId(), settings.values(), prepares))
                .await(Environment.Jvm.class, prepares ? PREPARATION_SECONDS : GRACE_SECONDS);
    }

    /** Returns the JVM of the first generator. */
    public Environment.Jvm jvm() {
        return jvm;
    }

    @Override
    public SentLoad send(final LoadSpec load, final @Nullable Path hlog) throws IOException, InterruptedException {
        final List<LoadSpec> parts = load.split(generators.size());
        for (int i = 0; i < parts.size(); i++) {
            generators.get(i).tell(new LoadMain.Order(parts.get(i), hlog == null ? null : hlogOf(i)));
        }
        SentLoad sum = generators.get(0).await(SentLoad.class, load.totalSeconds() + GRACE_SECONDS);
        for (int i = 1; i < parts.size(); i++) {
            sum = sum.plus(generators.get(i).await(SentLoad.class, load.totalSeconds() + GRACE_SECONDS));
        }
        if (hlog != null) {
            machines.get(0).fetch(hlogOf(0), hlog);
            final Path part = hlog.resolveSibling(hlog.getFileName() + ".part");
            for (int i = 1; i < parts.size(); i++) {
                machines.get(i).fetch(hlogOf(i), part);
                addLog(hlog, part, sum.histograms().keySet());
                Files.delete(part);
            }
        }
        return sum;
    }

    private String hlogOf(final int generator) {
        return machines.get(generator).folder() + "/load-" + generator + ".hlog";
    }

    /** Matches the intervals by their time since the start of the load, because the wall clocks of two hosts may differ. */
    static void addLog(final Path sum, final Path part, final Set<String> tags) throws IOException {
        final List<Histogram> all = new ArrayList<>();
        for (final String tag : tags) {
            final List<Histogram> own = HistogramLog.read(sum, tag);
            final List<Histogram> others = HistogramLog.read(part, tag);
            final long aheadMs = others.get(0).getStartTimeStamp() - own.get(0).getStartTimeStamp();
            int index = 0;
            for (final Histogram other : others) {
                final long middleMs = (other.getStartTimeStamp() + other.getEndTimeStamp()) / 2 - aheadMs;
                while (index < own.size() - 1 && own.get(index).getEndTimeStamp() <= middleMs) {
                    index++;
                }
                final Histogram target = own.get(index);
                other.setStartTimeStamp(target.getStartTimeStamp());
                other.setEndTimeStamp(target.getEndTimeStamp());
                target.add(other);
            }
            all.addAll(own);
        }
        HistogramLog.write(sum, all);
    }
}
