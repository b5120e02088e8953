package io.balsa.apply;

import io.balsa.apply.timer.PagedArray;
import io.balsa.client.ResponseStatus;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A copy of the session table for a snapshot. The apply thread creates the whole copy in one step, and another thread writes it. The copy
 * is in {@link ReplyPages}.
 *
 * <pre>
 *   0               4               8                16
 *   +---------------+---------------+----------------+
 *   | session count | max sessions  | max reply bytes|
 *   +---------------+---------------+----------------+
 *   per session, from the least to the most recently used:
 *   +----------------+----------------+---------+-------------+
 *   | id             | acked sequence | window  | reply count |
 *   +----------------+----------------+---------+-------------+
 *     per reply, by sequence:
 *     +----------------+---------+----------+-----------+
 *     | sequence       | status  | length   | bytes ... |
 *     +----------------+---------+----------+-----------+
 * </pre>
 *
 * <p>All fields are little endian. Sessions are in the order of eviction, so a loaded table evicts the same sessions as
 * the original table would. As in the table, {@code max reply bytes} and the windows limit the size of the copy.
 *
 * <p>Threading: created by the apply thread, then used by one other thread. Ownership: this object owns its memory.
 */
final class SessionImage implements AutoCloseable {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int HEADER_LENGTH = 16;
    private static final int SESSION_LENGTH = 24;
    private static final int REPLY_LENGTH = 16;
    /** Length of a memory block. The copy uses many blocks, so its size is not limited by the maximum size of one buffer. */
    private static final int BLOCK_LENGTH = ReplyPages.PAGE_BYTES;

