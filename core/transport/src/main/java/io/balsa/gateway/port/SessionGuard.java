package io.balsa.gateway.port;

import io.balsa.client.ConnectedSessions;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a client from using the session of another user. A {@link ClientPort} asks the guard before a connection opens a session. It
 * also asks before a connection uses a session for the first time.
 *
 * <p>The user of a connection is the name in its certificate. Without a certificate, the name is empty. Threading: the node's duty cycle.
 */
public interface SessionGuard {
    /** Lets every client use every session. */
    SessionGuard NONE = new SessionGuard() {
        @Override
        public @Nullable String ownerFor(final String user) {
            return null;
        }

        @Override
        public Decision mayUse(final long sessionId, final String user) {
            return Decision.YES;
        }
    };

    /** The answer to whether a client may use a session. */
    enum Decision {
        /** The user may use the session for as long as it is open. */
        YES,
        /** The session belongs to another user. */
        NO,
        /** The node must first apply the entry that opens the session. */
        LATER
    }

    /** Returns where the port reports which sessions have a connection; null if that is not needed. Any thread may call this. */
    default @Nullable ConnectedSessions connected() {
        return null;
    }

    /** Returns false if the guard allows everything. Any thread may call this and {@link #ownerFor}. */
    default boolean hasOwners() {
        return true;
    }

    /** Returns the owner to record in the log when this user opens a session. Returns null if the session gets no owner. */
    @Nullable
    String ownerFor(String user);

    /** Decides whether a user may send commands in a session, or close it. */
    Decision mayUse(long sessionId, String user);
}
