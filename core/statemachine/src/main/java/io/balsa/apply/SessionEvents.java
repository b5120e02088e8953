package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.codec.EventBatch;
import io.balsa.codec.sbe.entry.EventsReleaseEntryDecoder;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.StateHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The events of all sessions on one replica. Their numbers and bytes depend only on the log. The leader releases them first
 * ({@link EventRoom}), and the followers when the log says so.
 *
 * <p>Threading: the owner of the state.
 */
final class SessionEvents implements Events {
    /** The events of one replica take at most this part of the heap. */
    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 16;
    /** Beyond the limit, this part of it is freed at once. */
    private static final int FREED_PART = 8;

    private static final long MAX_KEPT_WEIGHT = 2 << 20;

    private final SessionTable sessions;
    private final MachineCalls calls;
    // Null and empty until the first event. Other threads read only the size of the store.
    private @Nullable EventStore store;
    private @Nullable Long2ObjectHashMap<EventQueue> queueBySession;
    private List<EventQueue> queues = List.of();
    private @Nullable EventRoom room;

    private LongConsumer listener = sessionId -> {};
    private boolean isActive;
    private boolean isReleasedByLog;
    private boolean isPaused;
    /** Sessions below this id are older than the term of this leader. 0 on a follower. */
    private long firstIndexOfTerm;

