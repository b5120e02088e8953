package io.balsa.log.directory;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.log.state.StateFile;
import java.nio.file.Path;

/** Reads the index up to which a running node must catch up. */
public final class CatchUpMark {
    private CatchUpMark() {}

    /** Returns whether a node must get entries again before it votes. */
    public static boolean isSet(final Path dataDirectory) {
        final Disk disk = new FileDisk();
        return StateFile.CATCH_UP
                        .read(disk, dataDirectory, DirectoryFiles.identityOf(disk, dataDirectory))
                        .value()
                > 0;
    }
}
