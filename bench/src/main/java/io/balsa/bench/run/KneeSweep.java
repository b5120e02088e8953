package io.balsa.bench.run;

import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.KneeRecord;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.compare.platform.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs open loops at increasing rates. These loads search for the knee, which is the highest rate at which a given
 * percentile of the response time meets a latency objective. The search is expected to reach rates that the cluster cannot
 * sustain, so such a load does not make the run invalid.
 */
final class KneeSweep {
    private static final double NS_PER_MS = 1e6;

    private final BenchSettings settings;
    private final Progress progress;
    private final double percentile;
    private final long objectiveNs;
    private final KneeSearch search;
    private final List<KneeRecord.Step> steps = new ArrayList<>();

    KneeSweep(final BenchSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
        percentile = settings.number(BenchSetting.KNEE_PERCENTILE);
        objectiveNs = Math.round(settings.number(BenchSetting.KNEE_OBJECTIVE_MS) * NS_PER_MS);
        search = new KneeSearch(settings.integer(BenchSetting.KNEE_FROM));
    }

    /** Returns whether a profile asks for this search. */
    static boolean isWanted(final BenchSettings settings) {
        return settings.number(BenchSetting.KNEE_OBJECTIVE_MS) > 0;
    }

    /** Returns the longest duration. */
    static double plannedSeconds(final BenchSettings settings) {
        return isWanted(settings) ? secondsAfter(0, settings) : 0;
    }

    private static double secondsAfter(final int steps, final BenchSettings settings) {
        final int from = settings.integer(BenchSetting.KNEE_FROM);
        final LoadSpec step = LoadSpec.open("knee", settings, from, settings.seconds(BenchSetting.KNEE_SECONDS));
        return (KneeSearch.mostSteps(from) - steps) * RunPlan.secondsOf(step, false);
    }

    /** Returns whether the search is finished. */
    boolean isOver() {
        return search.next().isEmpty();
    }

    /**
     * Tries the next rate.
     *
     * @return the results so far; they include the highest rate only if the search is finished
     * @throws IOException if raw latencies cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    KneeRecord tryNext(final WarmLoads warm, final NodeObserver observer) throws IOException, InterruptedException {
        final int rate = search.next().orElseThrow();
        final String name = "knee-" + (steps.size() + 1) + "-" + rate;
        final LoadSpec load = LoadSpec.open(name, settings, rate, settings.seconds(BenchSetting.KNEE_SECONDS));
        final KneeRecord.Step step =
                stepOf(warm.measure(load, false, observer::measure).measured());
        steps.add(step);
        progress.result(tell(step));
        search.onTried(step.kept());
        if (!isOver()) {
            return new KneeRecord(percentile, objectiveNs, null, List.copyOf(steps));
        }
        progress.skip(secondsAfter(steps.size(), settings));
        progress.result(
                search.knee() == 0
                        ? "knee: below %,d/s, the first rate that was tried"
                                .formatted(settings.integer(BenchSetting.KNEE_FROM))
                        : "knee: at rates up to %,d/s, p%s stays within %s ms"
                                .formatted(search.knee(), settings.text(BenchSetting.KNEE_PERCENTILE), objectiveMs()));
        return new KneeRecord(percentile, objectiveNs, search.knee(), List.copyOf(steps));
    }

    private KneeRecord.Step stepOf(final MeasuredLoad load) {
        final SentLoad sent = load.sent();
        final Histogram response = load.latencies();
        final @Nullable String failure = sent.shortfall();
        final @Nullable Long latencyNs =
                response.getTotalCount() == 0 ? null : response.getValueAtPercentile(percentile);
        final boolean kept = failure == null && latencyNs != null && latencyNs <= objectiveNs;
        return new KneeRecord.Step(
                load.load().ratePerSecond(),
                sent.commandsPerSecond(),
                latencyNs,
                kept,
                failure,
                ResultDirectory.hlog(load.load().name()));
    }

    private String tell(final KneeRecord.Step step) {
        if (step.failure() != null) {
            return "missed: " + step.failure();
        }
        final Long latencyNs = step.latencyNs();
        return "%s: p%s %.3f ms, objective %s ms"
                .formatted(
                        step.kept() ? "kept" : "missed",
                        settings.text(BenchSetting.KNEE_PERCENTILE),
                        latencyNs == null ? 0 : latencyNs / NS_PER_MS,
                        objectiveMs());
    }

    private String objectiveMs() {
        return settings.text(BenchSetting.KNEE_OBJECTIVE_MS);
    }
}
