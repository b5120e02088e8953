package io.balsa.testkit;

import io.balsa.disk.Disk;
import io.balsa.statemachine.StateHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The real files of the state machines on disk in one run, in a temporary folder. They stay outside the simulated disks: a database writes
 * other bytes each time, so the run could not be repeated.
 *
 * <p>Threading: one thread.
 */
final class RealFolders implements AutoCloseable {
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

    /**
     * Returns the folder for a replica on a host. Its name is kept in the replica's simulated folder, and is not synced. So the state is gone
     * when the host has emptied that folder, and after some power cuts.
     */
    Path folderNamedIn(final Disk disk, final Path simulated) throws IOException {
        if (disk.list(simulated).isEmpty()) {
            disk.createDirectory(simulated.resolve(
                    Files.createDirectory(newPath()).getFileName().toString()));
        }
        return resolve(disk.list(simulated).get(0).getFileName().toString());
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

    Path copy(final Path folder) throws IOException {
        return FolderCopies.copy(folder, newPath());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(machines.values()), () -> FolderCopies.delete(root));
    }
}
