package io.balsa.compare.fork;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Makes the iterations of this fork take turns with those of other forks. {@link Turns} controls the order.
 *
 * <p>This profiler must be the first in JMH's command line. JMH then starts this profiler before the others, and stops it after them. So no
 * other profiler measures the waiting time.
 *
 * <p>The warm-up of all forks gets one more turn as long as one fork has not {@linkplain Settling settled}, up to a limit.
 *
 * <p>Threading: runs on JMH's own thread, between iterations.
 */
public final class TurnProfiler implements InternalProfiler {
    /** System property with the port of {@link Turns} and the number of this fork, separated by a colon. */
    static final String SEAT = "io.balsa.compare.turns";

    static final int READY = 1;

    /** Ends a turn. The flags below may be added. Before the next turn, each fork gets the flags of all. */
    static final int DONE = 0;

    /** The warm-up must go on. */
    static final int WARM_ON = 1;

    /** The benchmark has threads of its own, so a turn lasts for {@link #LONG_TURN} iterations. */
    static final int HAS_THREADS = 2;

    /** The next round still belongs to the warm-up. */
    static final int WARMING = 4;

    static final int LONG_TURN = 4;

    private static final double NS_PER_MS = 1e6;

    private final Settling settling = new Settling();
    private final int mostWarmups;
    private @Nullable Socket turns;
    private int iterations;
    private int leftInTurn = 1;
    private long startNs;
    private long compiledMs;

    /** Creates the profiler. JMH passes the limit for the number of warm-up iterations as text. */
    public TurnProfiler(final String mostWarmups) {
        this.mostWarmups = Integer.parseInt(mostWarmups);
    }

    @Override
    public String getDescription() {
        return "lets the iterations of several forks take turns";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (turns == null) {
            exchange(READY);
        }
        startNs = System.nanoTime();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        final IterationParams warmup = benchmark.getWarmup();
        final boolean warmsOn = needsMoreWarmup(warmup, result);
        leftInTurn--;
        if (leftInTurn == 0
                || iterations == warmup.getCount()
                || iterations == warmup.getCount() + benchmark.getMeasurement().getCount()) {
            final int flags = exchange((warmsOn || iterations < warmup.getCount() ? WARMING : DONE)
                    | (warmsOn ? WARM_ON : 0)
                    | (hasOwnThreads() ? HAS_THREADS : 0));
            leftInTurn = (flags & HAS_THREADS) == 0 ? 1 : LONG_TURN;
            if ((flags & WARM_ON) != 0) {
                extend(warmup, Math.min(leftInTurn, mostWarmups - iterations));
            }
        }
        return List.of();
    }

    /** Returns whether a thread runs that belongs neither to JMH nor to the JVM. */
    private static boolean hasOwnThreads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        final Thread[] threads = new Thread[2 * root.activeCount()];
        for (final Thread thread : Arrays.copyOf(threads, root.enumerate(threads))) {
            final ThreadGroup group = thread.getThreadGroup();
            final boolean isOfJvm =
                    group == null || group.equals(root) || group.getName().equals("InnocuousThreadGroup");
            if (!isOfJvm
                    && !thread.equals(Thread.currentThread())
                    && !thread.getName().contains(PressureProfiler.WORKER)) {
                return true;
            }
        }
        return false;
    }

    private boolean needsMoreWarmup(final IterationParams warmup, final IterationResult result) {
        iterations++;
        if (iterations > warmup.getCount() || result.getRawPrimaryResults().isEmpty()) {
            return false;
        }
        final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        final long beforeMs = compiledMs;
        compiledMs = compiler != null && compiler.isCompilationTimeMonitoringSupported()
                ? compiler.getTotalCompilationTime()
                : 0;
        // Linux's figure is better. The JVM counts a compilation only when it ends, and includes the time in which the
        // fork was stopped.
        final double runningNs =
                result.getRawSecondaryResults().get(DetailProfiler.OWN + PressureProfiler.COMPILING).stream()
                        .mapToDouble(one -> one.getScore())
                        .sum();
        final double compilingMs = runningNs > 0 ? runningNs / NS_PER_MS : (double) (compiledMs - beforeMs);
        final double ns = new ScoreUnit(result.getScoreUnit())
                .toNs(result.getPrimaryResult().getScore());
        ForkNotes.addWarmup(ns);
        settling.add(ns, (System.nanoTime() - startNs) / NS_PER_MS, compilingMs);
        return iterations == warmup.getCount() && iterations < mostWarmups && !settling.isSettled();
    }

    /** Adds iterations. JMH has no API for this, but it reads the count again before each iteration. */
    private static void extend(final IterationParams warmup, final int more) {
        for (Class<?> type = warmup.getClass(); type != null; type = type.getSuperclass()) {
            try {
                final Field count = type.getDeclaredField("count");
                count.setAccessible(true);
                count.setInt(warmup, warmup.getCount() + more);
                return;
            } catch (final ReflectiveOperationException e) {
                continue; // The class that declares the field depends on the version of JMH.
            }
        }
        throw new IllegalStateException("cannot extend the warm-up with this JMH and JVM: expected=JMH 1.21 to 1.37");
    }

    /** Sends a message, and waits for the next turn. Returns the flags of all forks. */
    private int exchange(final int message) {
        try {
            final Socket connected = connected();
            connected.getOutputStream().write(message);
            final int flags = connected.getInputStream().read();
            if (flags < 0) {
                throw new IllegalStateException("the comparison that this fork belongs to has ended");
            }
            return flags;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Socket connected() throws IOException {
        Socket connected = turns;
        if (connected == null) {
            final String[] seat = System.getProperty(SEAT, "").split(":", -1);
            connected = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(seat[0]));
            connected.setTcpNoDelay(true);
            connected.getOutputStream().write(Integer.parseInt(seat[1]));
            turns = connected;
        }
        return connected;
    }
}
