package io.balsa.backup;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostCalls;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.node.restore.Numbering;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Backs up the groups of running {@code RaftHost}s, and brings single groups back.
 *
 * <p>A host lets only the users in its setting {@code admin.users} restore or recover a group. Other callers get a
 * {@link io.balsa.client.RequestRejectedException}. Other failures are {@link ClientException}s, or
 * {@link io.balsa.disk.StorageException}s for local files. After an interruption, repeat the call.
 *
 * <p>Threading: immutable; the calls block. Each call opens and closes its own connections.
 */
public final class GroupBackups {
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(10);

    private final Disk disk;
    private final ClientConfig config;
    private final Consumer<String> progress;

    private GroupBackups(final ClientConfig config, final Consumer<String> progress, final Disk disk) {
        this.disk = disk;
        this.config = config;
        this.progress = progress;
    }

    /**
     * Creates an instance for the hosts in the settings, and all hosts that these know.
     *
     * @param progress gets lines of text with the progress and with warnings, on any thread
     */
    public static GroupBackups of(final ClientConfig config, final Consumer<String> progress) {
        return of(config, progress, new FileDisk());
    }

    /**
     * Creates an instance whose backups are on another disk.
     *
     * @hidden only the simulator uses it
     */
    public static GroupBackups of(final ClientConfig config, final Consumer<String> progress, final Disk disk) {
        return new GroupBackups(config, progress, disk);
    }

    /**
     * Saves each group that answers, with all writes that were acknowledged before the call. The groups get the credentials of the settings.
     *
     * @param folder must not exist yet; it gets a file {@code group-ID.snapshot} for each group
     * @param goneHostIds hosts that need not answer. All groups that they are known to have must still be saved
     * @throws PartialBackupException if the folder was written, but lacks groups
     */
    public void create(final Path folder, final int... goneHostIds) {
        create(folder, SNAPSHOT_TIMEOUT, groupId -> null, goneHostIds);
    }

    /**
     * Like {@link #create(Path, int...)}, with a time limit for each snapshot, and with other credentials for each group unless they are null.
     *
     * @hidden only the command line uses it
     */
    public void create(
            final Path folder,
            final Duration timeout,
            final IntFunction<byte @Nullable []> credentials,
            final int... goneHostIds) {
        final Set<Integer> goneIds =
                Set.copyOf(IntStream.of(goneHostIds).boxed().toList());
        try (HostCalls calls = new HostCalls(config)) {
            // A host with a full disk causes the same warning for each of its groups.
            final Set<String> told = ConcurrentHashMap.newKeySet();
            final Consumer<String> notes = line -> {
                if (told.add(line)) {
                    progress.accept(line);
                }
            };
            final HostsBackup.Copy copy = (groupId, addresses, file) -> {
                final byte[] own = credentials.apply(groupId);
                new ClusterBackup(disk, address -> calls.probe(address, own), notes, groupId, calls.timeout())
                        .create(addresses, file, GroupSet::asPart, timeout);
                return BackupSplits.childIds(disk, file);
            };
            new HostsBackup(
                            disk,
                            () -> calls.survey(0, Integer.MAX_VALUE, goneIds),
                            copy,
                            ToolEnvironment.current()::nanoTime,
                            progress)
                    .create(folder.toAbsolutePath());
        }
    }

    /**
     * Saves one group, with all writes that were acknowledged before the call. {@link #restore} and {@link #replace} take the file.
     *
     * @param file must not exist yet
     */
    public void createOfGroup(final int groupId, final Path file) {
        try (HostCalls calls = new HostCalls(config)) {
            final HostSurvey survey = calls.survey(groupId, groupId, Set.of());
            final String addresses = survey.groups().getOrDefault(groupId, List.of()).stream()
                    .map(replica -> HostCalls.addressOf(survey, replica.hostId()))
                    .collect(Collectors.joining(","));
            if (addresses.isEmpty()) {
                throw new ClientException("no host that answers has the group: groupId=" + groupId + ", silent="
                        + survey.silentHosts() + "; check the id, or start its hosts");
            }
            new ClusterBackup(disk, address -> calls.probe(address, null), progress, groupId, calls.timeout())
                    .create(addresses, file.toAbsolutePath(), head -> head, SNAPSHOT_TIMEOUT);
        }
    }

    /**
     * Creates a group from a backup, under any id that no group has now. That may be the id of a removed group. Returns when the group has a
     * leader. A repeated call completes an interrupted one, and fails if the group has taken a command since. Also fails if a
     * group with this id may run on hosts that do not answer, or if a group still exists that has split off from it since the backup.
     * The key-value store gives out no revision, version or lease id again.
     *
     * @param backup a backup file, or the folder of a backup of all groups that has this id
     * @param hostIds the voters
     */
    public void restore(final Path backup, final int groupId, final int... hostIds) {
        restore(GroupSet.verifyGroup(disk, backup, groupId, progress), groupId, hostIds, false, Numbering.NEW);
    }

    /**
     * Like {@link #restore}, but deletes the group that has the id now, with <b>all its writes since the backup</b>. Each call does so
     * again. That group needs no majority. The new group keeps its learners and its zone rule; a warning says if it cannot. A replica on a silent host stops when it
     * reaches a host that has answered, and keeps its data until it is removed. Refuses to delete a group
     * for the file {@code group-ID.snapshot} of another group.
     *
     * @param hostIds the voters; none for those of the old group
     */
    public void replace(final Path backup, final int groupId, final int... hostIds) {
        restore(GroupSet.verifyGroup(disk, backup, groupId, progress), groupId, hostIds, true, Numbering.NEW);
    }

    /**
     * Restores or replaces a group from a file that the caller has verified.
     *
     * @hidden only the command line uses it
     */
    public void restore(
            final SnapshotFile file,
            final int groupId,
            final int[] hostIds,
            final boolean replaces,
            final Numbering numbering) {
        try (RestoreCalls hosts = new RestoreCalls(config, groupId, progress)) {
            new GroupRestore(disk, hosts, file, numbering, progress).run(hostIds, replaces);
        }
    }

    /**
     * Writes a backup of a group that has lost its majority, from the whole log of its best replica. <b>Acknowledged writes may be missing.</b>
     * That replica stops until its host restarts, but its log does not change. Pass the backup to {@link #replace} afterwards.
     *
     * @param file must not exist yet
     * @param accepts gets the lines of a warning about what may be lost; if it returns false, the call fails and changes nothing
     */
    public SnapshotFile recover(final int groupId, final Path file, final Predicate<List<String>> accepts) {
        SnapshotCopy.requireFree(disk, file);
        try (RestoreCalls hosts = new RestoreCalls(config, groupId, progress)) {
            return new GroupRecovery(disk, hosts, progress).run(file, accepts);
        }
    }
}
