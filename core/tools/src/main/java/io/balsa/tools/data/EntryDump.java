package io.balsa.tools.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.archive.ArchiveCheck;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.Disk;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.shared.GroupSummary;
import io.balsa.log.shared.StoredLog;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * Prints the entries of a log, and stops at the first damaged entry. Reads only the segments that contain the requested entries.
 *
 * <p>Threading: one owner.
 */
final class EntryDump {
    private static final String ROW = "%12s  %8s  %-13s  %8s  %s";

    private final PrintStream out;
    private final boolean asJson;
    private final long limit;
    private final EntryText text;
    /** Index of the next expected entry, 0 until the first entry has been read. */
    private long nextIndex;

    private long printed;
    private boolean more;
    private boolean isOvertaken;

    /**
     * Creates a dump.
     *
     * @param limit maximum number of entries to print, at least 1
     */
    EntryDump(final EntryText text, final PrintStream out, final boolean asJson, final long limit) {
        this.text = text;
        this.out = out;
        this.asJson = asJson;
        this.limit = limit;
    }

    /**
     * Prints entries. If a running node removes the next ones meanwhile, continues at the new start of its log.
     *
     * @param fromIndex index of the first entry, inclusive
     * @param toIndex index of the last entry, inclusive
     */
    void print(final Disk disk, final Path dataDirectory, final long fromIndex, final long toIndex) {
        printHeadings();
        final Supplier<List<Path>> segments = () -> LogInspector.segmentsFrom(
                disk, dataDirectory, fromIndex, () -> DataReport.newestSnapshotIn(disk, dataDirectory));
        List<Path> left = segments.get();
        while (!left.isEmpty()) {
            final Path lastRead = printSegments(disk, left, fromIndex, toIndex);
            left = more || nextIndex > toIndex ? List.of() : segments.get();
            if (left.isEmpty() || left.get(0).compareTo(lastRead) <= 0) {
                return;
            }
            isOvertaken |= printed > 0 && printed < limit;
        }
    }

    /** Prints entries until a segment does not continue the one before. Returns the last segment that did, or else the first one. */
    private Path printSegments(final Disk disk, final List<Path> segments, final long fromIndex, final long toIndex) {
        final long startIndex = nextIndex;
        Path lastRead = segments.get(0);
        for (final Path segment : segments) {
            final long expected = nextIndex;
            LogInspector.forEachEntry(disk, segment, (index, term, type, buffer, frameOffset, payloadLength) -> {
                if (index == nextIndex || (nextIndex == startIndex && index > nextIndex)) {
                    nextIndex = index + 1;
                    if (index >= fromIndex && index <= toIndex) {
                        onEntry(index, term, type, buffer, frameOffset, payloadLength);
                    }
                }
            });
            if (nextIndex == expected || nextIndex > toIndex || more) {
                break;
            }
            lastRead = segment;
        }
        return lastRead;
    }

    /** Prints entries of a group in a shared log. */
    void print(final StoredLog log, final GroupSummary group, final long fromIndex, final long toIndex) {
        printHeadings();
        final long first = Math.max(fromIndex, group.baseIndex() + 1);
        log.forEachEntry(group, first, first + Math.min(limit, toIndex - first), this::onEntry);
    }

    /** Prints entries from one node's folder in an archive. Skips gaps and damaged parts. */
    void printArchived(final Disk disk, final Path folder, final long fromIndex, final long toIndex) {
        printHeadings();
        nextIndex = fromIndex;
        ArchiveCheck.forEachEntry(
                disk,
                folder,
                fromIndex,
                () -> more || nextIndex > toIndex,
                mark -> {},
                (index, term, type, buffer, frameOffset, payloadLength) -> {
                    if (index >= nextIndex && index <= toIndex) {
                        nextIndex = index + 1;
                        onEntry(index, term, type, buffer, frameOffset, payloadLength);
                    }
                });
    }

    private void printHeadings() {
        if (!asJson) {
            out.println(String.format(ROW, "index", "term", "type", "bytes", "payload"));
        }
    }

    /** Returns whether there were more entries than the limit. */
    boolean hasMore() {
        return more;
    }

    /** Returns whether a running node has removed the entries at which the dump had arrived. */
    boolean isOvertaken() {
        return isOvertaken;
    }

    private void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        if (printed == limit) {
            more = true;
            return;
        }
        printed++;
        final String content = text.describe(type, buffer, frameOffset + EntryFrame.HEADER_LENGTH, payloadLength);
        if (asJson) {
            final ObjectNode entry = Json.object()
                    .put("index", index)
                    .put("term", term)
                    .put("type", EntryType.name(type))
                    .put("payloadLength", payloadLength)
                    .put("payload", content);
            out.println(Json.line(entry));
        } else {
            out.println(String.format(ROW, index, term, EntryType.name(type), payloadLength, content)
                    .stripTrailing());
        }
    }
}
