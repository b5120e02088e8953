package io.balsa.bench.probe;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.rig.machine.ProcessUse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a set of processes is warm. The caller sends load in slices, and reports each slice, until {@link #isOver}.
 *
 * <p>The processes are warm when their JIT compilers have been nearly idle for five slices, and the rate has stopped rising. The rate alone
 * is not enough: it can stay level for many seconds while the compiler works through its queue. For processes without a compiler, only
 * the rate counts. If the processor times are unknown, the warm-up also ends by the rate, but the code does not count as warm.
 *
 * <p>Threading: one thread. This class reads no clock.
 */
public final class Warmup {
    /** Highest share of the processor time at which the compiler counts as idle. */
    public static final double IDLE_COMPILER_SHARE = 0.03;

    /** Highest share of the compiler in a measured load. It is higher, because one late compilation weighs more in a light load. */
    private static final double WARM_COMPILER_SHARE = 0.05;

    private static final double STEADY_RISE = 0.05;
    private static final double FULL_SPEED = 0.9;
    private static final int WINDOW = 5;
    /** A shorter warm-up is meant for a quick try, so it is not extended by default. */
    private static final double EXTENDED_FROM_SECONDS = 5;

    private static final int DEFAULT_EXTENSION = 10;

    /** Time to collect the last answers of a slice, and to query the nodes. */
    private static final double BETWEEN_SLICES_SECONDS = 0.15;

    private final double sliceSeconds;
    private final long leastSlices;
    private final long mostSlices;
    private final List<Double> rates = new ArrayList<>();
    /** The reading before the first slice, and one after each slice. */
    private final List<ProcessUse> uses = new ArrayList<>();

    private BooleanSupplier isLate = () -> false;

    /**
     * Starts a warm-up.
     *
     * @param leastSeconds shortest time under load, above 0
     * @param limitSeconds longest time under load; 0 for ten times {@code leastSeconds}, or for no extension if that is below 5
     * @param before what the processes have used so far
     */
    public Warmup(final double leastSeconds, final double limitSeconds, final ProcessUse before) {
        final double byDefault = leastSeconds < EXTENDED_FROM_SECONDS ? leastSeconds : DEFAULT_EXTENSION * leastSeconds;
        final double mostSeconds = limitSeconds > 0 ? limitSeconds : byDefault;
        mostSlices = (long) Math.ceil(mostSeconds);
        sliceSeconds = mostSeconds / mostSlices;
        leastSlices = (long) Math.ceil(leastSeconds / sliceSeconds);
        uses.add(before);
    }

    /** Starts a warm-up with the times from the settings. */
    public static Warmup of(final BenchSettings settings, final ProcessUse before) {
        return new Warmup(
                settings.seconds(BenchSetting.WARMUP_SECONDS),
                settings.seconds(BenchSetting.WARMUP_LIMIT_SECONDS),
                before);
    }

    /** Returns whether the compiler's share in a load proves that its code was cold. If shares are unknown, the {@link #result} says so. */
    public static boolean isCold(final @Nullable Double compilerShare) {
        return compilerShare != null && compilerShare > WARM_COMPILER_SHARE;
    }

    /** Also ends this warm-up when the command has no more time for it. Returns this object. */
    public Warmup until(final BooleanSupplier late) {
        isLate = late;
        return this;
    }

    /** Returns the time under load that is left until the limit. */
    public double spareSeconds() {
        return (mostSlices - rates.size()) * sliceSeconds;
    }

    /** Returns the length of a slice, at most one second. */
    public double sliceSeconds() {
        return sliceSeconds;
    }

    /** Returns the longest duration, for progress reports. */
    public double plannedSeconds() {
        return mostSlices * (sliceSeconds + BETWEEN_SLICES_SECONDS);
    }

    /** Records the rate of a slice, and what the processes have used in total at its end. */
    public void onSlice(final double ratePerSecond, final ProcessUse use) {
        rates.add(ratePerSecond);
        uses.add(use);
    }

    /** Returns whether the processes are warm, or the limit is reached. */
    public boolean isOver() {
        return rates.size() >= mostSlices
                || isLate.getAsBoolean()
                || (rates.size() >= leastSlices && unsettled() == null);
    }

    /** Returns why the processes are not warm yet; null if they are. */
    private @Nullable String unsettled() {
        final int count = rates.size();
        final Double share =
                uses.get(count).since(uses.get(Math.max(0, count - WINDOW))).compilerShare();
        if (share != null && share > IDLE_COMPILER_SHARE) {
            return "the compiler still used %.0f%% of the processor time".formatted(100 * share);
        }
        if (count < 2 * WINDOW) {
            return "it was too short to judge the rate";
        }
        final double rate = meanRate(count - WINDOW, count);
        if (rate == 0) {
            return "no command was answered";
        }
        return rate > (1 + STEADY_RISE) * meanRate(count - 2 * WINDOW, count - WINDOW)
                ? "the rate was still rising"
                : null;
    }

    private double meanRate(final int from, final int untilExclusive) {
        return rates.subList(from, untilExclusive).stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(0);
    }

    /** Returns the result so far. */
    public WarmupRecord result() {
        final double seconds = rates.size() * sliceSeconds;
        final ProcessUse used = uses.get(rates.size()).since(uses.get(0));
        final Double compilerSeconds = used.compilerShare() == null ? null : used.compilerNs() / 1e9;
        final String reason = unsettled();
        if (reason == null && compilerSeconds == null) {
            return new WarmupRecord(
                    seconds, null, null, "the code may be cold: only Linux reports the time of the JIT compiler");
        }
        if (reason == null) {
            return new WarmupRecord(seconds, fullSpeedSeconds(), compilerSeconds, null);
        }
        return new WarmupRecord(
                seconds,
                null,
                compilerSeconds,
                "the warm-up reached its limit of %.1f s, and %s; to measure warm code, raise %s"
                        .formatted(
                                seconds,
                                reason,
                                rates.size() < mostSlices ? "--minutes" : BenchSetting.WARMUP_LIMIT_SECONDS.key()));
    }

    /** Returns the end of the first slice at full speed. The following slices must keep that speed on average. */
    private double fullSpeedSeconds() {
        final int count = rates.size();
        final double full = FULL_SPEED * meanRate(count - WINDOW, count);
        int slice = 0;
        while (slice < count - WINDOW && Math.min(rates.get(slice), meanRate(slice, slice + WINDOW)) < full) {
            slice++;
        }
        return (slice + 1) * sliceSeconds;
    }
}
