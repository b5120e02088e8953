package io.balsa.etcd;

import io.balsa.etcd.call.StatusException;
import io.balsa.etcd.memory.FairQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one kind that wait for the store. It has no limit of its own, because the memory of their calls is limited.
 *
 * <p>The first request of a call waits for {@link Admission}, and connections take turns. All other requests go first: those of calls that
 * have begun, renewals of leases, and the gateway's own.
 *
 * <p>Threading: any thread. No lock is held while a request is sent or completed.
 */
final class StoreQueue {
    /** Maximum number of requests in the store, which the queue of Balsa's client can always take. */
    static final int MAX_SENT = 1 << 12;
    /** No call begins while the requests in the store have this length. */
    static final int MAX_SENT_BYTES = 16 << 20;

    /** Time between two checks of calls that wait although the window has room. */
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final NanoClock clock;
    private final Timer timer;
    private final Supplier<StatusException> refusal;
    private final Queue<Request> urgent = new ArrayDeque<>();
    private final FairQueue<Request> calls = new FairQueue<>();
    /** The connections that have a repeated read in the store. Each has only one, because its answer may be discarded again. */
    private final Set<Object> repeating = new HashSet<>();

    private Admission admission;
    private int sentCount;
    private int sentCalls;
    private long sentBytes;
    private boolean isSending;
    private boolean isPollDue;

    /** Runs a task later. */
    interface Timer {
        Future<?> schedule(Runnable task, long delayNs);
    }

    /** A request, and the future for its response. */
    abstract static class Request extends CompletableFuture<byte[]> {
        private final int lengthBytes;
        /** The call that begins with this request, or null. */
        private final @Nullable ApiCall<?> call;

        /** Time from {@link #queuedNs} to the deadline, or {@link Long#MAX_VALUE}. */
        private final long timeoutNs;

        private long queuedNs;
        private long sentNs;
        private int inStore;
        /** Length of an answer that was discarded for lack of memory, or 0. */
        private int answerBytes;

        private @Nullable Future<?> expiry;

        Request(final int lengthBytes, final @Nullable ApiCall<?> call) {
            this.lengthBytes = lengthBytes;
            this.call = call;
            timeoutNs = call == null ? Long.MAX_VALUE : call.remainingNs();
        }

        /** Sends the request to the store. The sender then calls {@link #onAnswer} or {@link #onFailure}. */
        abstract void send();

        private ApiCall<?> call() {
            return Objects.requireNonNull(call);
        }
    }

    /** @param refusal returns the error for a call that has waited too long */
    StoreQueue(final NanoClock clock, final Timer timer, final Supplier<StatusException> refusal) {
        this.clock = clock;
        this.timer = timer;
        this.refusal = refusal;
        admission = Admission.start(clock.nanoTime());
    }

    void add(final Request request) {
        synchronized (this) {
            request.queuedNs = clock.nanoTime();
            if (request.call == null) {
                urgent.add(request);
            } else {
                calls.addLast(request.call.connection(), request);
            }
        }
        sendAll();
        limitWait(request);
    }

    /** Ends the wait of a request when its call ends, or shortly before its deadline. */
    private void limitWait(final Request request) {
        final ApiCall<?> call = request.call;
        synchronized (this) {
            if (call == null || request.inStore > 0 || request.isDone()) {
                return;
            }
            if (call.remainingNs() != Long.MAX_VALUE) {
                request.expiry =
                        timer.schedule(() -> refuse(request, true), Admission.longestWaitNs(call.remainingNs()));
            }
        }
        call.whenEnded(() -> refuse(request, false));
    }

    private void refuse(final Request request, final boolean isLate) {
        synchronized (this) {
            if (request.inStore > 0 || request.isDone()) {
                return;
            }
            if (calls.remove(request.call().connection(), request) && isLate) {
                admission = admission.onRefusal(clock.nanoTime());
            }
            stopExpiry(request);
        }
        request.completeExceptionally(refusal.get());
    }

