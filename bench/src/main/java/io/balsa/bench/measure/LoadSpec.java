package io.balsa.bench.measure;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One load to run on the cluster.
 *
 * @param outstanding number of outstanding commands of a closed loop. For an open loop, their bound, or 0 for none
 * @param arrivals send times of an open loop; null for a closed one
 * @param seconds length of the measured part; only an estimate if the load ends with its event
 * @param drainSeconds longest wait for the last answers
 * @param endsWithEvent whether the load runs until it is {@linkplain Sending#finish finished}
 */
public record LoadSpec(
        String name,
        int outstanding,
        @Nullable Arrivals arrivals,
        double warmupSeconds,
        double seconds,
        double drainSeconds,
        boolean endsWithEvent) {
    private static final double DRAIN_SECONDS = 5;

    /** A bounded open loop may end with its whole bound outstanding, on a machine that has become much slower. */
    private static final double BOUNDED_DRAIN_SECONDS = 20;

    private static final long MAX_EVENT_NS = TimeUnit.HOURS.toNanos(6);

    /** Creates a load of a fixed length. */
    public LoadSpec(
            final String name,
            final int outstanding,
            final @Nullable Arrivals arrivals,
            final double warmupSeconds,
            final double seconds) {
        final boolean isBounded = arrivals != null && outstanding > 0;
        this(
                name,
                outstanding,
                arrivals,
                warmupSeconds,
                seconds,
                isBounded ? BOUNDED_DRAIN_SECONDS : DRAIN_SECONDS,
                false);
    }

    /** Returns the closed-loop loads that the settings define. */
    public static List<LoadSpec> closedLoops(final BenchSettings settings) {
        final List<LoadSpec> specs = new ArrayList<>();
        for (final int outstanding : settings.integers(BenchSetting.CLOSED_OUTSTANDING)) {
            specs.add(new LoadSpec(
                    "closed-" + outstanding,
                    outstanding,
                    null,
                    settings.seconds(BenchSetting.CLOSED_WARMUP_SECONDS),
                    settings.seconds(BenchSetting.CLOSED_SECONDS)));
        }
        return specs;
    }

    /** Returns the open-loop loads that the settings define. */
    public static List<LoadSpec> openLoops(final BenchSettings settings) {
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

    /** Returns this load with another total length. The first fifth is not measured; it fills the pipeline and the caches. */
    public LoadSpec slice(final double totalSeconds) {
        return new LoadSpec(name, outstanding, arrivals, totalSeconds / 5, totalSeconds * 4 / 5);
    }

    /** Returns this load with a limit for its rate. */
    public LoadSpec atMost(final double rate) {
        return arrivals == null || ratePerSecond() <= rate
                ? this
                : new LoadSpec(name, 0, arrivals.at((int) Math.max(1, rate)), warmupSeconds, seconds);
    }

    /** Returns this open loop with a bound; see {@link io.balsa.bench.load.OpenLoop}. */
    public LoadSpec bounded(final int maxOutstanding) {
        return new LoadSpec(name, maxOutstanding, arrivals, warmupSeconds, seconds);
    }

    boolean isBounded() {
        return arrivals != null && outstanding > 0;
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
                endsWithEvent ? MAX_EVENT_NS : Math.round(seconds * 1e9),
                Math.round(drainSeconds * 1e9));
    }

    /** Divides this load among generators. A small load has fewer parts than there are generators. */
    List<LoadSpec> split(final int generators) {
        final int whole = arrivals == null ? outstanding : arrivals.ratePerSecond();
        final int count = Math.min(whole, generators);
        final List<LoadSpec> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final int part = RunningLoad.share(whole, count, i);
            parts.add(new LoadSpec(
                    name,
                    arrivals == null ? part : Math.ceilDiv(outstanding, count),
                    arrivals == null ? null : new Arrivals(arrivals.kind(), part, arrivals.seed() + i),
                    warmupSeconds,
                    seconds,
                    drainSeconds,
                    endsWithEvent));
        }
        return parts;
    }

    /** Returns the planned length, with the unmeasured start. */
    public double totalSeconds() {
        return warmupSeconds + seconds;
    }
}
