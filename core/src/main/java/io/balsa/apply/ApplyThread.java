package io.balsa.apply;

import io.balsa.log.segment.ParkUntil;
import org.agrona.BitUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;

/**
 * The agent of a host's apply thread, with the rings that feed it. It runs one {@linkplain ApplyTurns turn} at a time.
 *
 * <p>Threading: the duty cycle starts a turn with a volatile write, and the apply thread ends it with another. So each thread sees all that
 * the other has done before. Errors: any exception ends the agent, and that turn never ends.
 */
public final class ApplyThread implements Agent {
    /** Each ring holds a batch of items of this length, within the limits below. */
    private static final long USUAL_ITEM_BYTES = 1024;

    private static final int LEAST_RING_BYTES = 4 << 10;
    private static final int MOST_RING_BYTES = 16 << 20;

    final EntryRing entries;
    /** Queries for which the state is known to be fresh enough. They must not wait behind queries that need the leader. */
    final ReadQueue provenQueries;

    final int batchLimit;

    private final Runnable wakeCycle;
    private final ParkUntil idleStrategy = new ParkUntil(this::hasTurn, () -> ParkUntil.USUAL_NS);
    private volatile @Nullable Runnable turn;

    /** @param batchLimit maximum number of entries per turn */
    public ApplyThread(final int batchLimit, final int maxQueryLength, final Runnable wakeCycle) {
        final int ringBytes = BitUtil.findNextPositivePowerOfTwo(
                (int) Math.max(LEAST_RING_BYTES, Math.min(MOST_RING_BYTES, batchLimit * USUAL_ITEM_BYTES)));
        entries = new EntryRing(ringBytes);
        provenQueries = new ReadQueue(Math.max(ringBytes, ReadQueue.minCapacity(maxQueryLength)), maxQueryLength);
        this.batchLimit = batchLimit;
        this.wakeCycle = wakeCycle;
    }

    @Override
    public String roleName() {
        return "apply";
    }

    void start(final Runnable work) {
        turn = work;
        idleStrategy.wake();
    }

    /** Returns whether a turn has been started and has not ended. */
    public boolean hasTurn() {
        return turn != null;
    }

    @Override
    public int doWork() {
        final Runnable work = turn;
        if (work == null) {
            return 0;
        }
        try {
            work.run();
        } catch (final RuntimeException | Error e) {
            throw new AgentTerminationException(e);
        }
        turn = null;
        wakeCycle.run();
        return 1;
    }

    /** Returns the strategy that parks the thread until the next turn. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }
}
