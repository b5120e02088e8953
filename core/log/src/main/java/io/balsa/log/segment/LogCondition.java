package io.balsa.log.segment;

import io.balsa.disk.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a log can be used. After a failure of the disk, the content of the disk is unknown, so the log accepts no more work.
 *
 * <p>Threading: any thread.
 */
final class LogCondition {
    private final Path directory;
    private volatile @Nullable StorageException failure;
    private volatile boolean closed;

    LogCondition(final Path directory) {
        this.directory = directory;
    }

    /** Rejects work after a failure or after the log was closed. */
    void requireUsable() {
        final StorageException cause = failure;
        if (cause != null) {
            throw new StorageException(
                    "the log accepts no more work after an earlier failure: " + cause.getMessage(), cause);
        }
        if (closed) {
            throw new IllegalStateException("log is closed: directory=" + directory);
        }
    }

    /** Marks the log as failed, so that it rejects all later work. Returns the exception that the caller must throw. */
    StorageException fail(final String action, final IOException e) {
        final StorageException exception = new StorageException(
                "log " + action + " failed: " + e.getMessage()
                        + "; the content of the disk is not known: stop the node, check the disk and start the node"
                        + " again",
                e);
        failure = exception;
        return exception;
    }

    boolean hasFailed() {
        return failure != null;
    }

    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }
}
