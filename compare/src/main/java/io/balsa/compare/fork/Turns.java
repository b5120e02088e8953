package io.balsa.compare.fork;

import io.balsa.compare.platform.RunningTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Lets several forks take turns. All forks exist at the same time, but only one of them runs.
 *
 * <p>The other forks are stopped, with all their threads and child processes. Otherwise a build could empty its queues or collect its garbage
 * during the turn of its opponent, and that work would cost it nothing. Each change of turns still gives a little time away: signals need
 * time, and a wait for a clock or a disk ends even in a stopped process. So the turns of a benchmark with threads of its own are longer, and most
 * of its iterations follow directly on another one.
 *
 * <p>During the warm-up, a fork without threads of its own is not stopped, so that the compilers of all forks can work at the same time.
 *
 * <p>Most disturbances, such as a busy virtual machine on the same host, last for seconds. If forks ran one after the other, a disturbance could
 * affect one fork but not the next. With {@linkplain TurnLength short turns} on a {@link SharedCore}, it affects all forks equally. In each round, every
 * fork has one turn, in a {@link FairOrder}.
 *
 * <p>Source: Bulej, Horký, Tuma, Farquet, Prokopec, "Duet Benchmarking: Improving Measurement Accuracy in the Cloud", ICPE 2020. In that paper,
 * both benchmarks run in parallel. Here they take turns, so they do not disturb each other.
 *
 * <p>Threading: one thread.
 */
final class Turns implements AutoCloseable {
    private static final int LOOK_MS = 50;
    /** A benchmark with threads of its own runs this many iterations in a row. */
    private static final int LONG_TURN = 4;

    /** Up to this ratio of processor time to wall time, no other thread works beside the benchmark. */
    private static final double ONE_THREAD_SHARE = 1.1;

    /** A fork sent nothing for too long. */
    static final class SilentForkException extends IOException {
        private static final long serialVersionUID = 1;

        private final int number;

        private SilentForkException(final int number, final String message) {
            super(message);
            this.number = number;
        }

        /** Returns the number of the fork. */
        int number() {
            return number;
        }
    }

    private final ServerSocket server;
    private final FairOrder<Seat> order;
    private final SharedCore core = new SharedCore();
    private final List<Seat> seats = new ArrayList<>();
    private final ForkPlan plan;
    private final TurnLength length;

    private @Nullable Seat previous;
    private double previousNs;
    private boolean hasOwnThreads;

    /**
     * Opens a port for the forks, on the loopback interface only.
     *
     * @param random decides the order in each round
     */
    Turns(final ForkPlan plan, final TurnLength length, final Random random) throws IOException {
        this.plan = plan;
        this.length = length;
        order = new FairOrder<>(random);
        server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        server.setSoTimeout(LOOK_MS);
    }

    /**
     * Returns the JVM flag that connects a fork with this object.
     *
     * @param number zero-based number of the fork
     */
    String seat(final int number) {
        return "-D" + TurnProfiler.SEAT + "=" + server.getLocalPort() + ":" + number;
    }

    /**
     * Waits until every fork has connected or ended.
     *
     * @param forks in the order of their numbers
     * @param patienceMs maximum time to wait for a message from a fork, now and later
     */
    void await(final List<Seat> forks, final int patienceMs) throws IOException {
        seats.addAll(forks);
        final long startNs = RunningTime.OWN.nowNs();
        for (final Seat missing : forks) {
            while (!missing.isWaiting() && missing.process.isAlive()) {
                if (RunningTime.OWN.elapsedMs(startNs) > patienceMs) {
                    throw new SilentForkException(missing.number, "the fork never began its first iteration");
                }
                accept(patienceMs);
            }
        }
    }

    private void accept(final int patienceMs) throws IOException {
        try {
            final Socket fork = server.accept();
            fork.setSoTimeout(patienceMs);
            fork.setTcpNoDelay(true);
            final int number = fork.getInputStream().read();
            if (number < 0 || number >= seats.size()) {
                fork.close(); // The fork died immediately, or another program has connected.
            } else {
                seats.get(number).connect(fork, patienceMs);
            }
        } catch (final SocketTimeoutException e) {
            return;
        }
    }

