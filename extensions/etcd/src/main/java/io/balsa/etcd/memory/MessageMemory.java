package io.balsa.etcd.memory;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.balsa.statemachine.StateMemory;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The memory limits for the messages of all connections.
 *
 * <p>Threading: any thread.
 */
public final class MessageMemory {
    /** A client that holds scarce memory is stalled after this many sweeps without progress. */
    public static final int MOST_STILL_SWEEPS = 5;

    /** Spools leave this share of the direct memory alone, because the leader rejects writes shortly before the memory is used up. */
    private static final int UNTOUCHED_SHARE = 8;

    /** All uses of the heap share this many rooms. Each use may always take half a room, so their sum stays at about four rooms. */
    private static final int SHARED_ROOMS = 3;

    private static final int MIN_OPEN_CALL_BYTES = 2 << 20;

    private final MessageRoom openCalls;
    private final MessageRoom requests;
    private final MessageRoom streamAnswers;
    private final MessageRoom unaryAnswers;
    private final RequestTurns turns;
    private final LongSupplier freeDirectBytes;
    private long directBytes;

    /** Direct memory counts as scarce for this many further sweeps. A rejected call releases its memory, but its client will try again. */
    private int scarceSweeps;

    /** @param roomBytes limit in bytes for each use of the heap: open calls, requests, answers of streams, and answers of unary calls */
    public MessageMemory(final long roomBytes) {
        this(roomBytes, () -> StateMemory.freeBytes() - StateMemory.limitBytes() / UNTOUCHED_SHARE);
    }

    /** @param freeDirectBytes returns the direct memory that is free now; spools never hold more than they leave free */
    public MessageMemory(final long roomBytes, final LongSupplier freeDirectBytes) {
        final long openCallBytes = Math.max(MIN_OPEN_CALL_BYTES, roomBytes);
        final BooleanSupplier isHeapFull = () -> heapBytes() >= SHARED_ROOMS * openCallBytes;
        openCalls = new MessageRoom(openCallBytes, isHeapFull);
        requests = new MessageRoom(roomBytes, isHeapFull);
        streamAnswers = new MessageRoom(roomBytes, isHeapFull);
        unaryAnswers = new MessageRoom(roomBytes, isHeapFull);
        turns = new RequestTurns(roomBytes / 2);
        this.freeDirectBytes = freeDirectBytes;
    }

    /** Returns the error for a call that gets no memory. Clients of etcd recognize its text. */
    public static StatusException refusal() {
        return Status.RESOURCE_EXHAUSTED
                .withDescription("etcdserver: too many requests")
                .asRuntimeException();
    }

    /** Returns the memory of open calls, with their short requests and their watches. */
    public MessageRoom openCalls() {
        return openCalls;
    }

    /** Returns the memory of requests that are not answered yet. */
    public MessageRoom requests() {
        return requests;
    }

    /** Returns the queue in which long requests wait for their memory. */
    public RequestTurns turns() {
        return turns;
    }

    /** Returns whether stalled calls that hold requests must be ended. */
    public boolean isScarceForRequests() {
        return requests.isScarce() || turns.isAwaited();
    }

    /**
     * Returns whether the answer to a read should be built now. While memory is scarce, the rest of it is for clients that have received their
     * earlier answers.
     */
    public synchronized boolean hasRoomForRead(final int bytes, final boolean hasUnsentAnswers) {
        // An answer is collected in one spool and encoded into another, and may be longer as JSON.
        final boolean isDirectFull = directBytes > 0 && directBytes + 4L * bytes > freeDirectBytes.getAsLong() / 2;
        return !unaryAnswers.isFull() && !isDirectFull && !(hasUnsentAnswers && isScarceForSpools());
    }

    /** Returns the memory of unsent answers of streams. */
    public MessageRoom streamAnswers() {
        return streamAnswers;
    }

    /** Returns the heap memory of unary answers. They cannot wait for memory, so with a shared limit they could starve the streams. */
    public MessageRoom unaryAnswers() {
        return unaryAnswers;
    }

    /** Returns the bytes that are counted now, on and off the heap. */
    public synchronized long usedBytes() {
        return directBytes + heapBytes();
    }

    private long heapBytes() {
        return openCalls.usedBytes() + requests.usedBytes() + streamAnswers.usedBytes() + unaryAnswers.usedBytes();
    }

    /** Returns whether stalled calls with long answers must be ended. */
    public synchronized boolean isScarceForSpools() {
        return scarceSweeps > 0
                || directBytes > Math.max(0, freeDirectBytes.getAsLong() / 3)
                || unaryAnswers.isScarce();
    }

    /** Called once a second. Returns whether the connections need a sweep. */
    public synchronized boolean startSweep() {
        scarceSweeps = Math.max(0, scarceSweeps - 1);
        // Streams may still wait because their memory was full earlier. A sweep wakes them.
        return streamAnswers.takeWasFull() || streamAnswers.isScarce() || isScarceForRequests() || isScarceForSpools();
    }

    synchronized boolean tryTakeDirect(final int bytes) {
        if (directBytes + bytes > freeDirectBytes.getAsLong()) {
            scarceSweeps = 2 * MOST_STILL_SWEEPS;
            return false;
        }
        directBytes += bytes;
        return true;
    }

    synchronized void releaseDirect(final int bytes) {
        directBytes -= bytes;
    }
}
