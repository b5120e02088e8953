package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.rig.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each node within {@link PeerSetup#memoryMegabytes}, together with its files in the page cache. It needs Linux, but no privileges.
 *
 * <p>A node's files cannot have more bytes in the cache than the node has read from the disk or written since they were last evicted. When
 * these bytes and the node's resident memory reach the limit, the program {@code vmtouch} evicts all files of the node. So a node has, on
 * average, half the cache that a machine of this size would give it.
 *
 * <p>Threading: any thread. Once started, it runs until this process ends.
 */
public final class MemoryLimit {
    private static final long LOOK_MS = 250;

    /** A node without room for a cache is not evicted for fewer bytes than this. */
    private static final long LEAST_EVICTED_BYTES = 16 << 20;

    private final TrialNodes nodes;
    private final long limitBytes;
    /** For each process id, the bytes read and written at the last eviction. */
    private final Map<Long, Long> evictedAtBytes = new HashMap<>();

    private @Nullable String failure;

    MemoryLimit(final TrialNodes nodes, final int megabytes) {
        this.nodes = nodes;
        limitBytes = (long) megabytes << 20;
    }

    /** Returns whether this machine can limit the memory of nodes. */
    public static boolean isAvailable() {
        try {
            evict(Path.of("/dev/null"));
            return Files.isReadable(Path.of("/proc/self/io"));
        } catch (final IOException e) {
            return false;
        }
    }

    /** Starts to watch the nodes, if they have a limit. */
    void start() {
        if (limitBytes > 0) {
            final var unused = Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(this::look, 0, LOOK_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Evicts the files of all nodes, if they have a limit. */
    void evictAll() throws IOException {
        for (int node = 0; limitBytes > 0 && node < nodes.setup().nodes(); node++) {
            evict(nodes.setup().data(node));
        }
    }

    /** Fails if the limit was not kept. */
    synchronized void check() {
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    synchronized void look() {
        for (int node = 0; node < nodes.setup().nodes(); node++) {
            try {
                look(node);
            } catch (final IOException e) {
                failure = "the files of a node cannot be evicted: node=" + node + ", cause=" + e;
            }
        }
    }

    private void look(final int node) throws IOException {
        final long pid = nodes.processes().pid(node);
        final long ownBytes = nodes.counter(node, "status", "RssAnon") << 10;
        if (ownBytes > limitBytes) {
            failure = "a node needs more memory than it has: node=%d, megabytes=%d; raise --memory"
                    .formatted(node, ownBytes >> 20);
        }
        final long roomBytes = limitBytes - (nodes.counter(node, "status", "VmRSS") << 10);
        final long movedBytes = nodes.counter(node, "io", "read_bytes") + nodes.counter(node, "io", "write_bytes");
        if (movedBytes - evictedAtBytes.getOrDefault(pid, 0L) > Math.max(LEAST_EVICTED_BYTES, roomBytes)) {
            evictedAtBytes.put(pid, movedBytes);
            evict(nodes.setup().data(node));
        }
    }

    /** Ignores the program's warnings, because a node may delete files at any time. */
    private static void evict(final Path folder) throws IOException {
        Shell.run("vmtouch", "-q", "-e", "--", folder);
    }
}