    /** Returns the forks that can run another iteration. */
    List<Seat> waiting() {
        return seats.stream().filter(Seat::isWaiting).toList();
    }

    /**
     * Lets each fork run one iteration, or several if the benchmark has threads of its own.
     *
     * @param most the limit for their number
     * @param ends whether the forks end after that many
     * @return the number of iterations
     * @throws SilentForkException if a fork sent nothing for too long
     */
    int iterate(final int most, final boolean isMeasured, final boolean ends) throws IOException, InterruptedException {
        final List<ForkResult> results =
                waiting().stream().map(fork -> fork.result).toList();
        core.update(waiting());
        hasOwnThreads |= results.stream().anyMatch(fork -> fork.latest().has(TurnReport.OWN_THREADS));
        final int inRow = hasOwnThreads ? Math.min(most, LONG_TURN) : 1;
        final int rounds = hasOwnThreads ? 1 : length.turnsPerIteration(plan, results);
        previous = null;
        for (int round = 1; round <= rounds; round++) {
            for (final Seat fork : order.next(waiting())) {
                for (int count = 1; count <= inRow && fork.isWaiting(); count++) {
                    final int lengthMs = (plan.iterationMs() + round - 1) / rounds;
                    turn(
                            fork,
                            new TurnOrder(
                                    lengthMs, isMeasured, round == rounds, ends && count == most && round == rounds));
                }
            }
        }
        // This process needs a moment before the next turn. Other threads must not use it.
        if (hasOwnThreads && seats.size() > 1) {
            stop();
        }
        return inRow;
    }

    /** Lets each fork run a {@link Stretch}, while the others are stopped. */
    void runAlone(final int iterations) throws IOException {
        for (final Seat fork : order.next(waiting())) {
            fork.result.beginStretch();
            for (int count = 0; count < iterations && fork.isWaiting(); count++) {
                previous = null;
                turn(fork, new TurnOrder(plan.iterationMs(), true, true, false));
            }
            fork.result.endStretch();
        }
    }

    /** Lets each fork warm up for the length of several iterations, with the fixtures of one. */
    void warmJoined(final int count) throws IOException {
        for (final Seat fork : order.next(waiting())) {
            previous = null;
            turn(fork, new TurnOrder(count * plan.iterationMs(), false, true, false));
            fork.result.countAs(count);
        }
    }

    private void turn(final Seat fork, final TurnOrder next) throws IOException {
        for (final Seat other : seats) {
            if (!other.equals(fork) && mustStop(other.result.latest(), next)) {
                other.stop();
            }
        }
        try {
            final double ns = fork.turn(next).map(TurnReport::ns).orElse(Double.NaN);
            if (fork.equals(previous) && !hasOwnThreads) {
                length.add(fork.number, next.lengthMs(), previousNs, ns);
            }
            previous = fork;
            previousNs = ns;
        } catch (final SocketTimeoutException e) {
            throw new SilentForkException(fork.number, "the fork made no progress");
        }
    }

    /** A signal wakes every thread of a JVM, which takes a good part of a short turn. So an idle fork is not stopped for such a turn. */
    private boolean mustStop(final TurnReport latest, final TurnOrder next) {
        final boolean isIdle = latest.get(AllocationMeter.COLLECTIONS) == 0
                && latest.get(PressureProfiler.CPU) <= ONE_THREAD_SHARE * latest.ns();
        return hasOwnThreads
                || latest.has(TurnReport.OWN_THREADS)
                || (next.isMeasured() && !(isIdle && next.lengthMs() < plan.iterationMs()));
    }

    /** Stops all forks until their next turn. */
    void stop() throws IOException {
        for (final Seat fork : seats) {
            fork.stop();
        }
    }

    /** Lets all forks end. */
    @Override
    public void close() throws IOException {
        try (server) {
            for (final Seat fork : seats) {
                fork.leave();
            }
        }
    }
}
