package io.balsa.bench.cluster;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.rig.Background;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The program of a {@link Worker} that launches one node or host after the other, and so keeps its compiled code. */
public final class NodeJvm {
    /** Fewer new threads are no leak: a library may start some late, and others may be about to end. */
    private static final int LEAKED_THREADS = 8;

    private final Worker.Caller caller;
    private final ServiceClasses service;
    private final int groups;
    private @Nullable AutoCloseable running;
    /** The threads that were alive after the first node; empty before that. */
    private Set<Thread> usualThreads = Set.of();

    /** @param config the file with the settings of the node to launch; null to stop the running node */
    record Request(@Nullable String config) {}

    private interface Stop {
        void await() throws InterruptedException;
    }

    private NodeJvm(final Worker.Caller caller, final String[] arguments) throws IOException {
        this.caller = caller;
        service = new ServiceClasses(
                arguments.length == 0 ? KvStateMachine.class.getName() : arguments[0], NodeJvm.class.getClassLoader());
        groups = arguments.length < 2 ? 0 : Integer.parseInt(arguments[1]);
    }

    /** Takes the arguments of a {@link ClusterSpec#program}: none for the store, {@code CLASS} for a service, or {@code CLASS GROUPS}. */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            final NodeJvm jvm = new NodeJvm(caller, arguments);
            while (true) {
                final String config = caller.take(Request.class).config();
                if (config != null) {
                    jvm.launch(ServiceNode.settings(config));
                }
                caller.answer(config == null ? jvm.stop() : Leftovers.NONE);
            }
        });
    }

    private void launch(final Properties settings) {
        if (groups == 0) {
            final RaftNode node =
                    RaftNode.launch(NodeProfile.defaults().properties(settings).build(), service.newMachine());
            running = node;
            watch(node::awaitStop, node::failure);
        } else {
            final NodeConfig config = ServiceHost.config(settings);
            final RaftHost host = RaftHost.launch(config, groupId -> service.newMachine());
            running = host;
            watch(host::awaitStop, host::failure);
            ServiceNode.createGroups(host, config, groups);
        }
    }

    /** Ends this JVM if the node fails, so that the caller learns the cause at once. */
    private void watch(final Stop stop, final Supplier<@Nullable Throwable> failure) {
        Background.start("node-watch", () -> {
            try {
                stop.await();
                Optional.ofNullable(failure.get()).ifPresent(caller::fail);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private Leftovers stop() {
        CloseHelper.close(running);
        running = null;
        service.reset();
        // Only a collection releases the direct buffers of the old node.
        System.gc();
        final Set<Thread> threads = Thread.getAllStackTraces().keySet();
        if (usualThreads.isEmpty()) {
            usualThreads = threads;
        }
        final List<String> added = threads.stream()
                .filter(thread -> !usualThreads.contains(thread))
                .map(thread -> thread.getName().replaceAll("\\d+", "N"))
                .toList();
        return new Leftovers(
                Set.copyOf(service.changedFields()), added.size() < LEAKED_THREADS ? Set.of() : Set.copyOf(added));
    }
}
