package io.balsa.log.directory;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.state.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Looks at the files of a data directory without opening or locking it. Threading: stateless. */
final class DirectoryFiles {
    private DirectoryFiles() {}

    /** Returns the path of the log directory. */
    static Path logOf(final Path dataDirectory) {
        return dataDirectory.resolve(Damage.LOG_DIRECTORY);
    }

    /** Returns the identity of the node that owns a directory, without locking the directory. */
    static StorageIdentity identityOf(final Disk disk, final Path dataDirectory) {
        final Path file = IdentityFile.pathIn(dataDirectory);
        try {
            if (!disk.exists(file)) {
                refuseLeftovers(disk, dataDirectory, file);
                throw new StorageException("not the data directory of a node: path=" + dataDirectory + ", expected="
                        + file + ", found=nothing; specify the directory that holds node.id");
            }
            final IdentityFile stored = IdentityFile.read(disk, dataDirectory);
            if (!stored.complete()) {
                throw new StorageException("data directory is not fully initialized, and holds no data yet: path="
                        + dataDirectory + "; start the node to initialize it");
            }
            return stored.identity();
        } catch (final IOException e) {
            throw unusable(dataDirectory, e);
        }
    }

    static boolean hasTerm(final Disk disk, final Path path, final StorageIdentity identity) {
        return StateFile.HARD_STATE.inspect(disk, path, identity).stream()
                .anyMatch(slot -> slot == null || slot.term() > 0);
    }

    static void refuseLeftovers(final Disk disk, final Path path, final Path file) {
        for (final Path leftover :
                List.of(StateFile.HARD_STATE.pathIn(path), logOf(path), path.resolve(Damage.LOOPS_DIRECTORY))) {
            if (disk.exists(leftover)) {
                throw Damage.missing(file, leftover.toString());
            }
        }
    }

    static StorageException unusable(final Path path, final IOException e) {
        return StorageException.of("data directory cannot be used", path, e);
    }
}
