package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Id;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the heap that the locks of all ranges of a host take. Above the limit, the ranges that the host leads take no long prepare. Short
 * ones pass up to twice the limit, so that bulk loads do not stop other work.
 *
 * <p>Threading: any thread.
 */
public final class LockHeap {
    /** A prepare that has not become a lock after this time was lost or refused. */
    static final long PROMISE_NS = TimeUnit.SECONDS.toNanos(2);

    private record Name(int groupId, Id id) {}

    private record Promise(long bytes, long expiryNs) {}

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();
    /** The long prepares that are in a log, and not applied yet. The oldest comes first. */
    private final Map<Name, Promise> promises = new LinkedHashMap<>();

    private long promisedBytes;

    public LockHeap(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Counts further bytes of stored locks, or fewer. */
    void add(final long addedBytes) {
        bytes.addAndGet(addedBytes);
    }

    boolean hasRoomForShort() {
        return bytes.get() < 2 * maxBytes;
    }

    /** Returns whether a long prepare may enter the log. If so, its bytes count from now on. */
    synchronized boolean tryPromise(final int groupId, final Id id, final long lockBytes, final long nowNs) {
        for (final Iterator<Promise> oldest = promises.values().iterator(); oldest.hasNext(); ) {
            final Promise promise = oldest.next();
            if (promise.expiryNs - nowNs > 0) {
                break;
            }
            promisedBytes -= promise.bytes;
            oldest.remove();
        }
        onApplied(groupId, id);
        if (bytes.get() + promisedBytes >= maxBytes) {
            return false;
        }
        promises.put(new Name(groupId, id), new Promise(lockBytes, nowNs + PROMISE_NS));
        promisedBytes += lockBytes;
        return true;
    }

    synchronized void onApplied(final int groupId, final Id id) {
        final Promise promise = promises.remove(new Name(groupId, id));
        promisedBytes -= promise == null ? 0 : promise.bytes;
    }
}
