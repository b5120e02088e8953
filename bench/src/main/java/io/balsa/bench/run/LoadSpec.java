package io.balsa.bench.run;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.LoadRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One load to run on the cluster.
 *
 * @param outstanding number of outstanding commands of a closed loop. For an open loop, their bound, or 0 for none
 * @param arrivals send times of an open loop; null for a closed one
 */
public record LoadSpec(
        String name, int outstanding, @Nullable Arrivals arrivals, double warmupSeconds, double seconds) {
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** A bounded open loop may end with its whole bound outstanding, on a machine that has become much slower. */
    private static final long BOUNDED_DRAIN_NS = TimeUnit.SECONDS.toNanos(20);

    /** Returns the closed-loop loads that the settings define. */
    static List<LoadSpec> closedLoops(final BenchSettings settings) {
        final List<LoadSpec> specs = new ArrayList<>();
        for (final int outstanding : settings.integers(BenchSetting.CLOSED_OUTSTANDING)) {
            specs.add(closed(
                    "closed-" + outstanding,
                    outstanding,
                    settings.seconds(BenchSetting.CLOSED_WARMUP_SECONDS),
                    settings.seconds(BenchSetting.CLOSED_SECONDS)));
        }
        return specs;
    }

    /** Returns the open-loop loads that the settings define. */
    static List<LoadSpec> openLoops(final BenchSettings settings) {
        final List<LoadSpec> specs = new ArrayList<>();
        for (final int rate : settings.integers(BenchSetting.OPEN_RATES)) {
            specs.add(open("open-" + rate, settings, rate, settings.seconds(BenchSetting.OPEN_SECONDS)));
        }
        return specs;
    }

    /** Returns an open-loop load with the arrival pattern from the settings. */
    public static LoadSpec open(final String name, final BenchSettings settings, final int rate, final double seconds) {
        final Arrivals arrivals = settings.text(BenchSetting.OPEN_ARRIVALS).equals("poisson")
                ? Arrivals.poisson(rate, settings.integer(BenchSetting.OPEN_SEED))
                : Arrivals.constant(rate);
        return new LoadSpec(name, 0, arrivals, settings.seconds(BenchSetting.OPEN_WARMUP_SECONDS), seconds);
    }

    /** Returns the number of outstanding commands in the warm-up: that of the largest closed loop in the settings. */
    public static int warmupOutstanding(final BenchSettings settings) {
        return settings.integers(BenchSetting.CLOSED_OUTSTANDING).stream()
                .max(Integer::compare)
                .orElse(64);
    }

    private static LoadSpec closed(
            final String name, final int outstanding, final double warmupSeconds, final double seconds) {
        return new LoadSpec(name, outstanding, null, warmupSeconds, seconds);
    }

    /** Returns this load with another total length. The first fifth is not measured; it fills the pipeline and the caches. */
    public LoadSpec slice(final double totalSeconds) {
        return new LoadSpec(name, outstanding, arrivals, totalSeconds / 5, totalSeconds * 4 / 5);
    }

    LoadSpec atMost(final double rate) {
        return arrivals == null || ratePerSecond() <= rate
                ? this
                : new LoadSpec(
                        name,
                        0,
                        new Arrivals(arrivals.kind(), (int) Math.max(1, rate), arrivals.seed()),
                        warmupSeconds,
                        seconds);
    }

    /** Returns this open loop with a bound; see {@link io.balsa.bench.load.OpenLoop}. */
    LoadSpec bounded(final int mostOutstanding) {
        return new LoadSpec(name, mostOutstanding, arrivals, warmupSeconds, seconds);
    }

    boolean isBounded() {
        return arrivals != null && outstanding > 0;
    }

    LoadRecord.Kind kind() {
        return arrivals == null ? LoadRecord.Kind.CLOSED : LoadRecord.Kind.OPEN;
    }

    /** Returns the commands per second of an open loop; 0 for a closed loop. */
    public int ratePerSecond() {
        return arrivals == null ? 0 : arrivals.ratePerSecond();
    }

    /** Returns the times of this load. */
    public LoadWindow startingAt(final long startNs) {
        return LoadWindow.of(
                startNs,
                Math.round(warmupSeconds * 1e9),
                Math.round(seconds * 1e9),
                isBounded() ? BOUNDED_DRAIN_NS : DRAIN_NS);
    }

    /** Divides this load among generators. A small load has fewer parts than there are generators. */
    List<LoadSpec> split(final int generators) {
        final int whole = arrivals == null ? outstanding : arrivals.ratePerSecond();
        final int count = Math.min(whole, generators);
        final List<LoadSpec> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final int part = RunningLoad.share(whole, count, i);
            parts.add(
                    arrivals == null
                            ? closed(name, part, warmupSeconds, seconds)
                            : new LoadSpec(
                                    name,
                                    (outstanding + count - 1) / count,
                                    new Arrivals(arrivals.kind(), part, arrivals.seed() + i),
                                    warmupSeconds,
                                    seconds));
        }
        return parts;
    }

    double totalSeconds() {
        return warmupSeconds + seconds;
    }
}
