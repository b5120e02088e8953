package io.balsa.bench.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import io.balsa.rig.Background;
import io.balsa.rig.Child;
import io.balsa.rig.ChildFailure;
import io.balsa.rig.machine.Machine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A JVM of this suite that works on request, on any machine. Each request and each answer is one line of JSON. The program of the JVM calls
 * {@link #serve}.
 *
 * <p>Threading: one thread. Errors: {@link IllegalStateException} if the worker fails, ends or hangs.
 */
public final class Worker {
    /** Starts each answer. The JVM or a library may print other lines. */
    private static final String ANSWER = "answer: ";

    /** Starts the last line after a failure. */
    private static final String FAILURE = "failure: ";

    private static final long TICK_MS = 500;
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(1);

    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final String name;
    private final Path log;
    private final Runnable tick;
    private final Child child;

    /**
     * Starts a worker. It ends with its machine.
     *
     * @param name the subject of error messages
     * @param log receives the error output
     * @param tick called while a method waits, to show progress
     */
    public Worker(
            final String name, final Machine machine, final List<String> command, final Path log, final Runnable tick)
            throws IOException {
        this.name = name;
        this.log = log;
        this.tick = tick;
        child = machine.spawn(
                command, log, line -> (line.startsWith(ANSWER) || line.startsWith(FAILURE)) && answers.add(line));
    }

    /** Returns the process. */
    public Child child() {
        return child;
    }

    /** Sends a request. */
    public Worker tell(final Object request) throws IOException {
        try {
            child.tell(Json.line(request));
        } catch (final ChildFailure e) {
            throw failure();
        }
        return this;
    }

    /** Waits for the next answer. The time is counted in ticks, so a pause of this process does not use it up. */
    public <T> T await(final Class<T> type, final double seconds) throws IOException, InterruptedException {
        for (long waitedMs = 0; waitedMs < 1e3 * seconds; waitedMs += TICK_MS) {
            final String line = answers.poll(TICK_MS, TimeUnit.MILLISECONDS);
            tick.run();
            if (line != null && line.startsWith(ANSWER)) {
                return parse(line.substring(ANSWER.length()), type);
            }
            if (line != null) {
                throw failure(line);
            }
            check();
        }
        throw new IllegalStateException(name + " does not answer: seconds=" + Math.round(seconds) + "; see " + log);
    }

    /** Fails if the process has ended. */
    public void check() {
        if (!child.isRunning()) {
            throw failure();
        }
    }

    private IllegalStateException failure() {
        child.awaitExit(EXIT_TIMEOUT);
        return failure(answers.stream()
                .filter(line -> line.startsWith(FAILURE))
                .findFirst()
                .orElse(FAILURE + "its process ended"));
    }

    private IllegalStateException failure(final String line) {
        return new IllegalStateException(name + " failed: code=" + child.awaitExit(EXIT_TIMEOUT) + ", cause="
                + line.substring(FAILURE.length()) + "; see " + log);
    }

    private static <T> T parse(final String line, final Class<T> type) throws IOException {
        return Json.parse(line, new Schema<>(type, "message of a worker", 1), "type=" + type.getSimpleName());
    }

    /** The work of a JVM. It ends only by throwing. */
    @FunctionalInterface
    public interface Service {
        /** Takes requests and answers them. */
        void run(Caller caller) throws Exception;
    }

    /** The worker's end of the connection. */
    public static final class Caller {
        private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        private final PrintStream out = new PrintStream(System.out, true, UTF_8);

        private Caller() {}

        /** Waits for the next request. */
        public <T> T take(final Class<T> type) throws IOException, InterruptedException {
            return parse(requests.take(), type);
        }

        /** Sends an answer. */
        public void answer(final Object value) throws IOException {
            out.println(ANSWER + Json.line(value));
        }

        /** Reports a failure, and ends this JVM. Any thread may call it. */
        void fail(final Throwable e) {
            try {
                e.printStackTrace(System.err);
                final boolean isPlain = (e instanceof IllegalStateException || e.getClass() == IOException.class)
                        && e.getMessage() != null;
                out.println(
                        FAILURE + String.valueOf(isPlain ? e.getMessage() : e).replaceAll("\\R", " "));
            } finally {
                Runtime.getRuntime().halt(1);
            }
        }
    }

    /** Runs a service. Ends this JVM when the service fails or the input ends, even during a request, and even if other threads run. */
    public static void serve(final Service service) {
        Locale.setDefault(Locale.ROOT);
        final Caller caller = new Caller();
        System.setOut(System.err);
        Background.start("requests", () -> {
            new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(caller.requests::add);
            Runtime.getRuntime().halt(0);
        });
        try {
            service.run(caller);
        } catch (final Exception | Error e) {
            caller.fail(e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
