package io.balsa.apply;

import io.balsa.statemachine.StateMachine;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The users of sessions and connections.
 *
 * <p>The entry that opens a session may name an owner. The owner is the user name from the client's certificate, or the empty string if the
 * client has no user. If a session has an owner, only connections of that user may use the session. If a session has no owner, any client
 * may use it, and the state machine gets no user name with its commands.
 *
 * <p>Older builds ignore the owner. So owners take effect only after the command version {@link StateMachine#usersSince} has become active.
 *
 * <p>Threading: the owner of the state.
 */
public final class SessionUsers {
    private final int since;
    private final CommandVersion version;
    private final SessionTable sessions;
    private LongFunction<String> connections = connectionId -> "";
    private List<String> administrators = List.of();

    SessionUsers(final int since, final CommandVersion version, final SessionTable sessions) {
        this.since = since;
        this.version = version;
        this.sessions = sessions;
    }

    /** Sets the function that returns the user of a connection. By default, connections have no user. */
    public void useConnections(final LongFunction<String> userByConnectionId) {
        connections = userByConnectionId;
    }

    /** Sets the host's {@code admin.users}. If there are none, only the state machine decides who may administer the group. */
    public void limitAdministrators(final List<String> names) {
        administrators = names;
    }

    boolean mayAdminister(final String user) {
        return administrators.isEmpty() || administrators.contains("*") || administrators.contains(user);
    }

    /** Returns whether at least one command version of the state machine supports users. That version does not have to be active. */
    public boolean areKnown() {
        return since != StateMachine.NO_USERS;
    }

    /** Returns whether session owners are enabled. If not, the owner in an entry that opens a session is ignored. */
    public boolean areActive() {
        return version.inForce() >= since;
    }

    /**
     * Returns whether a user may use a session. The result is false only if the session is open and belongs to another
     * user.
     */
    public boolean mayUse(final long sessionId, final String user) {
        final String owner = sessions.ownerOf(sessionId);
        return owner == null || owner.equals(user);
    }

    /** Returns the user of a connection; empty if it has none or is closed. */
    String ofConnection(final long connectionId) {
        return connections.apply(connectionId);
    }
}
