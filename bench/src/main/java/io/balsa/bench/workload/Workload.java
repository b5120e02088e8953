package io.balsa.bench.workload;

import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Decides what the clients of a measurement send, and checks the answers. For a typed service, extend {@link TypedWorkload}.
 *
 * <p>The class must be public and have a public constructor without parameters. The harness creates one instance for each load
 * generator. An exception from any method fails the measurement.
 *
 * <p>Threading: one thread at a time. That thread also takes the times, so the methods should be quick and must not block.
 */
public interface Workload {
    /** Result of {@link #onEvent} for an event that no operation has caused. It is counted, but not timed. */
    long UNTIMED = -1;

    /** Returns the names of the kinds of operation, which are reported apart. A name has letters, digits, '_' and '-'. */
    List<String> kinds();

    /** Returns how many clients send in turn, each with its own session. The setting {@code workload.clients} overrides this. */
    default int clients() {
        return 1;
    }

    /** Returns how often {@link #prepare} is called. */
    default long preparations() {
        return 0;
    }

    /** Sends one request that builds the initial state. These commands are applied in order, before anything is measured. */
    default void prepare(final Operation operation) {}

    /** Sends the first request of the next operation, and returns the index of its kind in {@link #kinds}. */
    int next(Operation operation);

    /**
     * Checks an answer, and throws an exception if it is wrong. This method may send one more request. The operation then lasts until
     * that request is answered, too. Ownership: the buffer is borrowed.
     */
    default void onAnswer(final Operation operation, final DirectBuffer buffer, final int offset, final int length) {}

    /** Returns whether it is a normal outcome that the state machine has rejected this request. If not, the load fails. */
    default boolean allowsRejection(final Operation operation, final String reason) {
        return false;
    }

    /** Returns how many further clients only receive events, each with its own session. Their latencies are reported as the kind {@code events}. */
    default int subscribers() {
        return 0;
    }

    /**
     * Sends the command that subscribes a client. It is called once for each subscriber, before anything is measured. The answer goes to
     * {@link #onAnswer}, with the kind {@link Operation#PREPARATION}.
     */
    default void subscribe(final Operation operation) {}

    /**
     * Checks an event that a subscriber has received, and throws an exception if it is wrong. Ownership: the buffer is borrowed.
     *
     * @return the {@linkplain Operation#number number} of the operation that caused the event, or {@link #UNTIMED}. The latency of the
     *     event starts when that operation was due to be sent
     */
    default long onEvent(final DirectBuffer buffer, final int offset, final int length) {
        return UNTIMED;
    }
}
