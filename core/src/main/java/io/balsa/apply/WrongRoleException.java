package io.balsa.apply;

/**
 * A membership gives this node a role that it can never have, for example if the membership makes a witness a full
 * voter. The node must stop, and a restart does not help.
 */
public final class WrongRoleException extends IllegalStateException {
    /** Creates an exception with a message that says what to do. */
    public WrongRoleException(final String message) {
        super(message);
    }
}
