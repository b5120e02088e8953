package io.balsa.node;

import io.balsa.client.EgressRing;
import io.balsa.consensus.Raft;
import io.balsa.log.LogOrigin;
import io.balsa.network.PeerOrigins;
import io.balsa.network.SnapshotMessageHandler;
import io.balsa.network.SnapshotPublisher;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.ApplyAgent;
import io.balsa.statemachine.SnapshotAgent;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Connects all parts of a node that handle snapshots. One half runs in the consensus duty cycle. The other half blocks for the disk and
 * runs on a separate thread.
 *
 * <pre>
 *   consensus thread                          snapshot thread
 *   SnapshotKeeper    -- current state ---->  SnapshotAgent       writes it, with a limited speed
 *                     -- received file ---->  SnapshotLoader      loads it
 *                     -- full disk -------->  OldSnapshots        deletes all except the newest
 *                     <---- free space -----  SnapshotSpace       limits the log, so that the next snapshot fits
 *   SnapshotExchange  -- SnapshotRing ----->  SnapshotTransfer    sends and receives files
 *                     <---- SnapshotRing --
 *   SnapshotReads     -- requests ------->  SnapshotReads       reads parts of files for clients
 *                     <---- parts ----------
 * </pre>
 *
 * <p>Threading: as shown in the picture.
 */
final class SnapshotWork {
    private final SnapshotAgent writer;
    private final SnapshotTransfer transfer;
    private final SnapshotExchange exchange;
    private final SnapshotKeeper keeper;
    private final SnapshotRequests requests;
    private final LogOrigin origin;
    private final Agent agent;
    private final ParkingIdle idleStrategy;

    SnapshotWork(
            final NodeConfig config,
            final Supplier<int[]> nodeIds,
            final NanoClock clock,
            final NodeRecovery recovery,
            final LogOrigin origin,
            final Raft raft,
            final ApplyAgent apply,
            final EgressRing egress,
            final Runnable wakeConsensus) {
        this.origin = origin;
        final SnapshotStore store = recovery.snapshots();
        final SnapshotRing in = new SnapshotRing(SnapshotConfig.MAX_CHUNK_LENGTH);
        final SnapshotRing out = new SnapshotRing(SnapshotConfig.MAX_CHUNK_LENGTH);
        writer = new SnapshotAgent(store, wakeConsensus);
        transfer = new SnapshotTransfer(config, nodeIds, clock, store, in, out, wakeConsensus);
        final PacedSnapshotAgent paced =
                new PacedSnapshotAgent(writer, clock, config.get(NodeSetting.SNAPSHOT_WRITE_BYTES));
        idleStrategy = new ParkingIdle(() -> transfer.isUnderWay() || paced.isWaiting());
        exchange = new SnapshotExchange(raft, store, in, out, idleStrategy::wake);
        final SnapshotLoader loader = new SnapshotLoader(apply, wakeConsensus);
        final OldSnapshots older = new OldSnapshots(config.nodeId(), store, idleStrategy::wake);
        final LongSupplier stateIndex = () -> Math.max(recovery.log().baseIndex(), apply.appliedIndex());
        origin.beforeOtherLog(() -> store.discardAfter(stateIndex.getAsLong()));
        final SnapshotSpace space = new SnapshotSpace(
                store, writer, clock, config.getInt(NodeSetting.SEGMENT_BYTES), recovery.log()::bytesUntil, stateIndex);
        if (config.get(NodeSetting.SNAPSHOT_ENTRIES) > 0) {
            recovery.log().limitNewFiles(space::newFileBytes);
        }
        keeper = new SnapshotKeeper(
                config, raft, recovery.log(), origin, store, apply, writer, loader, older, space, idleStrategy::wake);
        final SnapshotReads reads = new SnapshotReads(
                store, clock, egress, config.getInt(NodeSetting.MAX_RESPONSE_BYTES), idleStrategy::wake, wakeConsensus);
        requests = new SnapshotRequests(apply, keeper, reads, egress);
        agent = new CompositeAgent(transfer, loader, older, space, paced, reads);
    }

    /** Returns the handler for messages of other nodes. */
    SnapshotMessageHandler messages() {
        return exchange;
    }

    /**
     * Sets the connection to other nodes. Called before the first duty cycle.
     *
     * @param onMembership called when a received snapshot may have changed the membership
     */
    void connect(final SnapshotPublisher peers, final PeerOrigins peerOrigins, final Runnable onMembership) {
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
     * Offers the newest snapshot to a member. If it is too old, requests a new one.
     *
     * @return minimum index that the member will have after the snapshot, or 0
     */
    long offer(final int peerId, final long term, final long minIndex) {
        if (exchange.isTooOld(peerId)) {
            return 0;
        }
        final long index = exchange.offer(peerId, term, minIndex);
        if (index == 0 && keeper.newestIndex() < Math.max(minIndex, 1)) {
            // Otherwise, the offer could not be sent now, and a newer snapshot would not change that.
            want(minIndex);
        }
        return index;
    }

    /** See {@link SnapshotKeeper#want}. */
    void want(final long minIndex) {
        keeper.want(minIndex);
    }

    /** Returns the requests of clients for snapshots. */
    SnapshotRequests requests() {
        return requests;
    }

    /** Returns the index of the newest snapshot, or 0 if there is none yet. */
    long newestIndex() {
        return keeper.newestIndex();
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request. */
    long failedIndex() {
        return keeper.failedIndex();
    }

    /** Called for each tick. */
    void tick() {
        if (transfer.takeLackOfRoom()) {
            keeper.onNoRoomToReceive();
        }
        keeper.tick();
    }

    /** Does the work of the consensus thread. */
    int doWork() {
        return exchange.doWork() + requests.doWork() + keeper.doWork();
    }

    /** Returns whether the snapshot thread has results for the consensus thread. */
    boolean isPending() {
        return exchange.isPending() || requests.isPending() || keeper.isPending();
    }

    /** Returns the agent for the snapshot thread. */
    Agent agent() {
        return agent;
    }

    /** Returns the idle strategy for the snapshot thread. */
    IdleStrategy idleStrategy() {
        return idleStrategy;
    }
}
