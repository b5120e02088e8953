package io.balsa.etcd;

import io.balsa.client.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A process of a real etcd, with one member. */
final class EtcdProcess implements AutoCloseable {
    /**
     * Ports below this one belong to earlier processes, which may not listen yet. The first one depends on this process, because two test
     * processes may run at the same time.
     */
    private static final AtomicInteger FIRST_PORT =
            new AtomicInteger(22_000 + (int) (ProcessHandle.current().pid() % 100) * 20);

    private final Process process;
    private final int port;

    private EtcdProcess(final Process process, final int port) {
        this.process = process;
        this.port = port;
    }

    /** Returns whether a program is installed. */
    static boolean isInstalled(final String program) {
        for (final String folder : System.getenv().getOrDefault("PATH", "").split(":", -1)) {
            if (Files.isExecutable(Path.of(folder, program))) {
                return true;
            }
        }
        return false;
    }

    /** Starts etcd with an empty store. Connections have to wait until it listens. */
    static EtcdProcess start(final Path folder, final String... options) throws IOException {
        final List<Integer> ports = FreePorts.find(FIRST_PORT.get(), 2);
        FIRST_PORT.set(ports.get(1) + 1);
        final String clients = "http://127.0.0.1:" + ports.get(0);
        final String peers = "http://127.0.0.1:" + ports.get(1);
        final ProcessBuilder builder = new ProcessBuilder(
                "etcd",
                "--name=one",
                "--data-dir=" + folder.resolve("etcd-" + ports.get(0)),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=one=" + peers,
                "--logger=zap");
        builder.command().addAll(List.of(options));
        builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("etcd-" + ports.get(0) + ".log").toFile());
        return new EtcdProcess(builder.start(), ports.get(0));
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