    /**
     * Completes a request. But if it is the first read of a call, and the answer has no memory now, the request waits and is sent again.
     *
     * @param response called only if the answer is used
     */
    void onAnswer(final Request request, final boolean isRead, final int lengthBytes, final Supplier<byte[]> response) {
        final boolean isPostponed = isRead && request.call != null && !request.call.hasRoomFor(lengthBytes);
        synchronized (this) {
            onEnd(request);
            if (request.call != null) {
                admission = admission.onAnswer(request.sentNs, clock.nanoTime(), request.inStore);
            }
            if (isPostponed) {
                request.inStore = 0;
                request.answerBytes = lengthBytes;
                calls.addFirst(request.call().connection(), request);
            }
        }
        if (isPostponed) {
            limitWait(request);
        } else {
            if (request.call != null) {
                // Otherwise the call would keep the request, and with it the response, until it ends.
                request.call.whenEnded(() -> {});
            }
            try {
                request.complete(response.get());
            } catch (final OutOfMemoryError e) {
                request.completeExceptionally(e);
            }
        }
        sendAll();
    }

    /**
     * Fails a request.
     *
     * @param isTimeout whether the store has stopped answering. The requests that have waited for as long then fail, too. Otherwise each
     *     window of a burst would wait for a timeout of its own
     */
    void onFailure(final Request request, final StatusException failure, final boolean isTimeout) {
        final List<Request> overdue = new ArrayList<>();
        synchronized (this) {
            onEnd(request);
            final long lastNs = clock.nanoTime() - NodeStoreAccess.TIMEOUT.toNanos();
            final Predicate<Request> isOverdue = waiting -> isTimeout && waiting.queuedNs - lastNs <= 0;
            while (!urgent.isEmpty() && isOverdue.test(urgent.element())) {
                overdue.add(urgent.remove());
            }
            for (Request next = calls.poll(isOverdue); next != null; next = calls.poll(isOverdue)) {
                stopExpiry(next);
                overdue.add(next);
            }
        }
        request.completeExceptionally(failure);
        overdue.forEach(waiting -> waiting.completeExceptionally(EtcdError.NO_LEADER.exception()));
        sendAll();
    }

    synchronized boolean isIdle() {
        return sentCount == 0 && urgent.isEmpty();
    }

    private void onEnd(final Request request) {
        sentCount--;
        sentBytes -= request.lengthBytes;
        sentCalls -= request.call == null ? 0 : 1;
        if (request.answerBytes > 0) {
            repeating.remove(request.call().connection());
        }
    }

    /** Only one thread sends at a time, so that the requests of a connection keep their order. */
    private void sendAll() {
        for (Request next = takeNext(false); next != null; next = takeNext(true)) {
            next.send();
        }
    }

    private synchronized @Nullable Request takeNext(final boolean isSender) {
        if (isSending && !isSender) {
            return null;
        }
        final Request next = sentCount >= MAX_SENT ? null : urgent.isEmpty() ? admitCall() : urgent.remove();
        isSending = next != null;
        if (next != null) {
            sentCount++;
            sentBytes += next.lengthBytes;
        }
        return next;
    }

    private @Nullable Request admitCall() {
        while (!calls.isEmpty() && sentCalls < admission.window() && sentBytes < MAX_SENT_BYTES) {
            final long nowNs = clock.nanoTime();
            final Request next =
                    calls.poll(first -> mayBeAnswered(first) && decide(first, nowNs) != Admission.Decision.WAIT);
            if (next == null) {
                pollLater();
                return null;
            }
            if (decide(next, nowNs) == Admission.Decision.SEND) {
                stopExpiry(next);
                next.sentNs = nowNs;
                next.inStore = ++sentCalls;
                if (next.answerBytes > 0) {
                    repeating.add(next.call().connection());
                }
                return next;
            }
            // The timer refuses the call. Many clients repeat a call at once, so an early refusal would only add work.
            admission = admission.onRefusal(nowNs);
        }
        return null;
    }

    private Admission.Decision decide(final Request request, final long nowNs) {
        final long waitedNs = nowNs - request.queuedNs;
        return admission.decide(
                waitedNs,
                request.timeoutNs == Long.MAX_VALUE ? Long.MAX_VALUE : request.timeoutNs - waitedNs,
                nowNs,
                sentCalls);
    }

    private boolean mayBeAnswered(final Request request) {
        return request.answerBytes == 0
                || (!repeating.contains(request.call().connection())
                        && request.call().hasRoomFor(request.answerBytes));
    }

    private void pollLater() {
        if (!isPollDue) {
            isPollDue = true;
            final Future<?> unused = timer.schedule(this::poll, POLL_NS);
        }
    }

    private void poll() {
        synchronized (this) {
            isPollDue = false;
        }
        sendAll();
    }

    private static void stopExpiry(final Request request) {
        if (request.expiry != null) {
            request.expiry.cancel(false);
        }
    }
}
