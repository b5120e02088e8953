package io.balsa.etcd;

import io.balsa.kv.KvServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A node of the key-value store with the gateway, as a process of its own with a small heap. */
final class GatewayProcess implements AutoCloseable {
    /** Depends on the process, because two test processes may run at the same time. */
    static final int FIRST_PORT = 26_000 + (int) (ProcessHandle.current().pid() % 100) * 20;

    private final int port;
    private final Path log;
    private final ProcessBuilder builder;
    private Process process;

    /** Starts the process. Connections have to wait until it listens. */
    GatewayProcess(final Path folder, final int nodeId, final String members, final int port) throws IOException {
        this(folder, nodeId, members, port, "1g");
    }

    /** @param directMemory value of {@code -XX:MaxDirectMemorySize} */
    GatewayProcess(final Path folder, final int nodeId, final String members, final int port, final String directMemory)
            throws IOException {
        this.port = port;
        log = folder.resolve("node-" + nodeId + ".log");
        final Path settings = Files.write(
                folder.resolve("node-" + nodeId + ".properties"),
                List.of(
                        "cluster.id=1",
                        "node.id=" + nodeId,
                        "members=" + members,
                        "data.dir=" + folder.resolve("node-" + nodeId),
                        "segment.bytes=4m",
                        "etcd.port=" + port));
        builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-XX:MaxDirectMemorySize=" + directMemory,
                        "-XX:+ExitOnOutOfMemoryError",
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-D" + KvServer.PARENT_PROPERTY + "="
                                + ProcessHandle.current().pid(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        KvServer.class.getName(),
                        "--config",
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        process = builder.start();
    }

    /** Returns the port for clients of etcd. */
    int port() {
        return port;
    }

    /** Waits until the node serves clients or has ended. Returns what it has printed, and the exit code if it has ended. */
    String awaitStart() throws IOException, InterruptedException {
        while (!process.waitFor(10, TimeUnit.MILLISECONDS)) {
            if (Files.readString(log).contains(" serves: ")) {
                return Files.readString(log);
            }
        }
        return Files.readString(log) + "exit code " + process.exitValue();
    }

    /** Starts the node again after {@link #close}, with its data. */
    void restart() throws IOException {
        process = builder.start();
    }

    void pause(final boolean isPaused) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -" + (isPaused ? "STOP " : "CONT ") + process.pid())
                .start()
                .waitFor();
    }

    /** Kills the node. It must not have ended by itself. */
    @Override
    public void close() throws IOException {
        if (!process.isAlive()) {
            throw new AssertionError("the node has ended: " + Files.readString(log));
        }
        kill();
    }

    /** Kills the node if it still runs. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
