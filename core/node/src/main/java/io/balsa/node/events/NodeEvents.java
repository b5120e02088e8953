package io.balsa.node.events;

import static io.balsa.node.events.EventLog.log;

import io.balsa.consensus.Role;
import io.balsa.consensus.TransferResult;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.PathText;
import io.balsa.disk.StorageException;
import io.balsa.log.segment.CutTail;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the events of a node to the event log. The most important events also go to the {@linkplain FlightEvents Flight Recorder}. Events
 * are rare, and never occur on the commit path.
 */
public final class NodeEvents {
    private static final String DISK_FULL =
            "node {0} cannot create the next log segment, so it rejects writes but answers queries;"
                    + " make room on the disk, or fix the error named in the reason; reason={1}";

    private NodeEvents() {}

    public static void recovered(
            final int nodeId,
            final Path directory,
            final long term,
            final long firstIndex,
            final long lastIndex,
            final List<?> members) {
        log(
                System.Logger.Level.INFO,
                "node {0} recovered: dataDirectory={1}, term={2}, log={3}..{4}, members={5}",
                nodeId,
                directory.toAbsolutePath(),
                term,
                firstIndex,
                lastIndex,
                members);
    }

    public static void memoryLow(final int nodeId, final long machineBytes, final long neededBytes) {
        log(
                System.Logger.Level.WARNING,
                "node {0} has little memory, so Linux may kill it: bytes={1}, bytes needed by an empty node={2};"
                        + " give the machine or the container more memory, or set a lower segment.bytes",
                nodeId,
                machineBytes,
                neededBytes);
    }

    public static void heapTooLarge(final int nodeId, final long machineBytes, final long heapBytes) {
        log(
                System.Logger.Level.WARNING,
                "node {0} has less memory than its heap may take, so Linux may kill it: bytes={1}, heap={2};"
                        + " give the machine or the container more memory, or set a lower -Xmx",
                nodeId,
                machineBytes,
                heapBytes);
    }

    public static void guaranteesMissing(final int nodeId, final String missing) {
        log(
                System.Logger.Level.WARNING,
                "node {0} runs on a system that is only for development: {1}; use Linux in production",
                nodeId,
                missing);
    }

    public static void directoryShared(final int nodeId, final Path directory) {
        log(
                System.Logger.Level.WARNING,
                "node {0} has files that are hard-linked to a copy of its directory, so its writes also change that copy:"
                        + " dir={1}; such a copy is not a backup: use {2}",
                nodeId,
                directory,
                PathText.command("backup"));
    }

    /**
     * Logs that an unfinished write was removed. This is normal after a power cut. But if the removed part contained complete entries, the
     * operator should check the disk.
     */
    public static void tailCut(final int nodeId, final CutTail cut) {
        log(
                cut.heldEntries() ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                "node {0} removed an unfinished write from its log{1}: file={2}, offset={3},"
                        + " bytes={4}, last entry={5}, known to be durable up to={6}",
                nodeId,
                cut.heldEntries() ? " (the removed part contained complete entries)" : "",
                cut.file(),
                cut.offset(),
                cut.length(),
                cut.lastIndex(),
                cut.durableIndex());
    }

    public static void roleChanged(final int nodeId, final Role role, final long term, final int leaderId) {
        FlightEvents.roleChanged(nodeId, role.name(), term, leaderId);
        log(System.Logger.Level.INFO, "node {0} is {1}: term={2}, leaderId={3}", nodeId, role, term, leaderId);
    }

    public static void leaderMissing(final int nodeId, final Membership membership, final List<Integer> disconnected) {
        log(
                System.Logger.Level.WARNING,
                "node {0} finds no leader: {1}, not connected={2}; {3}",
                nodeId,
                membership,
                disconnected,
                disconnected.isEmpty()
                        ? "if the other nodes have a leader, this node was removed from the cluster while it"
                                + " was not running: stop it, or add it again. If they have none, look for a node that does not vote"
                                + " before it has caught up"
                        : "a majority of the voters must be running: start the others, or check the members list and"
                                + " the network"
                                + (membership.witnessMask() == 0
                                        ? ""
                                        : ". This cluster has a witness, so you may also have to start the last leader:"
                                                + " it may have the only copy of the newest entries"));
    }

