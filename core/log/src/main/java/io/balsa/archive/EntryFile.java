package io.balsa.archive;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.format.FrameReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * An entry file: a file in an archive that contains log entries. Its head says how many bytes are valid; later bytes are ignored.
 *
 * @param path path of the file
 * @param head its first record
 */
record EntryFile(Path path, EntryFileHead head) {
    /** Maximum number of attempts to read the head, which a running node may be writing at the same time. */
    private static final int HEAD_ATTEMPTS = 3;

    /**
     * Reads the head.
     *
     * @throws StorageException if it is damaged, or has another format
     */
    static EntryFile open(final Disk disk, final Path path) throws IOException {
        try (DiskFile file = disk.openToRead(path)) {
            final StoredRecord record = new StoredRecord();
            for (int attempt = 0; attempt < HEAD_ATTEMPTS && file.size() >= EntryFileHead.LENGTH; attempt++) {
                file.read(0, record.bytes());
                final EntryFileHead head = EntryFileHead.decode(record, path);
                if (head != null) {
                    return new EntryFile(path, head);
                }
            }
            throw Damage.at(path, 0, "the head of an entry file", "bytes with a wrong checksum");
        }
    }

    /** Returns whether the file is at least as long as its head says. */
    boolean hasItsLength(final Disk disk) throws IOException {
        try (DiskFile file = disk.openToRead(path)) {
            return file.size() >= head.lengthBytes();
        }
    }

    /**
     * Passes all time marks and entries to the consumers, in order.
     *
     * @throws StorageException at the first damage
     */
    void read(final Disk disk, final FrameReader reader, final Consumer<TimeMark> marks, final EntryConsumer entries) {
        try (DiskFile file = disk.openToRead(path)) {
            final long end = Math.min(head.lengthBytes(), file.size());
            long offset = EntryFileHead.LENGTH;
            long index = head.firstIndex();
            while (offset < head.lengthBytes()) {
                final int length = reader.read(file, offset, end);
                if (length == 0) {
                    final String found = end < head.lengthBytes()
                            ? "a file of " + end + " instead of " + head.lengthBytes() + " bytes"
                            : "bytes with a wrong checksum";
                    throw Damage.at(path, offset, "entry " + index, found);
                }
                final DirectBuffer buffer = reader.buffer();
                for (int at = 0; at < length; at = reader.next(at)) {
                    if (TimeMark.isAt(buffer, at)) {
                        marks.accept(TimeMark.decode(buffer, at));
                    } else if (EntryFrame.index(buffer, at) == index) {
                        final int payloadLength = EntryFrame.length(buffer, at) - EntryFrame.HEADER_LENGTH;
                        final long term = EntryFrame.term(buffer, at);
                        entries.onEntry(index++, term, EntryFrame.type(buffer, at), buffer, at, payloadLength);
                    } else {
                        throw Damage.at(path, offset + at, "entry " + index, "entry " + EntryFrame.index(buffer, at));
                    }
                }
                offset += length;
            }
        } catch (final IOException e) {
            throw Damage.unreadable(path, e);
        }
    }
}
