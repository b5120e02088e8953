package io.balsa.tools.data;

import io.balsa.backup.GroupSet;
import io.balsa.backup.GroupSteps;
import io.balsa.backup.ReadingProgress;
import io.balsa.codec.RestoreTag;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.format.LogConfig;
import io.balsa.log.shared.GroupSummary;
import io.balsa.log.shared.LogBuilder;
import io.balsa.node.NodeRestore;
import io.balsa.node.NodeSetting;
import io.balsa.node.restore.Numbering;
import io.balsa.snapshot.BackupDigest;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Creates the data directories of new hosts from a {@link GroupSet}. {@link NodeRestore} explains why all of them appear at once. */
final class HostsRestore {
    private static final int DEFAULT_REPLICAS = 3;
    private static final int MOST_HOSTS = 1_000;

    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "Create hosts that have a backup file as the group with this id.")
    private @Nullable Integer groupId;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Voters of each restored group; default: 3, or all hosts if fewer.")
    private @Nullable Integer replicas;

    @Option(
            names = "--loops",
            paramLabel = "N",
            description = "The setting host.loops of the restored hosts; default: 1.")
    private int loopCount = 1;

    @Option(
            names = "--partial",
            description = "Accept a backup of all groups that lacks some. The new hosts lack them, too.")
    private boolean acceptsGaps;

    boolean isWanted(final Disk disk, final Path source) {
        return acceptsGaps || groupId != null || replicas != null || loopCount != 1 || GroupSet.isAt(disk, source);
    }

    /** Returns the verified groups to restore. */
    GroupSet read(final Disk disk, final Path source, final PrintWriter err) {
        if (groupId == null && GroupSet.isAt(disk, source)) {
            final GroupSet set = GroupSet.verify(disk, source, err::println);
            if (!set.gaps().isEmpty() && !acceptsGaps) {
                throw new ClusterException(
                        "the backup is partial: it lacks " + set.gaps() + "; use another backup, or add"
                                + " --partial, and later add the missing groups from another backup with restore-group");
            }
            return set;
        }
        if (groupId == null || groupId < 0) {
            throw new IllegalArgumentException(
                    "the group needs an id: source=" + source + "; add --group with 0 or more");
        }
        return GroupSet.of(groupId, GroupSet.verifyGroup(disk, source, groupId, err::println));
    }

    /** Checks the options, before any long work. */
    void check(final GroupSet set, final long clusterId, final int hostCount) {
        require("--nodes", hostCount, MOST_HOSTS);
        require("--replicas", voters(hostCount), Math.min(hostCount, Membership.MAX_MEMBERS));
        NodeSetting.HOST_LOOPS.check(loopCount);
        set.files().values().forEach(file -> NodeRestore.requireNewCluster(file, clusterId));
    }

    private int voters(final int hostCount) {
        return Objects.requireNonNullElse(replicas, Math.min(DEFAULT_REPLICAS, hostCount));
    }

    /** Creates {@code host-1}, {@code host-2} and so on from the backup of each group. */
    void restore(
            final Disk disk,
            final SortedMap<Integer, SnapshotFile> files,
            final RestoreFolder target,
            final long clusterId,
            final int hostCount,
            final Numbering numbering,
            final PrintWriter err) {
        final int voters = voters(hostCount);
        final LongConsumer progress = new ReadingProgress(err::println);
        final BackupDigest all =
                new BackupDigest().add(clusterId, hostCount, voters).add(numbering.digestPart());
        files.forEach((id, file) -> all.add(id).addState(disk, file.path(), progress));
        final long digest = all.toOrigin();
        final SortedMap<Integer, GroupSummary> groups = new TreeMap<>();
        files.forEach((id, file) -> {
            final long origin = new BackupDigest().add(digest, id).toOrigin();
            final int first = groups.size() * voters;
            final int[] members = IntStream.range(first, first + voters)
                    .map(seat -> seat % hostCount + 1)
                    .sorted()
                    .toArray();
            groups.put(
                    id,
                    GroupSummary.restored(
                            id,
                            members,
                            origin,
                            numbering.ofCluster(file.head().index()),
                            file.head().term()));
        });
        target.fill(folder -> {
            final List<HostLayout> hosts = new ArrayList<>();
            for (int hostId = 1; hostId <= hostCount; hostId++) {
                final StorageIdentity identity = new StorageIdentity(
                        clusterId, hostId, RestoreTag.incarnation(digest, hostId, new SecureRandom().nextLong()));
                hosts.add(new HostLayout(disk, folder.resolve("host-" + hostId), identity, false, loopCount));
                writeLogs(hosts.get(hostId - 1), groups.values());
            }
            GroupSteps.run(groups.keySet(), "group", err::println, id -> {
                final int[] members = Objects.requireNonNull(groups.get(id)).firstMembers();
                final SnapshotFile backup = Objects.requireNonNull(files.get(id));
                for (final int hostId : members) {
                    final HostLayout host = hosts.get(hostId - 1);
                    SnapshotCopy.adopt(
                            disk,
                            backup.path(),
                            host.directoryOf(id),
                            host.identity(),
                            Membership.ofVoters(members),
                            numbering.ofCluster(backup.head().index()),
                            bytes -> {});
                }
            });
        });
    }

    private void writeLogs(final HostLayout host, final Collection<GroupSummary> groups) throws IOException {
        for (int loop = 0; loop < loopCount; loop++) {
            try (LogBuilder builder = new LogBuilder(host, loop, host.logOf(loop), LogConfig.defaults())) {
                for (final GroupSummary group : groups) {
                    if (group.id() % loopCount == loop
                            && Arrays.binarySearch(
                                            group.firstMembers(),
                                            host.identity().nodeId())
                                    >= 0) {
                        builder.add(group);
                    }
                }
            }
        }
        host.write(true);
    }

    private static void require(final String option, final int value, final int most) {
        if (value < 1 || value > most) {
            throw new IllegalArgumentException("out of range: " + option + "=" + value + "; use 1 to " + most);
        }
    }
}
