package io.balsa.apply;

import io.balsa.apply.call.CallEffects;
import io.balsa.apply.call.CallScratch;
import io.balsa.client.request.WaitTimes;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.pool.BufferPool;
import io.balsa.statemachine.StateMemory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory that the {@link ApplyAgent}s of one loop share. An agent borrows from the pools only while a query or a reply waits.
 * Stuck groups can exhaust a pool. Each other group then still gets what one request needs.
 *
 * <p>Threading: the pools are thread-safe. The scratch belongs to the loop.
 */
public final class ApplyMemory {

    final ApplyLimits limits;
    final int batchLimit;
    final int maxResponseLength;
    final BufferPool replies;
    final BufferPool lateAnswers;
    final BufferPool effects = new BufferPool(2L * CallEffects.MOST_POOLED_BYTES);
    final BufferPool queries;
    /** The memory that all {@link WaitingAnswers} hold. */
    final AtomicLong waitingAnswerBytes = new AtomicLong();

    final ApplyScratch applyScratch;

    private final WaitTimes waits;
    private final ReplyPages replyPages;
    private final UnsafeBuffer shortEntry = new UnsafeBuffer(new byte[SessionOpenPayload.MAX_LENGTH]);
    private LongPredicate isOpen = connectionId -> true;

    /** Creates the scratch and empty pools. The memory for stored replies has no limit. */
    public ApplyMemory(final ApplyLimits limits) {
        this(limits, ReplyPages.UNLIMITED, new WaitTimes());
    }

    /** All loops share the pages and the times. */
    public ApplyMemory(final ApplyLimits limits, final ReplyPages replyPages, final WaitTimes waits) {
        this.waits = waits;
        this.replyPages = replyPages;
        this.limits = limits;
        batchLimit = limits.batchLimit();
        maxResponseLength = limits.maxResponseLength();
        applyScratch = new ApplyScratch(maxResponseLength);
        queries = new BufferPool(limits.queryPoolBytes());
        replies = new BufferPool(ApplyLimits.heapPoolBytes(2L * (PendingReply.MOST_STAGED_BYTES + maxResponseLength)));
        lateAnswers = new BufferPool(
                BufferPool.limitFor(
                        ApplyLimits.GROUPS_PER_POOL,
                        ApplyLimits.MAX_LATE_BYTES,
                        StateMemory.limitBytes() / ApplyLimits.MEMORY_SHARE),
                length -> new UnsafeBuffer(StateMemory.collected(length, BitUtil.CACHE_LINE_LENGTH)));
    }

    /** Sets the thread-safe test for {@link #isOpen}. Called before the loop runs. */
    public void useChannels(final LongPredicate isChannelOpen) {
        isOpen = isChannelOpen;
    }

    /** Returns false if a channel is closed, so that nothing needs to be kept for it. */
    public boolean isOpen(final long connectionId) {
        return isOpen.test(connectionId);
    }

    /** Creates a queue for the queries of one group. */
    public ReadQueue newReadQueue(final int capacityBytes, final int maxQueryLength) {
        return new ReadQueue(capacityBytes, maxQueryLength, limits.reservesMemory() ? null : queries);
    }

    /** Returns a buffer in which the loop builds an entry that is no longer than the opening of a session. */
    public UnsafeBuffer shortEntry() {
        return shortEntry;
    }

    /** Returns how long the requests of all loops have waited. */
    public WaitTimes waits() {
        return waits;
    }

    /** Returns the memory for stored replies. */
    public ReplyPages replyPages() {
        return replyPages;
    }

    /** Returns the scratch for calls on the loop. */
    public CallScratch scratch() {
        return applyScratch.calls;
    }
}
