package io.balsa.etcd;

import io.balsa.rig.Child;
import io.balsa.rig.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of a real etcd, with one member. */
final class EtcdProcess implements AutoCloseable {
    private final Child process;
    private final int port;

    private EtcdProcess(final Child process, final int port) {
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
        final int port = Ports.free();
        final String clients = "http://127.0.0.1:" + port;
        final String peers = "http://127.0.0.1:" + Ports.free();
        final List<String> command = new ArrayList<>(List.of(
                "etcd",
                "--name=one",
                "--data-dir=" + folder.resolve("etcd-" + port),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=one=" + peers,
                "--logger=zap"));
        command.addAll(List.of(options));
        return new EtcdProcess(Child.start(command, folder.resolve("etcd-" + port + ".log")), port);
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.close();
    }
}
