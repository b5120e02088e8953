package io.balsa.apply.share;

import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Measures what the commands of a leader cost. Only their own time and their {@linkplain FlushCost part of a flush} count.
 * So a slow disk, a long distance or a slow query never looks like a slow service.
 * The clock is read once for each run of commands from one session.
 *
 * <p>Threading: the owner of the state. The duty cycle may call {@link #onProgress} and {@link #roundNs} at any time.
 */
public final class WorkMeter {
    /** The work that may wait for the state machine. A modest client waits about this long beside greedy ones. */
    public static final long QUEUE_NS = 120_000_000;

    /** A longer commit is a fault, after which the log should not be full. */
    private static final long LONGEST_COMMIT_NS = 2_000_000_000;

    private final NanoClock clock;
    private final Allowance group = new Allowance();
    private final Delay untilCommitted = new Delay();
    private final Delay untilApplied = new Delay();
    private final FlushCost flush = new FlushCost();
    private long term;

    private @Nullable Allowance running;
    private int runCount;
    private int batchCount;
    private long flushStartNs;
    private long runStartNs;

    /** Creates a meter without measurements. */
    public WorkMeter(final NanoClock clock) {
        this.clock = clock;
    }

    /** Returns the allowance of all sessions together. */
    public Allowance group() {
        return group;
    }

    /** Returns the work that may be unapplied. It includes two commits, because an entry may also wait for the sync before its own. */
    public long budgetNs(final long nowNs) {
        return QUEUE_NS + flush.fixedNs() + 2 * Math.min(LONGEST_COMMIT_NS, untilCommitted.lengthNs(nowNs));
    }

    /** Returns the time for which an entry stays unapplied. */
    public long roundNs(final long nowNs) {
        return untilApplied.lengthNs(nowNs);
    }

    /** Forgets the entries of earlier terms, which may have waited for an election. */
    public void enter(final long leaderTerm) {
        if (term != leaderTerm) {
            term = leaderTerm;
            untilCommitted.reset();
            untilApplied.reset();
        }
    }

    /** Called for a new entry. */
    public void onAppended(final long index, final long nowNs) {
        untilCommitted.follow(index, nowNs);
        untilApplied.follow(index, nowNs);
    }

    /** Called when either index has risen. */
    public void onProgress(final long commitIndex, final long appliedIndex) {
        if (untilCommitted.endsBy(commitIndex)) {
            untilCommitted.end(clock.nanoTime());
        }
        if (untilApplied.endsBy(appliedIndex)) {
            untilApplied.end(clock.nanoTime());
        }
    }

    /** Called before the state machine gets a command. */
    public void onCommand(final Allowance session) {
        if (session != running) {
            switchTo(session, clock.nanoTime());
        }
        batchCount++;
        runCount++;
    }

    /** Called before an entry that is not a command. */
    public void endRun() {
        if (running != null) {
            switchTo(null, clock.nanoTime());
        }
    }

    /** Called after the last entry of a batch. */
    public void beginFlush() {
        flushStartNs = clock.nanoTime();
    }

    /** Called when the state machine has ended the batch, and has written it. */
    public void endFlush() {
        if (batchCount > 0) {
            flush.onFlush(batchCount, clock.nanoTime() - flushStartNs);
            batchCount = 0;
            switchTo(null, flushStartNs);
        }
    }

    private void switchTo(final @Nullable Allowance next, final long nowNs) {
        if (running != null) {
            final long workNs = nowNs - runStartNs + runCount * flush.perCommandNs();
            running.onApplied(runCount, workNs);
            group.onApplied(runCount, workNs);
        }
        running = next;
        runCount = 0;
        runStartNs = nowNs;
    }
}
