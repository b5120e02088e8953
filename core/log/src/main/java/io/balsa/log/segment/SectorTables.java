package io.balsa.log.segment;

import io.balsa.log.format.SectorTable;
import io.balsa.pool.DirectMemory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lends {@link SectorTable}s to the segments of a log. A table stays with its file when the file is reused. A file without a table must be
 * read before its reuse: after a start or a cut, or if the log has more files than there are tables.
 *
 * <p>Threading: the holder of the monitor of the {@link SegmentAllocator}.
 */
final class SectorTables {
    /** So many tables take a quarter of a segment's size. */
    static final int MOST_LOANS = 32;

    /** The lent tables take at most this part of the direct memory, well below what a full store leaves free. */
    private static final int MEMORY_PART = 64;

    private record Loan(LogSegment segment, SectorTable table) {}

    private final Predicate<LogSegment> isDeleted;
    private final List<Loan> loans = new ArrayList<>();

    /** The table of the file that is being prepared. One table always stays here, so that a lack of memory does not stop the log. */
    private @Nullable SectorTable next;

    private int fileLength;
    private long mostLoans;
    private volatile long memoryBytes;

    /** @param isDeleted whether a segment's file has left the log, and will not be reused */
    SectorTables(final Predicate<LogSegment> isDeleted) {
        this.isDeleted = isDeleted;
    }

    /**
     * Gets {@link #next} ready for a new spare.
     *
     * @param reused the segment whose file becomes the spare, or null for a new file
     * @return whether the table describes the reused file
     */
    boolean begin(final @Nullable LogSegment reused, final int length) throws IOException {
        if (length != fileLength) {
            startOver(length);
        }
        if (reused == null) {
            next().noteZeroes();
            return false;
        }
        final boolean isKnown = reused.hasSectors();
        final SectorTable own = takeBack(reused::equals);
        if (own != null) {
            // The old segment holds the other table until lendTo needs it.
            loans.add(new Loan(reused, next()));
            next = own;
        }
        return isKnown;
    }

    private void startOver(final int length) throws IOException {
        try {
            next = new SectorTable(length);
        } catch (final OutOfMemoryError e) {
            throw new IOException(e);
        }
        loans.forEach(loan -> loan.segment.sectors(null));
        loans.clear();
        fileLength = length;
        mostLoans = Math.min(MOST_LOANS, DirectMemory.BYTES / MEMORY_PART / SectorTable.lengthBytes(length));
    }

    SectorTable next() {
        return Objects.requireNonNull(next);
    }

    /** Lends {@link #next} to the finished spare, if another table can replace it. */
    void lendTo(final LogSegment spare) {
        final SectorTable unused = takeBack(segment -> !segment.hasSectors() || isDeleted.test(segment));
        final SectorTable replacement = unused != null ? unused : tryAllocate();
        if (replacement != null) {
            loans.add(new Loan(spare, next()));
            spare.sectors(next);
            next = replacement;
        }
        memoryBytes = (loans.size() + 1L) * SectorTable.lengthBytes(fileLength);
    }

    private @Nullable SectorTable takeBack(final Predicate<LogSegment> isHolder) {
        for (int i = 0; i < loans.size(); i++) {
            if (isHolder.test(loans.get(i).segment)) {
                final Loan loan = loans.remove(i);
                loan.segment.sectors(null);
                return loan.table;
            }
        }
        return null;
    }

    private @Nullable SectorTable tryAllocate() {
        try {
            return loans.size() < mostLoans ? new SectorTable(fileLength) : null;
        } catch (final OutOfMemoryError e) {
            // Do not try again: each failure costs a full garbage collection.
            mostLoans = loans.size();
            return null;
        }
    }

    /** Returns the size of all tables in bytes. Any thread. */
    long memoryBytes() {
        return memoryBytes;
    }
}
