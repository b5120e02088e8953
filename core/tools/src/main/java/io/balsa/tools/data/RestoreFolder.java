package io.balsa.tools.data;

import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The new or empty folder that a restore fills. No data directory appears in it until all are complete; {@link io.balsa.node.NodeRestore}
 * explains why.
 *
 * <p>If the folder exists, all work happens inside it. So it may be a mount point, keeps its permissions, and needs no writable parent.
 *
 * <p>Threading: one owner; blocks on the disk.
 */
final class RestoreFolder {
    private static final String UNFINISHED = ".restoring";

    private final Disk disk;
    private final Path path;
    private final boolean isNew;

    /**
     * Checks the folder, before any long work.
     *
     * @param path an absolute path
     */
    RestoreFolder(final Disk disk, final Path path) {
        this.disk = disk;
        this.path = path;
        isNew = !disk.exists(path);
        if (isNew && disk.isTaken(path)) {
            throw new ClusterException("the folder is a link to a directory that does not exist: folder=" + path
                    + "; mount its disk, create that directory, or use another folder");
        }
        unused(UNFINISHED);
        if (!isNew) {
            requireEmpty();
        }
        Path existing = path;
        while (!disk.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!disk.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new ClusterException(
                    "not a writable folder: path=" + existing + ", user=" + System.getProperty("user.name") + "; make "
                            + path + " an empty folder that this user may write, or use another folder");
        }
    }

    Path path() {
        return path;
    }

    /** Lets the writer create a temporary backup, passes its path to the action, and then deletes it. */
    void withBackup(
            final String suffix, final PrintWriter err, final Consumer<Path> writer, final Consumer<Path> action) {
        ScratchFolder.use(
                disk, unused(suffix), err, folder -> writer.andThen(action).accept(folder.resolve("backup")));
    }

    /** Writes the content under a temporary name, and then moves it into place. */
    void fill(final Folders.Content content) {
        final Path unfinished = unused(UNFINISHED);
        try {
            Folders.create(disk, unfinished, content);
            if (isNew) {
                disk.rename(unfinished, path);
            } else {
                for (final Path part : disk.list(unfinished)) {
                    disk.rename(part, path.resolve(part.getFileName()));
                }
                disk.delete(unfinished);
                disk.syncDirectory(path);
            }
            disk.syncWayTo(path);
        } catch (final IOException e) {
            throw StorageException.of("the folder cannot be written", path, e);
        }
    }

    /** Returns the path for a temporary folder on the same disk. Fails if an earlier restore has left it. */
    Path unused(final String suffix) {
        final Path temporary =
                isNew ? path.resolveSibling(path.getFileName() + suffix) : path.resolve("cluster" + suffix);
        if (disk.isTaken(temporary)) {
            throw new ClusterException(
                    "an earlier restore did not finish: folder=" + temporary + "; delete it and try again");
        }
        return temporary;
    }

    private void requireEmpty() {
        try {
            for (final Path found : disk.isDirectory(path) ? disk.list(path) : List.of(path)) {
                if (!found.endsWith("lost+found")) {
                    throw new ClusterException("the folder is not empty: folder=" + path + ", found="
                            + found.getFileName() + "; use another folder, or empty this one");
                }
            }
        } catch (final IOException e) {
            throw new ClusterException("the folder cannot be listed: folder=" + path + ", cause=" + e, e);
        }
    }
}
