package io.balsa.backup;

import io.balsa.apply.ChildGroup;
import io.balsa.disk.Disk;
import io.balsa.snapshot.SnapshotReader;
import java.nio.file.Path;
import java.util.List;

/** Reads from the backup of a group which other groups have split off from it. This class is internal. */
public final class BackupSplits {
    private BackupSplits() {}

    /** Returns the ids of the groups whose parts the backup no longer contains. */
    public static List<Integer> childIds(final Disk disk, final Path file) {
        try (SnapshotReader reader = SnapshotReader.open(disk, file)) {
            reader.skipFileList();
            return ChildGroup.listedIn(reader).stream().map(ChildGroup::groupId).toList();
        }
    }
}
