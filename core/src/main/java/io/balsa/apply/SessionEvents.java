package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.StateHash;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The events of all sessions on one replica. They depend only on the log, so all replicas keep and delete the same events.
 *
 * <p>Threading: the apply thread.
 */
final class SessionEvents implements Events {
    private static final long MAX_SESSION_BYTES = 1 << 20;

    private final SessionTable sessions;
    private final MachineCalls calls;
    // Both are null until the first event.
    private @Nullable ReplyStore store;
    private @Nullable Long2ObjectHashMap<EventQueue> queueBySession;

    private LongConsumer listener = sessionId -> {};
    private boolean isActive;

    SessionEvents(final SessionTable sessions, final MachineCalls calls) {
        this.sessions = sessions;
        this.calls = calls;
    }

    /** Sets the only listener, which gets the id of each session that has a new event or has ended. */
    void listen(final LongConsumer newListener) {
        listener = newListener;
    }

    /** Sets whether the active command version allows events. */
    void activate(final boolean active) {
        isActive = active;
    }

    @Override
    public long send(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        calls.checkApplying();
        if (length > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "event too long: length=" + length + ", limit=" + MAX_LENGTH + "; send it in parts");
        }
        Objects.checkFromIndexSize(offset, length, buffer.capacity());
        if (!isActive || !sessions.isOpen(sessionId)) {
            return NO_SESSION;
        }
        EventQueue queue = queue(sessionId);
        if (queue == null) {
            queue = addQueue(sessionId, 1);
        }
        final long number = queue.add(buffer, offset, length, maxSessionBytes());
        calls.onEvent(sessionId, buffer, offset, length);
        listener.accept(sessionId);
        return number;
    }

    /** Called when a session has ended. Deletes its events. */
    void end(final long sessionId) {
        final EventQueue queue = queueBySession == null ? null : queueBySession.remove(sessionId);
        if (queue != null) {
            queue.clear();
        }
        listener.accept(sessionId);
    }

    /** Deletes all events, and gives their memory back. */
    void clear() {
        if (store != null) {
            store.moveTo(target -> {});
        }
        store = null;
        queueBySession = null;
    }

    /** Adds the queue of a session. If the queue comes from a snapshot, the caller adds its events next. */
    EventQueue addQueue(final long sessionId, final long firstNumber) {
        if (store == null || queueBySession == null) {
            store = new ReplyStore(sessions.pages(), 0);
            queueBySession = new Long2ObjectHashMap<>();
        }
        final EventQueue queue = new EventQueue(store, firstNumber);
        queueBySession.put(sessionId, queue);
        return queue;
    }

    /** Returns the events of a session, or null if it never had any. */
    @Nullable
    EventQueue queue(final long sessionId) {
        return queueBySession == null ? null : queueBySession.get(sessionId);
    }

    /** Returns the number of sessions that have had events. */
    int queueCount() {
        return queueBySession == null ? 0 : queueBySession.size();
    }

    /** Calls the visitor for each session that has had events, in the order in which the sessions were last used. */
    void forEach(final QueueVisitor visitor) {
        sessions.forEach((session, replies) -> {
            final EventQueue queue = queue(session.id());
            if (queue != null) {
                visitor.onQueue(session.id(), queue);
            }
        });
    }

    /** Returns the memory that the events use, in bytes. */
    long usedBytes() {
        return store == null ? 0 : store.usedBytes();
    }

    /** Returns a hash of all events, 0 if there never were any. */
    long stateHash() {
        if (queueCount() == 0) {
            return 0;
        }
        final long[] hash = {StateHash.SEED};
        forEach((sessionId, queue) -> hash[0] = queue.hash(StateHash.mix(hash[0], sessionId)));
        return hash[0];
    }

    private long maxSessionBytes() {
        final long share = sessions.maxReplyBytes() / sessions.maxSessions();
        return Math.max(MAX_LENGTH, Math.min(MAX_SESSION_BYTES, share));
    }

    /** Receives the queues of sessions. */
    @FunctionalInterface
    interface QueueVisitor {
        void onQueue(long sessionId, EventQueue queue);
    }

    MachineCalls calls() {
        return calls;
    }
}
