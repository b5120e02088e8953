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
import java.util.Set;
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
     * Returns the existing groups whose parts the backup still contains: the children that it does not list, and their descendants.
     *
     * @param knownIds the children that the replicas of the group list now. The origin of a log also names its parent, but not after a
     *     restore, and a silent host shows no origin
     */
    static List<Integer> laterIds(
            final Disk disk,
            final Path file,
            final int groupId,
            final List<Integer> knownIds,
            final HostSurvey survey) {
        final Map<Integer, List<ReplicaReport>> others = new TreeMap<>(survey.groups());
        survey.unseenGroups().keySet().forEach(id -> others.put(id, List.of()));
        final List<Integer> savedIds = childIds(disk, file);
        others.remove(groupId);
        savedIds.forEach(others::remove);
        final Set<Integer> existingIds = Set.copyOf(others.keySet());
        // A child that was removed may have left children of its own.
        final List<Integer> family = new ArrayList<>(List.of(groupId));
        knownIds.stream().distinct().filter(id -> !savedIds.contains(id)).forEach(family::add);
        family.forEach(others::remove);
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
        return family.stream().filter(existingIds::contains).sorted().toList();
    }
}
