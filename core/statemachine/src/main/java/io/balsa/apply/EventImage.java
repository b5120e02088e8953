package io.balsa.apply;

import io.balsa.apply.EventStore.Run;
import io.balsa.codec.EventBatch;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.Events;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The part of a snapshot that contains the events of sessions. It comes before the sessions. A snapshot without events does not contain
 * this part.
 *
 * <pre>
 *   0               4               8                16
 *   +---------------+---------------+----------------+
 *   | -2            | queue count   | format         |
 *   +---------------+---------------+----------------+
 *   per session that has had events:
 *   +----------------+----------------+----------------+
 *   | session id     | first number   | event count    |
 *   +----------------+----------------+----------------+
 *     its events, by number, in two forms:
 *     +----------------+-----------+        +----------------+----------------+
 *     | length         | bytes ... |        | -count         | position       |
 *     +----------------+-----------+        +----------------+----------------+
 * </pre>
 *
 * <p>All fields are little endian. The second form repeats events of the first form, which have the positions 0, 1, 2 and so on. Only
 * format 1 has it. A replica writes that format once its log has had a release of events, because all members can read it then.
 *
 * <p>Threading: the owner of the state.
 */
final class EventImage implements EventQueue.Visitor {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int MARK = -2;
    private static final int SHARING_FORMAT = 1;
    private static final int HEADER_LENGTH = 16;
    private static final int QUEUE_LENGTH = 24;
    private static final int EVENT_LENGTH = 4;
    private static final int REPEAT_LENGTH = 8;

    private final SessionEvents events;
    private final SessionImage image;
    private final UnsafeBuffer scratch;
    /** For each slot of a run: the position of its event plus 1, or 0 if it is not written. */
    private final Map<Run, int[]> positions = new IdentityHashMap<>();

    private int writtenCount;
    private int repeatPosition;
    private int repeatCount;

    private EventImage(final SessionEvents events, final SessionImage image) {
        this.events = events;
        this.image = image;
        scratch = image.scratch(EVENT_LENGTH + Events.MAX_LENGTH);
    }

    /** Copies the events into the image of the sessions, if there are any. */
    static void add(final SessionEvents events, final SessionImage image) {
        final List<EventQueue> queues =
                events.queues().stream().filter(queue -> queue.nextNumber() > 1).toList();
        if (!queues.isEmpty() || events.isReleasedByLog()) {
            new EventImage(events, image).write(queues);
        }
    }

    private void write(final List<EventQueue> queues) {
        scratch.putInt(0, MARK, ORDER);
        scratch.putInt(4, queues.size(), ORDER);
        scratch.putLong(8, events.isReleasedByLog() ? SHARING_FORMAT : 0, ORDER);
        image.add(HEADER_LENGTH);
        for (final EventQueue queue : queues) {
            final long firstNumber = events.isReleasedByLog() ? queue.firstNumber() : firstKept(queue);
            scratch.putLong(0, queue.sessionId, ORDER);
            scratch.putLong(8, firstNumber, ORDER);
            scratch.putLong(16, queue.nextNumber() - firstNumber, ORDER);
            image.add(QUEUE_LENGTH);
            queue.visit(firstNumber, this);
            endRepeat();
        }
    }

    /** Without sharing, a snapshot has only as many events as a follower keeps. */
    private long firstKept(final EventQueue queue) {
        final long[] first = {queue.firstNumber()};
        final long[] surplus = {queue.weight() - events.keptWeight()};
        queue.visit(queue.firstNumber(), (number, run, slot) -> {
            first[0] = number;
            final boolean isSurplus = surplus[0] > 0;
            surplus[0] -= EventBatch.weight(events.store().length(run, slot));
            return isSurplus;
        });
        return first[0];
    }

    @Override
    public boolean onEvent(final long number, final Run run, final int slot) {
        final int[] ofRun = positions.computeIfAbsent(run, _ -> new int[Long.SIZE]);
        if (ofRun[slot] > 0 && events.isReleasedByLog()) {
            if (ofRun[slot] - 1 != repeatPosition + repeatCount) {
                endRepeat();
                repeatPosition = ofRun[slot] - 1;
            }
            repeatCount++;
        } else {
            endRepeat();
            final int length = events.store().length(run, slot);
            scratch.putInt(0, length, ORDER);
            events.store().copyTo(run, slot, scratch, EVENT_LENGTH);
            image.add(EVENT_LENGTH + length);
            ofRun[slot] = ++writtenCount;
        }
        return true;
    }

    private void endRepeat() {
        if (repeatCount > 0) {
            scratch.putInt(0, -repeatCount, ORDER);
            scratch.putInt(4, repeatPosition, ORDER);
            image.add(REPEAT_LENGTH);
            repeatCount = 0;
        }
    }

    /** Returns whether a part of a snapshot with this header contains events. */
    static boolean isIn(final UnsafeBuffer header) {
        return header.getInt(0, ORDER) == MARK;
    }

    /**
     * Loads the events of a snapshot.
     *
     * @param header the first 16 bytes of this part, which the caller has already read
     */
    static void load(final SnapshotSource source, final UnsafeBuffer header, final SessionEvents events) {
        final long format = header.getLong(8, ORDER);
        SessionImage.require(format == 0 || format == SHARING_FORMAT, "eventFormat", format);
        if (format == SHARING_FORMAT) {
            events.onReleasedByLog();
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Events.MAX_LENGTH]);
        final List<Run> runs = new ArrayList<>();
        final IntArrayList slots = new IntArrayList();
        for (int left = header.getInt(4, ORDER); left > 0; left--) {
            SessionImage.read(source, buffer, QUEUE_LENGTH);
            final EventQueue queue = events.addQueue(buffer.getLong(0, ORDER), buffer.getLong(8, ORDER));
            final EventStore store = events.store();
            final long endNumber = queue.firstNumber() + buffer.getLong(16, ORDER);
            while (queue.nextNumber() < endNumber) {
                SessionImage.read(source, buffer, EVENT_LENGTH);
                final int length = buffer.getInt(0, ORDER);
                SessionImage.require(
                        length <= Events.MAX_LENGTH && length >= queue.nextNumber() - endNumber, "eventLength", length);
                SessionImage.read(source, buffer, length < 0 ? Integer.BYTES : length);
                if (length >= 0) {
                    slots.addInt(store.add(Long.SIZE, buffer, 0, length));
                    runs.add(store.newest());
                }
                final int first = length < 0 ? buffer.getInt(0, ORDER) : runs.size() - 1;
                final long end = first + Math.max(1, -(long) length);
                SessionImage.require(first >= 0 && end <= runs.size(), "eventPosition", first);
                for (int at = first; at < end; at++) {
                    queue.add(runs.get(at), slots.getInt(at), store.length(runs.get(at), slots.getInt(at)));
                }
            }
        }
    }
}
