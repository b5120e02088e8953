package io.balsa.rocksdb;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the changes of a command, a timer or a session callback. Reads see these changes at once. If the callback throws an exception, its
 * writes, timers and events are all discarded.
 *
 * <p>Threading: the thread of the callback. Ownership: borrowed until the callback returns. The batch copies arrays, so the caller may reuse them.
 */
public interface Batch extends StateReader {
    /** Sets the value of a key. */
    void put(byte[] key, byte[] value);

    /** Deletes a key, if it exists. */
    void delete(byte[] key);

    /**
     * Starts a timer or changes its time, see {@link io.balsa.statemachine.Timers#schedule}.
     *
     * @throws IllegalStateException if the state machine does not implement {@link io.balsa.statemachine.TimedStateMachine}
     */
    void schedule(long timerId, long timeMs);

    /**
     * Stops a timer, if it exists.
     *
     * @throws IllegalStateException if the state machine does not implement {@link io.balsa.statemachine.TimedStateMachine}
     */
    void cancel(long timerId);

    /**
     * Sends an event to the client of a session, see {@link io.balsa.statemachine.Events}.
     *
     * @throws IllegalArgumentException if the event is longer than {@link io.balsa.statemachine.Events#MAX_LENGTH}
     * @throws IllegalStateException if the state machine does not implement {@link io.balsa.statemachine.SessionStateMachine}
     */
    void send(long sessionId, byte[] event);

    /**
     * Moves a range of keys to a new group, with the values that they have when the command returns. The state machine must be in a
     * {@link SharedDatabase}. If the split is refused, the whole command is rejected; see {@link io.balsa.statemachine.CommittedCommand#split}.
     * To move several ranges to that group, such as a table and its index, call this method for each, in ascending order.
     *
     * @param untilExclusive end of the range, above {@code from}; null for no end
     * @param extraKeys keys and values that only the new group gets, such as its bounds
     * @param timerIds timers of earlier commands that move to the new group
     * @throws IllegalStateException outside a command, or if a further call names another group or no higher range
     */
    void split(
            int groupId,
            byte[] from,
            byte @Nullable [] untilExclusive,
            List<Map.Entry<byte[], byte[]>> extraKeys,
            long... timerIds);
}
