package io.balsa.node;

import io.balsa.client.ClientPort;
import io.balsa.client.SessionGuard;
import io.balsa.log.LogStore;
import io.balsa.statemachine.ApplyAgent;
import io.balsa.statemachine.SessionUsers;
import io.balsa.tls.TlsMode;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the leader which owner a session gets, and which clients may use it; see {@link SessionUsers}.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class SessionOwners implements SessionGuard {
    private final TlsMode tls;
    private final ApplyAgent apply;
    private final SessionUsers users;
    private final LogStore log;
    private final CommandVersions versions;

    private SessionOwners(
            final TlsMode tls, final ApplyAgent apply, final LogStore log, final CommandVersions versions) {
        this.tls = tls;
        this.apply = apply;
        users = apply.users();
        this.log = log;
        this.versions = versions;
    }

    /** Tells the port who owns a session, and the state machine who uses a connection. */
    static void connect(
            final NodeConfig config,
            final ClientPort port,
            final ApplyAgent apply,
            final LogStore log,
            final CommandVersions versions) {
        port.guardSessions(new SessionOwners(config.tls().mode(), apply, log, versions));
        apply.users().useConnections(port::userOf);
    }

    /** {@inheritDoc} While plain connections are accepted, a client without a user may come back with a certificate. */
    @Override
    public @Nullable String ownerFor(final String user) {
        return user.isEmpty() && tls != TlsMode.REQUIRED ? null : user;
    }

    /** {@inheritDoc} Otherwise, the first clients of a new cluster would have no user for as long as they run. */
    @Override
    public boolean canOpenOwned() {
        return !users.areKnown() || (!apply.isAwaitingRestore() && (users.areActive() || versions.isSettled()));
    }

    @Override
    public Decision mayUse(final long sessionId, final String user) {
        if (!users.areKnown()) {
            return Decision.YES;
        }
        if (!apply.isAwaitingRestore() && sessionId <= apply.appliedIndex()) {
            return users.mayUse(sessionId, user) ? Decision.YES : Decision.NO;
        }
        if (tls == TlsMode.OFF) {
            // This node gives no session an owner, and accepts anyone as a member.
            return Decision.YES;
        }
        // An id after the end of the log is a guess. Another user may soon get a session with it.
        return sessionId > log.lastIndex() ? Decision.NO : Decision.LATER;
    }
}
