package io.balsa.statemachine;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;

/**
 * Receives the response of a state machine. Threading: the apply thread. Ownership: {@link #buffer()} is borrowed until the callback
 * returns.
 */
public interface ResponseWriter {
    /**
     * Returns a buffer of {@link #capacity()} bytes. The response starts at offset 0. The initial content is undefined and differs between
     * nodes, so write all bytes up to the length.
     */
    MutableDirectBuffer buffer();

    /** Returns the maximum length of a response in bytes. */
    int capacity();

    /**
     * Sets the length of the response in bytes, from 0 (the default) to {@link #capacity()}.
     *
     * <p>A longer response cannot be sent and is discarded. The client is told that the request was executed, but that its response is too
     * large.
     *
     * @throws IllegalArgumentException if the length is negative
     */
    void length(int length);

    /**
     * Answers a query later, on another thread. Meanwhile, the node applies commands and runs other queries. Call this at most once, as the
     * last step of {@link StateMachine#query}.
     *
     * <p>The answer is linearizable if it comes from one consistent state that is not older than the state during {@code query}. So take a
     * view there, such as a snapshot of the database. Also copy the bytes of the query, which are only borrowed. The view must stay
     * readable while the node replaces the state with a snapshot, and {@link StateMachine#close} must wait for running answers.
     *
     * <p>The executors get up to 256 answers at a time, fewer if {@code max.response.bytes} is above 64 KiB. Further answers wait in the node,
     * and other queries pass them. A waiting answer never runs if the node stops, or if the executor then rejects it; the client asks again.
     * So do not wait for all views to be released. For a command, and outside a node, this method runs the answer at once on the calling thread.
     *
     * @param executor must run the task once, or throw an exception, which this method passes on unless the answer has waited
     * @param answer writes the response to the writer that it gets. If it throws an exception, the query fails as usual
     */
    default void later(final Executor executor, final Consumer<ResponseWriter> answer) {
        answer.accept(this);
    }
}
