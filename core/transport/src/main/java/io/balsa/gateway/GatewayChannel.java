package io.balsa.gateway;

import io.balsa.client.Deadlines;
import io.balsa.gateway.port.ReplicaLoop;
import io.balsa.link.ReceiveBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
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

    // GatewayGroup sets these five fields.
    @Nullable
    GatewayGroup group;

    int indexInGroup;
    long leadershipVersion;
    long sessionId = NO_SESSION;
    /** The session that counts as connected because of this channel. A client may only have named it, so it gives no rights. */
    long heldSessionId = NO_SESSION;

    /** The last session that the client has opened on this channel. */
    long openedSessionId = NO_SESSION;
    /** The request that has opened it. */
    long openCorrelationId;

    /** Whether the client has closed its session before it knew the id. */
    boolean wantsNoSession;

    /** Time of the last request. */
    long usedNs;

    /** The deadline of the next commands and queries. */
    long deadlineNs = Deadlines.NONE;

    int indexInConnection;

    // ParkedFrames sets these two fields.
    long parkedNs;

    @Nullable
    ReceiveBuffer parked;

    /** The question that the first waiting request has asked. */
    private @Nullable CompletableFuture<?> asked;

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

    /** Asks the group's loop a question for the current request, unless that is done. Returns null until the answer is there. */
    <T> @Nullable T ask(final Class<T> type, final Supplier<@Nullable T> question) {
        final ReplicaLoop loop = group().served().loop();
        if (loop == null) {
            return question.get();
        }
        if (asked == null) {
            asked = loop.ask(question);
        }
        return asked.isDone() ? type.cast(asked.join()) : null;
    }

    /** Called when the current request has left. */
    void endQuestion() {
        if (asked != null) {
            asked.cancel(false);
            asked = null;
        }
    }

    void leaveGroup() {
        endQuestion();
        if (group != null) {
            group.remove(this);
        }
    }
}
