package io.balsa.apply;

import io.balsa.access.Administrators;
import io.balsa.access.Caller;
import io.balsa.statemachine.StateMachine;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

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
    private LongFunction<@Nullable Caller> callers = _ -> Caller.ANONYMOUS;
    private Administrators administrators = Administrators.DEFAULT;

    SessionUsers(final int since, final CommandVersion version, final SessionTable sessions) {
        this.since = since;
        this.version = version;
        this.sessions = sessions;
    }

    /** Sets what knows the caller of each connection, and the node's rule for them. By default, all callers are anonymous. */
    public void useConnections(final LongFunction<@Nullable Caller> ofConnections, final Administrators rule) {
        callers = ofConnections;
        administrators = rule;
    }

    /** Returns the rule of this node's client port. */
    public Administrators administrators() {
        return administrators;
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
        final Caller caller = callerOf(connectionId);
        return caller == null ? "" : caller.user();
    }

    /** Returns null if the connection is closed. */
    public @Nullable Caller callerOf(final long connectionId) {
        return callers.apply(connectionId);
    }
}
