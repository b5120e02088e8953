package io.balsa.bench.cluster;

import io.balsa.bench.load.NamedClass;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node or a host as the program of a process. The arguments of {@link #main} are {@code CLASS --config FILE}, for a user's state
 * machine. A saved baseline may contain this class and {@link ServiceHost}, so their names and arguments must not change.
 */
public final class ServiceNode {
    private ServiceNode() {}

    /**
     * Creates a state machine.
     *
     * @throws IllegalArgumentException if the class is not usable
     */
    public static StateMachine machine(final String name) {
        return NamedClass.create(
                "service", name, StateMachine.class, "give the full name of your state machine, with its package");
    }

    /** Makes this process exit when the measuring process ends. */
    private static void watchParent() {
        final Long parent = Long.getLong(KvServer.PARENT_PROPERTY);
        if (parent != null) {
            final Thread watch = new Thread(
                    () -> {
                        ProcessHandle.of(parent)
                                .ifPresent(process -> process.onExit().join());
                        System.exit(0);
                    },
                    "bench-parent-watch");
            watch.setDaemon(true);
            watch.start();
        }
    }

    static Properties settings(final String path) throws IOException {
        try (Reader file = Files.newBufferedReader(Path.of(path))) {
            final Properties properties = new Properties();
            properties.load(file);
            return properties;
        }
    }

    /** Runs a user's node. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final Properties settings = settings(arguments[2]);
        run(() -> NodeProfile.defaults().properties(settings).build(), () -> machine(arguments[0]));
    }

    /** Runs a node until it fails, or until the measuring process ends. Then ends this process. */
    public static void run(final Supplier<NodeConfig> config, final Supplier<StateMachine> machine)
            throws InterruptedException {
        serve("node", () -> {
            final RaftNode node = RaftNode.launch(config.get(), machine.get());
            Runtime.getRuntime().addShutdownHook(new Thread(node::close, "bench-node-shutdown"));
            node.awaitStop();
            return node.failure();
        });
    }

    /** Like {@link #run}, for a host. If the host has no groups yet, it creates this many on all members. */
    public static void runHost(
            final Supplier<NodeConfig> settings, final int groups, final IntFunction<StateMachine> machines)
            throws InterruptedException {
        serve("host", () -> {
            final NodeConfig config = settings.get();
            final RaftHost host = RaftHost.launch(config, machines);
            Runtime.getRuntime().addShutdownHook(new Thread(host::close, "bench-host-shutdown"));
            createGroups(host, config, groups);
            host.awaitStop();
            return host.failure();
        });
    }

    static void createGroups(final RaftHost host, final NodeConfig config, final int groups) {
        final int[] members = config.members().stream().mapToInt(Member::nodeId).toArray();
        IntStream.range(0, host.groups().length == 0 ? groups : 0)
                .mapToObj(groupId -> host.create(groupId, members))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private interface Server {
        @Nullable
        Throwable runUntilStopped() throws InterruptedException;
    }

    private static void serve(final String name, final Server server) throws InterruptedException {
        watchParent();
        try {
            System.err.println("the " + name + " stopped: " + Objects.toString(server.runUntilStopped(), "on request"));
        } catch (final RuntimeException e) {
            System.err.println("the " + name + " cannot start: " + e);
        }
        // Exit explicitly, because a state machine may have started threads.
        System.exit(1);
    }
}
