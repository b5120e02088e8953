package io.balsa.apply;

import io.balsa.apply.EventStore.Run;
import io.balsa.apply.progress.OpenWork;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.EventBatch;
import io.balsa.gateway.ring.EgressRing;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Streams events to the clients of this node. A request with a new correlation id starts a stream, and gets one answer. A request that
 * repeats the id acknowledges events. From then on, the node sends until {@link EventBatch#WINDOW_WEIGHT} is unacknowledged.
 *
 * <p>Only the newest stream of each session is kept. Streams are not part of the replicated state.
 *
 * <p>Threading: the owner of the state. Any thread may call {@link #missedCount}.
 */
final class EventSender {
    /** Streams take turns, with answers of at most this length. */
    private static final int MAX_ANSWER_LENGTH = 64 << 10;

    private final SessionEvents events;
    private final EgressRing egress;
    private final int maxAnswerLength;
    private final BooleanSupplier isQuarantined;
    private final Long2ObjectHashMap<Stream> streamBySession = new Long2ObjectHashMap<>();
    /** Streams that may have an answer now. */
    private final ArrayDeque<Stream> due = new ArrayDeque<>(0);

    private final Answer answer = new Answer();
    private final AtomicLong missedCount = new AtomicLong();

    private boolean isBlocked;

    /** @param maxAnswerLength maximum length of an answer in bytes */
    EventSender(
            final SessionEvents events,
            final EgressRing egress,
            final int maxAnswerLength,
            final BooleanSupplier isQuarantined) {
        this.isQuarantined = isQuarantined;
        this.events = events;
        this.egress = egress;
        this.maxAnswerLength = Math.min(maxAnswerLength, MAX_ANSWER_LENGTH);
        events.listen(this::onChanged);
    }

    /**
     * Records that a client has the events up to {@code afterNumber}, and wants the later ones. If the client has asked on several
     * connections, only the newest one (the highest id) counts.
     */
    void ask(final long connectionId, final long correlationId, final long sessionId, final long afterNumber) {
        Stream stream = streamBySession.get(sessionId);
        if (stream == null) {
            stream = new Stream(sessionId);
            streamBySession.put(sessionId, stream);
        } else if (connectionId < stream.connectionId) {
            return;
        }
        final EventQueue queue = events.queueIfOpen(sessionId);
        // The weight of discarded events is not known any more.
        final boolean hasGap = queue == null || afterNumber < queue.firstNumber() - 1;
        final long ackedWeight = queue == null ? 0 : events.acknowledge(queue, afterNumber);
        if (connectionId == stream.connectionId && correlationId == stream.correlationId) {
            stream.windowWeight = EventBatch.WINDOW_WEIGHT;
            stream.openWeight = hasGap || afterNumber >= stream.sentNumber ? 0 : stream.openWeight - ackedWeight;
        } else {
            stream.connectionId = connectionId;
            stream.correlationId = correlationId;
            stream.sentNumber = Math.max(0, afterNumber);
            stream.windowWeight = 1;
            stream.openWeight = 0;
        }
        addDue(stream);
    }

    /** Returns whether the newest stream of a session is on this connection. */
    boolean isStreaming(final long connectionId, final long sessionId) {
        final Stream stream = streamBySession.get(sessionId);
        return stream != null && stream.connectionId == connectionId;
    }

    /** Called when a session has a new event or has ended. */
    void onChanged(final long sessionId) {
        final Stream stream = streamBySession.get(sessionId);
        if (stream != null) {
            addDue(stream);
        }
    }

    /** Checks all streams again, because a snapshot has replaced the sessions and events, or a quarantine has begun. */
    void reviewRequests() {
        streamBySession.values().forEach(this::addDue);
    }

    /** Returns the number of open sessions whose clients have asked for events. */
    int requestCount() {
        return streamBySession.size();
    }

    /** Returns the number of events that this node has reported to clients as missed. */
    long missedCount() {
        return missedCount.getAcquire();
    }

    /** Returns whether {@link #run} has a stream to check. */
    boolean hasWork() {
        return !due.isEmpty();
    }

    /** Returns false if an answer is waiting for space in the egress ring. */
    boolean isReady() {
        return !isBlocked;
    }

    /**
     * Sends the answers that are ready, until the egress ring is full.
     *
     * @param limit limits the number of answers and the time spent; this call resets the limit
     * @return the number of streams that were checked
     */
    int run(final WorkLimit limit) {
        limit.begin();
        isBlocked = false;
        while (limit.isOpen() && !isBlocked && !due.isEmpty()) {
            final Stream stream = due.element();
            final EventQueue queue = isQuarantined.getAsBoolean() ? null : events.queueIfOpen(stream.sessionId);
            isBlocked = queue == null ? !tryEnd(stream) : stream.wants(queue) && !trySend(stream, queue);
            if (!isBlocked) {
                due.remove().isDue = false;
                limit.onDone();
                if (queue != null && stream.wants(queue)) {
                    addDue(stream);
                }
            }
        }
        if (due.isEmpty()) {
            events.calls().progress().unmark(OpenWork.EVENTS);
        }
        return limit.end();
    }

    private boolean tryEnd(final Stream stream) {
        final ResponseStatus status =
                isQuarantined.getAsBoolean() ? ResponseStatus.NOT_LEADER : ResponseStatus.SESSION_UNKNOWN;
        if (!offer(stream, status, 0)) {
            return false;
        }
        streamBySession.remove(stream.sessionId);
        return true;
    }

    private boolean trySend(final Stream stream, final EventQueue queue) {
        answer.fill(queue, Math.max(stream.sentNumber + 1, queue.firstNumber()));
        if (!offer(stream, ResponseStatus.OK, answer.length)) {
            return false;
        }
        // A client that starts again is sent the same gap again, but handles it once.
        final long missed = answer.lastNumber - stream.sentNumber - answer.count;
        if (missed > 0 && stream.sentNumber >= stream.gapNumber) {
            missedCount.setRelease(missedCount.getPlain() + missed);
            stream.gapNumber = Math.max(queue.firstNumber() - 1, stream.sentNumber + 1);
        }
        stream.sentNumber = answer.lastNumber;
        stream.openWeight += Math.max(1, answer.weight);
        return true;
    }

    private boolean offer(final Stream stream, final ResponseStatus status, final int length) {
        return egress.offerReply(stream.connectionId, stream.correlationId, status.code(), answer.bytes, 0, length);
    }

    private void addDue(final Stream stream) {
        if (!stream.isDue) {
            stream.isDue = true;
            due.add(stream);
            events.calls().progress().mark(OpenWork.EVENTS);
        }
    }

    /** Writes an {@link EventBatch}. Skips an event that is too long for any answer, so the client misses that event. */
    private final class Answer implements EventQueue.Visitor {
        private MutableDirectBuffer bytes = new UnsafeBuffer(0, 0);
        private int length;
        private int count;
        private long weight;
        private long lastNumber;

        private void fill(final EventQueue queue, final long fromNumber) {
            bytes = events.calls().response().room(maxAnswerLength);
            length = EventBatch.HEADER_LENGTH;
            count = 0;
            weight = 0;
            lastNumber = fromNumber - 1;
            queue.visit(fromNumber, this);
            EventBatch.putLastNumber(bytes, lastNumber);
        }

        @Override
        public boolean onEvent(final long number, final Run run, final int slot) {
            final int eventLength = events.store().length(run, slot);
            if (EventBatch.lengthWith(eventLength) <= maxAnswerLength) {
                if (length + EventBatch.EVENT_HEAD_LENGTH + eventLength > maxAnswerLength) {
                    return false;
                }
                events.store().copyTo(run, slot, bytes, EventBatch.putHead(bytes, length, number, eventLength));
                length += EventBatch.EVENT_HEAD_LENGTH + eventLength;
                count++;
            }
            weight += EventBatch.weight(eventLength);
            lastNumber = number;
            return true;
        }
    }

    private static final class Stream {
        private final long sessionId;
        private long connectionId = Long.MIN_VALUE;
        private long correlationId;
        private long sentNumber;
        /** The weight that is sent, but not acknowledged. */
        private long openWeight;

        private long windowWeight;
        /** Gaps before this number are counted. */
        private long gapNumber;

        private boolean isDue;

        private Stream(final long sessionId) {
            this.sessionId = sessionId;
        }

        private boolean wants(final EventQueue queue) {
            return openWeight < windowWeight && sentNumber < queue.nextNumber() - 1;
        }
    }
}
