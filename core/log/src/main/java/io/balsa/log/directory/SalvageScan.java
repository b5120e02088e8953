package io.balsa.log.directory;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentImage;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentScan;
import io.balsa.log.format.TornTail;
import io.balsa.log.segment.SuffixCut;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Reads all valid entries of a segment file, also those behind damage. Threading: stateless. */
public final class SalvageScan {
    private SalvageScan() {}

    /** Passes the header and all valid entries of a file to the consumers. Returns the number of bytes read. */
    public static long scan(
            final Disk disk, final Path file, final Consumer<StoredRecord> headers, final EntryConsumer entries) {
        try (DiskFile opened = new SalvagedFile(disk.openToRead(file));
                SegmentImage image = new SegmentImage()) {
            final int length = (int) Math.min(opened.size(), LogConfig.MAX_SEGMENT_BYTES);
            if (length < SegmentLayout.FRAMES_OFFSET + EntryFrame.HEADER_LENGTH) {
                return 0;
            }
            final DirectBuffer buffer = image.read(opened, length / Long.BYTES * Long.BYTES);
            final StoredRecord header = new StoredRecord();
            header.copyFrom(buffer, SegmentLayout.HEADER_OFFSET);
            headers.accept(header);
            final SuffixCut pending = SuffixCut.pending(buffer);
            if (pending != null && pending.fromOffset() < buffer.capacity()) {
                image.cut(pending.fromOffset());
            }
            final long named = SegmentHeader.firstIndexOf(header);
            final long firstIndex = named > 0 ? named : EntryFrame.index(buffer, SegmentLayout.FRAMES_OFFSET);
            if (firstIndex > 0) {
                scan(image, firstIndex, entries);
            }
            return length;
        } catch (final NoSuchFileException e) {
            // Skip the segment: a running node has removed it.
            return 0;
        } catch (final IOException e) {
            throw StorageException.of("segment cannot be read", file, e);
        }
    }

    private static void scan(final SegmentImage image, final long firstIndex, final EntryConsumer entries) {
        final DirectBuffer buffer = image.buffer();
        final SegmentScan scan = new SegmentScan();
        scan.begin(image, firstIndex - 1, 1);
        while (true) {
            while (scan.next()) {
                final int at = scan.offset();
                final int payloadLength = EntryFrame.length(buffer, at) - EntryFrame.HEADER_LENGTH;
                entries.onEntry(scan.index(), scan.term(), EntryFrame.type(buffer, at), buffer, at, payloadLength);
            }
            final int behind = TornTail.wholeEntryBehind(scan, TornTail.endOfData(buffer, scan.end()));
            if (behind == TornTail.NONE) {
                return;
            }
            scan.skipTo(behind);
        }
    }
}
