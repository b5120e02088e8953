package io.balsa.rocksdb;

import java.util.concurrent.atomic.AtomicLong;

/** What the groups of a {@link SharedDatabase} keep on the heap together: their {@link HeapChanges}, a cache, and the {@link EmptySpans}. Threading: any thread. */
final class HostHeap {
    final RowCache cache;
    final EmptySpans emptySpans;
    private final long maxHeldBytes;
    private final AtomicLong heldBytes = new AtomicLong();

    /** @param memoryBytes the native memory of the database */
    HostHeap(final long memoryBytes) {
        final long cacheBytes = Math.min(memoryBytes / 16, Runtime.getRuntime().maxMemory() / 32);
        cache = new RowCache(cacheBytes);
        emptySpans = new EmptySpans(cacheBytes / 16);
        maxHeldBytes = cacheBytes / 2;
    }

    /** Counts further bytes of held changes, or fewer. Returns false if they exceed the limit. */
    boolean tryTake(final long bytes) {
        if (heldBytes.addAndGet(bytes) <= maxHeldBytes) {
            return true;
        }
        release(bytes);
        return false;
    }

    void release(final long bytes) {
        heldBytes.addAndGet(-bytes);
    }

    long heldBytes() {
        return heldBytes.get();
    }
}
