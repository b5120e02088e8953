package io.balsa.bench.run;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.client.ClientConfig;
import io.balsa.compare.environment.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The program of a load generator, which is a {@link Worker}. Its first request is the setup, and each further one a load.
 *
 * <p>This class also runs on the library of an earlier release. So all code that it calls may use only the library's released API.
 */
public final class LoadMain {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private LoadMain() {}

    record Setup(String addresses, long clusterId, Map<String, String> settings, boolean prepares) {}

    record Order(LoadSpec load, @Nullable String hlog) {}

    /** Runs loads until the input ends. */
    public static void main(final String[] arguments) {
        Worker.serve(LoadMain::serve);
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
        final LocalSender loads = new LocalSender(port, settings);
        while (true) {
            final Order order = caller.take(Order.class);
            final String hlog = order.hlog();
            caller.answer(loads.send(order.load(), hlog == null ? null : Path.of(hlog)));
        }
    }
}
