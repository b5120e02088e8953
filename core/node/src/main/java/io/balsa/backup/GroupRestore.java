package io.balsa.backup;

import static io.balsa.log.state.Origin.RESTORE_STEP;

import io.balsa.client.ClientException;
import io.balsa.client.HostCalls;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.RestoreCall;
import io.balsa.client.hosts.RestoreCall.Step;
import io.balsa.client.hosts.RestoreMark;
import io.balsa.client.hosts.RestoreMembers;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.codec.TermStart;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.log.state.Origin;
import io.balsa.node.restore.Numbering;
import io.balsa.snapshot.BackupDigest;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Puts a backup into running hosts as one group. The group gets a new log, whose {@linkplain Origin#replacing origin} names both the backup and
 * the group that it replaces. This class keeps no state. A run that replaces always begins a new log, also in place of a half restored one.
 * Any other run may delete nothing, so it continues the log of an earlier run, but only with proof that this log has taken no command.
 *
 * <p>All new voters store the backup before any replica is deleted. They then start it one after the other. If the first cannot load it, the
 * other replicas of the old group go on. At the end, all other hosts that answer note the new origin.
 *
 * <p>Threading: one caller, and the threads of {@link GroupSteps}.
 */
final class GroupRestore {
    private static final long POLL_MS = 100;

    private final ToolEnvironment tools = ToolEnvironment.current();
    private final Disk disk;
    private final RestoreCalls hosts;
    private final SnapshotFile backup;
    private final Numbering numbering;
    private final Consumer<String> notes;
    private final long stateDigest;

    /** The new log. It begins above all known entries, so no id of a session or a split repeats one of the old log. */
    private record Target(long origin, long index, long originTerm, RestoreMembers members, boolean exists) {}

    GroupRestore(
            final Disk disk,
            final RestoreCalls hosts,
            final SnapshotFile backup,
            final Numbering numbering,
            final Consumer<String> notes) {
        this.disk = disk;
        this.hosts = hosts;
        this.backup = backup;
        this.numbering = numbering;
        this.notes = notes;
        if (SnapshotCopy.lengthOfCopy(disk, backup) != backup.length()) {
            throw new IllegalArgumentException("this snapshot needs the folder beside it: file=" + backup.path()
                    + "; use a backup, which contains all files");
        }
        stateDigest = new BackupDigest()
                .addState(disk, backup.path(), new ReadingProgress(notes))
                .toOrigin();
    }

    void run(final int[] hostIds, final boolean replaces) {
        final List<Integer> named =
                IntStream.of(hostIds).distinct().sorted().boxed().toList();
        if (named.size() != hostIds.length || named.size() > Membership.MAX_MEMBERS) {
            throw new IllegalArgumentException("bad hosts of a group: hosts=" + Arrays.toString(hostIds)
                    + "; name at most " + Membership.MAX_MEMBERS + ", and each only once");
        }
        final HostSurvey survey = hosts.claim();
        final List<ReplicaReport> replicas = survey.groups().getOrDefault(hosts.groupId, List.of());
        final Target target = targetOf(survey, replicas, named, replaces);
        // A replica without an origin may just have joined the new group.
        final Map<Boolean, List<ReplicaReport>> byAge = replicas.stream()
                .collect(Collectors.partitioningBy(
                        each -> target.exists && (each.logOrigin() == target.origin || each.logOrigin() == 0)));
        final List<ReplicaReport> fresh = byAge.getOrDefault(true, List.of());
        final List<ReplicaReport> old = byAge.getOrDefault(false, List.of());
        check(target, fresh, old, replaces);
        final HostSurvey all = hosts.surveyAll();
        if (!replaces && !target.exists) {
            checkAbsent(all);
        }
        if (!target.exists) {
            all.checkNotDrained(hosts.groupId, target.members.voters());
        }
        checkChildren(target, all);
        survey.silentHosts()
                .forEach(host -> notes.accept("warning: a silent host may have a replica of group " + hosts.groupId
                        + ", which serves its old data until it reaches a host that knows of this restore: " + host));

        // What an earlier run has left is replaced first, so that a second failure costs the old group no further
        // replica.
        final List<ReplicaReport> serving = old.stream()
                .filter(each -> each.problem().isEmpty() && !comesFromBackup(each))
                .toList();
        // A host that lacks a group in use may have lost its disk, so it must join.
        final boolean isInUse =
                fresh.stream().anyMatch(each -> hosts.markOf(each.hostId()).lastIndex() > target.index);
        final List<Integer> voters = isInUse ? fresh.get(0).voters() : target.members.voters();
        final List<Integer> learners = isInUse ? fresh.get(0).learners() : target.members.learners();
        final List<Integer> lacking = Stream.concat(
                        voters.stream()
                                .filter(id -> !isInUse || hosts.answers(id))
                                .sorted(Comparator.comparing(id -> isOn(id, serving))),
                        learners.stream().filter(hosts::answers))
                .filter(id -> !isOn(id, fresh))
                .toList();
        final List<Integer> starting = lacking.stream()
                .filter(id ->
                        !isInUse && voters.contains(id) && hosts.markOf(id).origin() != target.origin)
                .toList();
        GroupSteps.run(new TreeSet<>(starting), "host", line -> {}, hostId -> upload(hostId, target));
        // The old group may have split during the upload.
        checkChildren(target, hosts.surveyAll());
        hosts.checkClaims();
        for (final int hostId : lacking) {
            send(hostId, starting.contains(hostId) ? Step.START : Step.JOIN, target, replaces);
        }
        // The old group has served during the upload, so it may have moved to any host.
        survey.hosts().keySet().stream()
                .filter(id -> !lacking.contains(id) && !isOn(id, fresh))
                .forEach(id -> send(id, Step.RETIRE, target, replaces));
        awaitLeader(target);
    }

    /** Refuses an id whose group may run on silent hosts. An ordinary tombstone proves nothing, because a move leaves one, too. */
    private void checkAbsent(final HostSurvey all) {
        final long newest = hosts.newestOrigin(List.of()).number();
        final List<String> missing = hosts.missingHosts();
        final boolean isAbsent = missing.isEmpty()
                || (!all.unseenGroups().containsKey(hosts.groupId)
                        && hosts.marks().stream().anyMatch(mark -> mark.isDissolved() && mark.origin() == newest));
        if (!isAbsent) {
            throw new ClientException("a group with this id may run on silent hosts: groupId=" + hosts.groupId + ", "
                    + String.join("; ", missing)
                    + "; start or drain these hosts, or end any such group and lose its writes with --replace");
        }
    }

    /** The backup still contains the parts that have split off later. A group that already comes from it may have its own children. */
    private void checkChildren(final Target target, final HostSurvey all) {
        final List<Integer> knownIds =
                hosts.marks().stream().flatMap(mark -> mark.childIds().stream()).toList();
        final List<Integer> laterIds =
                target.exists ? List.of() : BackupSplits.laterIds(disk, backup.path(), hosts.groupId, knownIds, all);
        if (!laterIds.isEmpty()) {
            throw new ClientException(
                    "the group has split since the backup, so two groups would own the same data: groupId="
                            + hosts.groupId + ", children=" + GroupSet.textOf(laterIds)
                            + "; nothing was changed. Use a backup from after the split, or restore this one under a new id,"
                            + " or first remove the children, and lose their writes");
        }
    }

    private void send(final int hostId, final Step step, final Target target, final boolean replaces) {
        final RestoreCall call = hosts.call(step, target.origin, target.index, target.members.voters());
        hosts.send(hostId, replaces ? call.replacing(target.originTerm) : call);
    }

    private static boolean isOn(final int hostId, final List<ReplicaReport> replicas) {
        return replicas.stream().anyMatch(replica -> replica.hostId() == hostId);
    }

    private Target targetOf(
            final HostSurvey survey,
            final List<ReplicaReport> replicas,
            final List<Integer> named,
            final boolean replaces) {
        final Origin newest = hosts.newestOrigin(replicas);
        final List<ReplicaReport> current = replicas.stream()
                .filter(each -> each.logOrigin() == newest.number())
                .toList();
        final RestoreMembers before = membersOf(Stream.concat(current.stream(), replicas.stream()));
        if (!replaces && !current.isEmpty() && comesFromBackup(current.getFirst())) {
            final List<Integer> first = current.getFirst().firstMembers();
            final long lastIndex = current.stream()
                    .mapToLong(each -> hosts.markOf(each.hostId()).lastIndex())
                    .reduce(0, Math::max);
            final long index = lastIndex / RESTORE_STEP * RESTORE_STEP;
            if ((named.isEmpty() || named.equals(first)) && numbering.ofGroup(index - 1) == index) {
                checkUnused(current);
                return new Target(
                        newest.number(),
                        index,
                        Math.max(newest.term(), backup.head().term()),
                        new RestoreMembers(first, before.learners(), before.needsTwoZones()),
                        true);
            }
        }
        final List<Integer> voters = named.isEmpty() ? before.voters() : named;
        if (voters.isEmpty()) {
            throw new IllegalArgumentException(
                    "the group needs hosts: groupId=" + hosts.groupId + "; name its voters, as in --on 1,2,3");
        }
        if (named.isEmpty() && !voters.stream().allMatch(hosts::answers)) {
            throw new IllegalArgumentException("not all old voters answer: groupId=" + hosts.groupId + ", voters="
                    + voters + "; start them, or name other voters with --on");
        }
        final long highestIndex = hosts.marks().stream()
                .mapToLong(RestoreMark::lastIndex)
                .reduce(backup.head().index(), Math::max);
        return new Target(
                Origin.replacing(newest.isKnown() ? newest.number() : tools.nextRandom(), digestWith(voters)),
                numbering.ofGroup(highestIndex),
                hosts.missingHosts().isEmpty() ? backup.head().term() : Math.max(tools.timeMs(), newest.term() + 1),
                keptBy(voters, before, survey),
                false);
    }

    private boolean comesFromBackup(final ReplicaReport replica) {
        return Origin.isFrom(replica.logOrigin(), digestWith(replica.firstMembers()));
    }

    /** Each acknowledged command is on some voter, so all voters must answer. */
    private void checkUnused(final List<ReplicaReport> replicas) {
        final List<Integer> silentIds = replicas.stream()
                .flatMap(each -> Stream.concat(each.voters().stream(), each.firstMembers().stream()))
                .filter(id -> !hosts.answers(id))
                .distinct()
                .toList();
        if (!silentIds.isEmpty()) {
            throw new ClientException("an earlier restore has created this group, and silent voters may have later"
                    + " writes: groupId=" + hosts.groupId + ", hosts=" + silentIds
                    + "; start them, or go back to the backup and lose such writes with --replace");
        }
        if (!replicas.stream().allMatch(each -> hosts.lacksCommands(each.hostId()))) {
            throw new ClientException("an earlier restore has created this group, and it has been in use since:"
                    + " groupId=" + hosts.groupId
                    + "; keep it as it is, or go back to the backup and lose its writes with --replace");
        }
    }

    /** Returns the members from the first replica that knows any. Without one, only the backup shows the zone rule. */
    private RestoreMembers membersOf(final Stream<ReplicaReport> replicas) {
        final boolean savedRule = backup.head().membership().needsTwoZones();
        return replicas.map(each -> Objects.requireNonNullElse(
                        hosts.markOf(each.hostId()).members(),
                        new RestoreMembers(each.isJoint() ? List.of() : each.voters(), each.learners(), savedRule)))
                .filter(members -> !members.voters().isEmpty())
                .findFirst()
                .orElse(new RestoreMembers(List.of(), List.of(), savedRule));
    }

    /** Returns the members with these voters, and warns of what they cannot keep. All voters must start with the same members. */
    private RestoreMembers keptBy(final List<Integer> voters, final RestoreMembers before, final HostSurvey survey) {
        final Set<Integer> zones = survey.hosts().values().stream()
                .filter(host -> voters.contains(host.hostId()))
                .map(HostStatus::zone)
                .collect(Collectors.toSet());
        final boolean keepsRule = zones.size() > 1 && !zones.contains(0);
        if (before.needsTwoZones() && !keepsRule) {
            notes.accept("warning: group " + hosts.groupId + " loses its rule of two zones: voters=" + voters
                    + "; it needs voters in two zones that run this release. Then require the zones again");
        }
        final List<Integer> learners = before.learners().stream()
                .filter(id -> !voters.contains(id) && !survey.drainedHosts().contains(id))
                .toList();
        return new RestoreMembers(voters, learners, before.needsTwoZones() && keepsRule);
    }

    private long digestWith(final List<Integer> memberIds) {
        return new BackupDigest()
                .add(stateDigest)
                .add(memberIds.stream().mapToLong(id -> id).toArray())
                .toOrigin();
    }

    private void check(
            final Target target,
            final List<ReplicaReport> fresh,
            final List<ReplicaReport> old,
            final boolean replaces) {
        if (!old.isEmpty() && !replaces) {
            throw new ClientException("a group has this id: groupId=" + hosts.groupId + ", hosts="
                    + old.stream().map(ReplicaReport::hostId).sorted().toList()
                    + "; choose another id, or delete that group and its writes with --replace");
        }
        if (!old.isEmpty()
                && old.stream().noneMatch(this::comesFromBackup)
                && GroupSet.isOfOtherGroup(backup.path(), hosts.groupId)) {
            throw new ClientException("the file is the backup of another group: groupId=" + hosts.groupId + ", file="
                    + backup.path().getFileName()
                    + "; check the id. To put this data under it, first remove the group");
        }
        final Origin newest = hosts.newestOrigin(old);
        for (final ReplicaReport replica : old) {
            if (replica.commitIndex() > 0
                    && replica.logOrigin() != 0
                    && !TermStart.fit(newest.number(), replica.logOrigin())
                    && !newest.replaces(hosts.originOf(replica.logOrigin()))
                    && !Origin.replaces(target.origin, replica.logOrigin())) {
                throw new ClientException("two groups have this id: groupId=" + hosts.groupId + ", one is on host "
                        + replica.hostId() + "; first remove the replicas of one");
            }
        }
        for (final ReplicaReport replica : fresh) {
            if (!replica.problem().isEmpty()) {
                throw new ClientException("the restored replica does not run: host=" + replica.hostId() + ", "
                        + replica.problem() + "; remove the cause, and restart the host or remove that replica");
            }
        }
    }

    private void upload(final int hostId, final Target target) {
        final int pieceBytes = hosts.markOf(hostId).pieceBytes();
        final long length = backup.length();
        try (DiskFile file = disk.openToRead(backup.path())) {
            for (long at = 0; at < length; at += pieceBytes) {
                final ByteBuffer piece = ByteBuffer.allocate((int) Math.min(pieceBytes, length - at));
                file.read(at, piece);
                hosts.send(hostId, hosts.call(Step.WRITE, length, at, List.of()).with(piece.array()));
                final long sent = at + piece.capacity();
                hosts.tell(() -> "sent " + sent + " of " + length + " bytes to host " + hostId + " ...");
            }
        } catch (final IOException e) {
            throw StorageException.of("the backup cannot be read", backup.path(), e);
        }
        hosts.send(
                hostId,
                hosts.call(Step.ADOPT, target.origin, target.index, target.members.voters())
                        .with(target.members.encode()));
    }

    private void awaitLeader(final Target target) {
        final long startNs = tools.nanoTime();
        HostSurvey survey = hosts.survey();
        while (survey.groups().getOrDefault(hosts.groupId, List.of()).stream()
                .noneMatch(each ->
                        each.isLeader() && each.logOrigin() == target.origin && each.commitIndex() > target.index)) {
            if (tools.nanoTime() - startNs >= hosts.timeout().toNanos()) {
                throw new ClientException("the group is restored, but does not serve yet: groupId=" + hosts.groupId
                        + ", " + survey.problemOf(hosts.groupId) + "; solve that, and repeat the restore");
            }
            hosts.tell(() -> "waiting for a leader ...");
            HostCalls.pause(POLL_MS);
            survey = hosts.survey();
        }
    }
}
