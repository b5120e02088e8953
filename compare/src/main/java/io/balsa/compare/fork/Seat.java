package io.balsa.compare.fork;

import io.balsa.compare.platform.ProcessPause;
import io.balsa.compare.platform.RunningTime;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The connection to one running fork, and what the fork has reported. Threading: one thread. */
final class Seat {
    /** Native code can start a process unseen. So the children of a fork are listed again after this many turns. */
    private static final int TURNS_PER_LISTING = 100;

    final int number;
    final Process process;
    final ForkResult result = new ForkResult();

    private final ProcessPause pause = new ProcessPause();

    private record Link(Socket socket, DataInputStream in, DataOutputStream out) {}

    private @Nullable Link link;
    private List<ProcessHandle> children = List.of();
    private int turns;

    Seat(final int number, final Process process) {
        this.number = number;
        this.process = process;
    }

    void connect(final Socket socket, final int patienceMs) throws IOException {
        link = new Link(
                socket,
                new DataInputStream(new BufferedInputStream(patient(socket, patienceMs))),
                new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())));
    }

    /** The timeout of a socket includes the time in which this process was stopped. So it only says when to look at the clock. */
    private static InputStream patient(final Socket socket, final int patienceMs) throws IOException {
        return new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(final byte[] bytes, final int offset, final int length) throws IOException {
                final long startNs = RunningTime.OWN.nowNs();
                while (true) {
                    try {
                        return in.read(bytes, offset, length);
                    } catch (final SocketTimeoutException e) {
                        if (RunningTime.OWN.elapsedMs(startNs) >= patienceMs) {
                            throw e;
                        }
                    }
                }
            }
        };
    }

    /** Waits for the end of the fork, and returns whether it came in time. */
    boolean awaitEnd(final int patienceMs) throws InterruptedException {
        final long startNs = RunningTime.OWN.nowNs();
        while (!process.waitFor(patienceMs - RunningTime.OWN.elapsedMs(startNs), TimeUnit.MILLISECONDS)) {
            if (RunningTime.OWN.elapsedMs(startNs) >= patienceMs) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the fork waits for a turn. */
    boolean isWaiting() {
        return link != null && !result.isComplete();
    }

    /**
     * Lets the fork run until its next report.
     *
     * @return empty if the fork has ended
     * @throws SocketTimeoutException if the fork sent nothing for too long
     */
    Optional<TurnReport> turn(final TurnOrder order) throws IOException {
        if (ProcessPause.IS_POSSIBLE
                && (turns++ % TURNS_PER_LISTING == 1 || result.latest().has(TurnReport.CHILDREN))) {
            children = process.descendants().toList();
        }
        final Link open = Objects.requireNonNull(link);
        try {
            // The other threads of the fork get free time between its turns. So the order is there before it continues.
            order.write(open.out());
            pause.resume();
            final TurnReport report = TurnReport.read(open.in());
            result.add(order, report);
            return Optional.of(report);
        } catch (final SocketTimeoutException e) {
            throw e;
        } catch (final IOException e) {
            leave();
            return Optional.empty();
        }
    }

    /** Stops the fork with all its threads and child processes, until its next turn. */
    void stop() throws IOException {
        if (link != null) {
            pause.begin(Stream.concat(Stream.of(process.toHandle()), children.stream()));
        }
    }

    /** Lets the fork end. It fails unless it has run its last turn. */
    void leave() throws IOException {
        pause.end();
        final Link open = link;
        link = null;
        if (open != null) {
            try (Socket socket = open.socket()) {
                if (result.isComplete()) {
                    new TurnOrder(0, true, true, true).write(open.out());
                    socket.shutdownOutput();
                }
            } catch (final IOException e) {
                return; // The fork has ended, and its exit code says why.
            }
        }
    }
}
