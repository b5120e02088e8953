package io.balsa.kv.tools.data;

import io.balsa.disk.Disk;
import io.balsa.log.NewestSnapshot;
import java.nio.file.Path;
import java.util.List;

/** Reads directories as {@code scripts/log} does, for tests of other packages. */
public final class VerifiedDirectory {
    private VerifiedDirectory() {}

    /** Returns one line per problem in the data directory of a stopped node; empty if it is intact. */
    public static List<String> problems(final Disk disk, final Path directory) {
        return DataReport.ofStopped(disk, directory, bytes -> {}).problems();
    }

    /** Returns what the newest intact snapshot of a stopped node contains. */
    public static NewestSnapshot newestSnapshot(final Disk disk, final Path directory) {
        return DataReport.newestSnapshotIn(disk, directory);
    }
}
