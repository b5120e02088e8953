package io.balsa.bench.run;

import io.balsa.bench.jmh.JmhSuite;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.KneeRecord;
import io.balsa.rig.machine.ProcessUse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a run that a profile asks for, and their longest duration.
 *
 * @param looks number of machine probes in one run
 * @param benchmarks number of JMH benchmarks
 */
record RunPlan(
        BenchSettings settings,
        List<LoadSpec> closedLoops,
        List<LoadSpec> openLoops,
        int looks,
        int benchmarks,
        double secondsPerBenchmark) {
    /** Seconds to start three processes and elect a leader, on a busy machine. */
    static final double START_SECONDS = 15;

    /** Seconds after a kill to read the store and to restart the node, which replays its log, on a busy machine. */
    private static final double RESTART_SECONDS = 25;

    private static final double REPORT_SECONDS = 4;

    /** Seconds to collect the last answers and the stage times of a load. */
    private static final double COLLECT_SECONDS = 1;

    /** Returns the plan of a profile. */
    static RunPlan of(final BenchSettings settings, final JmhSuite suite) {
        final List<LoadSpec> closedLoops = LoadSpec.closedLoops(settings);
        final List<LoadSpec> openLoops = LoadSpec.openLoops(settings);
        final int singles = (int) closedLoops.stream().filter(RunPlan::isSingle).count();
        return new RunPlan(
                settings,
                closedLoops,
                openLoops,
                2 + 2 * singles,
                suite.isWanted() ? suite.count() : 0,
                suite.secondsPerBenchmark());
    }

    /**
     * Returns whether a load has only one outstanding command. The run probes the machine directly before and after such a load, so that
     * the two can be compared. Both the load and the probe measure the time of a single commit.
     */
    static boolean isSingle(final LoadSpec spec) {
        return spec.outstanding() == 1;
    }

    /** Returns whether a load may miss its rate. */
    boolean isOptional(final LoadSpec spec) {
        return settings.isOptional(BenchSetting.OPEN_RATES, spec.ratePerSecond());
    }

    /** Returns the duration of a load. An optional rate may be tried twice. */
    static double secondsOf(final LoadSpec spec, final boolean isOptional) {
        return (isOptional ? 2 : 1) * (spec.totalSeconds() + COLLECT_SECONDS);
    }

    /** Returns the loads that take turns in the warm-up, beside the largest closed loop. */
    List<LoadSpec> warmupLoads() {
        final List<LoadSpec> others = new ArrayList<>(closedLoops);
        others.removeIf(load -> load.outstanding() == LoadSpec.warmupOutstanding(settings));
        others.addAll(openLoops);
        if (KneeSweep.isWanted(settings)) {
            others.add(LoadSpec.open("knee", settings, settings.integer(BenchSetting.KNEE_FROM), 0));
        }
        return others;
    }

    boolean wantsLoads() {
        return !closedLoops.isEmpty() || !openLoops.isEmpty() || KneeSweep.isWanted(settings);
    }

    int kills() {
        return settings.integer(BenchSetting.FAILOVER_KILLS);
    }

    boolean wantsCluster() {
        return wantsLoads() || kills() > 0;
    }

    double secondsPerKill() {
        return settings.seconds(BenchSetting.FAILOVER_BEFORE_SECONDS)
                + settings.seconds(BenchSetting.FAILOVER_AFTER_SECONDS)
                + RESTART_SECONDS;
    }

    /**
     * Returns the parts that an unfinished run has not measured yet, in the order of the run.
     *
     * @param loads names of the finished loads
     * @param knee result of the search for the highest rate; null if it has not run
     * @param killed number of leaders killed
     * @param measured number of benchmarks measured
     */
    List<String> missing(
            final List<String> loads, final @Nullable KneeRecord knee, final int killed, final int measured) {
        final List<String> missing = new ArrayList<>();
        Stream.concat(closedLoops.stream(), openLoops.stream())
                .map(LoadSpec::name)
                .filter(name -> !loads.contains(name))
                .forEach(missing::add);
        if (KneeSweep.isWanted(settings) && (knee == null || knee.ratePerSecond() == null)) {
            missing.add("knee");
        }
        if (killed < kills()) {
            missing.add(kills() - killed + " of " + kills() + " kills");
        }
        if (measured < benchmarks) {
            missing.add(benchmarks - measured + " of " + benchmarks + " benchmarks");
        }
        if (benchmarks > 0 && settings.isOn(BenchSetting.JMH_GATE)) {
            missing.add("the allocation check of the benchmarks");
        }
        return missing;
    }

    /** Returns the duration of everything, if the warm-up reaches its limit. */
    double totalSeconds() {
        double seconds = looks * settings.seconds(BenchSetting.PROBE_SECONDS)
                + settings.seconds(BenchSetting.HICCUP_SECONDS)
                + KneeSweep.plannedSeconds(settings)
                + kills() * secondsPerKill()
                + benchmarks * secondsPerBenchmark
                + REPORT_SECONDS;
        if (wantsCluster()) {
            seconds += START_SECONDS;
        }
        if (wantsLoads()) {
            seconds += Warmup.of(settings, ProcessUse.NONE).plannedSeconds();
        }
        for (final LoadSpec spec : closedLoops) {
            seconds += secondsOf(spec, false);
        }
        for (final LoadSpec spec : openLoops) {
            seconds += secondsOf(spec, isOptional(spec));
        }
        return seconds;
    }
}
