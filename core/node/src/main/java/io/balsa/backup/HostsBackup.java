package io.balsa.backup;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.RequestRejectedException;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.node.replica.peers.Descent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.concurrent.NanoClock;

/**
 * Writes a {@link GroupSet} from running hosts.
 *
 * <p>Groups may split meanwhile. The file of a parent either still contains the part, or lists the child. So the backup takes the groups that
 * existed at its start, and then exactly the children that its files list.
 *
 * <p>Threading: one caller, and the threads of {@link GroupSteps}. An instance makes one backup.
 */
final class HostsBackup {
    private static final int ATTEMPTS = 3;
    private static final int MOST_ROUNDS = 1_000;
    private static final int MOST_REASONS = 5;

    private final Disk disk;
    private final Supplier<HostSurvey> hosts;
    private final Copy copy;
    private final NanoClock clock;
    private final Consumer<String> notes;

    /** Why each group that is not saved has failed. */
    private final SortedMap<Integer, String> missing = new ConcurrentSkipListMap<>();

    /** The hosts that were silent at the start. Each may have a group of which no other host has heard. */
    private List<String> silentHosts = List.of();

    /** @param hosts asks all hosts for their groups */
    HostsBackup(
            final Disk disk,
            final Supplier<HostSurvey> hosts,
            final Copy copy,
            final NanoClock clock,
            final Consumer<String> notes) {
        this.disk = disk;
        this.hosts = hosts;
        this.copy = copy;
        this.clock = clock;
        this.notes = notes;
    }

    /** Writes the backup of one group, from one of the replicas at these addresses. Returns the children that it lists. */
    @FunctionalInterface
    interface Copy {
        List<Integer> write(int groupId, String addresses, Path file);
    }

    /** @throws PartialBackupException after it has written a backup that lacks groups */
    void create(final Path to) {
        try {
            Folders.createWhole(disk, to, this::fill);
        } catch (final StorageException e) {
            // An interruption closes the file that this thread uses.
            throw Thread.currentThread().isInterrupted() ? new ClientException("interrupted", e) : e;
        }
        if (isPartial()) {
            throw new PartialBackupException("the backup is partial: folder=" + to + "; " + problems(), missing);
        }
    }

    private void fill(final Path folder) throws IOException {
        final Set<Integer> groupIds = copyAll(folder);
        if (missing.size() == groupIds.size() && isPartial()) {
            throw new ClientException("no group could be saved, so no backup was written: " + problems());
        }
        GroupSet.writeManifest(disk, folder, groupIds, missing.keySet(), silentHosts, notes);
    }

    private boolean isPartial() {
        return !missing.isEmpty() || !silentHosts.isEmpty();
    }

    /** Names the groups with the same problem together. */
    private String problems() {
        final Map<String, List<Integer>> groups = new LinkedHashMap<>();
        missing.forEach((id, reason) ->
                groups.computeIfAbsent(reason, any -> new ArrayList<>()).add(id));
        final List<String> problems = new ArrayList<>();
        final List<Integer> otherIds = new ArrayList<>();
        groups.forEach((reason, ids) -> {
            if (problems.size() < MOST_REASONS) {
                problems.add("not saved: groups " + GroupSet.textOf(ids) + ": " + reason);
            } else {
                otherIds.addAll(ids);
            }
        });
        if (!otherIds.isEmpty()) {
            problems.add("not saved for other reasons: groups " + GroupSet.textOf(otherIds));
        }
        if (!silentHosts.isEmpty()) {
            problems.add("whole groups may be on hosts that do not answer: " + String.join("; ", silentHosts)
                    + "; start these hosts, drain them, or name them with --without");
        }
        return String.join("; ", problems);
    }

    private Set<Integer> copyAll(final Path folder) throws IOException {
        final SortedSet<Integer> saved = new TreeSet<>();
        // One survey can miss a group that moves while the hosts are asked.
        final HostSurvey first = hosts.get();
        Set<Integer> wanted = new TreeSet<>(first.groups().keySet());
        HostSurvey before = hosts.get();
        wanted.addAll(before.groups().keySet());
        wanted.addAll(before.unseenGroups().keySet());
        silentHosts = before.silentHosts();
        for (int round = 1; !wanted.isEmpty(); round++) {
            if (round > MOST_ROUNDS) {
                throw new ClientException(
                        "new groups split faster than they can be copied, so no backup was written: rounds="
                                + MOST_ROUNDS + "; pause splits, and try again");
            }
            final Map<Integer, List<Integer>> children = copyGroups(wanted, before, folder);
            saved.addAll(wanted);
            final HostSurvey after = hosts.get();
            wanted = stillWanted(children, saved, before, after);
            if (wanted.isEmpty() && !children.containsKey(saved.first()) && !missing.containsKey(saved.first())) {
                // This group may count the ids. An older copy would hand out those of the saved children again.
                wanted.add(saved.first());
            }
            before = after;
        }
        dropEnded(saved, before.endedSince(first), before);
        return saved;
    }

