package io.balsa.apply;

import io.balsa.apply.ApplyThread.Turn;
import io.balsa.pool.Permits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/**
 * The apply threads of a host, and the rings that feed them. Any free thread runs the oldest waiting {@linkplain Turn turn}. A replica
 * has one turn at a time. So a slow or blocked state machine occupies one thread, and the other groups use the rest.
 *
 * <p>Threading: thread-safe. Its lock also passes a replica's state from the duty cycle to the apply thread.
 */
public final class ApplyPool implements ApplyThread.Turns {
    /** A ring holds a batch of items of this length, up to {@link ApplyLimits#mostRingBytes}. */
    private static final long USUAL_ITEM_BYTES = 1024;

    private static final int LEAST_RING_BYTES = 4 << 10;

    /** Each turn needs a ring. With several for each thread, a thread need not wait for the duty cycle between two turns. */
    private static final int RINGS_PER_THREAD = 16;

    final Permits permits;
    private final int ringBytes;
    private final int maxQueryLength;
    private final List<ApplyThread> threads = new ArrayList<>();
    private final ArrayDeque<EntryRing> freeRings = new ArrayDeque<>();
    private final ArrayDeque<Turn> waiting = new ArrayDeque<>();
    private volatile boolean hasTurn;

    /**
     * Creates the agents. Rings are created at their first use.
     *
     * @param memory the memory of any loop
     * @param threadCount must be 1 if the limits say {@link ApplyLimits#sharesScratch}
     */
    public ApplyPool(final ApplyMemory memory, final int threadCount, final int maxQueryLength) {
        final int mostBytes = memory.limits.mostRingBytes();
        ringBytes = BitUtil.findNextPositivePowerOfTwo(
                (int) Math.max(LEAST_RING_BYTES, Math.min(mostBytes, memory.batchLimit * USUAL_ITEM_BYTES)));
        this.maxQueryLength = maxQueryLength;
        permits = new Permits(threadCount * RINGS_PER_THREAD);
        while (threads.size() < threadCount) {
            threads.add(new ApplyThread(
                    this,
                    memory.limits.sharesScratch() ? memory.applyScratch : new ApplyScratch(memory.maxResponseLength)));
        }
    }

    /** Returns the agents. Each needs its own thread. */
    public List<ApplyThread> threads() {
        return List.copyOf(threads);
    }

    /** Returns whether a turn waits for a thread. */
    @Override
    public boolean hasTurn() {
        return hasTurn;
    }

    /** Creates a queue for queries for which the state is fresh enough. They must not wait behind queries that need the leader. */
    ReadQueue newProvenQueries(final ApplyMemory memory) {
        return memory.newReadQueue(Math.max(ringBytes, ReadQueue.minCapacity(maxQueryLength)), maxQueryLength);
    }

    /** The caller must hold one of the {@link #permits}. */
    synchronized EntryRing takeRing() {
        return freeRings.isEmpty() ? new EntryRing(ringBytes) : freeRings.pop();
    }

    synchronized void release(final EntryRing ring) {
        freeRings.push(ring);
    }

    void start(final Turn turn) {
        final boolean isFirst;
        synchronized (this) {
            isFirst = !hasTurn;
            waiting.add(turn);
            hasTurn = true;
        }
        if (isFirst) {
            wakeFreeThread();
        }
    }

    @Override
    public @Nullable Turn next() {
        final Turn turn;
        synchronized (this) {
            turn = waiting.poll();
            hasTurn = !waiting.isEmpty();
        }
        if (hasTurn) {
            wakeFreeThread();
        }
        return turn;
    }

    private void wakeFreeThread() {
        for (int i = 0; i < threads.size(); i++) {
            if (threads.get(i).tryWake()) {
                return;
            }
        }
    }
}
