package io.balsa.node.snapshot;

import io.balsa.apply.Split;
import io.balsa.client.EgressRing;
import io.balsa.log.directory.LogOrigin;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.peers.SnapshotMessageHandler;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Connects all parts of a node that handle snapshots. One half runs in the consensus duty cycle. The other half does blocking disk I/O, and
 * runs on a separate thread.
 *
 * <p>Threading: the documentation of this package describes both halves. The consensus duty cycle calls all methods, and the snapshot
 * thread runs the {@link SnapshotJobs}.
 */
public final class SnapshotWork {
    private final SnapshotJobs jobs;
    private final SnapshotExchange exchange;
    private final SnapshotKeeper keeper;
    private final SnapshotRequests requests;
    private final LogOrigin origin;
    /** The newest snapshot when the disk last had no room to receive one; -1 if it always had. */
    private long lackedRoomAtIndex = -1;

    /**
     * Creates the components that run on the consensus thread and on the snapshot thread.
     *
     * @param nodeIds returns the ids of this node and its peers
     * @param egress receives the answers to clients
     * @param wakeReplica makes the duty cycle call {@link #doWork}; called on any thread
     */
    public SnapshotWork(
            final SnapshotThread thread,
            final Supplier<int[]> nodeIds,
            final LocalReplica replica,
            final EgressRing egress,
            final Runnable wakeReplica) {
        origin = replica.origin();
        final SnapshotStore store = replica.store();
        origin.beforeOtherLog(() -> {
            store.hideAfter(replica.stateIndex());
            replica.log().inOrder(store::deleteHidden);
        });
        jobs = new SnapshotJobs(thread, nodeIds, replica, wakeReplica);
        exchange = new SnapshotExchange(
                replica.raft(), store, jobs.in, jobs.out, jobs.wake, thread.budget.receipts.newTicket(wakeReplica));
        keeper = new SnapshotKeeper(thread.policy, replica, jobs, thread.budget.writes.newTicket(wakeReplica));
        requests = new SnapshotRequests(replica.apply(), keeper, jobs, egress);
    }

    /** Returns whether a snapshot is being written, sent or received. The replica then needs its ticks. */
    public boolean isUnderWay() {
        return jobs.isUnderWay() || keeper.needsTicks() || exchange.needsTicks() || requests.needsTicks();
    }

    /** Returns false if applying entries up to this index cannot have made a snapshot due. */
    public boolean mayBeDue(final long appliedIndex) {
        return keeper.mayBeDue(appliedIndex);
    }

    /** Returns the handler for messages from other nodes. */
    public SnapshotMessageHandler messages() {
        return exchange;
    }

    /**
     * Sets the connection to other nodes. Called before the first duty cycle.
     *
     * @param onMembership called when a received snapshot may have changed the membership
     */
    public void connect(final SnapshotPublisher peers, final PeerOrigins peerOrigins, final Runnable onMembership) {
        exchange.connect(
                peers,
                file -> {
                    final SnapshotKeeper.Installation installation = keeper.install(file);
                    onMembership.run();
                    return installation;
                },
                () -> want(0),
                leaderId -> {
                    jobs.chooseSources(peers::isConnected);
                    origin.onSnapshotAwaited(peerOrigins.committedOriginOf(leaderId));
                },
                memberId -> origin.isOtherThanAwaited(peerOrigins.committedOriginOf(memberId)));
    }

    /**
     * Offers the newest snapshot to a member. If that snapshot is too old, requests a new one.
     *
     * @return minimum index that the member will have after the snapshot, or 0 if no offer was sent
     */
    public long offer(final int peerId, final long term, final long minIndex) {
        if (exchange.isTooOld(peerId)) {
            return 0;
        }
        final long index = exchange.offer(peerId, term, minIndex, keeper.catchUps.onOffer(peerId));
        if (index == 0 && keeper.newestIndex() < Math.max(minIndex, 1)) {
            // A new snapshot helps only if the newest one is too old, not if the offer failed for another reason.
            want(minIndex);
        }
        return index;
    }

    /** Requests a snapshot with at least this index. The node takes it only after applying an entry that the newest snapshot lacks. */
    public void want(final long minIndex) {
        keeper.want(minIndex);
    }

    /** Returns the handler for clients that request snapshots. */
    public SnapshotRequests requests() {
        return requests;
    }

    /** Returns the index of the newest snapshot, or 0 if there is none yet. */
    public long newestIndex() {
        return keeper.newestIndex();
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request. */
    public long failedIndex() {
        return keeper.failedIndex();
    }

    /** Returns whether the disk had no room to receive a snapshot, and has stored none since. */
    public boolean lacksRoom() {
        return lackedRoomAtIndex == newestIndex();
    }

    /** Called for each tick. */
    public void tick() {
        if (jobs.takeLackOfRoom()) {
            lackedRoomAtIndex = newestIndex();
            keeper.onNoRoomToReceive();
        }
        keeper.tick();
    }

    /** Does the part of the snapshot work that runs on the consensus thread. */
    public int doWork() {
        jobs.throwFailure();
        if (jobs.takeSnapshotDue()) {
            keeper.want(0);
        }
        return exchange.doWork() + requests.doWork() + keeper.doWork();
    }

    /** Returns whether the snapshot thread has results for the consensus thread. */
    public boolean isPending() {
        return exchange.isPending() || requests.isPending() || keeper.isPending();
    }

    /**
     * Ends all work. Returns false while the snapshot thread may still use the state machine or the files; that thread then wakes the replica
     * for another call. After the first call, no other method may be called.
     */
    public boolean tryClose() {
        requests.close();
        if (!jobs.tryClose()) {
            return false;
        }
        keeper.close();
        exchange.close();
        jobs.in.clear();
        jobs.out.clear();
        return true;
    }

    /** Writes the first snapshot of a new group into its directory, and replaces what a crash has left there. Any thread may call this. */
    public CompletableFuture<Void> writeChild(final Split split, final SnapshotHead head, final Path directory) {
        return jobs.writeChild(split, head, directory);
    }

    /** Loads the first snapshot of a new group on another thread, which closes the reader. */
    public void load(final SnapshotReader snapshot) {
        jobs.loadFirst(snapshot);
    }
}
