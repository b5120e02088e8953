package io.balsa.log.directory;

import io.balsa.disk.Disk;
import io.balsa.log.EntryConsumer;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Consecutive, undamaged entries in a segment file, as {@link LogSalvage} has found them. A run has at least one entry.
 *
 * <p>Two logs with the same term at an index are equal up to that index (Raft paper, section 5.3). So two runs from different nodes can be
 * joined where they have the same term at the same index.
 *
 * <p>Threading: immutable once it is returned.
 */
public final class EntryRun {
    private final Path file;
    private final long previousTerm;
    /** Maps the first index of each term in this run to that term. */
    private final NavigableMap<Long, Long> terms = new TreeMap<>();

    private long lastIndex;
    private long lastTerm;

    /**
     * @param previousTerm term of the entry before the first one. If that term is lost through damage, pass the term of the first entry.
     *     This is safe: if another log has the same term at the previous index, then the same leader has created both entries
     */
    EntryRun(final Path file, final long previousTerm) {
        this.file = file;
        this.previousTerm = previousTerm;
    }

    void add(final long index, final long term) {
        if (term != lastTerm) {
            terms.put(index, term);
        }
        lastIndex = index;
        lastTerm = term;
    }

    /** Returns the index of the first entry. */
    public long firstIndex() {
        return terms.firstKey();
    }

    /** Returns the index of the last entry. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Returns the term of the last entry. */
    public long lastTerm() {
        return lastTerm;
    }

    /** Returns the term of an entry, or 0 if the run does not contain it. */
    public long termAt(final long index) {
        return index < firstIndex() || index > lastIndex
                ? 0
                : Objects.requireNonNull(terms.floorEntry(index)).getValue();
    }

    /**
     * Returns whether the run contains the entry with this index and term, or begins right after that entry. Index 0 with term 0 means the
     * start of the log.
     */
    public boolean touches(final long index, final long term) {
        return index == firstIndex() - 1 ? index == 0 || term == previousTerm : term != 0 && term == termAt(index);
    }

    /** Returns whether this run begins inside {@code earlier} or right after it, and belongs to the same log. */
    public boolean continues(final EntryRun earlier) {
        final long first = firstIndex();
        return earlier.firstIndex() < first
                && (touches(first, earlier.termAt(first)) || touches(first - 1, earlier.termAt(first - 1)));
    }

    /**
     * Reads the file again, and passes the entries of this run to the consumer. Skips entries that a running node has removed meanwhile.
     *
     * @throws io.balsa.disk.StorageException if the file cannot be read
     */
    public void forEach(final Disk disk, final EntryConsumer consumer) {
        SalvageScan.scan(disk, file, header -> {}, (index, term, type, buffer, frameOffset, payloadLength) -> {
            if (touches(index, term) && index >= firstIndex()) {
                consumer.onEntry(index, term, type, buffer, frameOffset, payloadLength);
            }
        });
    }
}
