package io.balsa.apply;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.Events;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The part of a snapshot that contains the events of sessions. It comes before the sessions. A snapshot without events does not contain
 * this part.
 *
 * <pre>
 *   0               4               8                16
 *   +---------------+---------------+----------------+
 *   | -2            | queue count   | 0              |
 *   +---------------+---------------+----------------+
 *   per session that has had events:
 *   +----------------+----------------+----------------+
 *   | session id     | first number   | event count    |
 *   +----------------+----------------+----------------+
 *     per event, by number:
 *     +----------------+-----------+
 *     | length         | bytes ... |
 *     +----------------+-----------+
 * </pre>
 *
 * <p>All fields are little endian. This part starts with a negative number. Older releases expect the number of
 * sessions at that position. So older releases reject a snapshot with events.
 *
 * <p>Threading: stateless.
 */
final class EventImage {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int MARK = -2;
    private static final int HEADER_LENGTH = 16;
    private static final int QUEUE_LENGTH = 24;
    private static final int EVENT_LENGTH = 4;

    private EventImage() {}

    /** Copies the events into the image of the sessions, if there are any. */
    static void add(final SessionEvents events, final SessionImage image) {
        if (events.queueCount() == 0) {
            return;
        }
        final UnsafeBuffer scratch = image.scratch(Math.max(QUEUE_LENGTH, EVENT_LENGTH + Events.MAX_LENGTH));
        scratch.putInt(0, MARK, ORDER);
        scratch.putInt(4, events.queueCount(), ORDER);
        scratch.putLong(8, 0, ORDER);
        image.add(HEADER_LENGTH);
        events.forEach((sessionId, queue) -> {
            scratch.putLong(0, sessionId, ORDER);
            scratch.putLong(8, queue.firstNumber(), ORDER);
            scratch.putLong(16, queue.nextNumber() - queue.firstNumber(), ORDER);
            image.add(QUEUE_LENGTH);
            for (long number = queue.firstNumber(); number < queue.nextNumber(); number++) {
                scratch.putInt(0, queue.length(number), ORDER);
                queue.copyTo(number, scratch, EVENT_LENGTH);
                image.add(EVENT_LENGTH + queue.length(number));
            }
        });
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
        final int queueCount = header.getInt(4, ORDER);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Events.MAX_LENGTH]);
        for (int i = 0; i < queueCount; i++) {
            SessionImage.read(source, buffer, QUEUE_LENGTH);
            final EventQueue queue = events.addQueue(buffer.getLong(0, ORDER), buffer.getLong(8, ORDER));
            for (long left = buffer.getLong(16, ORDER); left > 0; left--) {
                SessionImage.read(source, buffer, EVENT_LENGTH);
                final int length = buffer.getInt(0, ORDER);
                SessionImage.require(length >= 0 && length <= Events.MAX_LENGTH, "eventLength", length);
                SessionImage.read(source, buffer, length);
                queue.add(buffer, 0, length, Long.MAX_VALUE);
            }
        }
    }
}
