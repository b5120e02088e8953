package io.balsa.bench.turns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.ClosedLoop;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.OpenLoop;
import io.balsa.bench.load.Pacer;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.probe.HiccupWatch;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.stats.LatencyLog;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.client.ClientConfig;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.agrona.concurrent.SystemNanoClock;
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

    private static final double NS_PER_SECOND = 1e9;
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final WorkloadPort port;
    private final long intervalNs;

    private LoadMain(final WorkloadPort port, final BenchSettings settings) {
        this.port = port;
        intervalNs = TimeUnit.MILLISECONDS.toNanos(settings.integer(BenchSetting.INTERVAL_MS));
    }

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
                    ClientConfig.builder().members(setup.addresses()).clusterId(setup.clusterId()).silenceTimeout(CONNECT_TIMEOUT),
                    settings);
            port.awaitConnected(CONNECT_TIMEOUT);
            if (setup.prepares()) {
                port.prepare(() -> {});
            }
            answers.println(ANSWER + Json.line(new Environment.Jvm(
                    System.getProperty("java.vm.name"), System.getProperty("java.vm.vendor"), Runtime.version().toString())));
            final LoadMain loads = new LoadMain(port, settings);
            while (true) {
                answers.println(ANSWER + Json.line(loads.run(parse(requests.take(), Order.class))));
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

    private SentLoad run(final Order order) throws IOException, InterruptedException {
        final LoadSpec load = order.load();
        port.awaitConnected(CONNECT_TIMEOUT);
        port.begin();
        final LoadWindow window = LoadWindow.of(
                System.nanoTime(), Math.round(load.warmupSeconds() * NS_PER_SECOND), Math.round(load.seconds() * NS_PER_SECOND), DRAIN_NS);
        final long lengthNs = window.measuredNs();
        if (order.hlog() == null) {
            return run(load, window, (tag, kinds) -> new LatencyTrack(tag, window.measureFromNs(), lengthNs, lengthNs, 0).splitBy(kinds));
        }
        try (LatencyLog log = new LatencyLog(Path.of(order.hlog()), window.measureFromNs(), lengthNs, intervalNs)) {
            final HiccupWatch hiccups = new HiccupWatch(
                    window.measureFromNs(), window.endNs(), log.track(LoadRecord.hiccupTag(load.name()), List.of()));
            try {
                return run(load, window, log::track);
            } finally {
                hiccups.stop();
            }
        }
    }

    private SentLoad run(final LoadSpec load, final LoadWindow window, final BiFunction<String, List<String>, LatencyTrack> tracks) {
        final LatencyTrack response = tracks.apply(load.name(), port.kinds());
        final Arrivals arrivals = load.arrivals();
        if (arrivals == null) {
            return send(load, new ClosedLoop(port, load.outstanding(), SystemNanoClock.INSTANCE, window, response));
        }
        final LatencyTrack service = tracks.apply(LoadRecord.serviceTag(load.name()), List.of());
        final Pacer pacer = new Pacer(port, window.startNs(), arrivals);
        try {
            return send(load, new OpenLoop(port, arrivals, SystemNanoClock.INSTANCE, window, response, service));
        } finally {
            pacer.close();
        }
    }

    private static SentLoad send(final LoadSpec load, final LoadGenerator generator) {
        final long beforeNs = cpuNs();
        final LoadResult result = generator.run();
        final long usedNs = cpuNs() - beforeNs;
        final boolean isBroken = result.refused() + result.unanswered() > 0;
        return new SentLoad(
                result.answeredPerSecond(),
                generator.completed(),
                usedNs,
                LatencyHistogram.encode(result.response().total()),
                isBroken ? result.failure(0) : null,
                result.failure(load.ratePerSecond()));
    }

    private static long cpuNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }
}
