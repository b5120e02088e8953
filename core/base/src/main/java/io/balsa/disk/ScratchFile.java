package io.balsa.disk;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Provides memory that the kernel can move to the disk. Its file has no name, so nothing is left after a crash. It is no part of a node's
 * data, is never synced, and does not go through a {@link Disk}.
 *
 * <p>Threading: any thread.
 */
public final class ScratchFile {
    private ScratchFile() {}

    /**
     * Maps a new file for reading and writing. Unmapping the result frees the disk space.
     *
     * @param file name that the file has while it is created
     */
    public static MappedByteBuffer map(final Path file, final int lengthBytes) throws IOException {
        try (FileChannel channel = OwnerOnly.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            // A store into a hole of the file would kill the process if the disk were full.
            new ChannelFile(file, channel).writeZeroes(0, lengthBytes);
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, lengthBytes);
        }
    }
}
