package io.balsa.etcd;

import io.balsa.kv.KvServer;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;

/** A single node of the key-value store with the gateway, as a process of its own with a small heap. */
final class GatewayProcess implements AutoCloseable {
    private final int port = Ports.free();
    private final Child process;

    /**
     * Starts the process. Connections have to wait until it listens.
     *
     * @param directMemory value of {@code -XX:MaxDirectMemorySize}
     */
    GatewayProcess(final Path folder, final String directMemory) throws IOException {
        final JavaProgram program = JavaProgram.of(
                KvServer.class,
                "--cluster-id=1",
                "--node-id=1",
                "--members=1=127.0.0.1:" + Ports.free() + ":" + Ports.free(),
                "--data-dir=" + folder.resolve("node-1"),
                "--set=segment.bytes=4m",
                "--set=etcd.port=" + port);
        process = Child.listenTo(
                program.lightCommand(
                        "-Xmx128m", "-XX:MaxDirectMemorySize=" + directMemory, "-XX:+ExitOnOutOfMemoryError"),
                folder.resolve("node-1.log"),
                line -> false);
    }

    /** Returns the port for clients of etcd. */
    int port() {
        return port;
    }

    /** @throws io.balsa.rig.ChildFailure if the node ends instead of serving clients */
    void awaitStart() {
        process.awaitLine("node 1 serves: ", Spin.LIMIT);
    }

    /** Kills the node. It must not have ended by itself. */
    @Override
    public void close() {
        process.requireRunning();
        process.close();
    }
}
