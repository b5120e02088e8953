package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.LogUsage;
import io.balsa.log.ReplicaLog;
import io.balsa.log.UnwantedEntries;
import io.balsa.log.segment.ColdReads;
import org.agrona.DirectBuffer;

/** The entries of one group in a shared log. */
final class GroupLog implements ReplicaLog {
    private final StoredGroup group;
    private final LogParts parts;
    private final RecordWriter writer;
    private final ColdReads.Waiter waiter = new ColdReads.Waiter();

    GroupLog(final StoredGroup group, final LogParts parts) {
        this.group = group;
        this.parts = parts;
        writer = parts.writer();
    }

    @Override
    public void append(
            final long index,
            final long term,
            final int type,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        requireNext(index, length);
        writer.append(group, term, type, payload, offset, length);
    }

    @Override
    public void appendFrames(
            final long firstIndex,
            final int entryCount,
            final DirectBuffer frames,
            final int offset,
            final int length) {
        int at = offset;
        for (int i = 0; i < entryCount; i++) {
            requireNext(
                    EntryFrame.index(frames, at),
                    EntryFrame.wholeLength(frames, at, offset + length - at) - EntryFrame.HEADER_LENGTH);
            final int frameBytes = Records.frameBytes(frames, at);
            writer.appendFrame(group, frames, at, frameBytes);
            at += frameBytes;
        }
    }

    private void requireNext(final long index, final int payloadLength) {
        require("index", index, lastIndex() + 1, lastIndex() + 1);
        require("length", payloadLength, 0, maxPayloadLength());
    }

