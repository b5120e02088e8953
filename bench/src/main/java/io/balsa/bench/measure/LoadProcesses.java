package io.balsa.bench.measure;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.rig.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Processes that send equal parts of each load; see {@link LoadMain#sendLoads}. Their results are added up. */
public final class LoadProcesses implements LoadSender {
    /** Time for connecting before a load, and for the last answers after it. */
    private static final double GRACE_SECONDS = 60;

    private final List<? extends Machine> machines;
    private final List<Worker> generators = new ArrayList<>();

    /** The program of the generators. */
    @FunctionalInterface
    public interface Program {
        /** Returns the command that starts a generator. */
        List<String> commandOn(Machine machine) throws IOException;
    }

    /**
     * Starts a generator on each entry of the list. The generators are numbered from 0.
     *
     * @param logs the file for the error output of each generator
     * @param tick called while a method waits, to show progress
     */
    public LoadProcesses(
            final List<? extends Machine> machines,
            final Program program,
            final IntFunction<Path> logs,
            final Runnable tick)
            throws IOException {
        this.machines = machines;
        for (final Machine machine : machines) {
            generators.add(new Worker(
                    "the load generator", machine, program.commandOn(machine), logs.apply(generators.size()), tick));
        }
    }

    /** Sends each generator its first request, and returns the answer of the first. The others wait for it, because it may prepare the state. */
    public <T> T connect(final IntFunction<Object> setups, final Class<T> answer, final double seconds)
            throws IOException, InterruptedException {
        final T first = generators.get(0).tell(setups.apply(0)).await(answer, seconds);
        for (int i = 1; i < generators.size(); i++) {
            generators.get(i).tell(setups.apply(i));
        }
        for (final Worker generator : generators.subList(1, generators.size())) {
            generator.await(answer, seconds);
        }
        return first;
    }

    /** Closes the clients, and keeps their JVMs for {@link LoadMain#connect}. */
    public void disconnect() throws IOException, InterruptedException {
        for (final Worker generator : generators) {
            generator.tell(new LoadMain.Order(null, null)).await(LoadMain.Order.class, GRACE_SECONDS);
        }
    }

    @Override
    public void close() {
        generators.forEach(generator -> generator.child().close());
    }

    @Override
    public SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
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
            if (own.isEmpty()) {
                // A generator need not log each kind of latency that it reports.
                continue;
            }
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
