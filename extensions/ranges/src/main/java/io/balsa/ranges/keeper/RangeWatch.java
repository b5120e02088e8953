package io.balsa.ranges.keeper;

import io.balsa.ranges.client.Futures;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.range.Head;
import io.balsa.ranges.range.Held;
import io.balsa.ranges.range.Range;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Decides which chores one range needs, while its leader is on this host. Threading: the keeper. */
final class RangeWatch {
    /** A lock is settled after this time if another attempt needs its keys. */
    private static final long BLOCKING_NS = TimeUnit.SECONDS.toNanos(1);

    /** Any other lock is settled when its attempt can no longer commit. */
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(6);

    /** Least time between two sweeps. An earlier one would find most old rows still above the horizon. */
    private static final long SWEEP_AGAIN_NS = TimeUnit.SECONDS.toNanos(8);

    /** Least time between two tries to split or merge a range that has not changed. */
    private static final long AGAIN_NS = TimeUnit.SECONDS.toNanos(3);

    /** A sweep of an earlier format reads the whole range. So it is due when the old rows are a quarter of the live ones. Before that, it needs the budget. */
    private static final int OLD_SHARE = 4;

    /** After the change to format 3, such a sweep is the last one. So it is due as soon as the old rows can slow a scan. */
    private static final int HINDERING_BYTES = 128 << 10;

    /** Old versions do not count as size, unless a snapshot keeps this many times the size of a range. A split or a move copies them all. */
    private static final int MOST_OLD_SIZES = 8;

    private static final int SWEEPS_PER_REPEAT = 10;
    private static final int QUICK_MERGE_TRIES = 10;
    private static final int QUIET_RATE_SHARE = 20;

    private final int groupId;
    private final Range range;
    private final KeeperRules rules;
    private final Overdue<Id> locks = new Overdue<>();
    private final Overdue<Id> claims = new Overdue<>();
    private CompletableFuture<?> work = Futures.done();
    private CompletableFuture<?> clearing = Futures.done();
    private boolean isSweeping;
    private Span triedSpan = Span.NONE;
    private long triedNs;
    private long sweptNs;
    private volatile long sweptHorizon;
    private int sweeps;
    private int mergeTries;
    private long countedNs;
    private long countedRequests;
    private long busySinceNs;
    private long quietSinceNs;

    RangeWatch(final int groupId, final Range range, final KeeperRules rules, final long nowNs) {
        this.groupId = groupId;
        this.range = range;
        this.rules = rules;
        countedRequests = range.load().requests();
        triedNs = nowNs;
        sweptNs = nowNs;
        countedNs = nowNs;
        busySinceNs = nowNs;
        quietSinceNs = nowNs;
    }

    boolean watches(final Range other) {
        return range.equals(other);
    }

    private boolean isWorking() {
        return !work.isDone();
    }

    boolean needsFormatTwo() {
        return !range.head().hasFormatTwo() && !range.head().isFrozen();
    }

    boolean isBusy() {
        return countedNs != busySinceNs;
    }

    void clearLocks(final Chores chores, final UnaryOperator<CompletableFuture<?>> reported, final long nowNs) {
        for (final Held held : range.locks().locks()) {
            final long patienceNs = held.isInTheWay() ? BLOCKING_NS : ABANDONED_NS;
            locks.see(held.lock().id(), nowNs, patienceNs, () -> reported.apply(chores.settle(held.lock())));
        }
        for (final Held held : range.locks().claims()) {
            final Lock claim = held.lock();
            final long patienceNs = TimeUnit.MILLISECONDS.toNanos(claim.claimMs());
            claims.see(claim.id(), nowNs, patienceNs, () -> reported.apply(chores.dropClaim(groupId, claim)));
        }
        locks.endRound();
        claims.endRound();
    }

