package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.measure.LoadSender;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.Remarks;
import io.balsa.compare.platform.Progress;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Warms a cluster and its sender for each load that will be measured.
 *
 * <p>The JVM discards compiled code when it takes a branch for the first time. So the warm-up does what a measurement does: it sends every
 * load, with an unmeasured start, and queries the nodes. Most time goes to the largest closed loop, which reaches the first snapshots soonest.
 *
 * <p>Threading: one thread. If commands fail, the methods throw an {@link IllegalStateException}.
 */
public final class WarmLoads {
    /** Every load is sent within this many slices. So it is among the slices by which {@link Warmup} decides. */
    private static final int ROTATION = 4;

    private static final double OTHERS_SHARE = 0.3;
    private static final double REHEARSAL_SECONDS = 0.5;
    private static final int REHEARSALS = 10;
    private static final int ATTEMPTS = 3;

    /** An optional rate may keep as many commands outstanding as the cluster has been seen to answer in this time. */
    private static final double BOUND_SECONDS = 2;

    /** The warm-up prints its figures whenever the rate has grown by this factor. */
    private static final double SHOWN_RISE = 1.2;

    private final LoadSender sender;
    private final Supplier<ProcessUse> meter;
    private final Progress progress;
    private double throughput;
    /** The highest rate of a slice or a measured load. */
    private double highestRate;

    private double spareSeconds;

    /** @param meter checks the nodes, and returns what nodes and sender have used so far */
    WarmLoads(final LoadSender sender, final Supplier<ProcessUse> meter, final Progress progress) {
        this.sender = sender;
        this.meter = meter;
        this.progress = progress;
    }

    /** Prepares a warm-up. Keep the watch open while you measure: a closed connection makes the nodes compile their gateway again. */
    public static WarmLoads of(
            final BenchCluster cluster, final ClusterWatch watch, final LoadSender sender, final Progress progress) {
        return new WarmLoads(
                sender,
                () -> {
                    cluster.check();
                    watch.awaitLeader(Duration.ofSeconds(10));
                    return sender.useWith(cluster);
                },
                progress);
    }

    /** Sends a closed loop and the other loads until compiler and rate have settled, or the limit in the settings is reached. */
    public WarmupRecord warmUp(final BenchSettings settings, final int outstanding, final List<LoadSpec> others)
            throws IOException, InterruptedException {
        final Warmup warmup = Warmup.of(settings, meter.get());
        progress.phase("warm up until compiler and rate have settled", warmup.plannedSeconds());
        final LoadSpec main = new LoadSpec("warmup", outstanding, null, 0, 0);
        final int perSlice = (others.size() + ROTATION - 1) / ROTATION;
        final double othersSeconds = others.isEmpty() ? 0 : OTHERS_SHARE * warmup.sliceSeconds();
        double shownRate = 0;
        for (int next = 0; !warmup.isOver(); ) {
            final SentLoad sent = send(main, warmup.sliceSeconds() - othersSeconds);
            throughput = sent.commandsPerSecond();
            highestRate = Math.max(highestRate, throughput);
            if (throughput > SHOWN_RISE * shownRate) {
                shownRate = throughput;
                progress.result("at %.0f s, %d outstanding: %s%s"
                        .formatted(progress.elapsedSeconds(), outstanding, sent.describe(main.name()), Remarks.COLD));
            }
            for (int i = 0; i < perSlice; i++) {
                send(others.get(next++ % others.size()), othersSeconds / perSlice);
            }
            warmup.onSlice(throughput, meter.get());
        }
        spareSeconds = warmup.spareSeconds();
        progress.result(warmup.result().describe());
        progress.reserve(spareSeconds);
        return warmup.result();
    }

    @FunctionalInterface
    interface Measurement {
        ObservedLoad take(LoadSpec load) throws IOException, InterruptedException;
    }

    /**
     * Measures a load on warm code.
     *
     * <p>An optional rate may be above the capacity. If it is missed, it gets a second try if the miss may have another cause: a stall,
     * because the cluster has been faster before, or the bound, because the cluster is far faster than was known.
     */
    ObservedLoad measure(final LoadSpec load, final boolean isOptional, final Measurement measurement)
            throws IOException, InterruptedException {
        progress.phase(load.name() + ": " + describe(load), RunPlan.secondsOf(load, isOptional));
        final double known = highestRate;
        final ObservedLoad first = measureWarm(isOptional ? bounded(load) : load, measurement);
        if (!first.measured().isAboveCapacity() || (load.ratePerSecond() > known && highestRate < 2 * known)) {
            return first;
        }
        progress.result(first.measured().sent().shortfall() + "; trying once more");
        return measureWarm(bounded(load), measurement);
    }

    private static String describe(final LoadSpec load) {
        final Arrivals arrivals = load.arrivals();
        return arrivals == null
                ? "%,d outstanding".formatted(load.outstanding())
                : "%,d per second%s"
                        .formatted(load.ratePerSecond(), arrivals.kind() == Arrivals.Kind.POISSON ? ", Poisson" : "");
    }

    /**
     * Sends a load until the compiler is idle, and measures it. If the compiler resumes its work, the measurement is repeated. All that
     * extra time counts toward the limit of the warm-up. A load that has failed is never repeated.
     */
    private ObservedLoad measureWarm(final LoadSpec load, final Measurement measurement)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            rehearse(load);
            final ObservedLoad observed = measurement.take(load);
            final MeasuredLoad measured = observed.measured();
            highestRate = Math.max(highestRate, measured.sent().commandsPerSecond());
            if (!Warmup.isCold(measured.compilerShare())
                    || measured.sent().shortfall() != null
                    || attempt == ATTEMPTS
                    || !trySpend(load.totalSeconds())) {
                return observed;
            }
            progress.result("the compiler was still working, so the load is repeated");
        }
    }

    private LoadSpec bounded(final LoadSpec load) {
        return load.bounded((int) Math.max(1, BOUND_SECONDS * highestRate));
    }

    private void rehearse(final LoadSpec load) throws IOException, InterruptedException {
        for (int i = 0; i < REHEARSALS && trySpend(REHEARSAL_SECONDS); i++) {
            final ProcessUse before = meter.get();
            send(load, REHEARSAL_SECONDS);
            if (!Warmup.isCold(meter.get().since(before).compilerShare())) {
                return;
            }
        }
    }

    private boolean trySpend(final double seconds) {
        final boolean fits = seconds <= spareSeconds;
        if (fits) {
            spareSeconds -= seconds;
            progress.useReserve(seconds);
        }
        return fits;
    }

    /** An open loop stays within the throughput, so that it cannot overload a cold cluster. */
    private SentLoad send(final LoadSpec load, final double seconds) throws IOException, InterruptedException {
        final SentLoad sent = sender.send(load.atMost(throughput).slice(seconds), null);
        progress.tick();
        if (sent.failure() != null) {
            throw new IllegalStateException("the warm-up failed at " + sent.rateText() + ": " + sent.failure());
        }
        return sent;
    }
}
