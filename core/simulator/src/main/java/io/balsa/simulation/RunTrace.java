package io.balsa.simulation;

import io.balsa.consensus.Role;

/**
 * Receives the events of a run in the order of simulated time, to show them. The run does not depend on it.
 *
 * <p>Threading: the run's one thread.
 */
public interface RunTrace {
    /** Ignores all events. */
    RunTrace NONE = new RunTrace() {};

    /** The visible state of a node changed, or the node started. {@code votedFor} and {@code leaderId} are 0 for none. */
    default void onState(
            final long timeNs,
            final int nodeId,
            final Role role,
            final long term,
            final int votedFor,
            final int leaderId,
            final long firstIndex,
            final long lastIndex,
            final long lastTerm,
            final long commitIndex,
            final long appliedIndex) {}

    /** A node appended an entry, or replaced one after a truncation. {@code label} is a short description of its content. */
    default void onAppend(
            final long timeNs,
            final int nodeId,
            final long index,
            final long term,
            final String type,
            final String label) {}

    /** A node's log is on its disk up to {@code lastIndex}, inclusive. The index decreases if the log was truncated. */
    default void onPersist(final long timeNs, final int nodeId, final long lastIndex) {}

    /** The membership of a node has changed, in the format of the membership's {@code toString}. */
    default void onMembership(final long timeNs, final int nodeId, final String membership) {}

    /**
     * A node has sent a message.
     *
     * @param messageId unique id; each copy of a message has its own
     * @param type name of the message in the schema, for example {@code AppendRequest}
     * @param detail its fields as text, for example {@code term=3 prev=6/2 entries=2 commit=5}
     */
    default void onSend(
            final long timeNs,
            final long messageId,
            final int from,
            final int to,
            final String type,
            final long term,
            final String detail) {}

    /** The fields of an election or replication message; called directly after {@link #onSend}. */
    default void onFields(final long messageId, final MessageFields fields) {}

    /** The next reported message was sent before, and arrives again. */
    default void onEcho(final long timeNs) {}

    /** A node handles a message. */
    default void onDeliver(final long timeNs, final long messageId) {}

    /** A message was lost. {@code reason} is one word: dropped, partition, crash. */
    default void onLose(final long timeNs, final long messageId, final String reason) {}

    /**
     * A fault starts, or ends if {@code text} says so.
     *
     * @param nodeId affected node, 0 for the cluster
     * @param text description; for a partition its sides, for example {@code 1 2 | 3}
     * @param kind crash, restart, pause, resume, partition, heal, network, disk, clock, membership, transfer, snapshot, slow, address
     */
    default void onFault(final long timeNs, final int nodeId, final String kind, final String text) {}

    /** A client sent a request to a node, or got an answer. */
    default void onClient(final long timeNs, final int clientId, final int nodeId, final String text) {}

    /** A property was violated. */
    default void onViolation(final long timeNs, final String property, final String text) {}
}
