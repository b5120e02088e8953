package io.balsa.ranges.tools;

import io.balsa.ranges.RangeStore;
import io.balsa.tls.TlsMode;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterLock;
import io.balsa.tools.CommandLines;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, starts or enlarges a {@link LocalCluster}. */
@Command(
        name = "start",
        description = "Start a cluster on this machine, or its stopped hosts. A higher number adds hosts.")
final class StartCommand implements Runnable {
    private static final int DEFAULT_HOSTS = 3;
    private static final int MAX_HOSTS = 32;

    private final PrintStream out;

    @Parameters(paramLabel = "N", arity = "0..1", description = "Number of hosts; default: as before, or 3.")
    private @Nullable Integer hosts;

    @Option(names = "--dir", paramLabel = "DIR", description = LocalCluster.FOLDER_HELP)
    private @Nullable Path folder;

    @Option(names = "--base-port", paramLabel = "PORT", description = "Lowest port for new hosts; default: 7600.")
    private int basePort = 7600;

    @Option(names = "--tls", description = "Encrypt all connections of a new cluster, with certificates for tests.")
    private boolean usesTls;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting for the hosts that start. They keep it.")
    private Map<String, String> changes = new LinkedHashMap<>();

    StartCommand(final PrintStream out) {
        this.out = out;
    }

    @Override
    @SuppressWarnings("try") // The lock is only held.
    public void run() {
        CommandLines.checkAtLeast("--base-port", basePort, 1);
        final LocalCluster cluster = new LocalCluster(folder);
        try (ClusterLock lock = ClusterLock.take(cluster.settings.folder())) {
            final List<Integer> starting = configure(cluster);
            out.println(starting.isEmpty() ? "all hosts run already" : "starting the hosts " + starting);
            cluster.start(starting, out::println);
            final String addresses = cluster.prepareClient();
            try (RangeStore store = RangeStore.open(addresses)) {
                out.println("the store runs: ranges=" + store.ranges().size() + ", at=" + addresses);
            }
            cluster.settings.onStoreRuns();
        } catch (final IOException e) {
            throw new ClusterException(
                    "the settings cannot be written: dir=" + cluster.settings.folder() + ", cause=" + e, e);
        }
    }

    /** Returns the hosts that must start. */
    private List<Integer> configure(final LocalCluster cluster) throws IOException {
        final int oldSize = cluster.settings.size();
        final int size = hosts != null ? hosts : oldSize == 0 ? DEFAULT_HOSTS : oldSize;
        if (size < Math.max(1, oldSize) || size > MAX_HOSTS) {
            throw new IllegalArgumentException("bad number of hosts: hosts=" + size + "; use " + Math.max(1, oldSize)
                    + " to " + MAX_HOSTS + " in this --dir");
        }
        if (usesTls && oldSize > 0 && cluster.settings.configOf(1).tls().mode() == TlsMode.OFF) {
            throw new IllegalArgumentException("this cluster was created without --tls; use another --dir");
        }
        final List<Integer> starting = IntStream.rangeClosed(1, size)
                .filter(id -> id > oldSize || !cluster.process(id).isRunning())
                .boxed()
                .toList();
        if (starting.isEmpty() && !changes.isEmpty()) {
            throw new IllegalArgumentException("--set has no effect, because all hosts run; stop them first");
        }
        cluster.settings.grow(size, basePort, usesTls, changes);
        for (final int id : starting) {
            cluster.settings.change(id, changes);
        }
        return starting;
    }
}
