package io.balsa.etcd;

import io.balsa.access.Caller;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.CallMemory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One call of a client, over gRPC or as JSON.
 *
 * <p>Threading: any thread, but only one at a time. {@link #isCancelled}, {@link #isReady} and the methods that {@link StoreQueue} uses
 * may be called at any time.
 *
 * @param <A> type of the answers
 */
interface ApiCall<A> {
    /** Returns the authentication token of the user, or null. */
    @Nullable
    String token();

    /** Returns the holder of the certificate that the client has shown, or null without one from a trusted authority. */
    default @Nullable Caller certified() {
        return null;
    }

    default Caller caller() {
        return Objects.requireNonNullElse(certified(), Caller.ANONYMOUS);
    }

    /** Returns whether the client wants the call to end if this node knows no leader. */
    boolean needsLeader();

    /** Returns the time until the deadline that the client has set, or {@link Long#MAX_VALUE}. */
    default long remainingNs() {
        return Long.MAX_VALUE;
    }

    /** Returns an object that stands for the client's connection. */
    default Object connection() {
        return this;
    }

    /** Runs a task when the call has ended, or at once if it has. The task replaces an earlier one. */
    default void whenEnded(final Runnable task) {}

    /** Returns whether an answer of this length should be built now. If not, a read waits until clients have received earlier answers. */
    default boolean hasRoomFor(final int answerBytes) {
        return true;
    }

    /** Reports that the call now waits for another client. The call ends if there is no memory for such a wait. */
    default void onEndlessWait() {}

    /** Declares that a unary call changes nothing. If memory is short, the server may then send an error instead of the answer. */
    default void markReadOnly() {}

    /**
     * Declares that a unary call may wait for an unlimited time. The call must not keep its request in memory while it waits. If the client
     * has set a deadline, the call still ends at that deadline. Only the handler may call this method, and only before the handler returns.
     */
    default void expectLongWait() {}

    /** Returns the memory in which a unary call collects a long answer. The end of the call releases it. */
    default CallMemory memory() {
        throw new UnsupportedOperationException("only a unary call of a client can have a long answer");
    }

    /**
     * Counts the memory of a request that the listener of a stream keeps for later. While it keeps many, the client cannot send more.
     * Only {@link Listener#onRequest} may call this method.
     *
     * @throws io.balsa.etcd.call.StatusException if there is no memory
     */
    default void holdRequests(final int bytes) {}

    /** Stops counting bytes of {@link #holdRequests}. The end of the call does that, too. */
    default void releaseRequests(final int bytes) {}

    /** Counts memory that a stream keeps for a long time, such as a watch. Returns false if there is none. */
    default boolean tryKeep(final int bytes) {
        return true;
    }

    /** Stops counting bytes of {@link #tryKeep}. The listener must also do that when the call ends. */
    default void releaseKept(final int bytes) {}

    /** Sends an answer. Ignored after the end of the call. */
    void send(A answer);

    /**
     * Ends the call. If the method has exactly one answer, send that answer before ending with {@link Status#OK}. Ignored after the end of
     * the call.
     */
    void end(Status status);

    /** Ends the call, and notifies its handler as if the client had cancelled it. Any thread may call this at any time. */
    default void interrupt(final Status status) {
        end(status);
    }

    /** Returns whether either side has ended the call. Any thread may call this at any time. */
    default boolean hasEnded() {
        return isCancelled();
    }

    /** Returns whether the client has ended the call. */
    boolean isCancelled();

    /**
     * Returns whether the client reads fast enough to get another answer of about {@code bytes} bytes. If so, the answer will not wait in
     * memory for long.
     */
    boolean isReady(long bytes);

    /**
     * Receives the client's actions during a call. Called on one thread at a time.
     *
     * @param <Q> type of the requests
     */
    interface Listener<Q> {
        /** The client has sent a request. */
        void onRequest(Q request);

        /** The client will send no more requests. It may still wait for answers. */
        void onLastRequest();

        /** Called when {@link #isReady} may return true again, after it has returned false. */
        default void onReady() {}

        /** The client is gone or has ended the call. */
        default void onCancel() {}
    }
}
