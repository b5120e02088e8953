package io.balsa.apply.call;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/**
 * Shows another thread which {@link ServiceCall} the duty cycle is in. That thread measures the time, so a call costs no read of the clock.
 *
 * <p>The duty cycle does not use the client port while a query runs. So it lends the port to the other thread for that time.
 *
 * <p>Threading: the duty cycle begins and ends calls. One other thread calls {@link #id} and {@link #tryBorrowPort}.
 */
public final class RunningCall {
    /** The {@link #id} while no call runs. */
    public static final long NONE = 0;

    private static final ServiceCall[] KINDS = ServiceCall.values();

    private enum Port {
        KEPT,
        OFFERED,
        BORROWED
    }

    private final AtomicLong id = new AtomicLong(NONE);
    private final AtomicReference<Port> port = new AtomicReference<>(Port.KEPT);
    private long callCount;
    private long connectionId;

    /** Marks the start of a call. The store is opaque, because it publishes no other data. */
    public void begin(final ServiceCall kind) {
        id.setOpaque(++callCount * KINDS.length + kind.ordinal());
    }

    /** Marks the end of a call. */
    public void end() {
        id.setOpaque(NONE);
    }

    /** Marks the start of a query. The release store hands the state of the client port to the borrower. */
    void beginQuery(final long fromConnectionId) {
        begin(ServiceCall.QUERY);
        connectionId = fromConnectionId;
        port.setRelease(Port.OFFERED);
    }

    /** Marks the end of a query, and takes the port back. */
    void endQuery() {
        while (!port.compareAndSet(Port.OFFERED, Port.KEPT)) {
            Thread.yield();
        }
        end();
    }

    /** Returns a number that is different for each call, or {@link #NONE}. */
    public long id() {
        return id.getOpaque();
    }

    /** Returns the kind of the call that has this id. */
    public static ServiceCall kindOf(final long callId) {
        return KINDS[(int) (callId % KINDS.length)];
    }

    /**
     * Runs an action if a query is running. The action gets the id of the query's connection, and may use the client port. It must not
     * block, because the duty cycle waits for it after the query.
     */
    public void tryBorrowPort(final LongConsumer action) {
        if (port.compareAndSet(Port.OFFERED, Port.BORROWED)) {
            try {
                action.accept(connectionId);
            } finally {
                port.setRelease(Port.OFFERED);
            }
        }
    }
}
