package io.balsa.apply;

/**
 * Thrown if a membership gives this node a role that the node can never have. For example, a witness cannot be a full voter. The node
 * must stop, and a restart does not help.
 */
public final class WrongRoleException extends IllegalStateException {
    /** Creates an exception with a message that says what to do. */
    public WrongRoleException(final String message) {
        super(message);
    }
}
