package io.balsa.statemachine;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The sessions that receive a feed of {@link Events}. They are part of the state of a service: {@linkplain #save save} them in its snapshot,
 * and mix their {@link #hash} into its hash. A session that has ended is removed at the next {@link #send}.
 *
 * <p>Sending allocates nothing. Adding allocates only when there are more subscribers than ever before.
 *
 * <p>Threading: as for the state machine that owns them.
 */
public final class Subscribers {
    /** Ascending, so that equal sets have equal snapshots, and get their events in the same order. */
    private long[] sessionIds = new long[16];

    private int count;

    /** Creates an empty set. */
    public Subscribers() {}

    /** Adds a session, see {@link CommittedCommand#sessionId}. Returns false if it has already subscribed. */
    public boolean add(final long sessionId) {
        final int found = Arrays.binarySearch(sessionIds, 0, count, sessionId);
        if (found >= 0) {
            return false;
        }
        if (count == sessionIds.length) {
            sessionIds = Arrays.copyOf(sessionIds, 2 * count);
        }
        final int position = -found - 1;
        System.arraycopy(sessionIds, position, sessionIds, position + 1, count - position);
        sessionIds[position] = sessionId;
        count++;
        return true;
    }

    /** Removes a session. Returns false if it has not subscribed. */
    public boolean remove(final long sessionId) {
        final int position = Arrays.binarySearch(sessionIds, 0, count, sessionId);
        if (position < 0) {
            return false;
        }
        count--;
        System.arraycopy(sessionIds, position + 1, sessionIds, position, count - position);
        return true;
    }

    /** Returns the number of subscribers. */
    public int count() {
        return count;
    }

    /** Sends an event to each subscriber. The limits and errors are those of {@link Events#send}. Ownership: the buffer is borrowed for the call. */
    public void send(final Events events, final DirectBuffer buffer, final int offset, final int length) {
        for (int i = count - 1; i >= 0; i--) {
            if (events.send(sessionIds[i], buffer, offset, length) == Events.NO_SESSION) {
                remove(sessionIds[i]);
            }
        }
    }

    /** Returns a hash of the subscribers, for {@link StateMachine#stateHash}. */
    public long hash() {
        long hash = StateHash.SEED;
        for (int i = 0; i < count; i++) {
            hash = StateHash.mix(hash, sessionIds[i]);
        }
        return hash;
    }

    /**
     * Writes the subscribers: their number as 4 bytes, then each session as 8 bytes, little endian. Call this on the apply thread, for example
     * in {@link StateSnapshot#copyOf}.
     */
    public void save(final SnapshotSink sink) throws IOException {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Integer.BYTES + count * Long.BYTES]);
        bytes.putInt(0, count, ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < count; i++) {
            bytes.putLong(Integer.BYTES + i * Long.BYTES, sessionIds[i], ByteOrder.LITTLE_ENDIAN);
        }
        sink.write(bytes, 0, bytes.capacity());
    }

    /**
     * Replaces the subscribers with those that {@link #save} has written. Reads only their bytes.
     *
     * @throws IllegalArgumentException if the next bytes cannot be subscribers
     */
    public void load(final SnapshotSource source) {
        final UnsafeBuffer number = new UnsafeBuffer(new byte[Long.BYTES]);
        source.read(number, 0, Integer.BYTES);
        final int saved = number.getInt(0, ByteOrder.LITTLE_ENDIAN);
        if (saved < 0 || saved > source.remaining() / Long.BYTES) {
            throw new IllegalArgumentException(
                    "the snapshot has no subscribers at this position: count=" + saved + ", remainingBytes="
                            + source.remaining() + "; load the parts in the order in which they were saved");
        }
        count = 0;
        for (int i = 0; i < saved; i++) {
            source.read(number, 0, Long.BYTES);
            add(number.getLong(0, ByteOrder.LITTLE_ENDIAN));
        }
    }
}
