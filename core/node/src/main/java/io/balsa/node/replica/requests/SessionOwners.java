package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.SessionUsers;
import io.balsa.client.ConnectedSessions;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.log.LogStore;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.tls.TlsMode;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs on the leader, and decides which owner a session gets and which clients may use the session; see {@link SessionUsers}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class SessionOwners implements SessionGuard {
    private final TlsMode tls;
    private final ApplyAgent apply;
    private final LogStore log;
    private final NanoClock clock;
    private final ConnectedSessions connected;
    /** A leader that cannot reach a majority steps down within this time. */
    private final long stepDownNs;
    /** The highest unknown session id that a client has used. {@code unknownSinceNs} is the time at which a client first used that id. */
    private long unknownId;

    private long unknownSinceNs;

    public SessionOwners(
            final ReplicaConfig config,
            final NanoClock clock,
            final ApplyAgent apply,
            final LogStore log,
            final ConnectedSessions connected) {
        this.connected = connected;
        tls = config.tls();
        this.clock = clock;
        stepDownNs = 3 * config.timing().electionTimeoutNs();
        this.apply = apply;
        this.log = log;
    }

    /**
     * {@inheritDoc} If TLS is not required, the session of a client without a user gets no owner. The client can then keep its session if
     * it later reconnects with a certificate.
     */
    @Override
    public @Nullable String ownerFor(final String user) {
        return user.isEmpty() && tls != TlsMode.REQUIRED ? null : user;
    }

    @Override
    public ConnectedSessions connected() {
        return connected;
    }

    @Override
    public boolean hasOwners() {
        return apply.knowsUsers();
    }

    @Override
    public Decision mayUse(final long sessionId, final String user) {
        if (!hasOwners()) {
            return Decision.YES;
        }
        final OwnedState state = apply.tryKeepState();
        if (state == null && !apply.isLoading()) {
            return Decision.LATER;
        }
        if (state != null && sessionId <= apply.appliedIndex()) {
            return state.users().mayUse(sessionId, user) ? Decision.YES : Decision.NO;
        }
        if (tls == TlsMode.OFF) {
            // With TLS off, the sessions that this node opens have no owner, and the node cannot authenticate members.
            // An owner check would protect nothing, so do not wait until the owner of this session is known.
            return Decision.YES;
        }
        return sessionId > log.lastIndex() && isGuess(sessionId) ? Decision.NO : Decision.LATER;
    }

    /**
     * Returns whether to reject a session id that is above the last log index. A session id is the index of the entry that opened the
     * session. The client may have guessed the id, in order to use a session that another user will soon open. But it is also possible that
     * a newer leader has opened the session for this client, and a rejection would end that valid session. So this node waits before it
     * rejects the id. If there is a newer leader, this node steps down during the wait.
     */
    private boolean isGuess(final long sessionId) {
        final long nowNs = clock.nanoTime();
        if (sessionId > unknownId || nowNs - unknownSinceNs > 2 * stepDownNs) {
            unknownId = sessionId;
            unknownSinceNs = nowNs;
        }
        return nowNs - unknownSinceNs >= stepDownNs;
    }
}
