package io.balsa.node.groups;

import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;

/**
 * Clears the place for the folder of a new replica. Threading: any thread; the worker accesses the disk.
 *
 * @param folderOf returns the folder of a group
 */
record GroupFolders(Disk disk, IntFunction<Path> folderOf, Executor worker) {
    /** A new replica must not adopt the folder of a group that a repair has lost. That folder may be a last copy, so it is kept. */
    CompletableFuture<Void> setAside(final int groupId) {
        return clear(groupId, true);
    }

    CompletableFuture<Void> delete(final int groupId) {
        return clear(groupId, false);
    }

    private CompletableFuture<Void> clear(final int groupId, final boolean keepsFiles) {
        return CompletableFuture.runAsync(() -> clear(folderOf.apply(groupId), keepsFiles), worker);
    }

    private void clear(final Path folder, final boolean keepsFiles) {
        if (!disk.exists(folder)) {
            return;
        }
        try {
            if (keepsFiles) {
                disk.rename(folder, Folders.freeName(disk, folder.resolveSibling(folder.getFileName() + ".lost-")));
            } else {
                Folders.delete(disk, folder);
            }
            disk.syncDirectory(Objects.requireNonNull(folder.getParent()));
        } catch (final IOException e) {
            throw StorageException.of("the old folder of a group cannot be cleared", folder, e);
        }
    }
}
