package io.balsa.statemachine;

/**
 * The disk has no room for a call of a {@link DiskStateMachine}, and the node may repeat that call. Until the call succeeds, the replica
 * applies no entries, rejects commands, and reports a full disk.
 */
public final class NoRoomException extends RuntimeException {
    /** Creates an exception with a message that names the folder. */
    public NoRoomException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
