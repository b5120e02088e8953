package io.balsa.node.snapshot;

import io.balsa.apply.Split;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes the first snapshot of a group that a split creates. It is not paced, because two groups wait for it.
 *
 * <p>Threading: a {@link SplitThread}, as a job of the parent.
 */
final class FirstSnapshot implements AutoCloseable {
    final CompletableFuture<Void> written = new CompletableFuture<>();

    private final SnapshotStore parent;
    private final Split split;
    private final SnapshotHead head;
    private final Path directory;
    private @Nullable SnapshotAgent writer;

    FirstSnapshot(final SnapshotStore parent, final Split split, final SnapshotHead head, final Path directory) {
        this.parent = parent;
        this.split = split;
        this.head = head;
        this.directory = directory;
    }

    void step() {
        try {
            if (writer == null) {
                writer = new SnapshotAgent(parent.createOther(directory), () -> {});
                writer.offer(split.take(head, directory));
            }
            writer.doWork();
            final SnapshotResult result = writer.poll();
            if (result != null && result.error() != null) {
                written.completeExceptionally(result.error());
            } else if (result != null) {
                written.complete(null);
            }
        } catch (final IOException | RuntimeException e) {
            written.completeExceptionally(e);
        }
    }

    @Override
    public void close() {
        if (writer != null) {
            writer.onClose();
        }
        written.completeExceptionally(
                new IllegalStateException("the parent has stopped during its split: newGroup=" + split.groupId()));
    }
}
