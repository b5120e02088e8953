package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.LogOrigin;
import io.balsa.node.replica.members.Addresses;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.PublishedStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Shows the results of a turn to other threads, and tells the host who the members are. Threading: the loop. */
final class StatusWriter {
    private final PublishedStatus status;
    private final Raft raft;
    private final ApplyAgent apply;
    private final SnapshotWork snapshots;
    private final LogOrigin origin;
    private final Addresses addresses;
    private final Peers peers;

    /** The members that the host knows of; null when closed. */
    private @Nullable Membership toldMembers;

    // What the status shows.
    private long lastIndex;
    private long commitIndex;
    private long appliedIndex;
    private boolean isCurrent;

    StatusWriter(
            final GroupSeat seat, final LocalReplica replica, final SnapshotWork snapshots, final Addresses addresses) {
        status = seat.status();
        peers = seat.peers();
        raft = replica.raft();
        apply = replica.apply();
        origin = replica.origin();
        this.snapshots = snapshots;
        this.addresses = addresses;
        status.onLogOpened(replica.log());
    }

    void open() {
        publish(true, apply.appliedIndex(), false);
    }

    /**
     * @param hasChanges whether more than the three indexes may have changed
     * @param isWatched whether the host would notice a missing leader or majority, so that the state stays current without ticks
     */
    void publish(final boolean hasChanges, final long newAppliedIndex, final boolean isWatched) {
        final boolean hasApplied = newAppliedIndex != appliedIndex;
        if (hasChanges) {
            status.update(origin);
            status.update(raft);
            status.update(snapshots);
            tellMembers(raft.membership());
        } else if (raft.lastIndex() != lastIndex || raft.commitIndex() != commitIndex) {
            status.updateIndexes(raft);
        }
        if (hasChanges || hasApplied) {
            status.update(apply);
        }
        lastIndex = raft.lastIndex();
        commitIndex = raft.commitIndex();
        appliedIndex = newAppliedIndex;

        // The leader may have committed a follower's last entries already, and announce that only later.
        final boolean wasCurrent = isCurrent;
        isCurrent = isWatched && appliedIndex >= (raft.isLeader() ? commitIndex : lastIndex);
        if (isCurrent != wasCurrent || (isWatched && !isCurrent && hasApplied && appliedIndex == commitIndex)) {
            status.onCurrent(peers.watchedAtNs(), isCurrent);
        }
    }

    private void tellMembers(final @Nullable Membership members) {
        if (!Objects.equals(members, toldMembers)) {
            addresses.onMembership(toldMembers, members);
            toldMembers = members;
        }
    }

    void close() {
        status.onStopped();
        tellMembers(null);
    }

    PublishedStatus status() {
        return status;
    }
}
