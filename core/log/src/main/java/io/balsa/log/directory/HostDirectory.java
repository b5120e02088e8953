package io.balsa.log.directory;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskLock;
import io.balsa.log.format.LogConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * The files of a host with many groups, which is format 2. It is locked and initialized like a {@link DataDirectory}.
 *
 * <pre>
 *   LOCK, addresses   as in format 1
 *   location          as in format 1
 *   node.id           the owner, and the number of loops
 *   inventory         the replicas that should exist on all hosts
 *   placement         the pause of placement, and the drained hosts
 *   loops/N/log/      the shared log of loop N: manifest and segments, see {@link io.balsa.log.shared}
 *   loops/N/damaged-n/  the log before repair number n
 *   groups/ID/        snapshots/ and state/ of a group; exists only if the group has had such files
 *   groups/ID.lost-n/  such a folder that the log did not know when the group was joined; never read, and may be deleted
 *   just-repaired/     empty; tells the next start that a repair may have dropped groups
 * </pre>
 *
 * <p>Threading: one owner. Errors: {@link StorageException} with one line that says what to do.
 */
public final class HostDirectory implements AutoCloseable {
    private final HostLayout layout;
    private final DiskLock lock;

    private HostDirectory(final HostLayout layout, final DiskLock lock) {
        this.layout = layout;
        this.lock = lock;
    }

    /**
     * Locks a directory, and creates what is missing. The number of loops never decreases, because a group stays on its loop.
     *
     * @param asked the layout of a new directory
     */
    public static HostDirectory open(final HostLayout asked, final LogConfig config) {
        final DiskLock lock = DataDirectory.lock(asked.disk(), asked.path());
        try {
            final HostLayout found = identify(asked);
            DataDirectory.syncNames(asked.disk(), asked.path());
            if (found.loopCount() >= asked.loopCount()) {
                return new HostDirectory(found, lock);
            }
            final HostLayout grown = found.withLoops(asked.loopCount());
            for (int loop = found.loopCount(); loop < grown.loopCount(); loop++) {
                grown.createLog(loop, grown.logOf(loop), config);
            }
            grown.write(true);
            return new HostDirectory(grown, lock);
        } catch (final IOException e) {
            CloseHelper.quietClose(lock);
            throw DirectoryFiles.unusable(asked.path(), e);
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietClose(lock);
            throw e;
        }
    }

    /** Returns the stored layout. A new directory has no loops yet. */
    private static HostLayout identify(final HostLayout asked) throws IOException {
        final Disk disk = asked.disk();
        final Path path = asked.path();
        if (!disk.exists(IdentityFile.pathIn(path))) {
            DirectoryFiles.refuseLeftovers(disk, path, IdentityFile.pathIn(path));
        } else if (IdentityFile.readAny(disk, path).complete()) {
            final HostLayout found = HostLayout.read(disk, path);
            if (!DataDirectory.isSame(asked.identity(), found.identity())) {
                throw DataDirectory.another(path, asked.identity(), found.identity());
            }
            if (found.isWitness() != asked.isWitness()) {
                throw DataDirectory.otherKind(path, found.isWitness());
            }
            found.finishConversion();
            found.finishRepairs();
            return found;
        }
        asked.write(false);
        return asked.withLoops(0);
    }

    public HostLayout layout() {
        return layout;
    }

    public int loopCount() {
        return layout.loopCount();
    }

    /** Unlocks the directory; the logs must already be closed. */
    @Override
    public void close() {
        DataDirectory.unlock(lock, layout.path());
    }
}