    private final ReplyPages pages;
    private final List<UnsafeBuffer> blocks = new ArrayList<>();
    /** Temporary buffer. It grows with the largest reply. */
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[SESSION_LENGTH]);

    private int used = BLOCK_LENGTH;
    private int written;

    private SessionImage(final ReplyPages pages) {
        this.pages = pages;
    }

    /** Copies the sessions and their events. */
    static SessionImage of(final SessionTable table, final SessionEvents events, final List<ChildGroup> children) {
        final SessionImage image = new SessionImage(table.pages());
        for (final ChildGroup child : children) {
            final byte[] bytes = child.encode();
            image.scratch(bytes.length).putBytes(0, bytes);
            image.add(bytes.length);
        }
        EventImage.add(events, image);
        OwnerImage.add(table, image);
        image.scratch.putInt(0, table.sessionCount(), ORDER);
        image.scratch.putInt(4, table.maxSessions(), ORDER);
        image.scratch.putLong(8, table.maxReplyBytes(), ORDER);
        image.add(HEADER_LENGTH);
        table.forEach(image::addSession);
        return image;
    }

    private void addSession(final Session session, final ReplyStore replies) {
        scratch.putLong(0, session.id(), ORDER);
        scratch.putLong(8, session.ackedSequence(), ORDER);
        scratch.putInt(16, session.window(), ORDER);
        scratch.putInt(20, session.replyCount(), ORDER);
        add(SESSION_LENGTH);
        session.forEachReply((sequence, reply) -> {
            final int length = replies.length(reply);
            scratch(REPLY_LENGTH + length);
            scratch.putLong(0, sequence, ORDER);
            scratch.putInt(8, replies.status(reply), ORDER);
            scratch.putInt(12, length, ORDER);
            replies.copyTo(reply, scratch, REPLY_LENGTH);
            add(REPLY_LENGTH + length);
        });
    }

    /** Returns the temporary buffer with at least the given length. */
    UnsafeBuffer scratch(final int length) {
        if (scratch.capacity() < length) {
            scratch.wrap(new byte[length]);
        }
        return scratch;
    }

    /** Appends the first {@code length} bytes of the temporary buffer to the copy. */
    void add(final int length) {
        int done = 0;
        while (done < length) {
            if (used == BLOCK_LENGTH) {
                blocks.add(pages.take(BLOCK_LENGTH));
                used = 0;
            }
            final int part = Math.min(BLOCK_LENGTH - used, length - done);
            blocks.get(blocks.size() - 1).putBytes(used, scratch, done, part);
            used += part;
            done += part;
        }
    }

    /** Writes the next block. Returns whether more blocks follow. */
    boolean write(final SnapshotSink sink) throws IOException {
        final boolean last = written == blocks.size() - 1;
        sink.write(blocks.get(written), 0, last ? used : BLOCK_LENGTH);
        written++;
        return !last;
    }

    /** Gives the memory back. */
    @Override
    public void close() {
        pages.give(blocks);
        blocks.clear();
    }

    /**
     * Replaces the sessions, their events and the replicated clock with those of a snapshot. Returns the children that it lists.
     *
     * @throws IllegalStateException if the bytes are not a valid table
     */
    static List<ChildGroup> load(
            final SnapshotSource source,
            final SessionTable table,
            final SessionEvents events,
            final ReplicatedClock clock) {
        final UnsafeBuffer head = new UnsafeBuffer(new byte[SESSION_LENGTH]);
        read(source, head, HEADER_LENGTH);
        if (ClockImage.isIn(head)) {
            ClockImage.load(source, head, clock);
            read(source, head, HEADER_LENGTH);
        } else {
            clock.restore(0, new PagedArray(), 0);
        }
        final List<ChildGroup> children = ChildGroup.load(source, head);
        events.clear();
        if (EventImage.isIn(head)) {
            EventImage.load(source, head, events);
            read(source, head, HEADER_LENGTH);
        }
        final Map<Long, String> owners = OwnerImage.load(source, head);
        final int sessionCount = head.getInt(0, ORDER);
        table.restart(head.getInt(4, ORDER), head.getLong(8, ORDER));
        for (int i = 0; i < sessionCount; i++) {
            read(source, head, SESSION_LENGTH);
            loadSession(source, table, head);
        }
        require(table.sessionCount() == sessionCount, "sessionCount", sessionCount);
        owners.forEach(table::own);
        return children;
    }

    private static void loadSession(final SnapshotSource source, final SessionTable table, final UnsafeBuffer head) {
        final long ackedSequence = head.getLong(8, ORDER);
        final int window = head.getInt(16, ORDER);
        final int replyCount = head.getInt(20, ORDER);
        require(window >= 1 && window <= SessionTable.MAX_WINDOW, "window", window);
        require(replyCount >= 0 && replyCount <= window, "replyCount", replyCount);
        require(ackedSequence >= 0, "ackedSequence", ackedSequence);
        table.restore(head.getLong(0, ORDER), window, ackedSequence);
        UnsafeBuffer reply = new UnsafeBuffer(new byte[0]);
        for (int i = 0; i < replyCount; i++) {
            read(source, head, REPLY_LENGTH);
            final long sequence = head.getLong(0, ORDER);
            final long distance = sequence - ackedSequence;
            final int status = head.getInt(8, ORDER);
            final int length = head.getInt(12, ORDER);
            require(distance > 0 && distance <= window, "sequence", sequence);
            require(length >= 0 && length <= source.remaining(), "replyLength", length);
            if (reply.capacity() < length) {
                reply = new UnsafeBuffer(new byte[length]);
            }
            source.read(reply, 0, length);
            table.restoreReply(sequence, ResponseStatus.of(status), reply, length);
        }
    }

    static void read(final SnapshotSource source, final UnsafeBuffer head, final int length) {
        require(source.remaining() >= length, "bytes left", source.remaining());
        source.read(head, 0, length);
    }

    static void require(final boolean holds, final String field, final long value) {
        if (!holds) {
            throw new IllegalStateException("the snapshot does not contain a valid session table: " + field + "="
                    + value + "; load the snapshot with the version of Balsa that wrote it");
        }
    }
}
