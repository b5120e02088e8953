package io.balsa.apply.share;

import io.balsa.client.request.WaitReason;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Counts the unapplied commands of each session in one term of a leader, and weighs them by the time of the session's recent commands. This
 * is the node's only estimate of the service's speed.
 *
 * <p>All commands must fit into a <em>budget</em> of work. A session may take twice what is still free of it. So one greedy session gets two
 * thirds, several get equal parts, and room remains for a modest one (Choudhury and Hahne, dynamic queue thresholds).
 *
 * <p>Threading: the owner of the state; the duty cycle calls {@link #onCommit} at any time. Allocates only for a new session.
 */
public final class CommandShares {
    /** The budget if commits take no time. */
    private static final long QUEUE_NS = 180_000_000;
    /** The budget grows by this many commits, so that a single session keeps the state machine busy behind a slow disk. */
    private static final int ROUNDS = 3;
    /** A pause between two batches also counts as such a round, up to this length. A longer one may grow with the batch. */
    private static final long MOST_PAUSE_NS = 500_000_000;
    /** While a commit takes longer than this, a steady load continues. */
    private static final long STALL_NS = 30_000_000;
    /** Without trust, a command counts for this much. */
    private static final long UNTRUSTED_NS = 6_000_000;
    /** Beyond the budget, a session still gets one command or this much work, until the reserve is used up too. */
    private static final long LEAST_SHARE_NS = 1_000_000;

    private static final long RESERVE_NS = 1_000_000_000;
    /** The state machine works on one command while the next is committed. */
    private static final int LEAST_COUNT = 2;

    private static final int MANY_SESSIONS = 16;
    /** Many sessions would fill the whole budget, although two thirds keep the state machine busy. */
    private static final double MANY_PART = 0.8;

    private final long term;
    private final long firstIndex;
    private final NanoClock clock;
    private final LongPredicate isOpen;
    private final Long2ObjectHashMap<Allowance> sessions = new Long2ObjectHashMap<>();
    private final Allowance group = new Allowance(0);
    private final Delay commit = new Delay();
    private int sweepCount;
    private double budgetNs;
    /** The work of all sessions. */
    private double workNs;

    private int busyCount;

    /** The session of the last {@link #whyWait}. */
    private Allowance asking = group;

    // The commands of one session that are being applied in a row.
    private long runSessionId;
    private int runCount;
    private long runStartNs;

    // The time within the commands of the last batch, and the pause in which the state machine could apply no others.
    private long batchNs;
    private long pauseNs;
    private boolean isPausing;
    // The part of the time that commands got, in the last two batches. A pause of the process spoils only one.
    private double lastPart = 1;
    private double earlierPart = 1;

    /**
     * @param firstIndex earlier entries do not count
     * @param isOpen returns false for a session that may be forgotten
     */
    public CommandShares(final long term, final long firstIndex, final NanoClock clock, final LongPredicate isOpen) {
        this.term = term;
        this.firstIndex = firstIndex;
        this.clock = clock;
        this.isOpen = isOpen;
    }

    public long term() {
        return term;
    }

    /** Returns the number of sessions with unapplied commands. */
    public int busyCount() {
        return busyCount;
    }

    /** Returns why the next command of a session does not fit, or null. If it is then appended, call {@link #onAppended}. */
    public @Nullable WaitReason whyWait(final long sessionId, final long nowNs) {
        final long roundNs = commit.lengthNs(nowNs) + Math.min(pauseNs, MOST_PAUSE_NS);
        final long periodNs = QUEUE_NS + ROUNDS * roundNs;
        final double part = Math.max(lastPart, earlierPart);
        budgetNs = periodNs * part;
        asking = allowanceOf(sessionId);
        final long tripNs = periodNs + (long) workNs;
        asking.age(tripNs, nowNs);
        group.age(tripNs, nowNs);
        if (group.count >= LEAST_COUNT && Math.min(workNs, group.workNs()) > budgetNs + RESERVE_NS * part) {
            return WaitReason.SERVICE;
        }
        if (group.count < LEAST_COUNT || asking.count == 0) {
            return null;
        }
        final double shareNs = busyCount < MANY_SESSIONS
                ? Math.max(2 * (budgetNs - workNs), budgetNs / (busyCount + 0.5))
                : Math.max(shareAmongManyNs(), LEAST_SHARE_NS * part);
        if (asking.workNs() + asking.costNs / 2 >= shareNs) {
            return WaitReason.SHARE;
        }
        final long leastCount = periodNs / UNTRUSTED_NS;
        final long stallNs = ROUNDS * (roundNs - STALL_NS);
        final boolean isTrusted = asking.trustsOneMore(leastCount, stallNs);
        return group.trustsOneMore(2 * leastCount, stallNs) && isTrusted ? null : WaitReason.BURST;
    }

    /**
     * If few commands are slow, most of many sessions look cheap, so the mean of the group counts too. A session asks when its last command
     * is answered, and nothing may be free at that point of any round. So it gets at least an equal part.
     */
    private double shareAmongManyNs() {
        final double allNs = MANY_PART * budgetNs;
        final double equalNs = allNs / busyCount * Math.min(1, asking.costNs / Math.max(1, group.costNs));
        return Math.max(2 * (allNs - Math.max(workNs, group.workNs())), equalNs);
    }

    private Allowance allowanceOf(final long sessionId) {
        Allowance found = sessions.get(sessionId);
        if (found == null) {
            if (sessions.size() > sweepCount) {
                sessions.keySet().removeIf(id -> !isOpen.test(id) && allowanceOf(id).count == 0);
                sweepCount = 2 * sessions.size();
            }
            found = new Allowance(group.costNs);
            sessions.put(sessionId, found);
        }
        return found;
    }

    public void onAppended(final long index, final long nowNs) {
        busyCount += asking.count == 0 ? 1 : 0;
        asking.onTaken();
        group.onTaken();
        workNs += asking.costNs;
        commit.follow(index, nowNs);
    }

    public void onCommit(final long index) {
        if (commit.endsBy(index)) {
            commit.end(clock.nanoTime());
        }
    }

    /** Called before each command is applied. Reads the clock only if its session differs from that of the previous one. */
    public void onCommand(final long entryTerm, final long index, final long sessionId) {
        if (entryTerm == term && index >= firstIndex) {
            if (runCount == 0 || sessionId != runSessionId) {
                endRun(clock.nanoTime());
                runSessionId = sessionId;
            }
            runCount++;
        }
    }

    /** Called after the last entry of a batch. A pause begins, in which the state is written, or queries and other groups run. */
    public void onEntriesApplied() {
        if (runCount > 0) {
            endRun(clock.nanoTime());
            isPausing = true;
        }
    }

    /** Called when a batch is written, and no committed entry waits. */
    public void onIdle() {
        if (isPausing) {
            endRun(clock.nanoTime());
        }
    }

    private void endRun(final long nowNs) {
        final long spentNs = Math.max(runCount, nowNs - runStartNs);
        runStartNs = nowNs;
        if (isPausing) {
            isPausing = false;
            pauseNs = spentNs;
            earlierPart = lastPart;
            lastPart = (double) batchNs / (batchNs + pauseNs);
            batchNs = 0;
        } else if (runCount > 0) {
            final Allowance own = allowanceOf(runSessionId);
            final double othersNs = workNs - own.workNs();
            own.onApplied(runCount, spentNs, budgetNs);
            group.onApplied(runCount, spentNs, budgetNs);
            workNs = group.count == 0 ? 0 : othersNs + own.workNs();
            busyCount -= own.count == 0 ? 1 : 0;
            batchNs += spentNs;
            runCount = 0;
        }
    }
}
