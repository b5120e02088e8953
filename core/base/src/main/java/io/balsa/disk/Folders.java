package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;

/** Operations on whole folders. Threading: stateless; does blocking disk I/O. */
public final class Folders {
    private static final int COPY_BYTES = 1 << 20;

    private Folders() {}

    /** Writes the content of a new folder, and syncs it. */
    @FunctionalInterface
    public interface Content {
        /** Fills an empty folder. */
        void writeTo(Path folder) throws IOException;
    }

    /** Creates a folder that appears under its name only when it is complete. A crash may leave {@code NAME.unfinished}. */
    public static void createWhole(final Disk disk, final Path folder, final Content content) {
        final Path unfinished = folder.resolveSibling(folder.getFileName() + ".unfinished");
        for (final Path path : List.of(folder, unfinished)) {
            if (disk.isTaken(path)) {
                throw new StorageException(
                        "the folder already exists: path=" + path + "; delete it, or choose another name");
            }
        }
        try {
            create(disk, unfinished, content);
            disk.rename(unfinished, folder);
            disk.syncWayTo(folder);
        } catch (final IOException e) {
            throw StorageException.of("the folder cannot be written", folder, e);
        }
    }

    /** Creates and fills a new folder. Deletes it again if that fails. */
    public static void create(final Disk disk, final Path folder, final Content content) throws IOException {
        disk.createDirectories(folder);
        try {
            content.writeTo(folder);
            disk.syncDirectory(folder);
        } catch (final IOException | RuntimeException e) {
            delete(disk, folder);
            throw e;
        }
    }

    /** Appends the lowest number from 1 to {@code prefix} that gives an unused name. */
    public static Path freeName(final Disk disk, final Path prefix) {
        for (int number = 1; ; number++) {
            final Path path = prefix.resolveSibling(prefix.getFileName() + Integer.toString(number));
            if (!disk.isTaken(path)) {
                return path;
            }
        }
    }

    /** Durably copies a folder with its content, if it exists. */
    public static void copy(final Disk disk, final Path from, final Path to, final LongConsumer progress)
            throws IOException {
        if (disk.isDirectory(from)) {
            disk.createDirectories(to);
            for (final Path inner : disk.list(from)) {
                copy(disk, inner, to.resolve(inner.getFileName()), progress);
            }
            disk.syncDirectory(to);
        } else if (disk.exists(from)) {
            try (DiskFile source = disk.openToKeep(from);
                    DiskFile target = disk.create(to)) {
                final ByteBuffer piece = ByteBuffer.allocate(COPY_BYTES);
                for (long at = 0; at < source.size(); at += piece.limit()) {
                    source.read(at, piece.clear().limit((int) Math.min(COPY_BYTES, source.size() - at)));
                    target.write(at, piece.flip());
                    progress.accept(piece.limit());
                }
                target.force();
            }
        }
    }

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
