package io.balsa.log.directory;

import io.balsa.log.format.SegmentReport;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of {@link LogInspector} for a log.
 *
 * @param manifestDamage why the manifest cannot be read, or null
 * @param baseIndex index of the entry before the log's first one
 * @param baseTerm term of that entry
 * @param durableIndex entries up to this index are durable according to the manifest; 0 without a manifest
 * @param segments ordered by their number
 */
public record LogInspection(
        @Nullable String manifestDamage,
        long baseIndex,
        long baseTerm,
        long durableIndex,
        List<SegmentReport> segments) {
    /** Copies the list. */
    public LogInspection {
        segments = List.copyOf(segments);
    }

    /** Returns whether the log is complete and undamaged. */
    public boolean isSound() {
        return manifestDamage == null && firstDamaged() == null;
    }

    /** Returns the first segment that is damaged or missing, or null. */
    public @Nullable SegmentReport firstDamaged() {
        for (final SegmentReport segment : segments) {
            if (segment.damage() != null) {
                return segment;
            }
        }
        return null;
    }

    /** Returns the first damaged or missing segment in which entries are lost or may be lost; null if there is none. */
    @Nullable
    SegmentReport firstLossy() {
        for (int i = 0; i < segments.size(); i++) {
            final SegmentReport segment = segments.get(i);
            final boolean isWhole = segment.keepsEntries()
                    && i + 1 < segments.size()
                    && segments.get(i + 1).firstIndex() == segment.lastIndex() + 1;
            if (segment.damage() != null && !isWhole) {
                return segment;
            }
        }
        return null;
    }

    /**
     * Returns the segments whose entries can still be used. If the last of them is damaged, only its entries before the damage are usable.
     */
    public List<SegmentReport> usableSegments() {
        final SegmentReport lossy = firstLossy();
        final List<SegmentReport> usable = new ArrayList<>();
        for (final SegmentReport segment : segments) {
            final boolean isBefore = lossy == null || segment.sequence() < lossy.sequence();
            if (segment.state() != SegmentReport.State.LEFTOVER
                    && (isBefore || (segment.equals(lossy) && segment.keepsEntries()))) {
                usable.add(segment);
            }
        }
        return usable;
    }
}
