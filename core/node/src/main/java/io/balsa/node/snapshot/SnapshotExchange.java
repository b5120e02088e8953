package io.balsa.node.snapshot;

import io.balsa.consensus.Raft;
import io.balsa.consensus.SnapshotVerdict;
import io.balsa.node.replica.peers.SnapshotMessageHandler;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.pool.Permits;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotId;
import io.balsa.snapshot.SnapshotStore;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages about snapshots between the core, the other nodes and the snapshot thread.
 *
 * <p>Offers of snapshots and the results of transfers go to the core. The parts of a file, and the requests for them, go to
 * {@link SnapshotTransfer} on the snapshot thread.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class SnapshotExchange implements SnapshotMessageHandler {
    private static final int BATCH = 16;
    /** Value for messages that do not refer to a snapshot. */
    static final SnapshotId NO_SNAPSHOT = new SnapshotId(0, 0, 0, 0);

    private final Raft raft;
    private final SnapshotStore store;
    private final SnapshotQueue toTransfer;
    private final SnapshotQueue fromTransfer;
    private final Runnable wakeTransfer;
    private final Permits.Ticket permit;
    private final SnapshotQueue.Handler handler = this::onTransferMessage;
    private final SnapshotOffers offers = new SnapshotOffers();

    private @Nullable SnapshotPublisher peers;
    private Function<SnapshotFile, Installation> installer = file -> Installation.DONE;
    private Runnable onDamaged = () -> {};
    private IntConsumer onAwaited = leaderId -> {};
    private IntPredicate hasOtherLog = memberId -> false;

    private record Wanted(int from, SnapshotId id, long leastIndex, int discardCount) {}

    /** The newest offer, while it waits for the permit to receive a snapshot. */
    private @Nullable Wanted waiting;

    private boolean hasUsedTransfer;

    private boolean isHeldUp;

    SnapshotExchange(
            final Raft raft,
            final SnapshotStore store,
            final SnapshotQueue toTransfer,
            final SnapshotQueue fromTransfer,
            final Runnable wakeTransfer,
            final Permits.Ticket permit) {
        this.permit = permit;
        this.raft = raft;
        this.store = store;
        this.toTransfer = toTransfer;
        this.fromTransfer = fromTransfer;
        this.wakeTransfer = wakeTransfer;
    }

    /**
     * Sets the publisher and the handlers. They are created after this object, so the constructor cannot take them.
     *
     * @param whenReceived installs a received snapshot
     * @param whenDamaged requests a new snapshot that replaces the damaged newest one
     * @param whenAwaited called with the leader's id when this node starts to receive a snapshot
     * @param whetherOtherLog returns whether a member has a different log than the leader that offered the snapshot
     */
    void connect(
            final SnapshotPublisher publisher,
            final Function<SnapshotFile, Installation> whenReceived,
            final Runnable whenDamaged,
            final IntConsumer whenAwaited,
            final IntPredicate whetherOtherLog) {
        peers = publisher;
        installer = whenReceived;
        onDamaged = whenDamaged;
        onAwaited = whenAwaited;
        hasOtherLog = whetherOtherLog;
    }

    /**
     * Returns whether messages from the snapshot thread can be handled now. A message may have to wait for a peer's socket or
     * for the snapshot loader. Such a message is tried again when the socket or the loader wakes the duty cycle.
     */
    boolean isPending() {
        return !isHeldUp && !fromTransfer.isEmpty();
    }

    /** Returns whether a message waits for a queue, the log or the state. */
    boolean needsTicks() {
        return isHeldUp || (waiting != null && !permit.isWaiting()) || offers.isOwing();
    }

    void close() {
        permit.release();
    }

    private void startWaiting() {
        final Wanted offer = waiting;
        if (offer != null
                && permit.tryTake()
                && toTransfer(SnapshotQueue.Kind.RECEIVE, offer.from, offer.id, offer.leastIndex, offer.discardCount)) {
            waiting = null;
        }
    }

    int doWork() {
        isHeldUp = false;
        startWaiting();
        final int work = fromTransfer.poll(handler, BATCH);
        return work + offers.answer(publisher(), raft.term());
    }

    /**
     * Offers the newest snapshot to a member, if the snapshot's index is at least {@code minIndex}. The member may already have a part of
     * an older snapshot. If that snapshot still exists, the member can receive the rest of it instead.
     *
     * @param oldestIndex lowest index of such an older snapshot
     * @return minimum index that the member will have after the snapshot, or 0 if no offer was sent
     */
    long offer(final int peerId, final long term, final long minIndex, final long oldestIndex) {
        final SnapshotFile newest = store.latest();
        if (newest == null || newest.head().index() < minIndex || !isOfThisLog(newest.head())) {
            return 0;
        }
        final long leastIndex = Math.max(minIndex, oldestIndex);
        return publisher().sendOffer(peerId, term, newest.id(), leastIndex) ? leastIndex : 0;
    }

    /**
     * Returns whether the last entry that a snapshot covers belongs to this node's log. This node may have become leader while it was still
     * receiving a snapshot. That snapshot can come from a leader of a later term. If this node sent it to a member, the member would
     * acknowledge entries that this node lacks. This node would then stop with an error.
     */
    private boolean isOfThisLog(final SnapshotHead head) {
        return head.index() <= raft.commitIndex()
                || (head.index() <= raft.lastIndex() && raft.status().termAt(head.index()) == head.term());
    }

    // ---- Messages from other nodes

    @Override
    public void onSnapshotOffer(final int from, final long term, final SnapshotId id, final long leastIndex) {
        final SnapshotVerdict verdict = raft.onSnapshotOffer(from, term, id.index(), id.term());
        if (verdict == SnapshotVerdict.WANTED) {
            onAwaited.accept(from);
        }
        // This node may receive an older snapshot than the offered one. That is useful only if the older snapshot ends
        // after this node's commit index.
        final long leastOfUse = Math.min(id.index(), Math.max(leastIndex, raft.commitIndex() + 1));
        if (verdict == SnapshotVerdict.WANTED) {
            waiting = new Wanted(from, id, leastOfUse, store.discardCount());
            offers.addOpen(from, term, id.index());
            startWaiting();
        } else if (verdict != SnapshotVerdict.STALE) {
            offers.addEnded(from, term, id.index(), verdict == SnapshotVerdict.UNNEEDED);
        }
    }

    @Override
    public void onIgnoredOffer(final int from, final long term, final SnapshotId id) {
        offers.addEnded(from, term, id.index(), false);
    }

    @Override
    public void onSnapshotPull(final int from, final SnapshotId id, final int fromPart, final int partCount) {
        toTransfer(SnapshotQueue.Kind.PULL, from, id, fromPart, partCount);
    }

    /** Answers like a member without any snapshot. */
    void refusePull(final int from) {
        publisher().sendGone(from, NO_SNAPSHOT);
    }

    @Override
    public void onSnapshotPart(
            final int from,
            final SnapshotId id,
            final int number,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        // Ignore parts from a member with a different log. This node may have requested such parts in order to continue
        // an earlier transfer.
        if (!hasOtherLog.test(from)) {
            toTransfer.offerPart(from, id, number, buffer, offset, length);
            wakeTransfer.run();
        }
    }

    @Override
    public void onSnapshotPartArriving(final int from) {
        if (!hasOtherLog.test(from)) {
            toTransfer(SnapshotQueue.Kind.ARRIVING, from, NO_SNAPSHOT, 0, 0);
        }
    }

    @Override
    public void onSnapshotGone(final int from, final SnapshotId id) {
        // The member lacks the requested snapshot, and proposes its newest one instead. Ignore that proposal if the
        // member has a different log.
        toTransfer(SnapshotQueue.Kind.GONE, from, hasOtherLog.test(from) ? NO_SNAPSHOT : id, 0, 0);
    }

    @Override
    public void onSnapshotEnded(final int from, final long term, final long index, final boolean succeeded) {
        if (term == raft.term()) {
            raft.onSnapshotReport(from, succeeded);
        }
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        raft.onSnapshotLost(peerId);
        if (hasUsedTransfer) {
            toTransfer(SnapshotQueue.Kind.LEFT, peerId, NO_SNAPSHOT, 0, 0);
        }
    }

    // ---- Messages from the snapshot thread

    private boolean onTransferMessage(
            final SnapshotQueue.Kind kind,
            final int nodeId,
            final SnapshotId id,
            final long number,
            final int count,
            final ByteBuffer buffer,
            final int offset,
            final int length) {
        final boolean taken = switch (kind) {
            case PULL -> publisher().sendPull(nodeId, id, (int) number, count) || isToldAway(nodeId);
            case PART -> {
                final ByteBuffer part = buffer.limit(offset + length).position(offset);
                yield isSent(nodeId, publisher().sendPart(nodeId, id, (int) number, part));
            }
            case GONE -> isSent(nodeId, publisher().sendGone(nodeId, id));
            case RECEIVED -> onTransferEnded(true);
            case FAILED -> onTransferEnded(false);
            case DAMAGED -> {
                onDamaged.run();
                yield true;
            }
            case RECEIVE, ARRIVING, AWAY, LEFT ->
                throw new IllegalStateException("unexpected message on this thread: kind=" + kind);
        };
        isHeldUp = !taken;
        return taken;
    }

    /**
     * Returns whether a message can be removed from the queue. That is so if it was sent, or if its receiver is disconnected. If the peer's
     * queue is full, the message stays in the queue. So the snapshot thread does not send faster than the peer reads.
     */
    private boolean isSent(final int peerId, final boolean taken) {
        return taken || !publisher().isConnected(peerId);
    }

    /**
     * Informs the snapshot thread that a member is not connected. Otherwise, that thread would wait for the member's answer. Returns false
     * if the member is connected and only its queue is full.
     */
    private boolean isToldAway(final int peerId) {
        if (publisher().isConnected(peerId)) {
            return false;
        }
        toTransfer(SnapshotQueue.Kind.AWAY, peerId, NO_SNAPSHOT, 0, 0);
        return true;
    }

    /**
     * Installs the newest snapshot of this node, even if an earlier attempt to install it failed. A failure is reported to the leader.
     * Otherwise the leader would continue to keep old log entries for this node.
     */
    private boolean onTransferEnded(final boolean isReceived) {
        if (waiting == null) {
            permit.release();
        }
        final SnapshotFile newest = store.latest();
        final Installation installation = newest == null ? Installation.DONE : installer.apply(newest);
        if (installation == Installation.LATER && isReceived) {
            return false;
        }
        // The installed snapshot may be older than the offered one. The core must stop waiting for the offered snapshot
        // in that case, too.
        raft.abandonSnapshot();
        offers.onTransferEnded(isReceived && installation == Installation.DONE);
        return true;
    }

    private boolean toTransfer(
            final SnapshotQueue.Kind kind, final int from, final SnapshotId id, final long number, final int count) {
        hasUsedTransfer = true;
        final boolean taken = toTransfer.offer(kind, from, id, number, count);
        wakeTransfer.run();
        return taken;
    }

    private SnapshotPublisher publisher() {
        final SnapshotPublisher present = peers;
        if (present == null) {
            throw new IllegalStateException("connect must be called first");
        }
        return present;
    }
}
