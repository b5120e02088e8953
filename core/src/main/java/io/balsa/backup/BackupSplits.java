package io.balsa.backup;

import io.balsa.apply.ChildGroup;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.disk.Disk;
import io.balsa.node.replica.peers.Descent;
import io.balsa.snapshot.SnapshotReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

    /**
     * Returns the running groups whose parts the backup still contains: the children that it does not list, and their descendants. The origin
     * of a log names its parent, so a child that was itself restored is not found.
     */
    static List<Integer> laterIds(final Disk disk, final Path file, final int groupId, final HostSurvey survey) {
        final Map<Integer, List<ReplicaReport>> others = new TreeMap<>(survey.groups());
        others.remove(groupId);
        childIds(disk, file).forEach(others::remove);
        final List<Integer> family = new ArrayList<>(List.of(groupId));
        for (int i = 0; i < family.size(); i++) {
            final int parentId = family.get(i);
            final List<Integer> childIds = others.entrySet().stream()
                    .filter(group -> group.getValue().stream()
                            .anyMatch(each -> Descent.isChild(each.logOrigin(), parentId, each.commitIndex())))
                    .map(Map.Entry::getKey)
                    .toList();
            childIds.forEach(others::remove);
            family.addAll(childIds);
        }
        return family.stream().skip(1).sorted().toList();
    }
}