    private void require(final String name, final long value, final long least, final long most) {
        group.requirePresent();
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + " out of range: group=" + group.id + ", " + name + "=" + value
                    + ", least=" + least + ", most=" + most);
        }
    }

    @Override
    public void truncateSuffix(final long fromIndex) {
        require("index", fromIndex, firstIndex(), lastIndex());
        writer.keep(group, group.baseIndex, group.baseTerm, fromIndex - 1);
    }

    @Override
    public long compactPrefix(final long firstIndexToKeep) {
        if (firstIndexToKeep > firstIndex()) {
            read(firstIndexToKeep - 1, 1, 1);
            compactPrefix(firstIndexToKeep, EntryFrame.term(parts.ranges().frames(), 0));
        }
        return firstIndex();
    }

    @Override
    public long compactPrefix(final long firstIndexToKeep, final long termBefore) {
        if (firstIndexToKeep > firstIndex()) {
            beginRead(firstIndexToKeep - 1);
            writer.keep(group, firstIndexToKeep - 1, termBefore, lastIndex());
        }
        return firstIndex();
    }

    @Override
    public boolean tryReset(final long index, final long term) {
        require("index", index, Math.max(1, baseIndex()), Long.MAX_VALUE);
        writer.keep(group, index, term, index);
        return true;
    }

    @Override
    public int map(final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        final int count = read(fromIndex, maxEntries, maxBytes);
        parts.ranges().lend(range, count);
        return count;
    }

    @Override
    public int tryMap(
            final int peerId, final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        final long most = Math.min(maxEntries, lastIndex() - fromIndex + 1);
        if (writer.tryLendRun(group, fromIndex, most, maxBytes, range)) {
            return range.entryCount();
        }
        beginRead(fromIndex);
        final int count = parts.ranges().tryRead(group, fromIndex, most, maxBytes, peerId, waiter);
        if (count > 0) {
            parts.ranges().lend(range, count);
        }
        return count;
    }

    @Override
    public boolean isReadable(final long index) {
        beginRead(index);
        return parts.ranges().isLoaded(group, index, waiter);
    }

    @Override
    public void onReadable(final Runnable action) {
        waiter.wakeWith(action);
    }

    @Override
    public void expectLateReader() {
        parts.log().expectLateReader();
    }

    private int read(final long fromIndex, final int maxEntries, final int maxBytes) {
        beginRead(fromIndex);
        return parts.ranges().read(group, fromIndex, Math.min(maxEntries, lastIndex() - fromIndex + 1), maxBytes);
    }

    private void beginRead(final long index) {
        require("index", index, firstIndex(), lastIndex());
        writer.endRunOf(group);
    }

    @Override
    public void requestSync(final long sequence) {
        group.requestedSequence = sequence;
        parts.syncs().request(group);
    }

    @Override
    public void inOrder(final Runnable write) {
        parts.log().inOrder(write);
        group.changeTicket = parts.syncs().request(group);
    }

    @Override
    public void writeMark(final Runnable write) {
        write.run();
    }

    @Override
    public boolean isBehind() {
        return !parts.syncs().isDone(group.changeTicket);
    }

    @Override
    public boolean isIdle() {
        return parts.syncs().isDone(group.ticket);
    }

    @Override
    public boolean canReset() {
        return true;
    }

    @Override
    public boolean canTake(final int bytes) {
        return writer.canTake(bytes);
    }

    @Override
    public boolean isBusy(final int bytes) {
        return writer.isBusy(bytes);
    }

    @Override
    public String whyNoRoom() {
        return writer.whyNoRoom();
    }

    @Override
    public long firstIndex() {
        return group.baseIndex + 1;
    }

    @Override
    public long lastIndex() {
        return group.lastIndex;
    }

    @Override
    public long baseTerm() {
        return group.baseTerm;
    }

    @Override
    public long firstIndexWithin(final long bytes, final long untilIndex) {
        return Math.max(firstIndex(), untilIndex - Math.max(0, bytes) / group.bytesPerEntry());
    }

    @Override
    public long bytesUntil(final long index) {
        // The files are shared, so a compaction alone frees nothing.
        return 0;
    }

    @Override
    public long sharedBytesAfter(final long index) {
        // Another thread may see the fields of different moments, which only makes the estimate worse.
        return Math.max(0, group.lastIndex - Math.max(index, group.baseIndex)) * group.bytesPerEntry();
    }

    @Override
    public void onUnwanted(final UnwantedEntries listener) {
        group.listener = listener;
    }

    @Override
    public int maxPayloadLength() {
        return Records.MAX_ENTRY_PAYLOAD;
    }

    @Override
    public LogUsage usage() {
        return parts.log().usage();
    }

    @Override
    public LogCursor newCursor() {
        return new Cursor();
    }

    /** Does nothing, because the files belong to the {@link SharedLog}. */
    @Override
    public void close() {}

    /** All cursors of a loop share one {@link CursorEntry}. A cursor reads its entry again if that no longer holds it. */
    private final class Cursor implements LogCursor {
        private final CursorEntry entry = parts.entry();
        private long index;
        private long read;

        @Override
        public void seek(final long nextIndex) {
            require("index", nextIndex, firstIndex(), Long.MAX_VALUE);
            index = nextIndex - 1;
        }

        @Override
        public boolean next(final long lastIndex) {
            if (index >= lastIndex) {
                return false;
            }
            load(index + 1, addressOf(index + 1));
            return true;
        }

        @Override
        public boolean tryNext(final long lastIndex) {
            if (index >= lastIndex) {
                return false;
            }
            final long address = addressOf(index + 1);
            final boolean isLoaded = entry.isLoaded(address, waiter);
            if (isLoaded) {
                load(index + 1, address);
            }
            return isLoaded;
        }

        private long addressOf(final long wanted) {
            beginRead(wanted);
            return group.addresses.get(wanted);
        }

        private void load(final long wanted, final long address) {
            read = entry.read(group, wanted, address);
            index = wanted;
        }

        private CursorEntry current() {
            if (!entry.holds(read)) {
                load(index, addressOf(index));
            }
            return entry;
        }

        @Override
        public DirectBuffer buffer() {
            return current().buffer();
        }

        @Override
        public long index() {
            return index;
        }

        @Override
        public long term() {
            return current().term();
        }

        @Override
        public int type() {
            return current().type();
        }

        @Override
        public int payloadOffset() {
            return current().payloadOffset();
        }

        @Override
        public int payloadLength() {
            return current().payloadLength();
        }
    }
}
