package io.balsa.node.placement;

import io.balsa.client.hosts.PlacementMarks;
import io.balsa.disk.Disk;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;

/**
 * The {@link PlacementMarks} of this host, and the {@link CopiedFile} {@code placement} in its data directory.
 *
 * <p>Threading: the first loop. The worker writes the file.
 */
final class MarkFile {
    private final CopiedFile file;
    private final Executor worker;
    private PlacementMarks marks;
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    MarkFile(final Disk disk, final Path directory, final Executor worker) {
        this.worker = worker;
        file = new CopiedFile(disk, directory.resolve("placement"));
        marks = PlacementMarks.decode(file.read());
    }

    PlacementMarks get() {
        return marks;
    }

    /** The new marks count at once. The future completes when they are durable. After a failure, the next call writes them again. */
    CompletableFuture<Void> merge(final PlacementMarks other, final IntPredicate isKnown) {
        final PlacementMarks merged = marks.merge(other, isKnown);
        if (!merged.equals(marks) || written.isCompletedExceptionally()) {
            marks = merged;
            written = CompletableFuture.runAsync(() -> file.write(merged.encode()), worker);
        }
        return written;
    }
}
