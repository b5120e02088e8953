package io.balsa.bench.measure;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.cluster.Worker;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.client.ClientConfig;
import io.balsa.compare.environment.Environment;
import io.balsa.rig.JavaProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The program of a load generator, which is a {@link Worker}. Its first request is the setup, and each further one a load.
 *
 * <p>This class also runs on the library of an earlier release. So all code that it calls may use only the library's released API.
 */
public final class LoadMain {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final double PREPARATION_SECONDS = 3_600;

    private LoadMain() {}

    /** Connected generators, and the JVM of the first. */
    public record Started(LoadProcesses sender, Environment.Jvm jvm) {}

    record Setup(String addresses, long clusterId, Map<String, String> settings, boolean prepares) {}

    /** An order without a load disconnects the generator. Its next request is a setup again. */
    record Order(@Nullable LoadSpec load, @Nullable String hlog) {}

    /**
     * Starts and connects a generator on each load machine of a cluster. The first one builds the initial state of the workload.
     *
     * @param program this class, with any JDK and build
     * @param logs directory for the error output of the generators
     * @param tick called while a method waits, to show progress
     */
    public static Started start(
            final ProcessCluster cluster,
            final JavaProgram program,
            final List<String> jvmFlags,
            final BenchSettings settings,
            final Path logs,
            final Runnable tick)
            throws IOException, InterruptedException {
        final LoadProcesses sender = new LoadProcesses(
                cluster.loadMachines(),
                machine -> cluster.clientCommand(machine, program, jvmFlags),
                i -> logs.resolve(i == 0 ? "client.log" : "client-" + (i + 1) + ".log"),
                () -> {
                    tick.run();
                    cluster.check();
                });
        return connect(sender, cluster, settings);
    }

    /** Connects new or disconnected generators, and builds the initial state of the workload. */
    public static Started connect(
            final LoadProcesses sender, final ProcessCluster cluster, final BenchSettings settings)
            throws IOException, InterruptedException {
        final IntFunction<Object> setups = i -> {
            final String seed = Integer.toString(settings.integer(BenchSetting.WORKLOAD_SEED) ^ i);
            final BenchSettings own = settings.with(BenchSetting.WORKLOAD_SEED, seed);
            return new Setup(cluster.clientAddresses(), cluster.clusterId(), own.values(), i == 0);
        };
        return new Started(sender, sender.connect(setups, Environment.Jvm.class, PREPARATION_SECONDS));
    }

    /** Runs loads until the input ends. */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            while (true) {
                serve(caller);
                // Only a collection releases the direct buffers of the old clients.
                System.gc();
            }
        });
    }

    private static void serve(final Worker.Caller caller) throws IOException, InterruptedException, ProfileException {
        final Setup setup = caller.take(Setup.class);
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
        caller.answer(new Environment.Jvm(
                System.getProperty("java.vm.name"),
                System.getProperty("java.vm.vendor"),
                Runtime.version().toString()));
        sendLoads(caller, new LocalSender(port, settings));
        port.close();
        caller.answer(new Order(null, null));
    }

    /** Serves the requests of {@link LoadProcesses#send}, until {@link LoadProcesses#disconnect}. */
    public static void sendLoads(final Worker.Caller caller, final LoadSender loads)
            throws IOException, InterruptedException {
        while (true) {
            final Order order = caller.take(Order.class);
            final LoadSpec load = order.load();
            if (load == null) {
                return;
            }
            final String hlog = order.hlog();
            caller.answer(loads.send(load, hlog == null ? null : Path.of(hlog)));
        }
    }
}
