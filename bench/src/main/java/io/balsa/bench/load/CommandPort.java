package io.balsa.bench.load;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands for a load generator. A port is a client of the cluster and knows the format of its commands.
 *
 * <p>Threading: one thread calls all methods except {@link #wakeup}.
 */
public interface CommandPort {
    /** Starts a new load, whose tags begin at 0. A port that serves only one load need not implement this method. */
    default void begin() {}

    /**
     * Sends one command.
     *
     * @param tag number that identifies the command; it is returned with the answer
     * @return false if too many commands are outstanding; call {@link #poll} and retry
     */
    boolean offer(long tag);

    /**
     * Delivers the available answers. If there are none, waits for one.
     *
     * @param maxWaitNs longest wait in nanoseconds, 0 for none; the wait may end earlier
     */
    void poll(AnswerHandler handler, long maxWaitNs);

    /** Returns the names of the workload's kinds of operation. */
    default List<String> kinds() {
        return List.of();
    }

    /** Returns how many operations of this load have ended with a rejection that the workload allows. */
    default long rejected() {
        return 0;
    }

    /** Returns the mean length of the requests of this load; 0 if it is unknown. */
    default int meanRequestBytes() {
        return 0;
    }

    /** Returns the kind of the operation whose answer is being delivered, as an index into the kinds of the workload. */
    default int answeredKind() {
        return 0;
    }

    /** Delivers the events that are still on their way at the end of a load. */
    default void awaitEvents(final AnswerHandler handler) {}

    /** Returns how many events the subscribers have received in this load. */
    default long receivedEvents() {
        return 0;
    }

    /** Returns how many events the cluster has discarded in this load, before a subscriber got them. */
    default long missedEvents() {
        return 0;
    }

    /** Wakes a waiting {@link #poll}. Threading: any thread. */
    void wakeup();

    /** Receives the answers. */
    interface AnswerHandler {
        /**
         * Reports the result of a command.
         *
         * @param tag tag of the command, as given to {@link CommandPort#offer}
         * @param failure null if the command was committed, applied and answered as expected
         */
        void onAnswer(long tag, @Nullable String failure);

        /** Reports that a subscriber has received an event of the command with this tag. The last of the {@link #kinds} stands for events. */
        default void onEvent(final long tag) {}
    }
}
