package io.balsa.log.segment;

import io.balsa.disk.StorageException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;

/**
 * Does the background work of a log, so that no sync waits for it. It creates the next segment, reuses or deletes old files, and once a
 * second saves the index of the last durable entry.
 *
 * <p>Threading: one thread calls {@link #doWork} and idles with {@link #idleStrategy}. Any thread calls {@link #wake} after entries were
 * written or removed. Errors: after a failure, the log accepts no more work.
 */
public final class SegmentAgent implements Agent {
    private static final long CHECKPOINT_NS = 1_000_000_000L;

    private final SegmentedLog log;
    private final NanoClock clock;
    private final ParkUntil idleStrategy;
    private long checkpointNs;

    /** Creates an agent. */
    public SegmentAgent(final SegmentedLog log, final NanoClock clock) {
        this.log = log;
        this.clock = clock;
        idleStrategy = new ParkUntil(log::isStepDue);
        checkpointNs = clock.nanoTime();
    }

    /** Wakes the agent's thread if it sleeps and there is work to do. */
    public void wake() {
        if (log.isStepDue()) {
            idleStrategy.wake();
        }
    }

    /** Returns the idle strategy for the agent's thread. It parks the thread until there is work or a short timeout ends. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }

    @Override
    public int doWork() {
        try {
            final long nowNs = clock.nanoTime();
            if (nowNs - checkpointNs >= CHECKPOINT_NS) {
                checkpointNs = nowNs;
                log.checkpoint();
            }
            return log.prepare() ? 1 : 0;
        } catch (final StorageException e) {
            throw new AgentTerminationException(e);
        }
    }

    @Override
    public String roleName() {
        return "log-segments";
    }
}
