package io.balsa.apply.call;

import io.balsa.apply.progress.ApplyProgress;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.StorageException;
import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the state machine and handles its exceptions. Also decides when the state machine may change timers and send
 * events. The state machine may do so only in calls that all nodes make at the same position of the log.
 *
 * <ul>
 *   <li>If a command throws an exception, only that command fails. State machines are deterministic, so the command
 *       fails on all nodes. The node must not stop, because then all nodes would stop, and they would stop again after each restart.
 *       The node then checks that the command did fail on the others, see {@link ThrownExceptions}.
 *   <li>If a query throws, the client gets the reason. If {@link #canTake} throws, the result is false. The node must not stop, because the
 *       client would then send the request to the next node, and stop that node, too.
 *   <li>If {@link #beginSnapshot} throws, there is no snapshot. The node must not stop, because then each node would stop at its next
 *       snapshot.
 *   <li>An exception does stop the node if its cause is local to this node, such as its memory, its disk or its JVM.
 * </ul>
 *
 * <p>Checked exceptions are handled in the same way. The state machine's methods declare no checked exceptions, but Kotlin, Groovy and
 * Scala code can still throw them.
 *
 * <p>Threading: the apply thread.
 */
public final class MachineCalls {
    private static final System.Logger LOG = Logs.named("io.balsa.statemachine");
    /**
     * Maximum number of nested causes to check in an exception. A limit is needed, because the chain of causes can
     * contain a cycle.
     */
    private static final int MOST_CAUSES = 100;

    private final StateMachine stateMachine;
    private final ThrownExceptions exceptions;
    private final ApplyProgress progress;
    private CallScratch scratch;
    /** Null for a state machine in memory. */
    private @Nullable CallEffects effects;

    private boolean isApplying;
    private long failedCount;

    public MachineCalls(final StateMachine stateMachine, final CallScratch scratch, final ApplyProgress progress) {
        this.progress = progress;
        exceptions = new ThrownExceptions(progress);
        this.scratch = scratch;
        this.stateMachine = stateMachine;
    }

    public ThrownExceptions exceptions() {
        return exceptions;
    }

    public ApplyProgress progress() {
        return progress;
    }

    public RunningCall running() {
        return scratch.running();
    }

    public ResponseBuffer response() {
        return scratch.response();
    }

    /** Called by a thread before it makes calls. */
    public void use(final CallScratch ofThread) {
        scratch = ofThread;
    }

    /** Records the effects of all later calls. While the effects are replayed, they replace the calls. */
    public void useEffects(final CallEffects newEffects) {
        effects = newEffects;
    }

    /** Returns whether recorded effects replace the calls to the state machine. */
    public boolean isReplaying() {
        return effects != null && effects.isReplaying();
    }

    /** Called when the state machine has changed a timer. A cancelled timer has the expiry {@code NOT_SCHEDULED}. */
    public void onTimerChanged(final long timerId, final long expiryMs) {
        if (effects != null && !effects.isReplaying()) {
            effects.addTimer(timerId, expiryMs);
        }
    }

    /** Called when the state machine has sent an event. */
    public void onEvent(final long sessionId, final DirectBuffer event, final int offset, final int length) {
        if (effects != null && !effects.isReplaying()) {
            effects.addEvent(sessionId, event, offset, length);
        }
    }

    /** Records the end of a call. In a replay, repeats the whole call instead, and returns its recorded status. */
    private ResponseStatus endCall(final ResponseStatus status, final @Nullable ResponseBuffer response) {
        if (effects == null) {
            return status;
        }
        if (effects.isReplaying()) {
            return effects.repeatCall(response);
        }
        effects.endCall(status, response);
        return status;
    }

    /** Throws an exception if the state machine may not change timers or send events now. */
    public void checkApplying() {
        if (!isApplying && !isReplaying()) {
            throw new IllegalStateException(
                    "the state machine may change timers and send events only while it handles a command, an"
                            + " expired timer, or the start or end of a session; otherwise the nodes would differ");
        }
    }

    /**
     * Applies a command. The caller must have opened {@code response} for writing.
     *
     * @return {@link ResponseStatus#QUERY_FAILED} if the state machine threw an exception; the response then contains the same bytes on all
     *     nodes
     */
    public ResponseStatus apply(final CommittedCommand command, final ResponseBuffer response) {
        scratch.onCommand();
        return endCall(isReplaying() ? ResponseStatus.OK : callApply(command, response), response);
    }

    private ResponseStatus callApply(final CommittedCommand command, final ResponseBuffer response) {
        beginApplying(ServiceCall.APPLY);
        try {
            stateMachine.apply(command, response);
            return response.status();
        } catch (final Exception e) {
            if (isFaultOfThisNode(e)) {
                throw e;
            }
            // A rejection is a normal result, unless another exception has caused it, such as that of a codec.
            if (!(e instanceof CommandRejectedException) || e.getCause() != null) {
                exceptions.add(e);
            }
            if (e instanceof CommandRejectedException) {
                response.explain(String.valueOf(e.getMessage()));
            } else {
                response.explain("");
                onFailed("while applying a command, which counts as applied: index=" + command.index(), e);
            }
        } finally {
            endApplying();
        }
        return ResponseStatus.QUERY_FAILED;
    }

    /** Calls {@link TimedStateMachine#onTimer}. The timer counts as expired even if that method throws. */
    public void expire(final TimedStateMachine timed, final long timerId, final long expiryMs) {
        if (!isReplaying()) {
            callTimer(timed, timerId, expiryMs);
        }
        endCall(ResponseStatus.OK, null);
    }

    private void callTimer(final TimedStateMachine timed, final long timerId, final long expiryMs) {
        beginApplying(ServiceCall.TIMER);
        try {
            timed.onTimer(timerId, expiryMs);
        } catch (final Exception e) {
            if (isFaultOfThisNode(e)) {
                throw e;
            }
            exceptions.add(e);
            onFailed("while handling a timer, which counts as expired: timerId=" + timerId, e);
        } finally {
            endApplying();
        }
    }

    /**
     * Tells the state machine that a session was opened or has ended. The session opens or ends even if the state
     * machine throws an exception.
     *
     * @param end why the session has ended; null if the session was just opened
     */
    public void session(final SessionStateMachine machine, final long sessionId, final @Nullable SessionEnd end) {
        if (!isReplaying()) {
            callSession(machine, sessionId, end);
        }
        endCall(ResponseStatus.OK, null);
    }

    private void callSession(final SessionStateMachine machine, final long sessionId, final @Nullable SessionEnd end) {
        beginApplying(ServiceCall.SESSION);
        try {
            if (end == null) {
                machine.onSessionOpened(sessionId);
            } else {
                machine.onSessionClosed(sessionId, end);
            }
        } catch (final Exception e) {
            if (isFaultOfThisNode(e)) {
                throw e;
            }
            exceptions.add(e);
            onFailed("when it was notified of a session: sessionId=" + sessionId, e);
        } finally {
            endApplying();
        }
    }

    private void beginApplying(final ServiceCall kind) {
        isApplying = true;
        running().begin(kind);
    }

    private void endApplying() {
        running().end();
        isApplying = false;
    }

    /**
     * Calls {@link StateMachine#canTake}. If this throws, the command must not be added to the log, because applying it could throw, too.
     */
    public boolean canTake(final DirectBuffer buffer, final int offset, final int length, final long pendingBytes) {
        final UnsafeBuffer question = scratch.question;
        question.wrap(buffer, offset, length);
        running().begin(ServiceCall.ADMISSION);
        try {
            return stateMachine.canTake(question, 0, length, pendingBytes);
        } catch (final Throwable e) {
            throwUnlessHarmless(e);
            onFailed("when it was asked to accept a command, which was therefore rejected", e);
            return false;
        } finally {
            running().end();
        }
    }

    /** Returns how many calls outside of entries have thrown an exception. */
    public synchronized long failedCount() {
        return failedCount;
    }

    /** Calls {@link DiskStateMachine#isDiskFull}. Returns false for a state machine in memory. */
    public boolean isDiskFull() {
        running().begin(ServiceCall.ADMISSION);
        try {
            return stateMachine instanceof DiskStateMachine onDisk && onDisk.isDiskFull();
        } finally {
            running().end();
        }
    }

    /** Lets the state machine begin a snapshot or a checkpoint. If this throws, returns a view that fails when it is written. */
    public @Nullable StateSnapshot beginSnapshot(final Supplier<@Nullable StateSnapshot> call) {
        running().begin(ServiceCall.SNAPSHOT);
        try {
            return call.get();
        } catch (final Exception e) {
            if (isFaultOfThisNode(e)) {
                throw e;
            }
            return new FailedView(e);
        } finally {
            running().end();
        }
    }

    /** Handles an exception from a method that returns a hash. Such a method changes nothing, so the node continues. */
    public void onHashFailed(final Throwable thrown) {
        throwUnlessHarmless(thrown);
        onFailed("when it was asked for a hash of its state, so the state is not compared", thrown);
    }

    /**
     * Executes a query. The caller must have opened {@code response} for writing. If the status is {@link ResponseStatus#QUERY_FAILED}, the
     * response contains the reason.
     */
    public ResponseStatus query(
            final long connectionId,
            final String user,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ResponseBuffer response,
            final long appliedIndex) {
        final UnsafeBuffer question = scratch.question;
        question.wrap(buffer, offset, length);
        scratch.onQuery();
        running().beginQuery(connectionId);
        try {
            stateMachine.query(user, question, 0, length, response);
            return response.status();
        } catch (final Throwable e) {
            return onQueryFailed(e, response, appliedIndex);
        } finally {
            running().endQuery();
            if (BorrowedViews.REVOKED) {
                question.wrap(0, 0);
            }
        }
    }

    /** Writes into the response why a query has failed, unless the disk of the state has failed. Any thread may call this. */
    public ResponseStatus onQueryFailed(final Throwable e, final ResponseBuffer response, final long appliedIndex) {
        if (stateMachine instanceof DiskStateMachine && hasCause(e, ApplyException.class)) {
            throw new ApplyException(
                    "a query could not read the state on disk: appliedIndex=" + appliedIndex + ", cause="
                            + Callbacks.textOf(e) + "; the node stops. Repair the disk, and start the node again",
                    e);
        }
        if (e instanceof CommandRejectedException) {
            response.explain(String.valueOf(e.getMessage()));
        } else {
            throwUnlessHarmless(e);
            onFailed("while answering a query; the client got this error", e);
            response.explain("query failed: appliedIndex=" + appliedIndex + ", cause=" + Callbacks.textOf(e));
        }
        return ResponseStatus.QUERY_FAILED;
    }

    /**
     * Returns whether an exception is caused by a problem of this node alone. In that case, other nodes may have
     * applied the command successfully. Also checks the causes, because code often wraps exceptions. An
     * {@link java.io.IOException} does not count as such a problem, because parsers throw it for invalid input, which
     * all nodes receive.
     */
    private static boolean isFaultOfThisNode(final Exception thrown) {
        return hasCause(thrown, Error.class)
                || hasCause(thrown, ApplyException.class)
                || hasCause(thrown, StorageException.class);
    }

    private static boolean hasCause(final Throwable thrown, final Class<? extends Throwable> type) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++) {
            if (type.isInstance(cause)) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    /**
     * Rethrows an error if the node must stop because of it. This is for calls that do not change the state, such as queries. In such a
     * call, an {@code OutOfMemoryError} or a stack overflow does no damage, and is not rethrown.
     */
    public static void throwUnlessHarmless(final Throwable thrown) {
        if (thrown instanceof VirtualMachineError error
                && !(thrown instanceof OutOfMemoryError || thrown instanceof StackOverflowError)) {
            throw error;
        }
    }

    private synchronized long countFailure() {
        return ++failedCount;
    }

    /** Logs only the first, second, fourth, eighth error and so on. So a client that repeats a failing request cannot fill the disk. */
    private void onFailed(final String circumstances, final Throwable cause) {
        if (Long.bitCount(countFailure()) != 1) {
            return;
        }
        final String text = "the state machine threw an exception " + circumstances;
        try {
            LOG.log(Level.WARNING, text, cause);
        } catch (final RuntimeException | StackOverflowError e) {
            // The logger called a method of the exception, and that user code threw. Log plain text instead.
            LOG.log(Level.WARNING, text + ", cause=" + Callbacks.textOf(cause));
        }
    }
}
