package io.balsa.etcd;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.agrona.concurrent.NanoClock;

/**
 * Refuses a call that would spend much of its time in the queue of an overloaded store. Otherwise it could miss its deadline, and the outcome
 * of a write would be unknown. The shorter queue also helps leases and locks, which are never refused here.
 *
 * <p>The store counts as overloaded only while it answers steadily, and many calls stay open. So the calls of a burst wait, and so do those
 * during an election.
 *
 * <p>Threading: any thread.
 */
final class Admission {
    /** With fewer open calls, the answers show the demand, not the speed of the store. */
    private static final int LEAST_OPEN = 16;

    /** The answers are counted for this long. A call may always wait this long. */
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** The queue may take this part of a call's time. A lock or a long read passes it several times. */
    private static final int WAITING_PART = 10;

    /** A longer time without an answer is a fault, which says nothing about the speed. */
    private static final long STALL_NS = 2 * PERIOD_NS;

    /** A call with a longer timeout, or with none, counts with this one in the mean. */
    private static final long LONG_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final NanoClock clock;
    private int openCount;
    /** The sum of the timeouts of the open calls. */
    private long openTimeoutsNs;

    private long answeredNs;
    private long periodStartNs;
    private int periodAnswers;
    // The answers of the last two periods, or 0 if the store was not overloaded all the time. A pause spoils only one.
    private int lastAnswers;
    private int earlierAnswers;

    Admission(final NanoClock clock) {
        this.clock = clock;
    }

    /** Returns a handler that is only called for admitted calls. */
    <Q, A> BiFunction<ApiCall<A>, Q, CompletionStage<A>> before(
            final BiFunction<ApiCall<A>, Q, CompletableFuture<A>> handler) {
        return (call, request) -> {
            final long remainingNs = call.remainingNs();
            if (!admits(remainingNs)) {
                return refusalAfter(Math.min(PERIOD_NS, remainingNs / WAITING_PART));
            }
            final CompletableFuture<A> work = handler.apply(call, request);
            final long timeoutNs = Math.min(remainingNs, LONG_TIMEOUT_NS);
            onBegin(timeoutNs);
            final CompletableFuture<A> unused =
                    work.whenComplete((answer, failure) -> onEnd(timeoutNs, failure == null));
            // A cancelled call still counts, because its request stays in the queue.
            return work.copy();
        };
    }

    /** Many clients repeat a refused call at once. Without the delay, reading their requests would take the time of the store. */
    private static <A> CompletableFuture<A> refusalAfter(final long delayNs) {
        return new CompletableFuture<A>()
                .orTimeout(delayNs, TimeUnit.NANOSECONDS)
                .exceptionally(timeout -> {
                    throw EtcdError.TOO_MANY_REQUESTS.exception();
                });
    }

    private synchronized boolean admits(final long remainingNs) {
        if (openCount < 2 * LEAST_OPEN || earlierAnswers == 0 || clock.nanoTime() - answeredNs > STALL_NS) {
            return true;
        }
        final long waitNs = PERIOD_NS * openCount / Math.max(Math.max(earlierAnswers, lastAnswers), periodAnswers);
        // If patient clients fill the queue, refusing the others would not shorten it.
        final long timeoutNs = Math.max(remainingNs, openTimeoutsNs / openCount);
        return waitNs <= Math.max(PERIOD_NS, timeoutNs / WAITING_PART);
    }

    private synchronized void onBegin(final long timeoutNs) {
        openTimeoutsNs += timeoutNs;
        openCount++;
    }

    private synchronized void onEnd(final long timeoutNs, final boolean isAnswered) {
        openTimeoutsNs -= timeoutNs;
        final long nowNs = clock.nanoTime();
        if (--openCount < LEAST_OPEN || nowNs - answeredNs > STALL_NS) {
            earlierAnswers = 0;
            lastAnswers = 0;
            periodAnswers = 0;
        } else if (isAnswered && periodAnswers > 0 && nowNs - periodStartNs >= PERIOD_NS) {
            earlierAnswers = lastAnswers;
            lastAnswers = periodAnswers;
            periodAnswers = 0;
        }
        if (isAnswered) {
            answeredNs = nowNs;
            if (openCount >= LEAST_OPEN && periodAnswers++ == 0) {
                periodStartNs = nowNs;
            }
        }
    }
}
