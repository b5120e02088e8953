package io.balsa.bench.turns;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.ProcessUse;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.Remarks;
import io.balsa.bench.run.LoadSpec;
import io.balsa.client.ClientException;
import io.balsa.compare.fork.FairOrder;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.report.Format;
import io.balsa.kv.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Starts clusters, warms them up, and gives them turns in a fair order. Only one cluster runs at a time; the others are paused.
 *
 * <p>Threading: one thread. After Ctrl-C, each cluster ends its own processes.
 */
public final class ClusterTurns implements AutoCloseable {
    private static final double NOTABLE_COMPILER_SHARE = 0.1;

    private final BenchSettings settings;
    private final Path dataPlace;
    private final Progress progress;
    private final Random random = new Random();
    private final List<StartedArm> arms = new ArrayList<>();
    private final List<Disturbance> disturbances = new ArrayList<>();
    private final List<WarmupRecord> warmups = new ArrayList<>();
    private FairOrder<StartedArm> order = new FairOrder<>(random);
    private @Nullable StartedArm running;
    private boolean isWarming;
    private ProcessUse measured = ProcessUse.NONE;
    private BiConsumer<String, RuntimeException> onFailure = (arm, cause) -> {
        throw new IllegalStateException("cluster " + arm + ": " + cause.getMessage(), cause);
    };

    /** What an arm does in its turn. */
    @FunctionalInterface
    public interface Work<T> {
        /** Does the work, while all other arms are paused. */
        T run(StartedArm arm) throws IOException, InterruptedException;
    }

    /**
     * Creates an engine without clusters.
     *
     * @param settings the workload and the warm-up
     * @param dataPlace directory for the nodes' data
     */
    public ClusterTurns(final BenchSettings settings, final Path dataPlace, final Progress progress) {
        this.settings = settings;
        this.dataPlace = dataPlace;
        this.progress = progress;
    }

    /** Lets the other arms continue when an arm fails. By default, a failure causes an {@link IllegalStateException}. */
    public void onFailure(final BiConsumer<String, RuntimeException> handler) {
        onFailure = handler;
    }

    /** Replaces all clusters by new ones, which start in random order. */
    public void start(final List<ClusterArm> wanted) throws IOException, InterruptedException {
        close();
        for (final ClusterArm arm : new FairOrder<ClusterArm>(random).next(wanted)) {
            progress.phase("start cluster " + arm.name(), 0);
            switchTo(null);
            final ProcessCluster cluster =
                    ProcessCluster.create(dataPlace, Files.createDirectories(arm.logs()), arm.cluster());
            try {
                running = new StartedArm(arm, cluster, settings, progress::tick, this::onTurn);
                arms.add(running);
            } catch (final IllegalStateException | ClusterException | ClientException e) {
                onFailure.accept(arm.name(), e);
            } finally {
                if (running == null) {
                    cluster.close();
                }
            }
        }
    }

    /**
     * Sends loads in turns until every arm has settled or has reached the limit. An arm that settles early continues, so that all arms
     * are equally old afterwards. The compiler works again when code takes a new path. So each turn has all loads, and runs like a measured one,
     * with its unmeasured start and its queries to the nodes.
     *
     * @param loads the loads that will be measured; their lengths are ignored
     * @return the warm-up of each arm, by name
     */
    public Map<String, WarmupRecord> warmUp(final List<LoadSpec> loads) throws IOException, InterruptedException {
        progress.phase("warm up until compiler and rate have settled", arms.size() * warmupSeconds(settings));
        final Map<StartedArm, Warmup> states = new HashMap<>();
        final Map<String, WarmupRecord> over = new TreeMap<>();
        isWarming = true;
        while (!arms.stream().allMatch(arm -> over.containsKey(arm.name()))) {
            round(arm -> {
                final Warmup warmup = states.computeIfAbsent(
                        arm, first -> Warmup.of(settings, first.cluster().use()));
                double rates = 0;
                for (final LoadSpec load : loads) {
                    final double seconds = warmup.sliceSeconds() / loads.size();
                    rates += arm.measure(
                                    new LoadSpec(
                                            "warmup",
                                            load.outstanding(),
                                            load.arrivals(),
                                            seconds / 5,
                                            seconds * 4 / 5),
                                    null)
                            .sent()
                            .commandsPerSecond();
                }
                warmup.onSlice(rates, arm.cluster().use());
                if (warmup.isOver()) {
                    over.putIfAbsent(arm.name(), warmup.result());
                }
                return warmup;
            });
        }
        isWarming = false;
        over.forEach((name, warmup) -> progress.result(name + ": " + warmup.describe()));
        warmups.addAll(over.values());
        order = new FairOrder<>(random);
        return over;
    }

    /** Returns the expected length of one arm's warm-up. */
    public static double warmupSeconds(final BenchSettings settings) {
        return Warmup.of(settings, ProcessUse.NONE).plannedSeconds();
    }

    /** Gives each arm one turn, and returns the results by the names of the arms. An arm that fails is stopped, and has no result. */
    public <T> Map<String, T> round(final Work<T> work) throws IOException, InterruptedException {
        final Map<String, T> results = new TreeMap<>();
        for (final StartedArm arm : order.next(arms)) {
            switchTo(arm);
            try {
                arm.cluster().check();
                results.put(arm.name(), work.run(arm));
            } catch (final IllegalStateException | ClusterException | ClientException e) {
                running = null;
                arms.remove(arm);
                arm.close();
                onFailure.accept(arm.name(), e);
            }
        }
        return results;
    }

    private void onTurn(final Turn turn) {
        if (!isWarming) {
            disturbances.add(turn.disturbance());
            measured = measured.plus(new ProcessUse(turn.cpuNs(), turn.compilerNs()));
        }
    }

    private void switchTo(final @Nullable StartedArm next) throws IOException {
        if (running != null) {
            running.cluster().pause(true);
        }
        running = next;
        if (next != null) {
            next.cluster().pause(false);
        }
    }

    /** Returns what has distorted the turns so far, one line each: a busy machine, or code that was not warm. */
    public List<String> remarks() {
        final List<String> remarks = new ArrayList<>();
        Remarks.ofLoads(disturbances).forEach(remark -> remarks.add("the machine was busy: " + remark));
        final List<String> cold = warmups.stream()
                .flatMap(warmup -> Stream.ofNullable(warmup.remark()))
                .toList();
        if (!cold.isEmpty()) {
            remarks.add(cold.size() + " of " + warmups.size() + " clusters were not warm: " + cold.get(0));
        }
        final Double share = measured.compilerShare();
        if (share != null && share > NOTABLE_COMPILER_SHARE) {
            remarks.add("the compiler used " + Format.share(share) + " of the processor time in the measured turns");
        }
        return remarks;
    }

    /** Stops all clusters and deletes their data. */
    @Override
    public void close() {
        final List<AutoCloseable> started =
                arms.stream().<AutoCloseable>map(arm -> arm::close).toList();
        arms.clear();
        running = null;
        order = new FairOrder<>(random);
        CloseHelper.closeAll(started);
    }
}
