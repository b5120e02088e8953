package io.balsa.node.groups;

import io.balsa.client.request.WaitReason;
import io.balsa.consensus.RaftStatus;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.gateway.ring.IngressRouter;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.pool.BufferPool;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Moves the requests of a loop from the shared ring into a queue per group. So a request that must wait delays only its own group.
 *
 * <p>If a queue is full, the request's channel is <em>shed</em>: it ends like a broken connection, and the client sends its requests again.
 * All later requests of that channel are discarded too, so that no command overtakes another.
 *
 * <p>If all queues together are too long, those that have held the most memory for the longest time are shed. So the stuck groups make
 * room for the others.
 *
 * <p>Threading: the loop.
 */
final class RequestQueues implements IngressRouter, ToIntFunction<IngressHandler> {
    /**
     * While other groups are in use, a group takes at most this much, and one request more, per turn and per sync. The commands of the others
     * wait for the same sync, so a flood must not make it long.
     */
    private static final int SHARE_BYTES = 64 << 10;
    /** All queues together may take this many times the limit of one. */
    private static final long QUEUES_PER_POOL = 16;
    /** The queues of all loops take at most this part of the heap. */
    private static final int HEAP_SHARE = 8;
    /** Each group raises the limit of all queues by this much, so that all can have a short request waiting. */
    private static final long BYTES_PER_GROUP = 512;
    /** Queues reserve room in advance only while all together take less than this part of their limit. */
    private static final int RESERVING_SHARE = 8;

    private final LongHashSet shedIds = new LongHashSet();
    private final AtomicLong shedCount = new AtomicLong();
    private final IngressRing ingress;
    private final GroupReplicas replicas;
    private final ClientPort port;
    private final Executor portThread;
    private final BufferPool pool;
    private final int limitBytes;
    private final long poolBytes;
    private final int batch;
    private final int sweepTicks;
    private final RecordQueue kept;
    private @Nullable Slot current;

    RequestQueues(
            final NodeConfig config,
            final IngressRing ingress,
            final GroupReplicas replicas,
            final ClientPort port,
            final Executor portThread) {
        this.port = port;
        this.portThread = portThread;
        this.ingress = ingress;
        this.replicas = replicas;
        // The buffer of a queue can be three times as long as its records.
        limitBytes = Math.min(config.getInt(NodeSetting.INGRESS_RING_BYTES), Integer.MAX_VALUE / 4);
        batch = config.getInt(NodeSetting.INGRESS_BATCH);
        poolBytes = BufferPool.limitFor(
                QUEUES_PER_POOL,
                limitBytes,
                Runtime.getRuntime().maxMemory() / HEAP_SHARE / config.get(NodeSetting.HOST_LOOPS));
        pool = new BufferPool(poolBytes);
        kept = new RecordQueue(pool);
        sweepTicks = config.getInt(NodeSetting.ELECTION_TICKS);
    }

    /** Empties the ring, so that no request stays behind those of a group that floods. Returns the number of requests. */
    int takeIn() {
        final long mostBytes = poolBytes + BYTES_PER_GROUP * replicas.size();
        if (pool.lentBytes() > mostBytes) {
            shedQueues(mostBytes / 4 * 3);
        }
        final int count = ingress.route(this, Integer.MAX_VALUE);
        if (!shedIds.isEmpty()) {
            // In this order: a channel can add records until the port has closed it.
            shedIds.removeIfLong(id -> !port.isOpen(id) && ingress.isEmpty());
        }
        return count;
    }

    private void shedQueues(final long keptBytes) {
        final Queue<Slot> worstFirst = new PriorityQueue<>(Comparator.comparingLong(
                slot -> slot.requests(pool).buffer().capacity() * (slot.waitingSinceTick - slot.ticks() - 1)));
        replicas.forEach(replica -> {
            final Slot slot = replicas.slot(replica.groupId());
            if (slot != null && slot.hasRequests()) {
                worstFirst.add(slot);
            }
        });
        while (pool.lentBytes() > keptBytes && !worstFirst.isEmpty()) {
            for (final RecordQueue queue = worstFirst.remove().requests(pool); !queue.isEmpty(); queue.removeFirst()) {
                shed(IngressRing.connectionOf(queue.buffer(), queue.firstOffset()));
            }
        }
    }

