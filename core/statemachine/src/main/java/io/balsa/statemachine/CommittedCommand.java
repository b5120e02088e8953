package io.balsa.statemachine;

import java.util.Objects;
import org.agrona.DirectBuffer;

/**
 * A committed command, as passed to the state machine. Threading: the apply thread. Ownership: borrowed until {@link StateMachine#apply}
 * returns.
 */
public interface CommittedCommand {
    /** Returns the log index. It is higher for each later command. */
    long index();

    /** Returns the term in which the command was appended. */
    long term();

    /** Returns the id of the session that sent the command. */
    long sessionId();

    /**
     * Returns the user of the session. This is the common name in the certificate of the client that opened the session. The user is the same on
     * all nodes. It is empty if the client had no such name, or if the state machine does not support users; see
     * {@link StateMachine#usersSince}.
     */
    default String user() {
        return "";
    }

    /**
     * Returns the command version that is active at this position of the log. It is the same on all nodes; see
     * {@link StateMachine#commandVersion}.
     */
    default int version() {
        return 0;
    }

    /**
     * Rejects this command unless the command version that it needs is active. Let clients put that number into each command, and call this
     * method first, from the first build on. An old build then rejects a command that it does not know, exactly as the new build does.
     *
     * @throws CommandRejectedException if {@code neededVersion} is higher than {@link #version}
     */
    default void requireVersion(final int neededVersion) {
        if (neededVersion > version()) {
            // The text is replicated state, so it must be the same in all releases.
            throw new CommandRejectedException("the version of this command is not active: neededVersion="
                    + neededVersion + ", activeVersion=" + version() + "; repeat it when all nodes are upgraded");
        }
    }

    /**
     * Returns the time at which the leader accepted the command, in milliseconds since 1970, UTC. It is the same on all nodes and never
     * decreases. It is 0 if the state machine is not a {@link TimedStateMachine}.
     */
    default long timeMs() {
        return 0;
    }

    /** Returns the buffer that contains the command. */
    DirectBuffer buffer();

    /** Returns the offset of the command in {@link #buffer()}. */
    int offset();

    /** Returns the length of the command in bytes. */
    int length();

    /**
     * Hands a part of the state to a new group with the same members. Call this before the command removes that part from its own state.
     * From then on, the state machine must refuse commands and queries about the part, and should name the new group in its refusal.
     *
     * <p>This group pauses after the command, until the new group is durable on a majority. The new group loads the part with
     * {@link StateMachine#loadSnapshot}. It inherits the clock and the command version. Sessions stay with this group, so a repeated command
     * still gets its first response.
     *
     * <p>If another group has the id, the hosts discard this state machine with all that the command has changed. A new one loads the
     * state, and applies the command again. This method then throws.
     *
     * @param groupId id of the new group, which no group of the cluster may ever have had
     * @param part the state of the new group; the node closes it, unless this method throws. It may be open at the same time as a view from
     *     {@link StateMachine#beginSnapshot}
     * @param timerIds the timers that move to the new group; ids that are not scheduled are ignored
     * @throws CommandRejectedException if the id is negative or was used before, if the command has already split the group, or if the
     *     group does not run on a {@code RaftHost}
     */
    default void split(final int groupId, final StateSnapshot part, final long... timerIds) {
        throw new CommandRejectedException("only a group of a RaftHost can split");
    }

    /**
     * Like {@link #split(int, StateSnapshot, long...)}, with the part as a state machine of its own, such as a new typed one that holds the
     * moved items. The node only takes a snapshot of it, and neither runs nor closes it. On each host, the factory creates the machine that
     * loads this snapshot.
     */
    default void split(final int groupId, final StateMachine part, final long... timerIds) {
        final StateSnapshot state = Objects.requireNonNull(part.beginSnapshot(), "the part has no snapshot");
        try {
            split(groupId, state, timerIds);
        } catch (final RuntimeException e) {
            state.close();
            throw e;
        }
    }

    /** Like {@link #split(int, StateSnapshot, long...)}, for a state on disk. The new group gets the files with {@link DiskStateMachine#restore}. */
    default void splitFiles(final int groupId, final DiskStateMachine.Part part, final long... timerIds) {
        throw new CommandRejectedException("only a group of a RaftHost can split");
    }
}
