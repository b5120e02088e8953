package io.balsa.compare.fork;

import io.balsa.compare.platform.ProcessPause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the iterations of several forks take turns. All forks exist at the same time, but only one of them runs.
 *
 * <p>The other forks are stopped, with all their threads and child processes. Otherwise a build could empty its queues or collect its garbage
 * during the turn of its opponent, and that work would cost it nothing. Each change of turns still gives a little time away: signals need
 * time, and a wait for a clock or a disk ends even in a stopped process. So the turns of a benchmark with threads of its own are longer, and most
 * of its iterations follow directly on another one.
 *
 * <p>During the warm-up, a fork without threads of its own is not stopped, so that the compilers of all forks can work at the same time.
 *
 * <p>Most disturbances, such as a busy virtual machine on the same host, last for seconds. If forks ran one after the other, a disturbance could
 * affect one fork but not the next. If each turn lasts a tenth of a second, the disturbance affects all forks equally. In each round, every
 * fork has one turn, in a {@link FairOrder}.
 *
 * <p>Source: Bulej, Horký, Tuma, Farquet, Prokopec, "Duet Benchmarking: Improving Measurement Accuracy in the Cloud", ICPE 2020. In that paper,
 * both benchmarks run in parallel. Here they take turns, so they do not disturb each other.
 *
 * <p>Threading: one thread.
 */
final class Turns implements AutoCloseable {
    private static final int LOOK_MS = 50;
    private static final int NO_MESSAGE = -1;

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

    private record Seat(int number, Socket socket, Process process) {}

    private final ServerSocket server;
    private final FairOrder<Seat> order;
    private final Map<Seat, ProcessPause> pauses = new HashMap<>();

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
     * @param number zero-based number of the fork
     */
    String seat(final int number) {
        return "-D" + TurnProfiler.SEAT + "=" + server.getLocalPort() + ":" + number;
    }

    /**
     * Runs rounds until all forks have ended.
     *
     * @param forks the processes, in the order of their numbers
     * @param patienceMs maximum time to wait for the next message from a fork
     * @throws SilentForkException if a fork sent nothing for that time
     */
    void call(final List<Process> forks, final int patienceMs) throws IOException {
        final List<Seat> waiting = seated(forks, patienceMs);
        try {
            for (final Seat fork : List.copyOf(waiting)) {
                turn(fork, waiting, NO_MESSAGE);
            }
            int flags = TurnProfiler.DONE;
            while (!waiting.isEmpty()) {
                final int previous = flags;
                flags &= TurnProfiler.HAS_THREADS;
                for (final Seat fork : order.next(waiting)) {
                    flags |= Math.max(0, turn(fork, waiting, previous));
                }
            }
        } finally {
            for (final ProcessPause pause : pauses.values()) {
                pause.end();
            }
            for (final Seat fork : waiting) {
                fork.socket().close();
            }
        }
    }

    /**
     * Lets a fork run until its next message, and stops it again. The other threads of the fork get free time between its iterations.
     * So its message is sent and the next pause is prepared before the fork continues.
     *
     * @return the answer; negative if the fork has ended
     */
    private int turn(final Seat fork, final List<Seat> waiting, final int message) throws IOException {
        final ProcessPause following = new ProcessPause();
        if (ProcessPause.IS_POSSIBLE && waiting.size() > 1) {
            following.prepare(Stream.concat(
                    Stream.of(fork.process().toHandle()), fork.process().descendants()));
        }
        if (message != NO_MESSAGE) {
            tell(message, fork);
        }
        final ProcessPause current = pauses.put(fork, following);
        if (current != null) {
            current.end();
        }
        final int answer = next(fork, waiting);
        if (answer >= 0 && (answer & (TurnProfiler.WARMING | TurnProfiler.HAS_THREADS)) != TurnProfiler.WARMING) {
            following.begin();
        } else {
            following.end();
        }
        return answer;
    }

    private static void tell(final int what, final Seat fork) {
        try {
            fork.socket().getOutputStream().write(what);
        } catch (final IOException e) {
            // The fork has ended. The next read from its connection detects this and removes the fork.
            return;
        }
    }

    /** Returns the next message of a fork. If the fork has ended, it is removed. */
    private static int next(final Seat fork, final List<Seat> waiting) throws IOException {
        final int message = heard(fork);
        if (message < 0) {
            waiting.remove(fork);
            fork.socket().close();
        }
        return message;
    }

    private static int heard(final Seat fork) throws IOException {
        try {
            return fork.socket().getInputStream().read();
        } catch (final SocketTimeoutException e) {
            throw new SilentForkException(fork.number(), "the fork made no progress");
        } catch (final IOException e) {
            // The fork ended without a message.
            return -1;
        }
    }

    /** Waits until every fork has connected or ended. */
    private List<Seat> seated(final List<Process> forks, final int patienceMs) throws IOException {
        final @Nullable Seat[] seats = new Seat[forks.size()];
        final long startNs = System.nanoTime();
        for (int missing = firstMissing(forks, seats); missing >= 0; missing = firstMissing(forks, seats)) {
            if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(patienceMs)) {
                for (final Seat seat : seats) {
                    if (seat != null) {
                        seat.socket().close();
                    }
                }
                throw new SilentForkException(missing, "the fork never began its first iteration");
            }
            try {
                final Socket fork = server.accept();
                fork.setSoTimeout(patienceMs);
                fork.setTcpNoDelay(true);
                final int seat = fork.getInputStream().read();
                if (seat < 0 || seat >= seats.length) {
                    fork.close(); // The fork died immediately, or another program has connected.
                    continue;
                }
                seats[seat] = new Seat(seat, fork, forks.get(seat));
            } catch (final SocketTimeoutException e) {
                continue;
            }
        }
        return new ArrayList<>(Arrays.stream(seats)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList());
    }

    /** Returns the number of a fork that runs but has not connected; -1 if there is none. */
    private static int firstMissing(final List<Process> forks, final @Nullable Seat[] seats) {
        for (int i = 0; i < seats.length; i++) {
            if (seats[i] == null && forks.get(i).isAlive()) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
