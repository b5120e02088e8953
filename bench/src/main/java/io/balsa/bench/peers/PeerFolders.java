package io.balsa.bench.peers;

import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Temporary folders for the trials of one run. One folder is on the measured disk, and holds the data. The other folder is in memory, and
 * holds buffers that processes share.
 */
final class PeerFolders implements AutoCloseable {
    /** On Linux, files in this directory are in memory. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private final ScratchFolder data;
    private final ScratchFolder buffers;

    /**
     * Creates a folder for the data and a folder for buffers. The second folder is in memory, if possible.
     *
     * @param place directory for the data
     * @throws IOException if a folder cannot be created
     */
    PeerFolders(final Path place) throws IOException {
        data = ScratchFolder.create(place);
        buffers = ScratchFolder.create(Files.isWritable(MEMORY) ? MEMORY : place);
    }

    /** Returns the folder on the measured disk. */
    Path disk() {
        return data.path();
    }

    /** Creates an empty folder for a trial's data. */
    Path data(final String trial) throws IOException {
        return Files.createDirectory(data.path().resolve(trial));
    }

    /** Creates an empty folder for a trial's buffers. */
    Path buffers(final String trial) throws IOException {
        return Files.createDirectory(buffers.path().resolve(trial));
    }

    /** Deletes the files of a trial. */
    void clear(final String trial) throws IOException {
        FileTree.delete(data.path().resolve(trial));
        FileTree.delete(buffers.path().resolve(trial));
    }

    @Override
    public void close() throws IOException {
        data.close();
        buffers.close();
    }
}
