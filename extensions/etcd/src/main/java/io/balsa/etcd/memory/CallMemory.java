package io.balsa.etcd.memory;

import io.balsa.etcd.call.Status;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The memory in which one call collects a long answer. The end of the call releases it, and thereby stops all work on the answer.
 *
 * <p>Threading: any thread. Errors: an exception with the status for the client, if there is no memory or the call has ended.
 */
public final class CallMemory {
    /** Work on this many bytes is too short to delay other calls, and should not wait behind a long sort. */
    private static final int MOST_INLINE_BYTES = 512 << 10;

    /** Each worker needs a few MiB of heap, so their number is fixed. Idle workers end. */
    private static final Executor WORKERS = workers(2);

    private final MessageMemory memory;
    private final List<Spool> spools = new ArrayList<>();
    private long heapBytes;
    private boolean isReleased;

    /** Creates the memory of a call that holds nothing yet. */
    public CallMemory(final MessageMemory memory) {
        this.memory = memory;
    }

    private static Executor workers(final int count) {
        final ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("balsa-etcd-answers", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns an empty spool, which is released together with this memory. */
    public synchronized Spool newSpool() {
        checkNotReleased();
        final Spool spool = new Spool(memory);
        spools.add(spool);
        return spool;
    }

    /** Counts bytes that the call is about to keep on the heap. A negative number releases bytes. */
    public synchronized void countHeap(final long bytes) {
        checkNotReleased();
        if (!memory.unaryAnswers().tryAdd(bytes)) {
            throw MessageMemory.refusal();
        }
        heapBytes += bytes;
    }

    /** Returns whether the call should avoid {@link #countHeap} where it can. */
    public boolean isHeapScarce() {
        return memory.unaryAnswers().isScarce();
    }

    /** Runs work that passes over the whole answer. Long work runs on another thread, so that it delays no other calls. */
    public <T> CompletableFuture<T> process(final Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, usedBytes() > MOST_INLINE_BYTES ? WORKERS : Runnable::run);
    }

    private synchronized long usedBytes() {
        return heapBytes + spools.stream().mapToLong(Spool::lengthBytes).sum();
    }

    private void checkNotReleased() {
        if (isReleased) {
            throw Status.CANCELLED.asRuntimeException();
        }
    }

    /** Discards all that was collected, so that the call can start again. */
    public synchronized void clear() {
        spools.forEach(Spool::release);
        spools.clear();
        memory.unaryAnswers().add(-heapBytes);
        heapBytes = 0;
    }

    /** Releases the memory for good. */
    public synchronized void release() {
        isReleased = true;
        clear();
    }
}