    /** Leaves out the groups that have ended before their copy. No file lists their children, so the backup must not lack any. */
    private void dropEnded(final Set<Integer> saved, final List<Integer> endedIds, final HostSurvey last) {
        final SortedSet<Integer> goneIds = new TreeSet<>(endedIds);
        goneIds.removeIf(id -> !missing.containsKey(id)
                || last.groups().containsKey(id)
                || last.unseenGroups().containsKey(id));
        if (goneIds.isEmpty()) {
            return;
        }
        final boolean mayLackChild = !last.silentHosts().isEmpty()
                || !saved.containsAll(last.unseenGroups().keySet())
                || last.groups().values().stream()
                        .flatMap(List::stream)
                        .filter(each -> !saved.contains(each.groupId()))
                        .anyMatch(each -> !each.problem().isEmpty()
                                || endedIds.stream()
                                        .anyMatch(id -> Descent.isChild(each.logOrigin(), id, each.commitIndex())));
        if (mayLackChild) {
            goneIds.forEach(
                    id -> missing.put(id, "the group has ended, but may have split before; run the backup again"));
        } else {
            notes.accept("left out, because they have ended: groups " + GroupSet.textOf(goneIds));
            saved.removeAll(goneIds);
            missing.keySet().removeAll(goneIds);
        }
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
                    if (after.groups().containsKey(id)
                            || after.unseenGroups().containsKey(id)
                            || before.groups().containsKey(id)) {
                        wanted.add(id);
                    } else if (hasLostHost) {
                        wanted.add(parentId);
                    }
                }));
        return wanted;
    }

    /**
     * Writes or replaces the files of groups, and returns the children of each. Repeats the failed copies at the end, because one among
     * thousands of groups is likely to move or to time out.
     */
    private Map<Integer, List<Integer>> copyGroups(
            final Set<Integer> groupIds, final HostSurvey first, final Path folder) throws IOException {
        deleteFiles(groupIds, folder);
        final Map<Integer, List<Integer>> children = new ConcurrentHashMap<>();
        Set<Integer> left = groupIds;
        for (int attempt = 1; attempt <= ATTEMPTS && !left.isEmpty(); attempt++) {
            if (attempt > 1) {
                notes.accept("trying again: groups " + GroupSet.textOf(left));
            }
            final RecentSurvey recent = new RecentSurvey(attempt == 1 ? first : hosts.get(), hosts, clock);
            final Set<Integer> again = new ConcurrentSkipListSet<>();
            GroupSteps.run(left, "group", notes, id -> {
                try {
                    children.put(id, copy.write(id, addressesOf(id, first, recent.get()), GroupSet.fileOf(folder, id)));
                    missing.remove(id);
                } catch (final ClientException | StorageException e) {
                    if (e instanceof StorageException local && !local.isDamage()) {
                        // The disk of the backup has failed, not the group.
                        throw e;
                    }
                    missing.put(id, String.valueOf(e.getMessage()));
                    if (!(e instanceof RequestRejectedException)) {
                        again.add(id);
                    }
                }
            });
            deleteFiles(missing.keySet(), folder);
            left = again;
        }
        return children;
    }

    private void deleteFiles(final Set<Integer> groupIds, final Path folder) throws IOException {
        for (final int id : groupIds) {
            Folders.delete(disk, GroupSet.fileOf(folder, id));
        }
    }

    /** A recent survey can miss a group that moves. Then the hosts of the first survey are asked, unless they are all silent now. */
    private static String addressesOf(final int groupId, final HostSurvey first, final HostSurvey recent) {
        final HostSurvey survey = recent.groups().containsKey(groupId) ? recent : first;
        final List<ReplicaReport> replicas = survey.groups().getOrDefault(groupId, List.of());
        if (replicas.stream().noneMatch(each -> recent.hosts().containsKey(each.hostId()))) {
            throw new ClientException(
                    recent.unseenGroups().containsKey(groupId)
                            ? recent.problemOf(groupId) + "; start its hosts, restore it, or remove it"
                            : "no host that answers has the group; start its hosts, and run the backup again");
        }
        final List<Integer> voters = replicas.get(0).voters();
        final long lostCount = voters.stream()
                .filter(id -> !survey.hosts().containsKey(id)
                        || replicas.stream()
                                .anyMatch(each ->
                                        each.hostId() == id && !each.problem().isEmpty()))
                .count();
        if (!replicas.get(0).isLeader() && 2 * lostCount >= voters.size()) {
            // Each attempt would wait for a leader.
            throw new ClientException(
                    survey.problemOf(groupId) + "; start a majority of the replicas, or use recover-group");
        }
        return replicas.stream()
                .filter(replica ->
                        !replicas.get(0).isLeader() || replicas.get(0).voters().contains(replica.hostId()))
                .map(replica -> Objects.requireNonNull(survey.hosts().get(replica.hostId()))
                        .address())
                .collect(Collectors.joining(","));
    }
}
