package io.balsa.node.snapshot;

import io.balsa.apply.OwnedState;
import io.balsa.apply.Split;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.UnwantedEntries;
import io.balsa.log.directory.LogOrigin;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.peers.SnapshotMessageHandler;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotId;
import io.balsa.snapshot.SnapshotReader;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Connects all parts of a replica that handle snapshots. One half runs in the consensus duty cycle. The other half does blocking disk I/O, and
 * runs on a separate thread. Only the {@link SnapshotSchedule} exists from the start; the other parts are built at their first use.
 *
 * <p>{@link #doWork} is needed after a wake-up, after a {@link #tick}, and when a snapshot {@link #mayBeDue}.
 *
 * <p>Threading: the documentation of this package describes both halves. The consensus duty cycle calls all methods, and the snapshot
 * thread runs the {@link SnapshotJobs}.
 */
public final class SnapshotWork {
    private final SnapshotThread thread;
    private final Supplier<int[]> nodeIds;
    private final LocalReplica replica;
    private final Runnable wakeReplica;
    private final SnapshotSchedule schedule;
    private final SnapshotRequests requests;
    private long dueIndex;
    /** The newest snapshot when the disk last had no room to receive one; -1 if it always had. */
    private long lackedRoomAtIndex = -1;

    private @Nullable Links links;
    private volatile @Nullable SnapshotJobs jobs;
    private @Nullable SnapshotKeeper keeper;
    private @Nullable SnapshotExchange exchange;
    private boolean isClosed;

    private record Links(SnapshotPublisher peers, PeerOrigins origins, Runnable onMembership) {}

    /**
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
        this.thread = thread;
        this.nodeIds = nodeIds;
        this.replica = replica;
        this.wakeReplica = wakeReplica;
        schedule = new SnapshotSchedule(thread, replica, wakeReplica);
        requests = new SnapshotRequests(replica.apply(), schedule, this::jobs, egress, wakeReplica);
        replica.origin().beforeOtherLog(this::discardReceived);
        replica.log().onUnwanted(new Unwanted());
        replica.store().onWithdrawn(wakeReplica);
        thread.budget.reserveAfter(replica.store().latest());
        if (!thread.hasGroups || replica.apply().diskState() != null) {
            // The snapshot thread watches the space that the files of such a replica take.
            keeper();
        }
        plan();
    }

    private synchronized SnapshotJobs jobs() {
        SnapshotJobs built = jobs;
        if (built == null) {
            built = new SnapshotJobs(thread, nodeIds, replica, wakeReplica);
            if (isClosed) {
                built.close();
            } else {
                jobs = built;
            }
        }
        return built;
    }

    private SnapshotKeeper keeper() {
        if (keeper == null) {
            keeper = new SnapshotKeeper(
                    thread.policy,
                    replica,
                    jobs(),
                    schedule,
                    thread.budget.writes.newTicket(wakeReplica),
                    thread.budget.smallWrites.newTicket(wakeReplica));
        }
        return keeper;
    }

    private SnapshotExchange exchange() {
        if (exchange == null) {
            exchange = newExchange(Objects.requireNonNull(links, "connect must be called first"), jobs());
        }
        return exchange;
    }

    private SnapshotExchange newExchange(final Links to, final SnapshotJobs built) {
        final LogOrigin origin = replica.origin();
        final SnapshotInstaller installer = new SnapshotInstaller(thread.policy.nodeId(), replica, built, schedule);
        final SnapshotExchange created = new SnapshotExchange(
                replica.raft(),
                replica.store(),
                built.in,
                built.out,
                built.wake,
                thread.budget.receipts.newTicket(wakeReplica));
        created.connect(
                to.peers,
                file -> {
                    final Installation installation = installer.install(file);
                    to.onMembership.run();
                    return installation;
                },
                () -> want(0),
                leaderId -> {
                    built.chooseSources(to.peers::isConnected);
                    origin.onSnapshotAwaited(to.origins.committedOriginOf(leaderId));
                },
                memberId -> origin.isOtherThanAwaited(to.origins.committedOriginOf(memberId)));
        // The keeper replaces a snapshot that a transfer finds damaged, and makes room for a received one.
        keeper();
        return created;
    }

    private void discardReceived() {
        replica.store().hideAfter(replica.stateIndex());
        replica.log().inOrder(replica.store()::deleteHidden);
    }

    /** Returns whether the replica needs its ticks. It needs none to wait for a permit, for the snapshot thread or for a transfer. */
    public boolean isUnderWay() {
        return (keeper != null && keeper.needsTicks())
                || (exchange != null && exchange.needsTicks())
                || requests.needsTicks();
    }

    /** Returns through how many ticks from now the replica can sleep unless it {@link #isUnderWay}; {@link Long#MAX_VALUE} for all. */
    public long quietTicks() {
        return schedule.quietTicks();
    }

    /** Returns false if applying entries up to this index cannot have made a snapshot due. */
    public boolean mayBeDue(final long appliedIndex) {
        return appliedIndex >= dueIndex || schedule.hasShrunk();
    }

    private void plan() {
        dueIndex = requests.isOpen() ? 0 : keeper == null ? schedule.dueIndex() : keeper.dueIndex();
    }

    /** Returns the handler for messages from other nodes. */
    public SnapshotMessageHandler messages() {
        return new Messages();
    }

    /**
     * Sets the connection to other nodes. Called before the first duty cycle.
     *
     * @param onMembership called when a received snapshot may have changed the membership
     */
    public void connect(final SnapshotPublisher peers, final PeerOrigins peerOrigins, final Runnable onMembership) {
        links = new Links(peers, peerOrigins, onMembership);
    }

    /**
     * Offers the newest snapshot to a member. If that snapshot is too old, requests a new one.
     *
     * @return minimum index that the member will have after the snapshot, or 0 if no offer was sent
     */
    public long offer(final int peerId, final long term, final long minIndex) {
        if (replica.apply().isQuarantined()) {
            return 0;
        }
        final long index = exchange()
                .offer(peerId, term, minIndex, keeper().release.catchUps.onOffer(peerId));
        if (index == 0 && newestIndex() < Math.max(minIndex, 1)) {
            // A new snapshot helps only if the newest one is too old, not if the offer failed for another reason.
            want(minIndex);
        }
        return index;
    }

    /** Requests a snapshot with at least this index. The node takes it only after applying an entry that the newest snapshot lacks. */
    public void want(final long minIndex) {
        schedule.want(minIndex);
        planAndWake();
    }

    private void planAndWake() {
        final long before = dueIndex;
        plan();
        if (dueIndex < before) {
            wakeReplica.run();
        }
    }

    /** Lets the snapshot thread store a change of the {@link io.balsa.snapshot.QuarantineMark}. It tries once for each call. */
    public void storeQuarantine() {
        jobs().storeQuarantine();
    }

    /** Returns the handler for clients that request snapshots. */
    public SnapshotRequests requests() {
        return requests;
    }

    /** Returns the index of the newest snapshot, or 0 if there is none yet. */
    public long newestIndex() {
        return replica.store().newestIndex();
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request. */
    public long failedIndex() {
        return schedule.failedIndex();
    }

    /** Returns whether the disk had no room to receive a snapshot, and has stored none since. */
    public boolean lacksRoom() {
        return lackedRoomAtIndex == newestIndex();
    }

    /** Called for each tick. */
    public void tick() {
        if (keeper != null || !replica.log().whyNoRoom().isEmpty()) {
            keeper().tick();
        }
        if (replica.apply().lacksRoom() && replica.apply().isLoading()) {
            jobs().wake();
        }
        schedule.tick();
        planAndWake();
    }

    /** Does the part of the snapshot work that runs on the consensus thread. */
    public int doWork() {
        final SnapshotJobs built = jobs;
        if (built != null) {
            takeFindings(built);
        }
        int work = (exchange == null ? 0 : exchange.doWork()) + requests.doWork();
        if (keeper != null || schedule.isDue(Long.MAX_VALUE)) {
            work += keeper().doWork();
        }
        plan();
        return work;
    }

    private void takeFindings(final SnapshotJobs built) {
        built.throwFailure();
        if (built.takeSnapshotDue()) {
            schedule.want(0);
        }
        if (built.takeLackOfRoom()) {
            lackedRoomAtIndex = newestIndex();
            keeper().onNoRoomToReceive();
        }
    }

    /** Returns whether the snapshot thread has results for the consensus thread. */
    public boolean isPending() {
        return (exchange != null && exchange.isPending())
                || requests.isPending()
                || (keeper != null && keeper.isPending());
    }

    /**
     * Ends all work. Returns false while the snapshot thread may still use the state machine or the files; that thread then wakes the replica
     * for another call. After the first call, no other method may be called.
     */
    public boolean tryClose() {
        requests.close();
        schedule.cancelEarly();
        final SnapshotJobs built = stopBuilding();
        if (built == null) {
            return true;
        }
        if (!built.tryClose()) {
            return false;
        }
        if (keeper != null) {
            keeper.close();
        }
        if (exchange != null) {
            exchange.close();
        }
        built.in.clear();
        built.out.clear();
        return true;
    }

    private synchronized @Nullable SnapshotJobs stopBuilding() {
        isClosed = true;
        return jobs;
    }

    /** Writes the first snapshot of a new group into its directory, and replaces what a crash has left there. Any thread may call this. */
    public CompletableFuture<Void> writeChild(final Split split, final SnapshotHead head, final Path directory) {
        return jobs().writeChild(split, head, directory);
    }

    /** Loads the first snapshot of a new group on another thread, which closes the reader. */
    public void load(final OwnedState state, final SnapshotReader snapshot) {
        jobs().loadFirst(state, snapshot);
    }

    private final class Unwanted implements UnwantedEntries {
        @Override
        public void onUnwanted(final long index) {
            if (!isClosed) {
                keeper().release.onUnwanted(index);
                wakeReplica.run();
            }
        }

        @Override
        public long costBytes(final long index) {
            return newestIndex() >= index ? 0 : replica.snapshotBytes();
        }
    }

    /** Builds the exchange for the first message, and wakes the replica for the messages that leave work for it. */
    private final class Messages implements SnapshotMessageHandler {
        @Override
        public void onSnapshotOffer(final int from, final long term, final SnapshotId id, final long leastIndex) {
            exchange().onSnapshotOffer(from, term, id, leastIndex);
            wakeReplica.run();
        }

        @Override
        public void onIgnoredOffer(final int from, final long term, final SnapshotId id) {
            exchange().onIgnoredOffer(from, term, id);
            wakeReplica.run();
        }

        @Override
        public void onSnapshotPull(final int from, final SnapshotId id, final int fromPart, final int partCount) {
            if (replica.apply().isQuarantined()) {
                exchange().refusePull(from);
            } else {
                exchange().onSnapshotPull(from, id, fromPart, partCount);
            }
        }

        @Override
        public void onSnapshotPart(
                final int from,
                final SnapshotId id,
                final int number,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            exchange().onSnapshotPart(from, id, number, buffer, offset, length);
        }

        @Override
        public void onSnapshotPartArriving(final int from) {
            exchange().onSnapshotPartArriving(from);
        }

        @Override
        public void onSnapshotGone(final int from, final SnapshotId newest) {
            exchange().onSnapshotGone(from, newest);
        }

        @Override
        public void onSnapshotEnded(final int from, final long term, final long index, final boolean succeeded) {
            exchange().onSnapshotEnded(from, term, index, succeeded);
            wakeReplica.run();
        }

        @Override
        public void onPeerDisconnected(final int peerId) {
            // Without an exchange, this node has offered no snapshot, and transfers none.
            if (exchange != null) {
                exchange.onPeerDisconnected(peerId);
            }
        }
    }
}