    public static void askedToLead(final int nodeId, final long term) {
        log(
                System.Logger.Level.INFO,
                "node {0} starts an election at the request of its leader: term={1}",
                nodeId,
                term);
    }

    public static void transferEnded(final int nodeId, final int targetId, final TransferResult result) {
        log(
                System.Logger.Level.INFO,
                result == TransferResult.SUCCEEDED
                        ? "node {0} handed over leadership: targetId={1}"
                        : "node {0} could not hand over leadership: targetId={1}, reason={2}",
                nodeId,
                targetId,
                result.text());
    }

    public static void snapshotSetAside(final int nodeId, final StorageException damage) {
        log(
                System.Logger.Level.WARNING,
                "node {0} found a damaged snapshot, renamed the file to *.damaged, and continues without it: {1}",
                nodeId,
                damage.finding());
    }

    public static void membershipChanged(final int nodeId, final long index, final Membership membership) {
        log(System.Logger.Level.INFO, "node {0} has a new membership: index={1}, {2}", nodeId, index, membership);
    }

    public static void limitedTooLate(final int nodeId, final int limit, final int active) {
        log(
                System.Logger.Level.WARNING,
                "node {0} got max.command.version too late, and cannot go back to an older build: limit={1},"
                        + " active version={2}; remove the setting, or restore a backup from before the upgrade",
                nodeId,
                limit,
                active);
    }

    public static void versionRaised(final int nodeId, final int version, final long index) {
        log(
                System.Logger.Level.INFO,
                "node {0} activates a new command version, which all started members can apply: version={1},"
                        + " index={2}; from now on, the members cannot be downgraded to an older build",
                nodeId,
                version,
                index);
    }

    public static void statesDiffer(
            final int nodeId, final int peerId, final long equalIndex, final long differentIndex) {
        log(
                System.Logger.Level.ERROR,
                "node {0} and node {1} have applied the same entries, but their states differ: last equal index={2},"
                        + " first different index={3}; either the state machine is not"
                        + " deterministic for an entry in this range, or a machine has faulty"
                        + " memory. Replace the node that differs from most others",
                nodeId,
                peerId,
                equalIndex,
                differentIndex);
    }

    public static void exceptionsDiffer(
            final int nodeId,
            final int peerId,
            final long firstIndex,
            final long lastIndex,
            final long count,
            final long peerCount) {
        log(
                System.Logger.Level.ERROR,
                "node {0} and node {1} have applied the same entries, but not with the same exceptions: first index={2},"
                        + " last index={3}, exceptions on node {0}={4}, on node {1}={5}; their states differ. If neither"
                        + " node stops, replace the one that differs from most others",
                nodeId,
                peerId,
                firstIndex,
                lastIndex,
                count,
                peerCount);
    }

    public static void blocked(
            final int nodeId, final String verb, final String call, final long lengthMs, final String effect) {
        log(
                System.Logger.Level.WARNING,
                "node {0} {1} blocked by its service: call={2}, ms={3}; {4}",
                nodeId,
                verb,
                call,
                lengthMs,
                effect);
    }

    public static void statesEqualAgain(final int nodeId, final int peerId, final long index) {
        log(
                System.Logger.Level.INFO,
                "node {0} and node {1} have the same state again: index={2}",
                nodeId,
                peerId,
                index);
    }

    public static void entriesLost(final int nodeId, final long lastIndex, final long index) {
        log(
                System.Logger.Level.WARNING,
                "node {0} lacks entries that it once acknowledged: lastIndex={1}, acknowledged={2};"
                        + " its disk was replaced by an older copy, or has lost data."
                        + " The node does not vote until it has caught up with the leader."
                        + " For that, the node and the leader need version 2 of the peer protocol or newer",
                nodeId,
                lastIndex,
                index);
    }

