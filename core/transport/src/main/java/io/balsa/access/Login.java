package io.balsa.access;

/**
 * What the users of the key-value store say about the sender of a request.
 *
 * @param user the sender's name in the store; empty if there is none
 */
public record Login(Kind kind, String user) {
    public static final Login NO_USERS = new Login(Kind.NO_USERS, "");

    /** The standing of a sender. */
    public enum Kind {
        /** The state has no users, or they are not enabled. */
        NO_USERS,
        /** A user with the role root. */
        ROOT,
        /** Another user, or a sender that the store does not know. */
        OTHER
    }
}
