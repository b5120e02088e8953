package io.balsa.rocksdb;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.RocksDBException;

/**
 * Remembers the removed groups of a {@link SharedDatabase} until the deletion of their keys is flushed. Each has an empty file in the folder
 * of the database, which is named after its token.
 *
 * <p>Threading: any thread that is a user of the engine.
 */
final class Removals {
    private static final String PREFIX = "removed-";

    private final Engine engine;
    private final Map<Path, KeySpace> files = new ConcurrentHashMap<>();

    Removals(final Engine engine) {
        this.engine = engine;
    }

    void add(final KeySpace keys, final Path token) {
        try {
            files.put(Files.write(fileOf(token), new byte[0]), keys);
        } catch (final IOException e) {
            // The removal must go on, because it may be what frees a full disk. Only a crash would leave the keys.
            Engine.LOG.log(Level.WARNING, "a removal cannot be recorded: file=" + fileOf(token) + ", cause=" + e);
        }
    }

    /** Returns whether an earlier process has removed the group. */
    boolean recover(final KeySpace keys, final Path token) {
        if (Files.exists(fileOf(token))) {
            files.put(fileOf(token), keys);
        }
        return files.containsKey(fileOf(token));
    }

    /** Deletes the files that name no stored group. Called after {@link #recover} for all groups. */
    void endRecovery() throws IOException {
        for (final Path file : DatabaseFiles.list(engine.folder)) {
            if (String.valueOf(file.getFileName()).startsWith(PREFIX) && !files.containsKey(file)) {
                Files.delete(file);
            }
        }
    }

    void forgetFlushed() throws IOException, RocksDBException {
        for (final Map.Entry<Path, KeySpace> removal : files.entrySet()) {
            if (engine.flushedIndex(removal.getValue()) == 0) {
                Files.deleteIfExists(removal.getKey());
                files.remove(removal.getKey());
            }
        }
    }

    private Path fileOf(final Path token) {
        return engine.folder.resolve(PREFIX + token.getFileName());
    }
}
