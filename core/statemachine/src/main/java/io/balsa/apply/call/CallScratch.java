package io.balsa.apply.call;

import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What one thread needs to call state machines. It serves one replica at a time, and keeps nothing for it between two calls.
 *
 * <p>Threading: that thread. Any thread may read the counts.
 */
public final class CallScratch {
    final UnsafeBuffer question = new UnsafeBuffer(0, 0);
    private final ResponseBuffer response;
    private final RunningCall running = new RunningCall();
    private final AtomicLong commandCount = new AtomicLong();
    private final AtomicLong queryCount = new AtomicLong();

    public CallScratch(final int maxResponseLength) {
        response = new ResponseBuffer(maxResponseLength);
    }

    public ResponseBuffer response() {
        return response;
    }

    public RunningCall running() {
        return running;
    }

    /** Returns the number of commands that the thread has applied, in all groups. */
    public long commandCount() {
        return commandCount.getAcquire();
    }

    /** Returns the number of queries that the thread has executed, in all groups. */
    public long queryCount() {
        return queryCount.getAcquire();
    }

    void onCommand() {
        commandCount.setRelease(commandCount.getPlain() + 1);
    }

    void onQuery() {
        queryCount.setRelease(queryCount.getPlain() + 1);
    }
}
