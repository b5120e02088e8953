package io.balsa.gateway;

import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records which connection serves a session: the newest connection that has sent a command of the session. Replies go
 * to that connection.
 *
 * <p>An older connection of the same session is closed. The client no longer uses it, perhaps because this node did not
 * read from it for a while. The client sends all unanswered commands again on the new connection. The commands left on
 * the old connection would only be applied as duplicates, or too late.
 *
 * <p>Each connection serves at most one session. Threading: the gateway's thread.
 */
final class SessionRoutes {
    private static final float LOAD_FACTOR = 0.5f;

    private final Long2ObjectHashMap<GatewayConnection> connectionBySession;

    SessionRoutes(final int maxConnections) {
        connectionBySession = new Long2ObjectHashMap<>((int) (maxConnections / LOAD_FACTOR) + 1, LOAD_FACTOR, true);
    }

    /**
     * Makes the connection serve the session.
     *
     * @return false if a newer connection serves the session; this connection is then closed
     */
    boolean attach(final GatewayConnection connection, final long sessionId) {
        if (connection.sessionId() == sessionId) {
            return true;
        }
        final GatewayConnection current = connectionBySession.get(sessionId);
        if (current != null) {
            if (current.id() > connection.id()) {
                connection.end();
                return false;
            }
            detach(current);
            current.end();
        }
        detach(connection);
        connection.sessionId(sessionId);
        connectionBySession.put(sessionId, connection);
        return true;
    }

    /** Detaches a connection from its session. */
    void detach(final GatewayConnection connection) {
        if (connection.sessionId() != GatewayConnection.NO_SESSION) {
            connectionBySession.remove(connection.sessionId());
            connection.sessionId(GatewayConnection.NO_SESSION);
        }
    }

    @Nullable
    GatewayConnection find(final long sessionId) {
        return connectionBySession.get(sessionId);
    }
}
