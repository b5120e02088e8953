package io.balsa.tools.data;

import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A folder for the temporary backups of a restore. They have all data of the store, so a failure and Ctrl-C delete them, too. */
final class ScratchFolder {
    /** The restore continues beside the hook, and may create or delete a file in the middle of an attempt. */
    private static final int MOST_ATTEMPTS = 10;

    private ScratchFolder() {}

    /** Creates a folder that does not exist yet, passes it to the action, and then deletes it. */
    static void use(final Disk disk, final Path folder, final PrintWriter err, final Consumer<Path> action) {
        final Thread cleaner = new Thread(() -> delete(disk, folder, err), "balsa-restore-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        try {
            disk.createDirectories(folder);
            action.accept(folder);
        } catch (final IOException e) {
            throw StorageException.of("the temporary folder cannot be created", folder, e);
        } finally {
            delete(disk, folder, err);
            try {
                Runtime.getRuntime().removeShutdownHook(cleaner);
            } catch (final IllegalStateException isEnding) {
                // The hook has started already.
            }
        }
    }

    private static synchronized void delete(final Disk disk, final Path folder, final PrintWriter err) {
        IOException failure = null;
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            try {
                Folders.delete(disk, folder);
                return;
            } catch (final IOException e) {
                failure = e;
            }
        }
        err.println("warning: a temporary copy remains: folder=" + folder + ", cause=" + failure + "; delete it");
    }
}