    private long sentWeight;
    private long ackedWeight;
    private long cutWeight;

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
        final EventQueue queue = isActive ? queueIfOpen(sessionId) : null;
        if (queue == null) {
            return NO_SESSION;
        }
        final long number = queue.add(buffer, offset, length);
        sentWeight += EventBatch.weight(length);
        if (!isReleasedByLog && firstIndexOfTerm == 0) {
            // A leader that releases nothing may have an earlier build.
            queue.cutTo(keptWeight());
        }
        if (exceeds(sessions.maxReplyBytes(), MAX_HEAP_BYTES)) {
            makeRoom();
        }
        calls.onEvent(sessionId, buffer, offset, length);
        listener.accept(sessionId);
        return number;
    }

    /** Shortens the longest queues. The leader avoids this, but one call of the state machine may send any amount. */
    private void makeRoom() {
        long maxWeight = 0;
        for (int i = 0; i < queues.size(); i++) {
            maxWeight = Math.max(maxWeight, queues.get(i).weight());
        }
        while (exceeds(lowered(sessions.maxReplyBytes()), lowered(MAX_HEAP_BYTES))) {
            maxWeight = lowered(maxWeight) - 1;
            for (int i = 0; i < queues.size(); i++) {
                cut(queues.get(i), Math.max(0, maxWeight));
            }
        }
    }

    boolean isHalfFull() {
        return store != null && exceeds(sessions.maxReplyBytes() / 2, MAX_HEAP_BYTES / 2);
    }

    /** Sets whether entries must wait, because their events could push out others that subscribers are about to read. */
    void pause(final boolean isWaiting) {
        isPaused = isWaiting;
    }

    boolean isPaused() {
        return isPaused;
    }

    private static long lowered(final long limit) {
        return limit - limit / FREED_PART;
    }

    private boolean exceeds(final long maxBytes, final long maxHeapBytes) {
        return store().usedBytes() > maxBytes || store().heapBytes() > maxHeapBytes;
    }

    /** Discards the oldest events of a queue, which its client may not have. */
    void cut(final EventQueue queue, final long maxWeight) {
        cutWeight += onReleased(queue, queue.cutTo(maxWeight));
    }

    /** Called when the client of a queue has the events up to a number. Returns the weight of those that were still stored. */
    long acknowledge(final EventQueue queue, final long number) {
        final long lastNumber = Math.min(number, queue.nextNumber() - 1);
        queue.subscriber.onRequest(lastNumber);
        final long weight = onReleased(queue, queue.releaseBefore(lastNumber + 1));
        ackedWeight += weight;
        return weight;
    }

    private static long onReleased(final EventQueue queue, final long weight) {
        queue.subscriber.isUntold |= weight > 0;
        return weight;
    }

    /** Applies an entry with the releases of a leader. */
    void onRelease(final LogCursor cursor, final ApplyScratch scratch) {
        PayloadLength.check(cursor, EventsReleaseEntryDecoder.QueuesDecoder.HEADER_SIZE);
        final EventsReleaseEntryDecoder.QueuesDecoder releases = scratch.releaseEntry
                .wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), scratch.header)
                .queues();
        PayloadLength.check(
                cursor,
                EventsReleaseEntryDecoder.QueuesDecoder.HEADER_SIZE + releases.count() * releases.actingBlockLength());
        isReleasedByLog = true;
        while (releases.hasNext()) {
            final EventQueue queue = queue(releases.next().sessionId());
            if (queue != null) {
                queue.releaseBefore(releases.firstNumber());
            }
        }
        if (store != null) {
            store.shrinkIfSparse();
        }
    }

    /** Called when a session has ended. Deletes its events. */
    void end(final long sessionId) {
        final EventQueue queue = queueBySession == null ? null : queueBySession.remove(sessionId);
        if (queue != null) {
            queues.remove(queue);
            cutWeight += queue.cutTo(0);
            store().shrinkIfSparse();
        }
        listener.accept(sessionId);
    }

    /** Deletes all events, and gives their memory back. */
    void clear() {
        if (store != null) {
            store.close();
        }
        store = null;
        queueBySession = null;
        queues = List.of();
        isReleasedByLog = false;
    }

    /** Adds the queue of a session. If the queue comes from a snapshot, the caller adds its events next. */
    EventQueue addQueue(final long sessionId, final long firstNumber) {
        if (store == null || queueBySession == null) {
            store = new EventStore(sessions.pages());
            queueBySession = new Long2ObjectHashMap<>();
            queues = new ArrayList<>();
        }
        final EventQueue queue = new EventQueue(store, sessionId, firstNumber);
        queue.subscriber.onTerm(sessionId < firstIndexOfTerm);
        queueBySession.put(sessionId, queue);
        queues.add(queue);
        return queue;
    }

    /** Returns the events of a session, or null if it is not open. */
    @Nullable
    EventQueue queueIfOpen(final long sessionId) {
        final EventQueue queue = queue(sessionId);
        return queue == null && sessions.isOpen(sessionId) ? addQueue(sessionId, 1) : queue;
    }

    /** Returns the events of a session, or null if it never had any, nor asked for them. */
    @Nullable
    EventQueue queue(final long sessionId) {
        return queueBySession == null ? null : queueBySession.get(sessionId);
    }

    /** Returns all queues. The caller must not change the list. */
    List<EventQueue> queues() {
        return queues;
    }

    /** Returns the store, which exists if there is a queue. */
    EventStore store() {
        return Objects.requireNonNull(store);
    }

    EventRoom room() {
        if (room == null) {
            room = new EventRoom(this, sessions);
        }
        return room;
    }

    /** Sets the first index of this leader's term, or 0 on a follower. */
    void lead(final long firstIndex) {
        firstIndexOfTerm = firstIndex;
    }

    boolean isReleasedByLog() {
        return isReleasedByLog;
    }

    /** Called when a snapshot says that the log has had a release. */
    void onReleasedByLog() {
        isReleasedByLog = true;
    }

    /** Returns the weight that is kept for a session whose client is absent: its part of the limit, and at least one window. */
    long keptWeight() {
        return Math.clamp(
                        sessions.maxReplyBytes() / sessions.maxSessions(),
                        EventBatch.WINDOW_WEIGHT / 2,
                        MAX_KEPT_WEIGHT / 2)
                * 2;
    }

    long usedBytes() {
        return store == null ? 0 : store.usedBytes();
    }

    /** See {@link EventStore#addedBytes}. */
    long addedBytes() {
        return store == null ? 0 : store.addedBytes();
    }

    /** See {@link EventStore#reservedBytes}. */
    long reservedBytes() {
        final EventStore current = store;
        return current == null ? 0 : current.reservedBytes();
    }

    // Sums since the start.

    long ackedWeight() {
        return ackedWeight;
    }

    long releasedWeight() {
        return ackedWeight + cutWeight;
    }

    long changedWeight() {
        return sentWeight + releasedWeight();
    }

    /** Returns a hash of the numbers of events, 0 if there never were any. Replicas release events at different times, so no bytes count. */
    long stateHash() {
        return queues.stream()
                .filter(queue -> queue.nextNumber() > 1)
                .mapToLong(queue -> StateHash.mix(StateHash.mix(StateHash.SEED, queue.sessionId), queue.nextNumber()))
                .sum();
    }

    MachineCalls calls() {
        return calls;
    }
}
