package io.balsa.testkit;

import io.balsa.disk.FileDisk;
import io.balsa.disk.Folders;
import io.balsa.statemachine.StateHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The real files of the state machines on disk in one run, in a temporary folder. They stay outside the simulated disks: a database writes
 * other bytes each time, so the run could not be repeated.
 *
 * <p>Threading: one thread.
 */
final class RealFolders implements AutoCloseable {
    private static final int MOST_COPY_ATTEMPTS = 100;

    private final Map<Integer, DiskServiceMachine> machines = new TreeMap<>();
    private final Random random;
    private @Nullable Path root;
    private int count;

    RealFolders(final long seed) {
        random = new Random(StateHash.mix(StateHash.SEED, seed));
    }

    /** Returns the source of all decisions about lost writes. */
    Random random() {
        return random;
    }

    /** Returns the folder for a starting machine, with the files that the node's previous machine has left. */
    Path folderFor(final int nodeId, final DiskServiceMachine machine) throws IOException {
        final DiskServiceMachine previous = machines.put(nodeId, machine);
        return previous == null ? Files.createDirectory(newPath()) : previous.end();
    }

    /** Returns an unused path, whose name is the same in each repetition of the run. */
    Path newPath() throws IOException {
        return resolve(String.valueOf(++count));
    }

    Path resolve(final String name) throws IOException {
        if (root == null) {
            root = Files.createTempDirectory("balsa-testkit-");
        }
        return root.resolve(name);
    }

    /** Copies a folder as it is at one moment. Starts again if a background thread of a database changes it meanwhile. */
    Path copy(final Path folder) throws IOException {
        final Path copy = newPath();
        for (int attempt = 0; attempt < MOST_COPY_ATTEMPTS; attempt++) {
            try {
                final Map<Path, String> before = versionsIn(folder);
                for (final Path file : before.keySet()) {
                    Files.copy(file, copy.resolve(folder.relativize(file)));
                }
                if (before.equals(versionsIn(folder))) {
                    return copy;
                }
            } catch (final NoSuchFileException e) {
                // The database has deleted a file.
            }
            delete(copy);
        }
        throw new IOException("the files keep changing while the state machine is idle: folder=" + folder);
    }

    private static Map<Path, String> versionsIn(final Path folder) throws IOException {
        final Map<Path, String> versions = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.toList()) {
                versions.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        } catch (final UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return versions;
    }

    static void delete(final @Nullable Path folder) throws IOException {
        if (folder != null) {
            Folders.delete(new FileDisk(), folder);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(machines.values()), () -> delete(root));
    }
}
