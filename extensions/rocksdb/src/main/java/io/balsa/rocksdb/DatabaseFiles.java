package io.balsa.rocksdb;

import io.balsa.disk.OwnerOnly;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Handles the files of RocksDB. Tables never change, so a database shares them with its checkpoints. The other files are small, and are copied. */
final class DatabaseFiles {
    private static final String COPY_PREFIX = "balsa-rocksdb";

    private DatabaseFiles() {}

    /** Loads the native library. */
    static synchronized void loadLibrary() {
        final String chosen = System.getenv("ROCKSDB_SHAREDLIB_DIR");
        try {
            if (RocksDB.rocksdbVersion() == null && chosen == null) {
                loadTemporaryCopy();
            }
            RocksDB.loadLibrary();
        } catch (final IOException | RuntimeException | UnsatisfiedLinkError e) {
            throw new StorageException(
                    "the native library of RocksDB cannot be loaded: folder="
                            + (chosen == null ? System.getProperty("java.io.tmpdir") : chosen) + ", cause=" + e
                            + "; set the environment variable ROCKSDB_SHAREDLIB_DIR to a writable folder that is not mounted with noexec",
                    e);
        }
    }

    /** RocksDB itself would leave a copy in the temporary folder each time the process is killed. */
    private static void loadTemporaryCopy() throws IOException {
        final Path unpacked = Files.createTempDirectory(COPY_PREFIX);
        try {
            NativeLibraryLoader.getInstance().loadLibrary(unpacked.toString());
        } finally {
            IoUtil.delete(unpacked.toFile(), true);
        }
        if (Files.exists(unpacked)) {
            deleteEarlierCopies(unpacked.resolveSibling(""));
        }
    }

    /** Windows keeps a library while any process has loaded it, so only a later process can delete it. A young copy may not be loaded yet. */
    static void deleteEarlierCopies(final Path temporaryFolder) throws IOException {
        final long untilMs = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(1);
        for (final Path copy : list(temporaryFolder)) {
            if (copy.getFileName().toString().matches(COPY_PREFIX + "\\d+")
                    && Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)
                    && copy.toFile().lastModified() < untilMs) {
                IoUtil.delete(copy.toFile(), true);
            }
        }
    }

    /** Creates a checkpoint from the files of a running database. */
    static void link(final Path folder, final RocksDB.LiveFiles live, final Path checkpoint) throws IOException {
        OwnerOnly.enclose(checkpoint);
        for (final String file : live.files) {
            final String name = file.substring(file.lastIndexOf('/') + 1);
            if (isTable(name)) {
                Files.createLink(checkpoint.resolve(name), folder.resolve(name));
            } else if (name.startsWith("MANIFEST")) {
                // The database may have extended its manifest since, or have started another one.
                try (InputStream manifest = Files.newInputStream(folder.resolve(name))) {
                    Files.write(checkpoint.resolve(name), manifest.readNBytes(Math.toIntExact(live.manifestFileSize)));
                }
                Files.writeString(checkpoint.resolve("CURRENT"), name + "\n");
            }
        }
    }

    /** Replaces the files of a closed database. RocksDB syncs the folder when it opens the database. */
    static void restore(final Path checkpoint, final Path folder) throws IOException {
        if (GroupCheckpoint.headIn(checkpoint) != null) {
            throw new IOException("the checkpoint is from a group of a shared database: folder=" + checkpoint
                    + "; create the RocksStateMachine with a SharedDatabase, which may be new, and any group id");
        }
        for (final Path file : list(folder)) {
            Files.delete(file);
        }
        for (final Path file : list(checkpoint)) {
            final Path target = folder.resolve(file.getFileName());
            if (isTable(file.toString())) {
                Files.createLink(target, file);
            } else {
                try (FileChannel copy = FileChannel.open(Files.copy(file, target), StandardOpenOption.WRITE)) {
                    copy.force(true);
                }
            }
        }
    }

    private static boolean isTable(final String name) {
        return name.endsWith(".sst") || name.endsWith(".blob");
    }

    static List<Path> list(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
