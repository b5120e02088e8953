package io.balsa.compare.fork;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the iterations of several forks take turns. All forks exist at the same time, but only one of them runs an iteration.
 *
 * <p>Most disturbances, such as a busy neighbour on the same host, last for seconds. If forks ran one after the other, a disturbance could
 * hit one and miss the next. With turns of a tenth of a second, it hits all forks equally. In each round, every fork runs one iteration, in
 * a {@link FairOrder}.
 *
 * <p>Source: Bulej, Horký, Tuma, Farquet, Prokopec, "Duet Benchmarking: Improving Measurement Accuracy in the Cloud", ICPE 2020. There,
 * both benchmarks run in parallel. Here they take turns, so they do not disturb each other.
 *
 * <p>Threading: one thread.
 */
final class Turns implements AutoCloseable {
    private static final int LOOK_MS = 50;

    private final ServerSocket server;
    private final FairOrder<Socket> order;

    /**
     * Opens a port for the forks, on the loopback interface only.
     *
     * @param random decides the order in each round
     */
    Turns(final Random random) throws IOException {
        order = new FairOrder<>(random);
        server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        server.setSoTimeout(LOOK_MS);
    }

    /**
     * Returns the JVM flag that connects a fork with this object.
     *
     * @param number number of the fork, from 0
     */
    String seat(final int number) {
        return "-D" + TurnProfiler.SEAT + "=" + server.getLocalPort() + ":" + number;
    }

    /**
     * Runs rounds until all forks have ended.
     *
     * @param forks the processes, in the order of their numbers
     * @param patienceMs maximum time without a message from a fork; after that, this method fails
     * @throws IOException if a fork sent nothing for that time
     */
    void call(final List<Process> forks, final int patienceMs) throws IOException {
        final List<Socket> waiting = seated(forks, patienceMs);
        try {
            while (!waiting.isEmpty()) {
                round(waiting);
            }
        } finally {
            for (final Socket fork : waiting) {
                fork.close();
            }
        }
    }

    private void round(final List<Socket> waiting) throws IOException {
        for (final Socket fork : List.copyOf(waiting)) {
            endUnless(TurnProfiler.READY, fork, waiting);
        }
        for (final Socket fork : order.next(waiting)) {
            tell(TurnProfiler.GO, fork);
            endUnless(TurnProfiler.DONE, fork, waiting);
        }
        // Only now may the forks continue. Otherwise their work between iterations would disturb the others'
        // iterations.
        for (final Socket fork : waiting) {
            tell(TurnProfiler.ROUND_OVER, fork);
        }
    }

    private static void tell(final int what, final Socket fork) {
        try {
            fork.getOutputStream().write(what);
        } catch (final IOException e) {
            // The fork has ended. The next read detects this.
            return;
        }
    }

    /** Reads the next message of a fork. If it is not the expected one, the fork has ended and is removed. */
    private static void endUnless(final int expected, final Socket fork, final List<Socket> waiting)
            throws IOException {
        if (heard(fork) != expected) {
            waiting.remove(fork);
            fork.close();
        }
    }

    private static int heard(final Socket fork) throws IOException {
        try {
            return fork.getInputStream().read();
        } catch (final SocketTimeoutException e) {
            throw new IOException("a fork made no progress in its iterations", e);
        } catch (final IOException e) {
            // The fork ended without a message.
            return -1;
        }
    }

    /** Waits until every fork has connected or ended. */
    private List<Socket> seated(final List<Process> forks, final int patienceMs) throws IOException {
        final @Nullable Socket[] seats = new Socket[forks.size()];
        final long startNs = System.nanoTime();
        while (isAnyMissing(forks, seats)) {
            if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(patienceMs)) {
                for (final Socket seat : seats) {
                    if (seat != null) {
                        seat.close();
                    }
                }
                throw new IOException("a fork is running but never began its first iteration");
            }
            try {
                final Socket fork = server.accept();
                fork.setSoTimeout(patienceMs);
                fork.setTcpNoDelay(true);
                final int seat = fork.getInputStream().read();
                if (seat < 0 || seat >= seats.length) {
                    fork.close(); // The fork died immediately, or this is another program.
                    continue;
                }
                seats[seat] = fork;
            } catch (final SocketTimeoutException e) {
                continue;
            }
        }
        return new ArrayList<>(Arrays.stream(seats)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList());
    }

    private static boolean isAnyMissing(final List<Process> forks, final @Nullable Socket[] seats) {
        for (int i = 0; i < seats.length; i++) {
            if (seats[i] == null && forks.get(i).isAlive()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
