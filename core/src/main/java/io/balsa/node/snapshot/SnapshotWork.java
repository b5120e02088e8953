package io.balsa.node.snapshot;

import io.balsa.apply.ApplyAgent;
import io.balsa.client.EgressRing;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.segment.ParkUntil;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.peers.SnapshotMessageHandler;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.snapshot.SnapshotStore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.NanoClock;

/**
 * Connects all parts of a node that handle snapshots. One half runs in the consensus duty cycle. The other half does blocking disk I/O, and
 * runs on a separate thread.
 *
 * <p>Threading: the documentation of this package describes both halves. The consensus duty cycle calls all methods, and the snapshot
 * thread runs the {@link #agent}.
 */
public final class SnapshotWork {
    /** Interval at which the snapshot thread checks for work while it waits for a timer. */
    private static final long TIMER_NS = 1_000_000L;

    private final SnapshotAgent writer;
    private final SnapshotTransfer transfer;
    private final SnapshotExchange exchange;
    private final SnapshotKeeper keeper;
    private final SnapshotRequests requests;
    private final StaleFiles stale;
    private final CatchUps catchUps;
    private final LogOrigin origin;
    private final Agent agent;
    private final ParkUntil idleStrategy;
    private final AtomicBoolean isSignalled = new AtomicBoolean();
    /** Whether the snapshot thread waited for a timer when it last ran out of work. */
    private volatile boolean waitsForTime;

    /**
     * Creates the components that run on the consensus thread and on the snapshot thread.
     *
     * @param nodeIds returns the ids of this node and its peers
     * @param egress receives the answers to clients
     */
    public SnapshotWork(
            final SnapshotPolicy policy,
            final Supplier<int[]> nodeIds,
            final NanoClock clock,
            final LocalReplica replica,
            final EgressRing egress,
            final SnapshotChannel channel) {
        origin = replica.origin();
        final ReplicaLog log = replica.log();
        final SnapshotStore store = replica.store();
        final ApplyAgent apply = replica.apply();
        final Runnable wakeConsensus = channel.wakeConsensus;
        writer = new SnapshotAgent(store, wakeConsensus);
        transfer = new SnapshotTransfer(policy, nodeIds, clock, store, origin, channel.in, channel.out, wakeConsensus);
        final PacedSnapshotAgent paced = new PacedSnapshotAgent(writer, clock, policy.writeBytesPerSecond());
        idleStrategy = new ParkUntil(
                () -> {
                    waitsForTime = transfer.isUnderWay() || paced.isWaiting();
                    return isSignalled.getAndSet(false);
                },
                () -> waitsForTime ? TIMER_NS : ParkUntil.USUAL_NS);
        exchange = new SnapshotExchange(replica.raft(), store, channel.in, channel.out, this::wake);
        final SnapshotLoader loader = new SnapshotLoader(apply, wakeConsensus);
        final OldSnapshots older = new OldSnapshots(policy.nodeId(), store, this::wake);
        final LongSupplier stateIndex = () -> Math.max(log.baseIndex(), apply.appliedIndex());
        origin.beforeOtherLog(() -> {
            store.hideAfter(stateIndex.getAsLong());
            replica.log().inOrder(store::deleteHidden);
        });
        final SnapshotSpace space =
                new SnapshotSpace(store, writer, clock, policy.segmentBytes(), log::bytesUntil, stateIndex);
        if (policy.everyEntries() > 0) {
            log.limitNewFiles(apply.diskState() == null ? space::newFileBytes : space::newFileBytesBesideState);
        }
        stale = new StaleFiles(store, older, clock, policy.everyEntries() > 0 ? policy.segmentBytes() : Long.MAX_VALUE);
        catchUps = new CatchUps(replica, () -> Math.max(policy.mostLogBytes(), stale.stateBytes()));
        keeper = new SnapshotKeeper(policy, replica, writer, loader, older, space, catchUps, this::wake);
        final SnapshotReads reads =
                new SnapshotReads(store, clock, egress, policy.maxResponseBytes(), this::wake, wakeConsensus);
        requests = new SnapshotRequests(apply, keeper, reads, egress);
        agent = new CompositeAgent(transfer, loader, stale, older, space, paced, reads);
    }

    private void wake() {
        isSignalled.set(true);
        idleStrategy.wake();
    }

    /** Returns whether the snapshot thread is writing, sending or receiving a snapshot. */
    public boolean isUnderWay() {
        return waitsForTime;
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
                leaderId -> origin.onSnapshotAwaited(peerOrigins.committedOriginOf(leaderId)),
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
        final long index = exchange.offer(peerId, term, minIndex, catchUps.onOffer(peerId));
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

    /** Called for each tick. */
    public void tick() {
        if (transfer.takeLackOfRoom()) {
            keeper.onNoRoomToReceive();
        }
        if (stale.takeSnapshotDue()) {
            keeper.want(0);
        }
        keeper.tick();
    }

    /** Does the part of the snapshot work that runs on the consensus thread. */
    public int doWork() {
        return exchange.doWork() + requests.doWork() + keeper.doWork();
    }

    /** Returns whether the snapshot thread has results for the consensus thread. */
    public boolean isPending() {
        return exchange.isPending() || requests.isPending() || keeper.isPending();
    }

    /** Returns the agent for the snapshot thread. */
    public Agent agent() {
        return agent;
    }

    /** Returns the idle strategy for the snapshot thread. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }
}