    private void shed(final long connectionId) {
        if (shedIds.add(connectionId)) {
            shedCount.incrementAndGet();
            portThread.execute(() -> port.shed(connectionId));
        }
    }

    /** Drops the requests of closed channels. The closing of a session stays, because no client waits for that answer. */
    private void sweep(final RecordQueue queue) {
        while (!queue.isEmpty()) {
            final long connectionId = IngressRing.connectionOf(queue.buffer(), queue.firstOffset());
            if (port.isOpen(connectionId) || IngressRing.closesSession(queue.firstType())) {
                queue.moveFirstTo(kept);
            } else {
                shedIds.add(connectionId);
                queue.removeFirst();
            }
        }
        while (!kept.isEmpty()) {
            kept.moveFirstTo(queue);
        }
    }

    @Override
    public boolean onRecord(
            final int groupId,
            final long connectionId,
            final int type,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (!shedIds.isEmpty() && shedIds.contains(connectionId)) {
            return true;
        }
        final Slot slot = replicas.slot(groupId);
        if (slot != null && slot.requests(pool).bytes() + length <= limitBytes) {
            if (!slot.hasRequests()) {
                slot.waitingSinceTick = slot.ticks();
                slot.sweptTick = slot.ticks();
                slot.requests(pool).reserveAsBefore(SHARE_BYTES, poolBytes / RESERVING_SHARE);
            }
            slot.requests(pool).add(type, buffer, offset, length);
            slot.markReady();
        } else {
            shed(connectionId);
        }
        return true;
    }

    /** Passes the requests of one turn to a replica. Returns the amount of work. */
    int submit(final Slot slot, final long nowNs) {
        current = slot;
        return slot.replica().submit(slot.hasRequests() ? this : null, nowNs);
    }

    @Override
    public int applyAsInt(final IngressHandler handler) {
        final Slot slot = Objects.requireNonNull(current);
        final RecordQueue queue = slot.requests(pool);
        final RaftStatus raft = slot.replica().raft().status();
        final long lastIndex = raft.lastIndex();
        final boolean isAlone = replicas.isAlone();
        if (isAlone
                || raft.persistedIndex() >= Math.min(lastIndex, slot.unsyncedFromIndex)
                || !slot.replica().raft().isLeader()) {
            slot.unsyncedBytes = 0;
        }
        final int waitingBytes = queue.bytes();
        final int leftBytes = isAlone ? 0 : Math.max(0, waitingBytes - SHARE_BYTES + slot.unsyncedBytes);
        int count = 0;
        while (count < batch
                && queue.bytes() > leftBytes
                && ingress.deliver(
                        handler, queue.firstType(), queue.buffer(), queue.firstOffset(), queue.firstLength())) {
            queue.removeFirst();
            count++;
        }
        if (!queue.isEmpty() && queue.bytes() <= leftBytes) {
            slot.replica().gate().onWait(WaitReason.GROUPS);
        }
        if (raft.lastIndex() > lastIndex) {
            slot.unsyncedFromIndex = slot.unsyncedBytes == 0 ? lastIndex + 1 : slot.unsyncedFromIndex;
            slot.unsyncedBytes += waitingBytes - queue.bytes();
        }
        if (count == 0 && slot.ticks() - slot.sweptTick >= sweepTicks) {
            slot.sweptTick = slot.ticks();
            sweep(queue);
        }
        return count;
    }

    /** Returns how many channels were shed. Any thread may call this. */
    long shedCount() {
        return shedCount.get();
    }
}
