package io.balsa.bench.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvServer;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * A temporary cluster of three nodes that the script {@code cluster} of some build runs. All times are wall times in seconds.
 *
 * <p>Threading: one owner.
 */
public final class ScriptedCluster implements AutoCloseable {
    private static final int VALUE_BYTES = 256;
    private static final int OUTSTANDING = 512;

    private final Path scripts;
    private final TemporaryFolder folder = new TemporaryFolder("balsa-start");

    /** @param scripts result of {@link #prepare} */
    public ScriptedCluster(final Path scripts) throws IOException {
        this.scripts = scripts;
    }

    /** Builds the jar and the class archive of a checkout or a package, and returns the folder of its scripts. */
    public static Path prepare(final Path home) throws IOException {
        final Path scripts = home.resolve(Files.isDirectory(home.resolve("scripts")) ? "scripts" : "bin");
        if (!Files.isExecutable(scripts.resolve("cluster"))) {
            throw new IllegalArgumentException("the script 'cluster' is missing: folder=" + home
                    + "; name a checkout or an unpacked package of Balsa");
        }
        final boolean hasCache = Files.exists(scripts.resolve("cache")) && !"off".equals(System.getenv("BALSA_CACHE"));
        run(hasCache ? List.of(scripts + "/cache") : List.of(scripts + "/cluster", "--help"));
        return scripts;
    }

    /** Runs a command of the script, and returns its time. */
    public double time(final String... words) throws IOException {
        final List<String> command = new ArrayList<>(List.of(scripts + "/cluster"));
        command.addAll(List.of(words));
        command.add("--dir=" + folder.path());
        final long startNs = System.nanoTime();
        run(command);
        return (System.nanoTime() - startNs) / 1e9;
    }

    /** Writes keys in ascending order, each with its own command. */
    public void fill(final int keys) {
        try (BalsaClient client = BalsaClient.connect(clientConfig())) {
            final Queue<CompletableFuture<byte[]>> answers = new ArrayDeque<>();
            for (int i = 0; i < keys; i++) {
                answers.add(client.commandAsync(
                        KvRequestEncoder.encode(KvRequestLayout.PUT, 0, key(i), new byte[VALUE_BYTES])));
                if (answers.size() == OUTSTANDING) {
                    answers.remove().join();
                }
            }
            answers.forEach(CompletableFuture::join);
        }
    }

    /** Starts the killed nodes, and returns the time until a linearizable read has found the last of the keys. */
    public double restart(final int keys) throws IOException {
        final long startNs = System.nanoTime();
        time("start");
        try (KvClient client = KvClient.connect(clientConfig())) {
            if (client.get(key(keys - 1)) == null) {
                throw new IOException("the last key is missing after a restart: scripts=" + scripts);
            }
            return (System.nanoTime() - startNs) / 1e9;
        }
    }

    /** Kills all nodes, and waits for their end. */
    public void kill() {
        ClusterProcesses.find(folder.path()).ifPresent(ClusterProcesses::close);
    }

    private ClientConfig clientConfig() {
        return ClientConfig.builder()
                .members(ClusterProcesses.find(folder.path()).orElseThrow().clientAddresses())
                .requestTimeout(Duration.ofMinutes(2))
                .build();
    }

    private static byte[] key(final int number) {
        return ("/bench/" + (1_000_000_000L + number)).getBytes(UTF_8);
    }

    private static void run(final List<String> command) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // The nodes ignore Ctrl-C. With this property, they end when this process ends.
        final String parent =
                " -D" + KvServer.PARENT_PROPERTY + "=" + ProcessHandle.current().pid();
        builder.environment().merge("JDK_JAVA_OPTIONS", parent, String::concat);
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("a script has failed: command=" + command + ", output=" + output);
        }
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            kill();
        }
    }
}
