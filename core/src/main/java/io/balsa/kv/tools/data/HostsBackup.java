package io.balsa.kv.tools.data;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.kv.tools.ClusterException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes a {@link GroupSet} from running hosts.
 *
 * <p>If a group splits during the backup, its file may lack the part that the new group took, or may still contain it. So the backup starts
 * again when a group has appeared.
 *
 * @param hosts asks all hosts for their groups
 */
record HostsBackup(Disk disk, Supplier<HostSurvey> hosts, Copy copy, PrintWriter err) {
    private static final int ATTEMPTS = 3;

    /** Writes the backup of one group, from one of the replicas at these addresses. */
    @FunctionalInterface
    interface Copy {
        void write(int groupId, String addresses, Path file);
    }

    void create(final Path to) {
        Folders.createWhole(disk, to, folder -> {
            for (int attempt = 1; !tryCopy(folder); attempt++) {
                if (attempt == ATTEMPTS) {
                    throw new ClusterException("groups or hosts changed during each of " + ATTEMPTS
                            + " attempts, so no backup was written; pause splits and new groups, and try again");
                }
                err.println("groups or hosts have changed; starting again");
                for (final Path file : disk.list(folder)) {
                    disk.delete(file);
                }
            }
        });
    }

    private boolean tryCopy(final Path folder) throws IOException {
        final HostSurvey before = survey();
        before.silentHosts()
                .forEach(host -> err.println("warning: a group that is only on this host is left out: " + host));
        final Set<Integer> groupIds = before.groups().keySet();
        GroupSteps.run(groupIds, err, id -> copyGroup(id, before, GroupSet.fileOf(folder, id)));
        GroupSet.writeList(disk, folder, groupIds);
        final HostSurvey after = survey();
        // A host that has just gone may be the only one that knows of a split.
        return groupIds.containsAll(after.groups().keySet())
                && after.hosts().keySet().containsAll(before.hosts().keySet());
    }

    /** Repeats a failed copy at the group's current hosts. Among thousands of groups, one is likely to move or to time out. */
    private void copyGroup(final int groupId, final HostSurvey first, final Path file) {
        HostSurvey survey = first;
        for (int attempt = 1; ; attempt++) {
            try {
                copy.write(groupId, addressesOf(survey, groupId), file);
                return;
            } catch (final ClusterException | ClientException e) {
                if (attempt == ATTEMPTS || disk.exists(file)) {
                    throw e;
                }
                err.println("trying group " + groupId + " again: " + e.getMessage());
                final HostSurvey now = hosts.get();
                survey = now.groups().containsKey(groupId) ? now : survey;
            }
        }
    }

    private HostSurvey survey() {
        final HostSurvey survey = hosts.get();
        final int fewestVoters = survey.groups().values().stream()
                .mapToInt(replicas -> replicas.get(0).voters().size())
                .min()
                .orElse(0);
        if (survey.silentHosts().size() >= Math.max(1, fewestVoters)) {
            throw new ClusterException(
                    "whole groups may be on hosts that do not answer: " + String.join("; ", survey.silentHosts())
                            + "; start these hosts, name drained ones with --without, or back up single groups with --group");
        }
        return survey;
    }

    private static String addressesOf(final HostSurvey survey, final int groupId) {
        final List<ReplicaReport> replicas =
                Objects.requireNonNull(survey.groups().get(groupId));
        return replicas.stream()
                .filter(replica ->
                        !replicas.get(0).isLeader() || replicas.get(0).voters().contains(replica.hostId()))
                .map(replica -> Objects.requireNonNull(survey.hosts().get(replica.hostId()))
                        .address())
                .collect(Collectors.joining(","));
    }
}
