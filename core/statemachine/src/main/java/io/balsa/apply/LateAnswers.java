package io.balsa.apply;

import io.balsa.apply.WaitingAnswers.Deferral;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.apply.share.ExecutorQueue;
import io.balsa.client.ResponseStatus;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.pool.BufferPool;
import io.balsa.statemachine.ResponseWriter;
import java.util.BitSet;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.collections.Hashing;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The answers that other threads write, see {@link ResponseWriter#later}. Each started answer has a buffer from a pool. So these threads
 * never wait for the egress ring. If no buffer is free, only the answer waits, and later queries pass it.
 *
 * <p>If other groups have exhausted the pool, a group still starts one answer at a time. That answer takes its buffer only when it runs.
 *
 * <p>Threading: the duty cycle calls {@link #send}, {@link #tick} and {@link #look}. Any thread may call {@link #silentTicks}. The
 * owner of the state calls the other methods.
 */
final class LateAnswers implements AutoCloseable {

    private final MachineCalls calls;
    private final int maxResponseLength;
    private final Runnable wakeCycle;
    private final BufferPool pool;
    private final Queue<Answer> written = new ManyToOneConcurrentArrayQueue<>(ApplyLimits.MAX_LATE_ANSWERS);
    private final Queue<Answer> free;
    private final WaitingAnswers waiting;
    private final NanoClock clock;
    private final ExecutorQueue queue = new ExecutorQueue();
    /** The connections whose last query with a deadline got a late answer, by a hash of their id. */
    private final BitSet lateConnections = new BitSet();

    private final int mostUnsent;
    /** The answers that were started, but not sent yet. */
    private final AtomicInteger unsentCount = new AtomicInteger();

    private final AtomicLong startedCount = new AtomicLong();
    private final AtomicLong finishedCount = new AtomicLong();
    private long finishedCountAtTick;
    private final AtomicLong silentTicks = new AtomicLong();
    private final AtomicLong lookCount = new AtomicLong();
    private final AtomicBoolean hasWaited = new AtomicBoolean();

    private volatile boolean isClosed;

    /** The answer that waits for room in the egress ring. */
    private @Nullable Answer unsent;

    LateAnswers(final MachineCalls calls, final ApplyMemory memory, final NanoClock clock, final Runnable wakeCycle) {
        this.clock = clock;
        this.calls = calls;
        maxResponseLength = memory.maxResponseLength;
        pool = memory.lateAnswers;
        this.wakeCycle = wakeCycle;
        free = new OneToOneConcurrentArrayQueue<>(memory.limits.keptAnswers());
        waiting = new WaitingAnswers(memory.waitingAnswerBytes);
        mostUnsent = Math.min(ApplyLimits.MAX_LATE_ANSWERS, ApplyLimits.MAX_LATE_BYTES / maxResponseLength);
    }

    boolean hasRoom() {
        return waiting.hasRoom() || (waiting.isEmpty() && hasBuffer());
    }

    /** Gives an answer to its executor, or lets it wait. There must be {@linkplain #hasRoom room}. */
    void add(final Deferral deferral) {
        if (waiting.isEmpty() && hasBuffer()) {
            start(deferral);
        } else {
            waiting.add(deferral);
        }
    }

    /** Returns how much time the next query of a connection would need, if it is answered like its last one. */
    long neededNs(final long connectionId) {
        return lateConnections.get(bitOf(connectionId))
                ? queue.neededNs(startedCount.get() + waiting.countBefore(connectionId) + 1)
                : 0;
    }

    /** Called after each query with a deadline. */
    void onQuery(final long connectionId, final boolean isLate) {
        lateConnections.set(bitOf(connectionId), isLate);
    }

    private static int bitOf(final long connectionId) {
        return (char) Hashing.hash(connectionId);
    }

    boolean canStartWaiting() {
        return !waiting.isEmpty() && hasBuffer();
    }

    /** Starts the next waiting answer. The previous reply must be sent. */
    void startWaiting(final PendingReply reply) {
        final Deferral deferral = waiting.remove();
        try {
            start(deferral);
        } catch (final Throwable e) {
            MachineCalls.throwUnlessHarmless(e);
            // A snapshot may have replaced the state and its executor. This status makes the client ask again.
            reply.request(deferral.connectionId(), deferral.correlationId(), ResponseStatus.NOT_LEADER, 0);
        }
    }

    private boolean hasBuffer() {
        final int count = unsentCount.get();
        return count == 0 || (count < mostUnsent && !pool.isExhausted());
    }

    private void start(final Deferral deferral) {
        final Answer reused = free.poll();
        final Answer answer = reused != null ? reused : new Answer();
        answer.connectionId = deferral.connectionId();
        answer.correlationId = deferral.correlationId();
        answer.appliedIndex = deferral.appliedIndex();
        answer.number = startedCount.get() + 1;
        answer.deferredAtLook = deferral.lookCount();
        answer.memory = pool.isExhausted() ? BufferPool.NONE : pool.take(maxResponseLength);
        unsentCount.incrementAndGet();
        answer.writer.set(deferral.writer());
        try {
            deferral.executor().execute(answer);
        } catch (final Throwable e) {
            // Never reuse this answer: an executor that could not start a thread may still have it in its queue.
            if (answer.writer.getAndSet(null) != null) {
                pool.release(answer.memory);
                unsentCount.decrementAndGet();
            }
            throw e;
        }
        startedCount.incrementAndGet();
    }

    void tick() {
        final long finished = finishedCount.get();
        final boolean isSilent = finished == finishedCountAtTick && finished < startedCount.get();
        silentTicks.setRelease(isSilent ? silentTicks.getPlain() + 1 : 0);
        finishedCountAtTick = finished;
    }

    /** Returns for how many ticks no started answer has finished. The age of the oldest answer would mistake a long queue for a hang. */
    long silentTicks() {
        return silentTicks.getAcquire();
    }

    /**
     * Returns whether an answer has begun to run since the last call, after it had waited from one call to the next. The age of the oldest
     * answer would mistake a hang for a long queue.
     */
    boolean look() {
        lookCount.incrementAndGet();
        return hasWaited.getAndSet(false);
    }

    long lookCount() {
        return lookCount.get();
    }

    /** Sends the written answers until the ring is full. Returns their number. */
    int send(final EgressRing egress) {
        int count = 0;
        while (count < ApplyLimits.MAX_LATE_ANSWERS) {
            final Answer answer = unsent != null ? unsent : written.poll();
            if (answer == null || !answer.trySend(egress)) {
                unsent = answer;
                break;
            }
            unsent = null;
            pool.release(answer.memory);
            answer.memory = BufferPool.NONE;
            answer.response.bytes().wrap(BufferPool.NONE);
            free.offer(answer);
            unsentCount.decrementAndGet();
            count++;
        }
        return count;
    }

    /** Returns whether an answer is running, or waits for a buffer or for the egress ring. */
    boolean isOpen() {
        return unsent != null || !waiting.isEmpty() || finishedCount.get() < startedCount.get();
    }

    /** Returns whether all answers are sent, and the last tick has seen that. */
    boolean isIdle() {
        return unsentCount.get() == 0 && waiting.isEmpty() && silentTicks() == 0;
    }

    /** Returns the buffers to the pool. An answer that is still running calls this again. */
    @Override
    public synchronized void close() {
        isClosed = true;
        waiting.clear();
        for (Answer answer = unsent != null ? unsent : written.poll(); answer != null; answer = written.poll()) {
            pool.release(answer.memory);
        }
        unsent = null;
    }

    private final class Answer implements Runnable {
        private final ResponseBuffer response = new ResponseBuffer();
        private UnsafeBuffer memory = BufferPool.NONE;
        private long connectionId;
        private long correlationId;
        private long appliedIndex;
        private long deferredAtLook;
        private long number;
        private final AtomicReference<@Nullable Consumer<ResponseWriter>> writer = new AtomicReference<>();
        private ResponseStatus status = ResponseStatus.OK;
        private @Nullable Throwable thrown;

        @Override
        public void run() {
            final Consumer<ResponseWriter> task = writer.getAndSet(null);
            if (task == null) {
                return;
            }
            if (lookCount() > deferredAtLook + 1) {
                hasWaited.set(true);
            }
            final long startNs = clock.nanoTime();
            queue.onBegin(number);
            if (tryGetMemory()) {
                write(task);
            } else {
                // This status makes the client ask again.
                response.open(0);
                status = ResponseStatus.NOT_LEADER;
            }
            response.seal();
            queue.onEnd(clock.nanoTime() - startNs);
            finishedCount.incrementAndGet();
            written.add(this);
            if (isClosed) {
                close();
            }
            wakeCycle.run();
        }

        private boolean tryGetMemory() {
            try {
                memory = memory.capacity() > 0 ? memory : pool.take(maxResponseLength);
                return true;
            } catch (final OutOfMemoryError e) {
                return false;
            }
        }

        private void write(final Consumer<ResponseWriter> task) {
            response.bytes().wrap(memory);
            response.open(maxResponseLength);
            try {
                task.accept(response);
                status = response.status();
            } catch (final Throwable e) {
                thrown = e;
            }
        }

        private boolean trySend(final EgressRing egress) {
            if (thrown != null) {
                status = calls.onQueryFailed(thrown, response, appliedIndex);
                thrown = null;
            }
            return egress.offerReply(
                    connectionId, correlationId, status.code(), response.bytes(), 0, response.sendLength());
        }
    }
}
