package io.balsa.log;

import io.balsa.disk.StorageException;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * Stores the replicated log: entries are appended at the end, read at any index, and removed at either end.
 *
 * <p>Threading: only one thread may append entries, truncate the log and call {@code map}. This thread is called the appender; in a node,
 * it is the consensus thread. At the same time, a second thread may call {@link #force} and {@link #flush}, and a third thread may call
 * {@link #prepare}. Each {@link LogCursor} belongs to one thread and reads only committed entries, which are never truncated.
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
     * Returns the first index of the longest range of entries that ends at {@code untilIndex} and fits into {@code bytes}. Each file in the
     * range counts with its full size. The file with {@code untilIndex} is always included.
     *
     * @param untilIndex last index of the range, at most {@code lastIndex() + 1}
     */
    long firstIndexWithin(long bytes, long untilIndex);

    /** Returns the term of the entry at {@link #baseIndex()}, 0 if there was none. */
    long baseTerm();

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
     * Removes all entries from {@code fromIndex} on, inclusive. All these entries must be uncommitted. The change is durable when the
     * method returns.
     */
    void truncateSuffix(long fromIndex);

    /**
     * Removes the oldest entries. A durable snapshot must cover them. The log may keep some of them, because it removes only whole files.
     *
     * <p>{@link #firstIndex()} changes at once. {@link #prepare} deletes the files and makes the change durable, step by step. So after a
     * crash, some of the removed entries may be in the log again.
     *
     * @param firstIndexToKeep first index that is still needed, at most {@code lastIndex() + 1}; cursors read only from here on
     * @return {@link #firstIndex()}, which is at most {@code firstIndexToKeep} unless it was already higher
     */
    long compactPrefix(long firstIndexToKeep);

    /**
     * Removes all entries. The log is then empty and continues after the last entry of a snapshot. The snapshot must be durable. Before
     * the call, the log must either end before that entry, or have a different term at that index.
     *
     * <p>The change is durable when the method returns. If the node crashes before that, the log is unchanged. The method blocks until the
     * disk has written the change. No cursor may be used meanwhile. Afterwards, call {@link LogCursor#seek} on each cursor before it reads
     * again.
     *
     * @param index index of the last entry in the snapshot, at least 1. It must not be below {@link #baseIndex()}, because the entries up
     *     to there are committed
     * @param term term of that entry, at least 1
     */
    void reset(long index, long term);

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

    /** Creates a cursor with its own position; it is closed together with the store. */
    LogCursor newCursor();

    /** Makes every entry appended before this call durable. Blocks until the disk has written these entries. */
    void force();

    /**
     * Writes every entry appended before this call to the operating system. The entries then survive the end of the process, but not a
     * power cut. An implementation may also sync them.
     */
    default void flush() {
        force();
    }

    /** Returns whether {@link #flush} would be fast: it has few entries to write, and need not wait for a sync. Appender only. */
    default boolean isFlushShort() {
        return false;
    }

    /**
     * Does one small step of background work, if any is due: prepares the next log file, or cleans up after a compaction.
     *
     * @return whether a step was done
     */
    default boolean prepare() {
        return false;
    }

    /**
     * Syncs the manifest, which records the last durable entry. After a power cut, recovery then knows that all entries up to the recorded
     * entry were written completely. This method is called periodically, on the same thread as {@link #prepare}.
     */
    default void checkpoint() {}

    /** Returns whether {@link #prepare} has work to do. Any thread. */
    default boolean isStepDue() {
        return false;
    }

    /**
     * Returns whether there is room for this many bytes of frames. Without room, an append fails and the log stops working. So callers that
     * can reject an entry should check first, and accept entries again once there is room. The log keeps a small reserve for entries that
     * cannot be rejected. Appender only; may create a file.
     */
    default boolean canTake(final int bytes) {
        return true;
    }

    /** Returns why {@link #canTake} last reported no room. Appender only. */
    default String whyNoRoom() {
        return "";
    }

    /**
     * Limits the length of each new log file, so that other files still fit on the disk. {@code mostBytes} returns the limit in bytes.
     * The limit does not apply while the log has only one file, because compaction needs a second file. {@code mostBytes} must be
     * thread-safe.
     */
    default void limitNewFiles(final LongSupplier mostBytes) {}

    /**
     * Sets whether the log reuses the files of deleted entries. Reuse is on by default. If reuse is off, the log soon deletes these files.
     * Any thread may call this method.
     */
    default void reuseFiles(final boolean reuse) {}

    /** Returns whether there is room for {@link #reset}. Appender only; may create a file. */
    default boolean canReset() {
        return true;
    }

    /** Returns the largest payload that {@link #append} accepts, in bytes. */
    int maxPayloadLength();

    @Override
    void close();
}
