package io.balsa.log;

import io.balsa.disk.StorageException;
import org.agrona.DirectBuffer;

/**
 * Stores the replicated log: entries are appended at the end, read at any index, and removed at either end.
 *
 * <p>Threading: only one thread may append entries, truncate the log and call {@code map}. This thread is called the appender; in a node,
 * it is the consensus thread. At the same time, a second thread may call {@link DurableLog#force}, and a third thread may call
 * {@code SegmentedLog.prepare}. Each {@link LogCursor} belongs to one thread and reads only committed entries, which are never truncated.
 *
 * <p>Ownership: source buffers are borrowed for the call. Mapped ranges are borrowed until the next call that appends, maps, truncates,
 * compacts, resets or closes.
 *
 * <p>Errors: if a write, sync or check fails, the store throws a {@link StorageException} with file, offset, expected and found value.
 * After a failed write or sync, it rejects all further work, because a later success would not prove what is on disk.
 */
public interface LogStore extends AutoCloseable {
    /** Returns the index of the oldest entry, or {@code lastIndex() + 1} if the log is empty. */
    long firstIndex();

    /** Returns the index of the newest entry, or {@link #baseIndex()} if the log is empty. */
    long lastIndex();

    /** Returns the index of the entry before {@link #firstIndex()}, or 0 if there was none. */
    default long baseIndex() {
        return firstIndex() - 1;
    }

    /**
     * Appends an entry, with its header and checksum.
     *
     * @param index index of the entry, which must be {@code lastIndex() + 1}
     * @param term term of the entry, not below the term of the last entry
     * @param type an {@link io.balsa.codec.EntryType} code
     * @param length length of the payload in bytes, 0 to {@link #maxPayloadLength()}
     */
    void append(long index, long term, int type, DirectBuffer payload, int offset, int length);

    /**
     * Appends frames unchanged from the log of another node.
     *
     * @param firstIndex index of the first frame, must be {@code lastIndex() + 1}
     * @param entryCount number of frames, at least 1
     * @param frames complete, aligned frames with consecutive indexes; the caller has verified them
     * @param length length of all frames including padding, in bytes
     */
    void appendFrames(long firstIndex, int entryCount, DirectBuffer frames, int offset, int length);

    /**
     * Removes all entries from {@code fromIndex} on, inclusive. All these entries must be uncommitted. The change is durable before any
     * later entry is written.
     */
    void truncateSuffix(long fromIndex);

    /**
     * Removes the oldest entries. A durable snapshot must cover them. The log may keep some of them, because it removes only whole files.
     *
     * <p>{@link #firstIndex()} changes at once. The segment agent deletes the files and makes the change durable, step by step. So after a
     * crash, some of the removed entries may be in the log again.
     *
     * @param firstIndexToKeep first index that is still needed, at most {@code lastIndex() + 1}; cursors read only from here on
     * @return {@link #firstIndex()}, which is at most {@code firstIndexToKeep} unless it was already higher
     */
    long compactPrefix(long firstIndexToKeep);

    /**
     * Sets {@code range} to the frames of consecutive entries, starting at {@code fromIndex}. The range is one contiguous block of memory,
     * so it may end before it reaches {@code maxEntries} or {@code maxBytes}. Frames that are read from a file are verified.
     *
     * @param maxEntries maximum number of entries, at least 1
     * @param maxBytes limit for the range; the first frame is included even if it is larger
     * @return number of entries in the range, at least 1
     * @throws StorageException if an entry is damaged
     */
    int map(long fromIndex, int maxEntries, int maxBytes, LogRange range);

    /**
     * Like {@link #map}, for entries that go to a peer. Never waits for the disk, and limits what the peer gets from files in one cycle.
     *
     * @return 0 if the caller must try again after {@link ReplicaLog#onReadable}
     */
    default int tryMap(
            final int peerId, final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        return map(fromIndex, maxEntries, maxBytes, range);
    }

    /** Returns whether an entry of the log can be read without waiting for the disk. If not, {@link ReplicaLog#onReadable} follows. */
    default boolean isReadable(final long index) {
        return true;
    }

    /**
     * Returns whether there is room for this many bytes of frames. Without room, an append fails and the log stops working. So callers that
     * can reject an entry should check first, and accept entries again once there is room. The log keeps a small reserve for entries that
     * cannot be rejected. Appender only; may create a file.
     */
    default boolean canTake(final int bytes) {
        return true;
    }

    /**
     * Returns whether the log can only decide after a sync if it has room for this many bytes of frames. Until then, {@link #canTake}
     * returns false, although the disk may not be full. Appender only.
     */
    default boolean isBusy(final int bytes) {
        return false;
    }

    /** Returns whether the disk has no room for this many bytes of frames. A log that is only busy is not full. Appender only. */
    default boolean isFull(final int bytes) {
        // Ask in this order, because another thread may complete the next file between the two calls.
        return !isBusy(bytes) && !canTake(bytes);
    }

    /** Returns why {@link #canTake} last reported no room. Appender only. */
    default String whyNoRoom() {
        return "";
    }

    /** Returns the largest payload that {@link #append} accepts, in bytes. */
    int maxPayloadLength();

    @Override
    void close();
}
