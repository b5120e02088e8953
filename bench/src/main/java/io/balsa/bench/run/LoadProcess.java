package io.balsa.bench.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.result.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Controls a load generator in another JVM, on this or another machine. That JVM runs {@link LoadMain}.
 *
 * <p>Threading: one thread. Errors: {@link IllegalStateException} if the generator fails, ends or hangs.
 */
final class LoadProcess {
    /** Time for connecting before a load, and for the last answers after it. */
    private static final double GRACE_SECONDS = 60;

    private static final double PREPARATION_SECONDS = 3_600;
    private static final long TICK_MS = 500;

    private final PrintStream requests;
    private final Path log;
    private final Runnable tick;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    /**
     * Takes over the input and output of a process. The caller ends the process.
     *
     * @param log file with the error output of the process
     * @param tick called while a method waits, to show progress
     */
    LoadProcess(final Process process, final Path log, final Runnable tick) {
        this.log = log;
        this.tick = tick;
        requests = new PrintStream(process.getOutputStream(), true, UTF_8);
        final Thread reader = new Thread(() -> read(process), "bench-load-answers");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(final Process process) {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            lines.lines()
                    .filter(line -> line.startsWith(LoadMain.ANSWER) || line.startsWith(LoadMain.FAILURE))
                    .forEach(answers::add);
            answers.add(LoadMain.FAILURE + "its process ended");
        } catch (final IOException | UncheckedIOException e) {
            answers.add(LoadMain.FAILURE + e);
        }
    }

    /**
     * Connects the clients of the workload, and returns the generator's JVM.
     *
     * @param prepares whether this generator builds the initial state of the workload
     */
    Environment.Jvm connect(final ProcessCluster cluster, final BenchSettings settings, final boolean prepares)
            throws IOException, InterruptedException {
        requests.println(Json.line(
                new LoadMain.Setup(cluster.clientAddresses(), cluster.clusterId(), settings.values(), prepares)));
        return await(prepares ? PREPARATION_SECONDS : GRACE_SECONDS, Environment.Jvm.class);
    }

    /**
     * Starts a load.
     *
     * @param hlog file for the raw latencies on the generator's machine; null for none
     */
    void start(final LoadSpec load, final @Nullable String hlog) throws IOException {
        requests.println(Json.line(new LoadMain.Order(load, hlog)));
    }

    /** Waits for the end of the started load. */
    SentLoad result(final LoadSpec load) throws IOException, InterruptedException {
        return await(load.totalSeconds() + GRACE_SECONDS, SentLoad.class);
    }

    private <T> T await(final double seconds, final Class<T> type) throws IOException, InterruptedException {
        for (long waitedMs = 0; waitedMs < 1e3 * seconds; waitedMs += TICK_MS) {
            final String line = answers.poll(TICK_MS, TimeUnit.MILLISECONDS);
            tick.run();
            if (line != null && line.startsWith(LoadMain.FAILURE)) {
                throw new IllegalStateException("the load generator failed: cause="
                        + line.substring(LoadMain.FAILURE.length()) + "; see " + log);
            }
            if (line != null) {
                return LoadMain.parse(line.substring(LoadMain.ANSWER.length()), type);
            }
        }
        throw new IllegalStateException(
                "the load generator does not answer: seconds=" + Math.round(seconds) + "; see " + log);
    }
}