    public static void memoryNotWritten(final int nodeId, final IOException e) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot store the log indexes that the other members have reported, and will forget them"
                        + " at a restart: cause={1}",
                nodeId,
                e.getMessage());
    }

    public static void memoryDamaged(final int nodeId, final Path file) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot read the log index that another member had reported, and will ask that member again:"
                        + " damaged file={1}",
                nodeId,
                file);
    }

    public static void caughtUp(final int nodeId, final long index) {
        log(
                System.Logger.Level.INFO,
                "node {0} has recovered all committed entries that it had acknowledged,"
                        + " and is allowed to vote again: index={1}",
                nodeId,
                index);
    }

    public static void lagging(final int nodeId, final long appliedIndex, final long commitIndex) {
        log(
                System.Logger.Level.WARNING,
                "the state machine of node {0} is behind or hangs, so other nodes are preferred as leader:"
                        + " appliedIndex={1}, commitIndex={2}; if this lasts, check the disk and take a thread dump",
                nodeId,
                appliedIndex,
                commitIndex);
    }

    public static void diskFull(final int nodeId, final String reason) {
        log(System.Logger.Level.WARNING, DISK_FULL, nodeId, reason);
    }

    public static void noRoomForVotes(final int nodeId, final String reason) {
        EventLog.logForHost(
                System.Logger.Level.WARNING, DISK_FULL + "; until then, it cannot store votes either", nodeId, reason);
    }

    public static void roomAgain(final int nodeId) {
        log(System.Logger.Level.INFO, "node {0} can create log segments again, and accepts writes", nodeId);
    }

    public static void commitsStuck(
            final int nodeId, final boolean lacksZone, final long commitIndex, final long lastIndex) {
        log(
                System.Logger.Level.WARNING,
                lacksZone
                        ? "node {0} is leader, but no second zone stores its entries: commitIndex={1}, lastIndex={2};"
                                + " start the voters of another zone, or turn off the two-zone rule with:"
                                + " cluster zones lift"
                        : "node {0} is leader, but the other members do not store its new entries;"
                                + " their disks may be full: commitIndex={1}, lastIndex={2}",
                nodeId,
                commitIndex,
                lastIndex);
    }

    public static void syncStalled(final int nodeId, final long forMs) {
        log(
                System.Logger.Level.WARNING,
                "node {0} steps down, because its disk is too slow: a sync has taken {1} ms",
                nodeId,
                forMs);
    }

    public static void archiveFailed(final int nodeId, final String reason) {
        log(System.Logger.Level.WARNING, "node {0} cannot archive its log, but continues: {1}", nodeId, reason);
    }

    public static void archiveBehind(final int nodeId, final Path directory, final long seconds) {
        log(
                System.Logger.Level.WARNING,
                "node {0} continues, but its archive is behind: archive.dir={1}, seconds={2};"
                        + " this is normal while the node catches up."
                        + " If the node is not catching up, check whether the disk of the archive is slow or hangs",
                nodeId,
                directory,
                seconds);
    }

    public static void archiveCurrent(final int nodeId, final Path directory) {
        log(System.Logger.Level.INFO, "node {0} has an up-to-date archive: archive.dir={1}", nodeId, directory);
    }

    public static void archiveGap(final int nodeId, final long firstIndex, final long lastIndex) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot archive entries that are not in its log,"
                        + " so the archive continues with a snapshot: gap={1}..{2};"
                        + " to restore a state from within this gap, use the archive of another node",
                nodeId,
                firstIndex,
                lastIndex);
    }

    public static void stageTimesLost(final int nodeId, final IOException e) {
        log(
                System.Logger.Level.WARNING,
                "node {0} has stopped recording stage times, but continues: cause={1}",
                nodeId,
                e.getMessage());
    }

    public static void notMonitored(final int nodeId, final IllegalStateException e) {
        log(
                System.Logger.Level.WARNING,
                "node {0} continues without metrics and health checks: {1}",
                nodeId,
                e.getMessage());
    }

    public static void addressLearned(final int nodeId, final String member) {
        EventLog.logForHost(System.Logger.Level.INFO, "node {0} uses an announced address: member={1}", nodeId, member);
    }

    /** @param isAnswered whether this node announces its own address again, to replace the wrong one on the other members */
    public static void otherAddressAnnounced(
            final int nodeId, final String own, final String other, final boolean isAnswered) {
        EventLog.logForHost(
                System.Logger.Level.WARNING,
                "node {0} has an address that differs from the one that the"
                        + " other members know: own={1}, known={2}; {3}",
                nodeId,
                own,
                other,
                isAnswered
                        ? "the node now announces its own address again. Make sure that no process"
                                + " with this node id runs at the other address"
                        : "if another machine has replaced this one, stop this node."
                                + " Otherwise put the address of this node in the setting advertise");
    }

    public static void addressesNotRead(final int nodeId, final Path file, final IOException e) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot read the announced addresses, and learns them from the members again: file={1}, cause={2}",
                nodeId,
                file,
                e.getMessage());
    }

    public static void addressesNotWritten(final int nodeId, final Path file, final IOException e) {
        EventLog.logForHost(
                System.Logger.Level.WARNING,
                "node {0} cannot store the announced addresses, and will keep trying: file={1}, cause={2}",
                nodeId,
                file,
                e.getMessage());
    }

    public static void hostRecovered(
            final int nodeId, final Path directory, final int groups, final int loops, final List<?> members) {
        log(
                System.Logger.Level.INFO,
                "host {0} recovered: dataDirectory={1}, groups={2}, loops={3}, members={4}",
                nodeId,
                directory.toAbsolutePath(),
                groups,
                loops,
                members);
    }

    public static void replicaFailed(final int nodeId, final Throwable error) {
        final StringWriter trace = new StringWriter();
        error.printStackTrace(new PrintWriter(trace));
        log(
                System.Logger.Level.ERROR,
                "the replica on host {0} has stopped, and the other groups continue; remove the cause and restart the"
                        + " host, or remove the group and join it: {1}",
                nodeId,
                trace.toString().strip());
    }

    public static void replicaContradicted(final int nodeId, final Throwable conflict) {
        log(
                System.Logger.Level.ERROR,
                "the replica on host {0} has stopped, and the other groups continue: {1}",
                nodeId,
                String.valueOf(conflict.getMessage()));
    }

    public static void commitNotWritten(final int nodeId, final Throwable cause) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot store its commit index, and keeps trying: {1}",
                nodeId,
                cause);
    }

    public static void splitWaits(final int nodeId, final int childId, final Throwable cause) {
        log(
                System.Logger.Level.WARNING,
                "a split waits for the other members, because host {0} cannot create group {1}: {2}",
                nodeId,
                childId,
                cause);
    }

    public static void splitRefused(final int nodeId, final int childId, final long index) {
        log(
                System.Logger.Level.WARNING,
                "host {0} starts its replica again, because the split at index {1} is refused: the id {2} was used before",
                nodeId,
                index,
                childId);
    }

    public static void childLeftOut(final int nodeId, final String reason) {
        log(System.Logger.Level.WARNING, "host {0} lacks the child of a split: {1}", nodeId, reason);
    }

    public static void dissolved(final int nodeId) {
        log(System.Logger.Level.INFO, "host {0} deletes its replica, because the group was removed everywhere", nodeId);
    }

    public static void leftOpen(final int nodeId) {
        log(
                System.Logger.Level.WARNING,
                "node {0} is not closed, because it waits for a thread that has called System.exit; its next start recovers as after a crash",
                nodeId);
    }

    public static void closed(final int nodeId) {
        log(System.Logger.Level.INFO, "node {0} closed", nodeId);
    }
}
