package io.balsa.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/** A file that holds disk space for the next start. RocksDB writes a new manifest and other small files each time it opens a database. */
final class StartRoom {
    static final int BYTES = 2 << 20;

    private static final String NAME = "start-room";

    private StartRoom() {}

    /** Frees the space if the disk has no other. */
    static void release(final Path folder) throws IOException {
        if (folder.toFile().getUsableSpace() < BYTES) {
            Files.deleteIfExists(folder.resolve(NAME));
        }
    }

    /** Takes the missing space, but leaves some to the host, which also writes small files at its start. */
    static void take(final Path folder) {
        final Path file = folder.resolve(NAME);
        final long bytes =
                Math.min(BYTES - file.toFile().length(), folder.toFile().getUsableSpace() - BYTES / 8);
        if (bytes <= 0) {
            return;
        }
        // A file system may compress zeros.
        final byte[] noise = new byte[(int) bytes];
        new Random().nextBytes(noise);
        try {
            Files.write(file, noise, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException e) {
            Engine.LOG.log(System.Logger.Level.DEBUG, "no room for the next start yet: file=" + file, e);
        }
    }
}
