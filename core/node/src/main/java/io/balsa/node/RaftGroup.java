package io.balsa.node;

import io.balsa.client.BalsaClient;
import io.balsa.client.ReadMode;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.groups.HostedGroup;
import io.balsa.node.replica.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The replica of one group on a {@link RaftHost}. Its methods work like those of a {@link RaftNode}. If the group is removed and joined
 * again, get the new replica from {@link RaftHost#group}.
 *
 * <p>Threading: any thread.
 */
public final class RaftGroup {
    /** What a group needs of its host. */
    record Front(int nodeId, IntFunction<BalsaClient> borrowClient, IntFunction<BalsaClient> clientOf) {}

    private final Front host;
    private final int id;
    private final HostedGroup group;

    RaftGroup(final Front host, final int id, final HostedGroup group) {
        this.host = host;
        this.id = id;
        this.group = group;
    }

    /** Returns the id of the group. */
    public int id() {
        return id;
    }

    /** Returns the voters with which the group began, sorted. Another host needs them to {@link RaftHost#join}. */
    public int[] firstMembers() {
        return group.firstMembers().voters();
    }

    /** Returns the current state of the replica. The figures for syncs, log files and the process include the other groups. */
    public NodeStatus status() {
        return group.status();
    }

    /**
     * Returns the error that stopped this replica, or null if there was none. The replica keeps its data, and starts again with the host.
     * To rebuild it from the other members instead, {@link RaftHost#remove} the group and {@link RaftHost#join} it.
     */
    public @Nullable Throwable failure() {
        return group.failure();
    }

    /** See {@link RaftNode#submit}. */
    public CompletableFuture<byte[]> submit(final byte[] command) {
        return host.borrowClient().apply(id).commandAsync(command);
    }

    /** See {@link RaftNode#query(byte[])}. */
    public CompletableFuture<byte[]> query(final byte[] query) {
        return host.borrowClient().apply(id).queryAsync(query);
    }

    /** See {@link RaftNode#query(byte[], ReadMode)}. */
    public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
        return host.borrowClient().apply(id).queryAsync(query, mode);
    }

    /**
     * Returns the client behind {@link #submit}, which also offers calls that block, and calls without allocation. It follows the group to other
     * hosts, even after a removal from this one. It is closed with the host. Closing it earlier releases its session and its memory, and
     * fails no call of another thread; see {@link io.balsa.client.GroupClient#group}.
     */
    public BalsaClient client() {
        return host.clientOf().apply(id);
    }

    /** See {@link RaftNode#addLeadershipListener}. */
    public void addLeadershipListener(final LeadershipListener listener) {
        replica().leadership().add(listener::onLeading, listener::onFollowing);
    }

    /** See {@link RaftNode#changeMembership}. A new member must {@link RaftHost#join} the group first. */
    public CompletableFuture<Membership> changeMembership(final MembershipChange change) {
        return ChangeException.reportedBy(replica().adminRequests().changeMembership(change));
    }

    /** See {@link RaftNode#transferLeadership}. */
    public CompletableFuture<Void> transferLeadership(final int targetId) {
        return ChangeException.reportedBy(replica().adminRequests().transferLeadership(targetId));
    }

    Replica replica() {
        final Replica replica = group.replica();
        if (replica == null) {
            throw new IllegalStateException(
                    "the replica could not start, or starts again: groupId=" + id + ", nodeId=" + host.nodeId(),
                    group.failure());
        }
        return replica;
    }
}
