package io.balsa.compare.fork;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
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
 * <p>Threading: runs on JMH's own thread, between iterations.
 */
public final class TurnProfiler implements InternalProfiler {
    /** System property with the port of {@link Turns} and the number of this fork, separated by a colon. */
    static final String SEAT = "io.balsa.compare.turns";

    static final int READY = 1;
    static final int GO = 2;
    static final int DONE = 3;
    static final int ROUND_OVER = 4;

    private @Nullable Socket turns;

    @Override
    public String getDescription() {
        return "lets the iterations of several forks take turns";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        try {
            final Socket connected = connected();
            connected.getOutputStream().write(READY);
            await(GO, connected);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        try {
            final Socket connected = connected();
            connected.getOutputStream().write(DONE);
            await(ROUND_OVER, connected);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of();
    }

    private static void await(final int expected, final Socket turns) throws IOException {
        if (turns.getInputStream().read() != expected) {
            throw new IllegalStateException("the comparison that this fork belongs to has ended");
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
