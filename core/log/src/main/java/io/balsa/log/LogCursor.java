package io.balsa.log;

import io.balsa.disk.StorageException;
import org.agrona.DirectBuffer;

/**
 * Reads entries in order, without copying them.
 *
 * <p>Threading: one owner. If the owner reads only committed entries, it need not be the thread that appends. Ownership: {@link #buffer()}
 * is borrowed until the next call on the cursor. For a cursor from {@code SegmentedLog.newAppenderCursor}, the next append also makes the
 * buffer invalid.
 */
public interface LogCursor {
    /** Moves the cursor so that {@link #next} reads the entry with {@code index}. */
    void seek(long index);

    /**
     * Moves to the next entry. If the entry is read from a file, verifies its checksum.
     *
     * @param lastIndex the highest index that may be read: the caller's commit index
     * @return false if the next entry is after {@code lastIndex}
     * @throws StorageException if the entry is damaged
     */
    boolean next(long lastIndex);

    /**
     * Like {@link #next}, but never waits for the disk.
     *
     * @return false if the next entry is after {@code lastIndex}, or if the next entry cannot be read before the next
     *     {@link DurableLog#force}, {@link DurableLog#flush} or {@link ReplicaLog#onReadable}
     */
    default boolean tryNext(final long lastIndex) {
        return next(lastIndex);
    }

    /** Returns the index of the current entry. */
    long index();

    /** Returns the term of the current entry. */
    long term();

    /** Returns the {@link io.balsa.codec.EntryType} code of the current entry. */
    int type();

    /** Returns the memory that holds the current entry's payload. */
    DirectBuffer buffer();

    /** Returns the offset of the payload in {@link #buffer()}. */
    int payloadOffset();

    /** Returns the length of the payload in bytes. */
    int payloadLength();
}
