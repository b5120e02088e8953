package io.balsa.peers.rocksdb;

import io.balsa.bench.peers.system.EventNotes;
import io.balsa.bench.peers.system.Nodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Looks at the disk space and the memory of the nodes each second, on a thread of its own, until it is closed. */
final class Peaks implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Nodes nodes;
    private long diskBytes;
    private long memoryBytes;

    Peaks(final Nodes nodes) {
        this.nodes = nodes;
        final var unused = thread.scheduleWithFixedDelay(this::look, 0, 1, TimeUnit.SECONDS);
    }

    /** Notes the highest values of any node so far. */
    synchronized void note(final EventNotes notes, final long stateBytes) {
        look();
        notes.fact("disk without the log, to the state", (double) diskBytes / stateBytes);
        notes.fact("resident memory without mapped files, MB", memoryBytes / 1e6);
    }

    private synchronized void look() {
        try {
            for (int node = 0; node < nodes.setup().nodes(); node++) {
                diskBytes = Math.max(diskBytes, bytesWithoutLog(nodes.setup().data(node)));
                memoryBytes = Math.max(memoryBytes, nodes.counter(node, "status", "RssAnon") << 10);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Counts a file with several links once. Skips files that the node deletes meanwhile. */
    private static long bytesWithoutLog(final Path data) throws IOException {
        final Map<Object, Long> lengths = new HashMap<>();
        Files.walkFileTree(data, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                if (!file.startsWith(data.resolve("log"))) {
                    lengths.put(attributes.fileKey(), attributes.size());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(final Path file, final IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return lengths.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
