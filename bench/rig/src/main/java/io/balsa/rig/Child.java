package io.balsa.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A process that this JVM has started, and that ends with it. Its input stays open until {@link #endInput}.
 *
 * <p>Threading: any, but only one thread may wait for lines.
 */
public final class Child implements AutoCloseable {
    private static final int KEPT_LINES = 10_000;
    private static final int TOLD_LINES = 5;
    private static final int TOLD_BYTES = 64 << 10;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Path log;
    private final Process process;
    private final Guardian guardian;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>(KEPT_LINES);
    private final CompletableFuture<Void> reading;

    private Child(final ProcessBuilder builder, final Path log, final Predicate<String> listener) throws IOException {
        this.log = log;
        process = builder.start();
        guardian = new Guardian(process.toHandle());
        reading = Background.run(() -> read(listener));
    }

    /** Starts a process that appends all its output to a file. */
    public static Child start(final List<String> command, final Path log) throws IOException {
        return new Child(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile())),
                log,
                line -> false);
    }

    /**
     * Starts a process whose standard output belongs to the caller.
     *
     * @param log receives the error output
     * @param listener gets each complete line on another thread, and returns whether it takes it. The latest of the other lines are kept
     *     for {@link #awaitLine}
     */
    public static Child listenTo(final List<String> command, final Path log, final Predicate<String> listener)
            throws IOException {
        return new Child(new ProcessBuilder(command).redirectError(Redirect.appendTo(log.toFile())), log, listener);
    }

    /** Discards an incomplete last line, which a kill can leave. */
    private void read(final Predicate<String> listener) {
        final StringBuilder line = new StringBuilder();
        try (Reader in = process.inputReader(UTF_8)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (next != '\n') {
                    line.append((char) next);
                    continue;
                }
                final String text = line.toString();
                line.setLength(0);
                if (!listener.test(text)) {
                    while (!lines.offer(text)) {
                        lines.poll();
                    }
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the process. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Returns the guardian of the process. */
    public Guardian guardian() {
        return guardian;
    }

    /** Returns whether the process runs or is paused. */
    public boolean isRunning() {
        return process.isAlive();
    }

    /** @throws ChildFailure if the process has ended */
    public void requireRunning() {
        if (!process.isAlive()) {
            throw failure("a process has ended by itself: exit=" + process.exitValue());
        }
    }

    /** Writes a line to the input of the process. */
    public synchronized void tell(final String line) {
        requireRunning();
        try {
            process.outputWriter(UTF_8).append(line).append('\n').flush();
        } catch (final IOException e) {
            throw failure("a process takes no input: cause=" + e.getMessage());
        }
    }

    /**
     * Skips lines until one has the given start, and returns its rest.
     *
     * @throws ChildFailure if the process ends first, or the time is up
     */
    public String awaitLine(final String start, final Duration patience) {
        final long endNs = System.nanoTime() + patience.toNanos();
        while (true) {
            final boolean isOver = reading.isDone() && !process.isAlive();
            for (String line = lines.poll(); line != null; line = lines.poll()) {
                if (line.startsWith(start)) {
                    return line.substring(start.length());
                }
            }
            if (isOver) {
                requireRunning();
            }
            if (System.nanoTime() - endNs > 0 || Thread.currentThread().isInterrupted()) {
                throw failure("a process does not answer: expected=" + start + ", seconds=" + patience.toSeconds());
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** Forgets the lines so far, so that {@link #awaitLine} sees only newer ones. */
    public void discardLines() {
        lines.clear();
    }

    /** Stops the process with SIGSTOP, or continues it. */
    public void pause(final boolean isPaused) throws IOException {
        requireRunning();
        guardian.pause(isPaused);
    }

    /** Closes the input of the process. */
    public Child endInput() throws IOException {
        requireRunning();
        process.getOutputStream().close();
        return this;
    }

    /** Sends SIGTERM. */
    public Child terminate() {
        requireRunning();
        handle().destroy();
        return this;
    }

    /**
     * Waits until the process has ended and its output is read. Returns its exit code.
     *
     * @throws ChildFailure if the time is up
     */
    public int awaitExit(final Duration patience) {
        if (process.onExit()
                .completeOnTimeout(process, patience.toNanos(), TimeUnit.NANOSECONDS)
                .join()
                .isAlive()) {
            throw failure("a process does not end: seconds=" + patience.toSeconds());
        }
        reading.join();
        return process.exitValue();
    }

    /** Like {@link #awaitExit}, but the exit code must be 0. */
    public void awaitSuccess(final Duration patience) {
        if (awaitExit(patience) != 0) {
            throw failure("a process has failed: exit=" + process.exitValue());
        }
    }

    /** Sends SIGKILL, and does not wait. */
    public void beginKill() {
        // The method of Process would also close the output, which may not be read yet.
        handle().destroyForcibly();
    }

    /** Kills the process unless it has ended, and waits until its output is read. */
    @Override
    public void close() {
        beginKill();
        process.onExit().join();
        reading.join();
    }

    private ChildFailure failure(final String what) {
        return new ChildFailure(what + ", log=" + log + ", last lines=" + lastLines(log));
    }

    /** Returns the end of a log as one line, without the frames of stack traces. */
    public static String lastLines(final Path log) {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - TOLD_BYTES));
            final List<String> last = new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("\t"))
                    .toList();
            return String.join(" | ", last.subList(Math.max(0, last.size() - TOLD_LINES), last.size()));
        } catch (final IOException e) {
            return "(" + e + ")";
        }
    }
}
