package io.balsa.log.segment;

import io.balsa.disk.StorageException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;

/**
 * Does the background work of a log, so that no sync waits for it. It creates the next segment, reuses or deletes old files, and once a
 * second saves the index of the last durable entry. It also runs the {@link BlockLoader}.
 *
 * <p>Threading: one thread calls {@link #doWork} and idles with {@link #idleStrategy}. Any thread calls {@link #wake} after entries were
 * written or removed. Errors: after a failure, the log accepts no more work.
 */
public final class SegmentAgent implements Agent {
    private static final long CHECKPOINT_NS = 1_000_000_000L;

    /** Loads before each other step. Together they are longer than the step of a new file, so that a reader gains on the writer. */
    private static final int LOADS_PER_STEP = 4;

    private final SegmentedLog log;
    private final BlockLoader loader;
    private final NanoClock clock;
    private final ParkUntil idleStrategy;
    private long checkpointNs;

    /** Creates an agent for a log without a duty cycle, whose readers wait for the disk themselves. */
    public SegmentAgent(final SegmentedLog log, final NanoClock clock) {
        this.log = log;
        this.clock = clock;
        idleStrategy = new ParkUntil(this::isDue, this::parkNs);
        loader = new BlockLoader(log.segments(), clock, idleStrategy::wake);
        checkpointNs = clock.nanoTime();
    }

    /**
     * Lets this agent load the entries for the log's {@link ColdReads}. Call it before the agent runs.
     *
     * @param wakeCycle runs after each load
     */
    public void serveColdReads(final Runnable wakeCycle) {
        loader.afterEachLoad(wakeCycle);
        log.coldReads().loadWith(loader);
    }

    /** Returns how many bytes were loaded for {@link ColdReads}. Any thread. */
    public long loadedBytes() {
        return loader.loadedBytes();
    }

    private boolean isDue() {
        return log.isStepDue() || loader.dueInNs() == 0;
    }

    private long parkNs() {
        return Math.min(ParkUntil.USUAL_NS, loader.dueInNs());
    }

    /**
     * Wakes the agent's thread if it sleeps and a load or the next file is due. The thread finds retired files by itself, after its
     * short sleep. A test for them would be a rare branch in the compiled code of each sync.
     */
    public void wake() {
        if (log.isSpareDue() || loader.dueInNs() == 0) {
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
            int loads = 0;
            while (loads < LOADS_PER_STEP && loader.tryLoad()) {
                loads++;
            }
            idleStrategy.waitForTime(loader.dueInNs() != Long.MAX_VALUE);
            return loads + (log.prepare() ? 1 : 0);
        } catch (final StorageException e) {
            throw new AgentTerminationException(e);
        }
    }

    @Override
    public String roleName() {
        return "log-segments";
    }
}
