package io.balsa.disk;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;

/** Operations on whole folders. Threading: stateless; does blocking disk I/O. */
public final class Folders {
    private Folders() {}

    /** Deletes a file, or a folder with its content, if it exists. Follows no symbolic link. The deletion is not yet durable. */
    public static void delete(final Disk disk, final Path path) throws IOException {
        if (!disk.isTaken(path)) {
            return;
        }
        try {
            disk.delete(path);
        } catch (final DirectoryNotEmptyException e) {
            for (final Path inner : disk.list(path)) {
                delete(disk, inner);
            }
            disk.delete(path);
        }
    }
}
