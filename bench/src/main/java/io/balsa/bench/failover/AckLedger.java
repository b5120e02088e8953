package io.balsa.bench.failover;

import io.balsa.bench.load.CommandPort;
import java.util.BitSet;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Records which commands were acknowledged. Also records the time of the first acknowledgement for a command sent after a crash.
 *
 * <p>Threading: see {@link CommandPort}. Any thread may call {@link #onCrash}. Read the results only after the load has ended.
 */
final class AckLedger implements CommandPort, CommandPort.AnswerHandler {
    private static final long NOT_YET = Long.MAX_VALUE;

    private final CommandPort port;
    private final NanoClock clock;
    private final BitSet acknowledged = new BitSet();
    private volatile long crashNs = NOT_YET;
    private long firstTagAfterCrash = NOT_YET;
    private long firstAckAfterCrashNs = NOT_YET;
    private long unknown;
    private @Nullable AnswerHandler handler;

    AckLedger(final CommandPort port, final NanoClock clock) {
        this.port = port;
        this.clock = clock;
    }

    /**
     * Records that the leader is dead at the given time. Only a new leader can answer a command that is sent after that time.
     */
    void onCrash(final long nowNs) {
        crashNs = nowNs;
    }

    @Override
    public boolean offer(final long tag) {
        // Read the clock before sending. Otherwise a command sent before the crash could count as sent after it.
        final boolean afterCrash = clock.nanoTime() >= crashNs;
        final boolean taken = port.offer(tag);
        if (taken && afterCrash && firstTagAfterCrash == NOT_YET) {
            firstTagAfterCrash = tag;
        }
        return taken;
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        port.poll(this, maxWaitNs);
    }

    @Override
    public void wakeup() {
        port.wakeup();
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (failure == null) {
            acknowledged.set((int) tag);
            if (tag >= firstTagAfterCrash && firstAckAfterCrashNs == NOT_YET) {
                firstAckAfterCrashNs = clock.nanoTime();
            }
        } else {
            unknown++;
        }
        final AnswerHandler answers = handler;
        if (answers != null) {
            answers.onAnswer(tag, failure);
        }
    }

    /** Returns the acknowledged commands, as a set of their tags. */
    BitSet acknowledged() {
        return acknowledged;
    }

    /** Returns the number of commands that ended without an acknowledgement. */
    long unknown() {
        return unknown;
    }

    /** Returns whether a command sent after the crash was acknowledged. */
    boolean hasRecovered() {
        return firstAckAfterCrashNs != NOT_YET;
    }

    /**
     * Returns the time of the first acknowledgement for a command that was sent after the crash. Valid only if {@link #hasRecovered} is
     * true.
     */
    long firstAckAfterCrashNs() {
        return firstAckAfterCrashNs;
    }
}
