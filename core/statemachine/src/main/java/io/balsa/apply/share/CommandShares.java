package io.balsa.apply.share;

import io.balsa.client.request.WaitReason;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Says whether the log of a leader has room for the next command of a session, and how long its answer would take.
 *
 * <p>Both results are pure functions of the events in one term: the methods {@code on...}. Asking changes nothing, and no method reads a
 * clock. A command cannot leave the log, so it must pass three limits:
 *
 * <ul>
 *   <li><b>Credit.</b> The next commands of a session may cost more than its last ones. So only its own applied commands raise their
 *       number, as in the slow start of TCP.
 *   <li><b>Share.</b> The log has a <em>budget</em> of work. A session may take an equal part of it, and more while the others leave it
 *       free (Choudhury and Hahne, dynamic queue thresholds).
 *   <li><b>Reserve.</b> A session without commands in the log needs neither, until the log holds a reserve beyond the budget.
 * </ul>
 *
 * <p>Threading: the owner of the state; the duty cycle calls {@link #onCommitted} at any time. Allocates only for a new session.
 */
public final class CommandShares {
    /** The budget if commits take no time. */
    static final long QUEUE_NS = 120_000_000;
    /** The budget grows by this many rounds, so that a single session keeps the state machine busy behind a slow disk. */
    static final double ROUNDS = 1.5;
    /** A pause between two batches counts like a commit, up to this length. A longer one may grow with the batch. */
    static final long MAX_PAUSE_NS = 400_000_000;

    /** A session may take this many times what is free of the budget. So one takes nearly all, and several get equal parts. */
    static final int FREE_SHARES = 8;

    static final long RESERVE_NS = 1_000_000_000;
    /** Limits the {@linkplain Account#unearnedCount unearned commands} of all sessions together. */
    static final int MAX_UNEARNED_COUNT = 32;
    /** The work in the log counts this many times for a deadline. The rest is for wrong estimates and the way of the answer. */
    static final double MARGIN = 1.25;

    /** The cost of a session is the mean of at least this many commands. The group's follows faster. */
    static final int MEAN_COUNT = 32;

    private static final Account UNKNOWN = new Account(0, 0);

    private final LongPredicate isOpen;
    private final Long2ObjectHashMap<Account> sessions = new Long2ObjectHashMap<>();
    private final Account group = new Account(0, Account.FIRST_COUNT);
    /** Like the group, but with the times that the costs of the sessions had predicted. */
    private final Account predicted = new Account(0, Account.FIRST_COUNT);

    private final Delay commit = new Delay();
    private long pauseNs;
    private int sweepCount;

    // Sums over the sessions.
    private double sessionsNs;
    private int unearnedCount;
    private int busyCount;

    /** @param isOpen returns false for a session that may be forgotten */
    public CommandShares(final LongPredicate isOpen) {
        this.isOpen = isOpen;
    }

    /** Returns why the next command of a session does not fit, or null. */
    public @Nullable WaitReason whyWait(final long sessionId, final long nowNs) {
        // The state machine works on one command while the next is committed.
        if (group.count() <= 1) {
            return null;
        }
        final double budgetNs = QUEUE_NS + ROUNDS * (commit.usualNs() + Math.min(pauseNs, MAX_PAUSE_NS));
        final double workNs = workNs();
        if (workNs > budgetNs + RESERVE_NS) {
            return WaitReason.SERVICE;
        }
        final Account own = sessions.getOrDefault(sessionId, UNKNOWN);
        if (own.count() == 0) {
            return null;
        }
        final double shareNs = Math.max(budgetNs / busyCount, FREE_SHARES * (budgetNs - workNs));
        // A correction of the work is divided in proportion to the sessions' own costs.
        if ((own.count() + 0.5) * own.costNs() * workNs > shareNs * sessionsNs) {
            return WaitReason.SHARE;
        }
        final boolean mayStart = own.count() < Account.FIRST_COUNT && unearnedCount < MAX_UNEARNED_COUNT;
        return own.count() < own.credit(nowNs) || mayStart ? null : WaitReason.BURST;
    }

    /**
     * Returns how much time the next command of a session needs, from the end of the log to its caller. Old measurements fade, because
     * refused commands cannot correct them.
     */
    public long neededNs(final long sessionId, final long nowNs) {
        final Account own = sessions.getOrDefault(sessionId, UNKNOWN);
        final double commitNs = Math.max(commit.usualNs() * group.freshness(nowNs), (double) commit.openNs(nowNs));
        final double workNs = workNs();
        final double meanNs = group.freshCostNs(nowNs);
        // An old cost of the session still counts as far as the group confirms it.
        final double ownNs =
                own.costNs() == 0 ? meanNs : Math.max(own.freshCostNs(nowNs), Math.min(own.costNs(), meanNs));
        return (long) (Math.max(commitNs, workNs) + (MARGIN - 1) * workNs + ownNs);
    }

    /**
     * Returns the work in the log. The costs of the sessions miss pauses, rare slow commands, and a service that has become slow. So their
     * sum grows by the recent error, but at most to what the mean cost of the group explains.
     */
    private double workNs() {
        final double correctedNs = sessionsNs * group.costNs() / Math.max(1, predicted.costNs());
        return Math.max(sessionsNs, Math.min(correctedNs, group.workNs()));
    }

    public void onAppended(final long sessionId, final long index, final long nowNs) {
        final Account own = accountOf(sessionId);
        sum(own, -1);
        own.onAppended(nowNs);
        sum(own, 1);
        group.onAppended(nowNs);
        predicted.onAppended(nowNs);
        commit.follow(index, nowNs);
    }

    /** Returns whether {@link #onCommitted} would measure anything. */
    boolean awaits(final long index) {
        return commit.endsBy(index);
    }

    void onCommitted(final long index, final long nowNs) {
        if (commit.endsBy(index)) {
            commit.end(nowNs);
        }
    }

    double costNs(final long sessionId) {
        return accountOf(sessionId).costNs();
    }

    /** Called when some commands of one session were applied in a row. */
    void onApplied(final long sessionId, final int count, final long spentNs, final long nowNs) {
        final Account own = accountOf(sessionId);
        predicted.onApplied(count, count * own.costNs(), nowNs);
        sum(own, -1);
        own.onApplied(count, (double) spentNs, nowNs);
        sum(own, 1);
        group.onApplied(count, (double) spentNs, nowNs);
        // Rounding errors must not add up.
        sessionsNs = busyCount == 0 ? 0 : sessionsNs;
    }

    /** Called with the time after a batch in which no command could be applied: the state was written, or queries or other groups ran. */
    void onPause(final long lengthNs) {
        pauseNs = lengthNs;
        group.charge((double) lengthNs);
    }

    private void sum(final Account own, final int sign) {
        sessionsNs += sign * own.workNs();
        unearnedCount += sign * own.unearnedCount();
        busyCount += own.count() > 0 ? sign : 0;
    }

    private Account accountOf(final long sessionId) {
        Account found = sessions.get(sessionId);
        if (found == null) {
            if (sessions.size() > sweepCount) {
                sessions.keySet()
                        .removeIf(id -> !isOpen.test(id) && accountOf(id).count() == 0);
                sweepCount = 2 * sessions.size();
            }
            found = new Account(Math.max(1, group.costNs()), MEAN_COUNT);
            sessions.put(sessionId, found);
        }
        return found;
    }
}
