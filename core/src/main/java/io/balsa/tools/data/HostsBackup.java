package io.balsa.tools.data;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes a {@link GroupSet} from running hosts.
 *
 * <p>Groups may split meanwhile. The file of a parent either still contains the part, or lists the child. So the backup takes the groups that
 * existed at its start, and then exactly the children that its files list.
 *
 * @param hosts asks all hosts for their groups
 */
record HostsBackup(Disk disk, Supplier<HostSurvey> hosts, Copy copy, PrintWriter err) {
    private static final int ATTEMPTS = 3;
    private static final int MOST_ROUNDS = 1_000;

    /** Writes the backup of one group, from one of the replicas at these addresses. Returns the children that it lists. */
    @FunctionalInterface
    interface Copy {
        List<Integer> write(int groupId, String addresses, Path file);
    }

    void create(final Path to) {
        Folders.createWhole(disk, to, folder -> GroupSet.writeManifest(disk, folder, copyAll(folder), err));
    }

    private Set<Integer> copyAll(final Path folder) throws IOException {
        final SortedSet<Integer> saved = new TreeSet<>();
        // One survey can miss a group that moves while the hosts are asked.
        Set<Integer> wanted = new TreeSet<>(survey().groups().keySet());
        HostSurvey before = survey();
        wanted.addAll(before.groups().keySet());
        before.silentHosts()
                .forEach(host -> err.println("warning: a group that is only on this host is left out: " + host));
        for (int round = 1; !wanted.isEmpty(); round++) {
            if (round > MOST_ROUNDS) {
                throw new ClusterException(
                        "new groups split faster than they can be copied, so no backup was written: rounds="
                                + MOST_ROUNDS + "; pause splits, and try again");
            }
            final Map<Integer, List<Integer>> children = copyGroups(wanted, before, folder);
            saved.addAll(wanted);
            final HostSurvey after = survey();
            wanted = stillWanted(children, saved, before, after);
            if (wanted.isEmpty() && !children.containsKey(saved.first())) {
                // This group may count the ids. An older copy would hand out those of the saved children again.
                wanted.add(saved.first());
            }
            before = after;
        }
        return saved;
    }

    /** A child that no host has was deleted, unless a host has just gone. Then another replica of the parent must confirm the split. */
    private static Set<Integer> stillWanted(
            final Map<Integer, List<Integer>> children,
            final Set<Integer> saved,
            final HostSurvey before,
            final HostSurvey after) {
        final boolean hasLostHost =
                !after.hosts().keySet().containsAll(before.hosts().keySet());
        final Set<Integer> wanted = new TreeSet<>();
        children.forEach((parentId, ids) -> ids.stream()
                .filter(id -> !saved.contains(id))
                .forEach(id -> {
                    if (after.groups().containsKey(id) || before.groups().containsKey(id)) {
                        wanted.add(id);
                    } else if (hasLostHost) {
                        wanted.add(parentId);
                    }
                }));
        return wanted;
    }

    /** Writes or replaces the files of groups, and returns the children of each. */
    private Map<Integer, List<Integer>> copyGroups(
            final Set<Integer> groupIds, final HostSurvey survey, final Path folder) throws IOException {
        for (final int id : groupIds) {
            if (disk.exists(GroupSet.fileOf(folder, id))) {
                disk.delete(GroupSet.fileOf(folder, id));
            }
        }
        final Map<Integer, List<Integer>> children = new ConcurrentHashMap<>();
        GroupSteps.run(groupIds, err, id -> children.put(id, copyGroup(id, survey, GroupSet.fileOf(folder, id))));
        return children;
    }

    /** Repeats a failed copy at the group's current hosts. Among thousands of groups, one is likely to move or to time out. */
    private List<Integer> copyGroup(final int groupId, final HostSurvey first, final Path file) {
        HostSurvey survey = first;
        for (int attempt = 1; ; attempt++) {
            try {
                return copy.write(groupId, addressesOf(survey, groupId), file);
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
        final List<ReplicaReport> replicas = survey.groups().get(groupId);
        if (replicas == null) {
            throw new ClusterException("no host has the group any more; run the backup again");
        }
        return replicas.stream()
                .filter(replica ->
                        !replicas.get(0).isLeader() || replicas.get(0).voters().contains(replica.hostId()))
                .map(replica -> Objects.requireNonNull(survey.hosts().get(replica.hostId()))
                        .address())
                .collect(Collectors.joining(","));
    }
}
