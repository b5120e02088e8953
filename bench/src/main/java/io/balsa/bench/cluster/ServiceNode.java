package io.balsa.bench.cluster;

import io.balsa.bench.load.NamedClass;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;

/** The program of a node that runs a user's state machine. Its arguments are {@code CLASS --config FILE}. */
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
    static void watchParent() {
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

    /** Runs the node until it fails, or until the measuring process ends. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        watchParent();
        // Exit explicitly, because the state machine may have started threads.
        try {
            final RaftNode node = RaftNode.launch(
                    NodeProfile.defaults().properties(settings(arguments[2])).build(), machine(arguments[0]));
            Runtime.getRuntime().addShutdownHook(new Thread(node::close, "bench-node-shutdown"));
            node.awaitStop();
            System.err.println("the node stopped: " + Objects.toString(node.failure(), "on request"));
        } catch (final RuntimeException e) {
            System.err.println("the node cannot start: " + e);
        }
        System.exit(1);
    }
}
