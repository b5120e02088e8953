package io.balsa.disk;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Deletes files that are still in use, under the rules of Windows:
 *
 * <ul>
 *   <li>A mapped file cannot be deleted. An open file can, but its name may stay taken until the file is closed.
 *   <li>A rename cannot replace a directory, or a file that is open or mapped.
 *   <li>A directory cannot be renamed while a file in it is open or mapped.
 *   <li>A file can be renamed at any time if all its handles allow deletion. The JDK opens each {@code FileChannel} in this way.
 * </ul>
 *
 * <p>So a deleted file first gets a <i>waste name</i>, which frees its own name at once. Listings leave out waste names. Each listing
 * tries to remove the waste of its directory, also that of an earlier process. Each deletion tries to remove the waste of this process.
 *
 * <p>Threading: safe for all threads.
 */
final class WindowsNames implements FileNames {
    private static final String WASTE = ".balsa-deleted-";

    /** Virus scanners and search indexes open new files for a moment. A refused change is repeated for about two seconds. */
    private static final int MOST_ATTEMPTS = 20;

    private static final long PAUSE_STEP_NS = 10_000_000;

    private final FileNames system;
    /** If another process has the same waste name in use, the rename fails, and the next attempt takes the next number. */
    private final AtomicLong wasteCount = new AtomicLong();

    private final Set<Path> waste = ConcurrentHashMap.newKeySet();

    private interface Change {
        void run() throws IOException;
    }

    WindowsNames(final FileNames system) {
        this.system = system;
    }

    @Override
    public boolean isDirectory(final Path path) {
        return system.isDirectory(path);
    }

    @Override
    public List<Path> list(final Path directory) throws IOException {
        final List<Path> entries = new ArrayList<>();
        for (final Path entry : system.list(directory)) {
            if (isWaste(entry)) {
                tryToRemove(entry);
            } else {
                entries.add(entry);
            }
        }
        return entries;
    }

    @Override
    public void delete(final Path path) throws IOException {
        if (!isDirectory(path)) {
            repeat(() -> discardOrDelete(path));
            waste.removeIf(this::tryToRemove);
        } else if (list(path).isEmpty()) {
            moveWasteOut(path, path);
            repeat(() -> system.delete(path));
        } else {
            throw new DirectoryNotEmptyException(path.toString());
        }
    }

    @Override
    public void rename(final Path from, final Path to) throws IOException {
        if (isDirectory(from)) {
            moveWasteOut(from, from);
            if (isDirectory(to)) {
                delete(to);
            }
        }
        repeat(() -> system.rename(from, to));
    }

    /** Waste that is still in use would prevent the deletion or the renaming of all directories above it. */
    private void moveWasteOut(final Path directory, final Path top) throws IOException {
        for (final Path entry : system.list(directory)) {
            if (isDirectory(entry)) {
                moveWasteOut(entry, top);
            } else if (isWaste(entry)) {
                tryOnce(() -> discard(entry, top));
            }
        }
    }

    /** A full disk may have no room for a waste name. */
    private void discardOrDelete(final Path file) throws IOException {
        try {
            discard(file, file);
        } catch (final IOException e) {
            system.delete(file);
        }
    }

    private void discard(final Path file, final Path beside) throws IOException {
        final Path name = beside.resolveSibling(WASTE + wasteCount.incrementAndGet());
        system.rename(file, name);
        waste.add(name);
    }

    private boolean tryToRemove(final Path name) {
        return tryOnce(() -> system.delete(name));
    }

    private static boolean isWaste(final Path path) {
        return String.valueOf(path.getFileName()).startsWith(WASTE);
    }

    /** Returns false if the file is still in use. */
    private static boolean tryOnce(final Change changeOfWaste) {
        try {
            changeOfWaste.run();
            return true;
        } catch (final IOException e) {
            return e instanceof NoSuchFileException;
        }
    }

    private static void repeat(final Change change) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                change.run();
                return;
            } catch (final FileSystemException e) {
                if (e instanceof NoSuchFileException || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(attempt * PAUSE_STEP_NS);
            }
        }
    }
}