    void measureLoad(final long nowNs) {
        // The pause before the next chore of a kind counts from the end of the last one, so the other kind gets its
        // turn.
        if (isWorking() && isSweeping) {
            sweptNs = nowNs;
        } else if (isWorking()) {
            triedNs = nowNs;
        }
        if (nowNs - countedNs < TimeUnit.SECONDS.toNanos(1)) {
            return;
        }
        final long requests = range.load().requests();
        final double rate = (requests - countedRequests) * 1e9 / (nowNs - countedNs);
        busySinceNs = rate > rules.splitRate() ? busySinceNs : nowNs;
        quietSinceNs = rate * QUIET_RATE_SHARE < rules.splitRate() ? quietSinceNs : nowNs;
        countedNs = nowNs;
        countedRequests = requests;
    }

    /**
     * Starts a split or a merge if one is due, and returns it.
     *
     * @param isWanted says whether another host would take a half of a busy range. Otherwise more ranges only cost more
     */
    @Nullable
    CompletableFuture<?> reshape(final Chores chores, final IntPredicate isWanted, final long nowNs) {
        final Head head = range.head();
        if (isWorking() || head.isFrozen() || (head.span().equals(triedSpan) && nowNs - triedNs < AGAIN_NS)) {
            return null;
        }
        final Key busyMiddle = countedNs - busySinceNs >= rules.quietNs() / 3 && isWanted.test(groupId)
                ? range.load().middle(head.span())
                : null;
        if (head.liveBytes() > rules.splitBytes() || head.bytes() > MOST_OLD_SIZES * rules.splitBytes()) {
            work = chores.splitInHalf(groupId);
        } else if (busyMiddle != null) {
            busySinceNs = countedNs;
            work = chores.split(groupId, busyMiddle);
        } else if (head.bytes() <= rules.mergeBytes()
                && countedNs - quietSinceNs >= rules.quietNs()
                && groupId != Route.FIRST_GROUP) {
            // If the merged range split again, this would never end. A range that keeps failing to merge asks less
            // often.
            work = chores.merge(
                    groupId,
                    head.span().from(),
                    head.bytes() == 0 ? Long.MAX_VALUE : rules.splitBytes() - head.bytes());
            if (++mergeTries > QUICK_MERGE_TRIES) {
                quietSinceNs = countedNs;
            }
        } else {
            return null;
        }
        isSweeping = false;
        triedSpan = head.span();
        triedNs = nowNs;
        return work;
    }

    /** Starts to delete cleared keys, unless that already runs. It runs beside the other chores, which steady clears would otherwise starve. */
    @Nullable
    CompletableFuture<?> deleteCleared(final Chores chores) {
        if (!range.hasClears() || !clearing.isDone()) {
            return null;
        }
        clearing = chores.deleteCleared(groupId, range.horizonForClears());
        return clearing;
    }

    private static boolean needsBudget(final Head head) {
        return head.isMixed()
                && head.oldBytes() * OLD_SHARE < head.liveBytes()
                && (!head.hasFormatThree() || head.oldBytes() < HINDERING_BYTES);
    }

    /** Starts a sweep if one is due, and returns it. */
    @Nullable
    CompletableFuture<?> sweep(final Chores chores, final SweepBudget budget, final long nowNs) {
        final Head head = range.head();
        if (isWorking()
                || head.oldBytes() == 0
                || head.isFrozen()
                || nowNs - sweptNs < SWEEP_AGAIN_NS
                || (needsBudget(head) && !budget.tryTake(head.bytes(), nowNs))) {
            return null;
        }
        isSweeping = true;
        sweptNs = nowNs;
        // A late finish, a merge or an interrupted sweep can leave rows below the horizon. So it repeats at times.
        final long skipped = ++sweeps % SWEEPS_PER_REPEAT == 0 ? -1 : sweptHorizon;
        work = chores.sweep(groupId, skipped).thenCompose(horizon -> {
            sweptHorizon = horizon;
            return range.head().hasFormatThree() && range.head().isMixed() ? chores.separate(groupId) : Futures.done();
        });
        return work;
    }
}
