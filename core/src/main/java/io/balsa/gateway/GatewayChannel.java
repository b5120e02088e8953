package io.balsa.gateway;

import io.balsa.link.ReceiveBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The conversation of one client with one group. Each connection has a root channel. A connection to the host itself may open more. The rest
 * of the node sees only channels, and calls their ids connection ids.
 *
 * <p>Threading: the gateway's thread.
 */
final class GatewayChannel {
    /** The number of a root channel. */
    static final long ROOT = 0;

    /** Value of {@link #sessionId} while no session is attached. */
    static final long NO_SESSION = 0;

    private final GatewayConnection connection;
    private final long number;
    private final long id;

    // GatewayGroup sets these four fields.
    @Nullable
    GatewayGroup group;

    int indexInGroup;
    long leadershipVersion;
    long sessionId = NO_SESSION;

    // ParkedFrames sets this field.
    @Nullable
    ReceiveBuffer parked;

    /** @param number what the client calls the channel */
    GatewayChannel(final GatewayConnection connection, final long number, final long id) {
        this.connection = connection;
        this.number = number;
        this.id = id;
    }

    GatewayConnection connection() {
        return connection;
    }

    long number() {
        return number;
    }

    long id() {
        return id;
    }

    boolean isRoot() {
        return number == ROOT;
    }

    /** Returns false before the hello, after the end, and for a channel to the host itself. */
    boolean hasGroup() {
        return group != null;
    }

    GatewayGroup group() {
        return Objects.requireNonNull(group);
    }

    void leaveGroup() {
        if (group != null) {
            group.remove(this);
        }
    }
}
