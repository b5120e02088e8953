package io.balsa.bench.run;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.LoadRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One load to run on the cluster.
 *
 * @param outstanding number of outstanding commands of a closed loop, else 0
 * @param arrivals send times of an open loop; null for a closed one
 */
public record LoadSpec(
        String name, int outstanding, @Nullable Arrivals arrivals, double warmupSeconds, double seconds) {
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

    /** Returns a closed-loop load for the warm-up. It has as many outstanding commands as the largest closed-loop load in the settings. */
    static LoadSpec warmup(final BenchSettings settings) {
        final int outstanding = settings.integers(BenchSetting.CLOSED_OUTSTANDING).stream()
                .mapToInt(Integer::intValue)
                .max()
                .orElse(64);
        final double half = settings.seconds(BenchSetting.WARMUP_SECONDS) / 2;
        return closed("warmup", outstanding, half, half);
    }

    private static LoadSpec closed(
            final String name, final int outstanding, final double warmupSeconds, final double seconds) {
        return new LoadSpec(name, outstanding, null, warmupSeconds, seconds);
    }

    LoadRecord.Kind kind() {
        return arrivals == null ? LoadRecord.Kind.CLOSED : LoadRecord.Kind.OPEN;
    }

    /** Returns the commands per second of an open loop; 0 for a closed loop. */
    public int ratePerSecond() {
        return arrivals == null ? 0 : arrivals.ratePerSecond();
    }

    double totalSeconds() {
        return warmupSeconds + seconds;
    }
}
