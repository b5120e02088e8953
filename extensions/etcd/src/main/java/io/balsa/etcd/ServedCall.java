package io.balsa.etcd;

import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.CallMemory;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.Spool;
import io.balsa.monitoring.Logs;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The part of a call that is the same for gRPC and JSON. It finds memory for the answer, and ends the call exactly once.
 *
 * <p>{@link #send} and {@link #end} report their own failures to the client and to the log. Their callers are usually callbacks of
 * futures, which would swallow an exception.
 *
 * <p>Threading: any thread.
 *
 * @param <A> type of the answers
 */
abstract class ServedCall<A extends Record> implements ApiCall<A> {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());

    /** A unary answer up to this length is never rejected for lack of memory. */
    private static final int SHORT_ANSWER_BYTES = 4 << 10;

    private final ApiMethod<?, A> method;
    private final MessageMemory limits;
    private final long startNs = System.nanoTime();
    private boolean isCounted;
    private boolean isReadOnly;
    private volatile boolean hasEnded;
    private volatile @Nullable Runnable onEnd;
    private volatile @Nullable CallMemory collected;

    /** The answer of a unary call. It is sent together with the end of the call. */
    private @Nullable A answer;

    ServedCall(final ApiMethod<?, A> method, final MessageMemory limits) {
        this.method = method;
        this.limits = limits;
    }

    /** Returns the status of a write whose answer is lost. It must not look like a rejection, or the client would repeat the write. */
    static Status executedBut(final Throwable failure) {
        final Status status = EtcdError.statusOf(failure);
        return Status.UNKNOWN
                .withDescription("balsa: the request was executed, but its records cannot be read: "
                        + (status.description() == null ? status.cause() : status.description()))
                .withCause(status.cause());
    }

    /** Starts the handler of the method, which may reject the call with an exception. */
    final <Q> ApiCall.Listener<Q> open(final Function<ApiCall<A>, ApiCall.Listener<Q>> handler) {
        method.counts().onStart();
        try {
            return handler.apply(this);
        } catch (final RuntimeException e) {
            counted(EtcdError.statusOf(e));
            release();
            throw e;
        }
    }

    /** Counts the end of the call in the metrics, unless it is counted already. Returns its argument. */
    final synchronized Status counted(final Status status) {
        if (!isCounted) {
            isCounted = true;
            method.counts().onEnd(status.code(), System.nanoTime() - startNs);
        }
        return status;
    }

    abstract byte[] encode(A message);

    abstract void encode(A message, Spool target);

    /** Sends one answer of a stream. */
    abstract void write(byte[] message);

    /** @param message the answer of a unary call, or null */
    abstract void finish(byte @Nullable [] message, Status status);

    /** Ends a unary call with a long answer, and releases the spool afterwards. */
    abstract void finish(Spool message);

    @Override
    public abstract void interrupt(Status status);

    @Override
    public final boolean hasEnded() {
        return hasEnded || isCancelled();
    }

    @Override
    public final void whenEnded(final Runnable task) {
        onEnd = task;
        if (hasEnded) {
            task.run();
        }
    }

    @Override
    public final boolean hasRoomFor(final int answerBytes) {
        return answerBytes <= SHORT_ANSWER_BYTES
                || !isUnary()
                || limits.hasRoomForRead(answerBytes, hasUnsentAnswers());
    }

    /** Returns whether earlier answers still wait to be sent on the connection. */
    boolean hasUnsentAnswers() {
        return false;
    }

    final boolean isUnary() {
        return method.kind() == CallKind.UNARY;
    }

    @Override
    public final void markReadOnly() {
        isReadOnly = true;
    }

    @Override
    public final synchronized CallMemory memory() {
        if (hasEnded) {
            throw Status.CANCELLED.asRuntimeException();
        }
        CallMemory memory = collected;
        if (memory == null) {
            memory = new CallMemory(limits);
            collected = memory;
        }
        return memory;
    }

    @Override
    public final boolean tryKeep(final int bytes) {
        if (limits.openCalls().isReserveFull()) {
            return false;
        }
        limits.openCalls().add(bytes);
        return true;
    }

    @Override
    public final void releaseKept(final int bytes) {
        limits.openCalls().add(-bytes);
    }

    @Override
    public final void send(final A message) {
        if (isUnary()) {
            answer = message;
        } else if (!hasEnded) {
            try {
                write(encode(message));
            } catch (final RuntimeException | Error e) {
                release();
                interrupt(reported(EtcdError.statusOf(e)));
            }
        }
    }

    @Override
    public final void end(final Status status) {
        final A only = answer;
        answer = null;
        if (!tryEnd()) {
            return;
        }
        final CallMemory memory = collected;
        try {
            if (only == null || !status.isOk()) {
                release();
                finish(null, reported(status));
            } else if (memory == null) {
                endOnHeap(encode(only));
            } else {
                final CompletionStage<Spool> encoded = memory.process(() -> spooled(only));
                encoded.thenAccept(this::finish).exceptionally(this::loseAnswer);
            }
        } catch (final RuntimeException | Error e) {
            loseAnswer(e);
        }
    }

    /** Releases what the call has collected. The call sends nothing more. */
    final void release() {
        tryEnd();
        final Runnable task = onEnd;
        if (task != null) {
            task.run();
        }
        final CallMemory memory = collected;
        if (memory != null) {
            memory.release();
        }
    }

    /** Logs an unexpected exception, and adds its text to the status for the client. */
    final Status reported(final Status status) {
        final Throwable cause = status.cause();
        if (cause == null || (status.description() != null && !(cause instanceof Error))) {
            return status;
        }
        LOGGER.log(System.Logger.Level.WARNING, "a call fails: method=" + method.name(), cause);
        return status.description() == null ? status.withDescription("balsa: " + cause) : status;
    }

    private synchronized boolean tryEnd() {
        final boolean isFirst = !hasEnded;
        hasEnded = true;
        return isFirst;
    }

    private void endOnHeap(final byte[] bytes) {
        if (bytes.length > SHORT_ANSWER_BYTES
                && (isReadOnly
                        ? limits.unaryAnswers().isReserveFull()
                        : limits.unaryAnswers().isOverdrawn())) {
            throw MessageMemory.refusal();
        }
        finish(bytes, Status.OK);
    }

    private Spool spooled(final A message) {
        final Spool spool = new Spool(limits);
        try {
            encode(message, spool);
            return spool;
        } catch (final RuntimeException | Error e) {
            spool.release();
            throw e;
        } finally {
            release();
        }
    }

    private @Nullable Void loseAnswer(final Throwable failure) {
        release();
        finish(null, reported(isReadOnly ? EtcdError.statusOf(failure) : executedBut(failure)));
        return null;
    }
}
