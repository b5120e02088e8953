package io.balsa.bench.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.client.ClientConfig;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The program of a {@link LoadProcess}. It reads one line of JSON for the setup and one for each load, answers each with a line, and exits
 * when its input ends.
 *
 * <p>This class also runs on the library of an earlier release. So all code that it calls may use only the library's released API.
 */
public final class LoadMain {
    /** Starts each answer. The JVM or a workload may print other lines. */
    static final String ANSWER = "answer: ";
    /** Starts the last line after a failure. */
    static final String FAILURE = "failure: ";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private LoadMain() {}

    record Setup(String addresses, long clusterId, Map<String, String> settings, boolean prepares) {}

    record Order(LoadSpec load, @Nullable String hlog) {}

    /** Runs loads until the input ends, even if that happens during a load. */
    public static void main(final String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        new Thread(() -> serve(requests), "bench-load").start();
        new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(requests::add);
        Runtime.getRuntime().halt(0);
    }

    private static void serve(final BlockingQueue<String> requests) {
        final PrintStream answers = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        try {
            final Setup setup = parse(requests.take(), Setup.class);
            final BenchSettings settings = BenchSettings.of(setup.settings());
            // A pause between two turns must not look like a silent leader.
            final WorkloadPort port = WorkloadPort.open(
                    ClientConfig.builder()
                            .members(setup.addresses())
                            .clusterId(setup.clusterId())
                            .silenceTimeout(CONNECT_TIMEOUT),
                    settings);
            port.awaitConnected(CONNECT_TIMEOUT);
            if (setup.prepares()) {
                port.prepare(() -> {});
            }
            answers.println(ANSWER
                    + Json.line(new Environment.Jvm(
                            System.getProperty("java.vm.name"),
                            System.getProperty("java.vm.vendor"),
                            Runtime.version().toString())));
            final LocalSender loads = new LocalSender(port, settings);
            while (true) {
                final Order order = parse(requests.take(), Order.class);
                final String hlog = order.hlog();
                answers.println(ANSWER + Json.line(loads.send(order.load(), hlog == null ? null : Path.of(hlog))));
            }
        } catch (final Exception | Error e) {
            e.printStackTrace(System.err);
            answers.println(FAILURE + e);
            Runtime.getRuntime().halt(1);
        }
    }

    static <T> T parse(final String line, final Class<T> type) throws IOException {
        return Json.parse(line, new Schema<>(type, "message of a load generator", 1), "type=" + type.getSimpleName());
    }
}
