package io.balsa.backup;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import io.balsa.client.SnapshotPiece;
import io.balsa.client.hosts.RestoreCall.Step;
import io.balsa.client.hosts.RestoreMark;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Gets a backup from the best replica of a group without a majority. Threading: one caller. */
record GroupRecovery(Disk disk, RestoreCalls hosts, Consumer<String> notes) {

    SnapshotFile run(final Path to, final Predicate<List<String>> accepts) {
        final HostSurvey survey = hosts.claim();
        final List<ReplicaReport> all = survey.groups().getOrDefault(hosts.groupId, List.of());
        final long origin = hosts.newestOrigin(all).number();
        // Raft's rule for elections finds the log that has the most committed entries.
        final List<ReplicaReport> survivors = all.stream()
                .filter(each -> each.logOrigin() == origin && markOf(each).lastIndex() > 0)
                .sorted(Comparator.comparingLong(
                                (ReplicaReport each) -> markOf(each).lastTerm())
                        .thenComparingLong(each -> markOf(each).lastIndex())
                        .reversed())
                .toList();
        if (survivors.isEmpty()) {
            throw new ClientException("no host that answers has data of the group: groupId=" + hosts.groupId
                    + ", hosts=" + survey.hosts().keySet() + "; check the id, or restore a backup");
        }
        if (survivors.stream().anyMatch(ReplicaReport::isLeader)) {
            throw new ClientException("the group has a leader, so it needs no recovery: groupId=" + hosts.groupId
                    + "; make an ordinary backup");
        }
        if (canElect(survivors)) {
            throw new ClientException("a majority of the voters runs, so the group needs no recovery: groupId="
                    + hosts.groupId + "; wait for its election, and check that its hosts reach each other");
        }
        final ReplicaReport best = survivors.stream()
                .filter(each -> !isQuarantined(each))
                .findFirst()
                .orElseThrow(() -> new ClientException("only quarantined replicas are left: groupId=" + hosts.groupId
                        + "; restore a backup, or accept their state as in"
                        + " docs/operate/failures.md#replicas-that-differ"));
        if (!accepts.test(warning(survivors, best))) {
            throw new ClientException("not confirmed, so nothing was changed; type yes, or add --yes in a script");
        }
        final int hostId = best.hostId();
        final byte[] leftOut = hosts.send(hostId, hosts.call(Step.REPLAY));
        if (leftOut.length > 0) {
            notes.accept("warning: " + new String(leftOut, StandardCharsets.UTF_8));
        }
        final DiskFile file = new RemoteFile(Path.of("recovered-by-host-" + hostId), at -> read(hostId, at), () -> {});
        return SnapshotCopy.copy(disk, file, to, new ReadingProgress(notes));
    }

    /** Such a group would go on beside the recovery, and acknowledge writes that the backup lacks. */
    private boolean canElect(final List<ReplicaReport> survivors) {
        final ReplicaReport best = survivors.get(0);
        final long fitCount = survivors.stream()
                .filter(each -> best.voters().contains(each.hostId()))
                .filter(each -> each.problem().isEmpty() && !markOf(each).hasLoss())
                .count();
        return !best.isJoint() && 2 * fitCount > best.voters().size();
    }

    private static boolean isQuarantined(final ReplicaReport replica) {
        final Impairment impairment = replica.impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.DIFFERENT_STATE;
    }

    private RestoreMark markOf(final ReplicaReport replica) {
        return hosts.markOf(replica.hostId());
    }

    private List<String> warning(final List<ReplicaReport> survivors, final ReplicaReport best) {
        final List<String> lines = new ArrayList<>();
        survivors.forEach(each -> lines.add(
                "host " + each.hostId() + ": last index=" + markOf(each).lastIndex() + ", term="
                        + markOf(each).lastTerm() + (markOf(each).hasLoss() ? ", has lost entries" : "")
                        + (isQuarantined(each) ? ", is quarantined" : "")));
        final long lastIndex = markOf(best).lastIndex();
        final Set<Integer> lostIds = new TreeSet<>(best.voters());
        survivors.stream()
                .filter(each -> !markOf(each).hasLoss() && !isQuarantined(each))
                .forEach(each -> lostIds.remove(each.hostId()));
        lines.add("The backup gets the log of host " + best.hostId() + " up to entry " + lastIndex
                + ". Its last commands may never have been acknowledged.");
        // A stopped replica does not report its voters.
        final String lost = lostIds.isEmpty() ? "other voters" : "the voters " + lostIds;
        lines.add("ACKNOWLEDGED WRITES MAY BE LOST: all entries after " + lastIndex + " that only " + lost
                + " had. Nothing shows how many there are. If these voters can return, start them instead.");
        lines.add("The replica on host " + best.hostId() + " stops until you replace the group, or restart that host.");
        return lines;
    }

    private SnapshotPiece read(final int hostId, final long offset) {
        final ByteBuffer answer = ByteBuffer.wrap(hosts.send(hostId, hosts.call(Step.READ, 0, offset, List.of())));
        return new SnapshotPiece(answer.getLong(), answer.slice());
    }
}
