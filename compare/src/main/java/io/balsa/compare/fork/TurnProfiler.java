package io.balsa.compare.fork;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Lets {@link Turns} control this fork. After each iteration of JMH, it sends a {@link TurnReport}, and waits for a {@link TurnOrder}.
 *
 * <p>JMH has no API to change the number or the length of its iterations. But it reads both again before each one, so this class sets the
 * fields. The first iteration follows the command line.
 *
 * <p>This profiler must be the first in JMH's command line. JMH then starts this profiler before the others, and stops it after them. So no
 * other profiler measures the waiting time.
 *
 * <p>Threading: runs on JMH's own thread, between iterations.
 */
public final class TurnProfiler implements InternalProfiler {
    /** System property with the port of {@link Turns} and the number of this fork, separated by a colon. */
    static final String SEAT = "io.balsa.compare.turns";

    private static final AtomicBoolean IS_SEATED = new AtomicBoolean();
    private static final Field COUNT = field(IterationParams.class, "count");
    private static final Field TIME = field(IterationParams.class, "timeValue");
    private static final Field OPERATIONS = field(BenchmarkParams.class, "opsPerInvocation");

    private record Link(DataInputStream in, DataOutputStream out, IterationMeter meter) {}

    private final boolean readsCosts;

    private @Nullable Link link;
    private boolean endsIteration = true;
    private int warmupTurns;
    private int measuredTurns;

    /** Creates the profiler. JMH passes {@code true} as text if the fork must report its costs. */
    public TurnProfiler(final String readsCosts) {
        this.readsCosts = Boolean.parseBoolean(readsCosts);
    }

    @Override
    public String getDescription() {
        return "lets several forks take turns";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (link == null) {
            link = connect(new IterationMeter(benchmark, readsCosts));
        }
        link.meter().beginTurn(iteration);
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        if (link == null || result.getRawPrimaryResults().isEmpty()) {
            return List.of(); // The benchmark has failed, and JMH reports that.
        }
        final TurnReport report = link.meter().endTurn(result, endsIteration);
        final boolean isMeasured = iteration.getType() == IterationType.MEASUREMENT;
        warmupTurns += isMeasured ? 0 : 1;
        measuredTurns += isMeasured ? 1 : 0;
        if (isMeasured && endsIteration) {
            report.figures().put(TurnReport.MEASURED, 1.0);
        }
        if (isMeasured && measuredTurns == iteration.getCount()) {
            report.figures().put(TurnReport.LAST, 1.0);
        }
        try {
            report.write(link.out());
            final TurnOrder order = TurnOrder.read(link.in());
            if (!report.has(TurnReport.LAST) && benchmark.getMode() != Mode.SingleShotTime) {
                follow(order, benchmark);
            }
        } catch (final IOException e) {
            throw ended(e);
        }
        return List.of();
    }

    private void follow(final TurnOrder order, final BenchmarkParams benchmark) {
        final IterationParams warmup = benchmark.getWarmup();
        final IterationParams measurement = benchmark.getMeasurement();
        endsIteration = order.endsIteration();
        try {
            COUNT.setInt(warmup, order.isMeasured() ? warmupTurns : Math.max(warmup.getCount(), warmupTurns + 1));
            COUNT.setInt(
                    measurement,
                    order.isLast() ? measuredTurns + 1 : Math.max(measurement.getCount(), measuredTurns + 2));
            TIME.set(order.isMeasured() ? measurement : warmup, TimeValue.milliseconds(order.lengthMs()));
        } catch (final IllegalAccessException e) {
            throw refused(e);
        }
    }

    static void setOperationsPerCall(final BenchmarkParams benchmark, final int operations) {
        try {
            OPERATIONS.setInt(benchmark, operations);
        } catch (final IllegalAccessException e) {
            throw refused(e);
        }
    }

    private static IllegalStateException refused(final IllegalAccessException cause) {
        return new IllegalStateException(
                "this JVM does not let a fork change its iterations: cause=" + cause.getMessage(), cause);
    }

    private static Field field(final Class<?> owner, final String name) {
        // The class that declares the field depends on the version of JMH.
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new IllegalStateException("cannot change the iterations of this JMH: expected=JMH 1.21 to 1.37");
    }

    /** Connects, and waits for the first turn. */
    private static Link connect(final IterationMeter meter) {
        if (IS_SEATED.getAndSet(true)) {
            throw new IllegalStateException("the name matches several benchmarks of this build; add its package");
        }
        try {
            final String[] address = System.getProperty(SEAT, "").split(":", -1);
            final Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(address[0]));
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(Integer.parseInt(address[1]));
            final DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            TurnOrder.read(in);
            return new Link(in, new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())), meter);
        } catch (final IOException e) {
            throw ended(e);
        }
    }

    private static UncheckedIOException ended(final IOException cause) {
        return new UncheckedIOException("the comparison that this fork belongs to has ended", cause);
    }
}
