package io.balsa.tools;

import io.balsa.disk.DiskLock;
import io.balsa.disk.DiskLockedException;
import io.balsa.disk.FileDisk;
import io.balsa.disk.OwnerOnly;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Locks a cluster's folder while a command changes or starts the cluster's nodes. Without the lock, two commands could each write a
 * different cluster description. One command would then stop the nodes of the other command.
 */
public final class ClusterLock implements AutoCloseable {
    private final DiskLock lock;

    private ClusterLock(final DiskLock lock) {
        this.lock = lock;
    }

    /**
     * Takes the lock.
     *
     * @param folder folder of the cluster; created if it does not exist
     * @throws ClusterException when another command holds the lock, or the folder cannot be written
     */
    public static ClusterLock take(final Path folder) {
        try {
            OwnerOnly.createDirectories(folder);
            return new ClusterLock(new FileDisk()
                    .lock(
                            folder.resolve("LOCK"),
                            Long.toString(ProcessHandle.current().pid())));
        } catch (final DiskLockedException e) {
            throw new ClusterException(
                    "another command is changing this cluster: dir=" + folder + ", pid=" + e.holder()
                            + "; wait until it has finished",
                    e);
        } catch (final IOException e) {
            throw new ClusterException(
                    "the cluster's folder cannot be written: folder=" + folder + ", cause=" + e
                            + "; use another folder with --dir",
                    e);
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (final IOException e) {
            throw new ClusterException("the cluster's lock cannot be released: cause=" + e, e);
        }
    }
}
