package io.balsa.log.format;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Result of {@link io.balsa.log.directory.LogInspector} for one segment.
 *
 * @param file path of the segment, even if the file is missing
 * @param sequence number of the segment
 * @param state role of the segment in the log
 * @param firstIndex index of the first entry, 0 if unknown
 * @param lastIndex index of the last valid entry, or {@code firstIndex - 1} if there is none
 * @param firstTerm term of the first entry, 0 if there is none
 * @param lastTerm term of the last entry, 0 if there is none
 * @param usedBytes end of the last valid entry in the file
 * @param capacityBytes size of the file, without the sector checksums at the end of a reused file
 * @param damage the first damage found, or null
 */
public record SegmentReport(
        Path file,
        long sequence,
        State state,
        long firstIndex,
        long lastIndex,
        long firstTerm,
        long lastTerm,
        long usedBytes,
        long capacityBytes,
        @Nullable FoundDamage damage) {
    /** Returns a copy with another state and damage. */
    public SegmentReport as(final State newState, final @Nullable FoundDamage newDamage) {
        return new SegmentReport(
                file,
                sequence,
                newState,
                firstIndex,
                lastIndex,
                firstTerm,
                lastTerm,
                usedBytes,
                capacityBytes,
                newDamage);
    }

    /** Returns whether the segment is damaged, but its entries before the damage can be used. */
    public boolean keepsEntries() {
        return damage != null && damage.offset() >= SegmentLayout.FRAMES_OFFSET && firstIndex > 0;
    }

    /**
     * Role of a segment in the log.
     *
     */
    public enum State {
        /** The segment is before the start of the log, and waits to be reused or deleted. */
        LEFTOVER,
        /** The segment is complete, because the next segment already has entries. */
        FULL,
        /** The last segment that has entries. It may end with the bytes of an unfinished write. */
        ACTIVE,
        /** A file that is prepared for the next segment. It has no header yet. */
        SPARE,
        /** The file is missing. */
        MISSING
    }

    /**
     * Damage in a file.
     *
     * @param offset start of the damage, in bytes
     * @param expected expected content
     * @param found content found
     * @param repairable true for damaged bytes; false for bytes that another node or another version wrote
     */
    public record FoundDamage(long offset, String expected, String found, boolean repairable) {}
}
