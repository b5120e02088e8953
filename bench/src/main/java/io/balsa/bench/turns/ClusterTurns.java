package io.balsa.bench.turns;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.platform.Progress;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Gives turns to clusters of Balsa, under the workload of a profile.
 *
 * <p>Threading: one thread. After Ctrl-C, each cluster ends its own processes.
 */
public final class ClusterTurns extends TurnEngine<StartedArm> {

    private final BenchSettings settings;
    private final Path dataPlace;
    private final Progress progress;
    private final TurnRemarks remarks = new TurnRemarks();
    private BiConsumer<String, MeasuredLoad> listener = (arm, turn) -> {};
    private boolean isWarming;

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

    /** Replaces all clusters by new ones, which start in random order. */
    public void start(final List<ClusterArm> wanted) throws IOException, InterruptedException {
        start(wanted, ClusterArm::name, arm -> {
            progress.phase("start cluster " + arm.name(), 0);
            final ProcessCluster cluster =
                    ProcessCluster.create(dataPlace, Files.createDirectories(arm.logs()), arm.cluster());
            StartedArm started = null;
            try {
                cluster.start();
                started = new StartedArm(arm, cluster, settings, progress::tick, turn -> onTurn(arm.name(), turn));
                return started;
            } finally {
                if (started == null) {
                    cluster.close();
                }
            }
        });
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
        return warmUp(loads, Double.POSITIVE_INFINITY);
    }

    /** Like {@link #warmUp(List)}, but ends at the latest when the progress has reached the given time. */
    public Map<String, WarmupRecord> warmUp(final List<LoadSpec> loads, final double untilSeconds)
            throws IOException, InterruptedException {
        final BooleanSupplier isLate = () -> progress.elapsedSeconds() >= untilSeconds;
        progress.phase(
                "warm up until compiler and rate have settled",
                Math.min(size() * warmupSeconds(settings), Math.max(0, untilSeconds - progress.elapsedSeconds())));
        isWarming = true;
        final Map<String, WarmupRecord> over =
                settle(use -> Warmup.of(settings, use).until(isLate), true, (arm, sliceSeconds) -> {
                    double rates = 0;
                    for (final LoadSpec load : loads) {
                        rates += arm.measure(load.slice(sliceSeconds / loads.size()), null)
                                .sent()
                                .commandsPerSecond();
                    }
                    return rates;
                });
        isWarming = false;
        over.forEach((name, warmup) -> progress.result(name + ": " + warmup.describe()));
        over.values().forEach(remarks::add);
        return over;
    }

    /** Returns the longest duration of one arm's warm-up. */
    public static double warmupSeconds(final BenchSettings settings) {
        return Warmup.of(settings, ProcessUse.NONE).plannedSeconds();
    }

    /** Reports all later turns, also those of a warm-up, with the name of their arm. */
    public void watch(final BiConsumer<String, MeasuredLoad> turns) {
        listener = turns;
    }

    private void onTurn(final String arm, final MeasuredLoad turn) {
        listener.accept(arm, turn);
        if (!isWarming) {
            remarks.add(arm, turn);
        }
    }

    /** Returns what has distorted the turns so far, one line each: a busy machine, code that was not warm, or rejections. */
    public List<String> remarks() {
        return remarks.lines();
    }
}
