package io.balsa.ranges.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks a range for the values of a span at a version. A get is a read of one key.
 *
 * @param limit most entries in the answer, at least 1
 * @param committed null at first. After the answer {@link Status#LOCKED}: the attempts among its ids that were committed at or below the
 *     version, with their versions. Format 1 has {@link Commit#NONE} for each
 * @param isPinned whether the reader has a pin at the version; see {@link Page#needsPin}
 */
public record Read(
        Span span,
        boolean isBackward,
        int limit,
        long version,
        @Nullable Map<Id, Long> committed,
        boolean isPinned) {
    /** The version of a plain get. */
    public static final long NEWEST = Long.MAX_VALUE;

    public static Read read(final In in) {
        final Span span = in.span();
        final boolean isBackward = in.flag();
        final int limit = in.integer();
        final long version = in.number();
        final Map<Id, Long> committed = in.flag() ? withVersions(in.list(In::id), in) : null;
        in.require(limit > 0 && !span.isEmpty());
        return new Read(span, isBackward, limit, version, committed, in.hasMore() && in.flag());
    }

    /** Reads a version for each id, if the message has them. */
    public static Map<Id, Long> withVersions(final List<Id> ids, final In in) {
        final Map<Id, Long> versions = new LinkedHashMap<>();
        ids.forEach(id -> versions.put(id, in.numberOr(Commit.NONE)));
        return versions;
    }

    public Out request() {
        final Out out = Out.of(RangeOperation.READ)
                .span(span)
                .flag(isBackward)
                .number(limit)
                .number(version)
                .flag(committed != null);
        if (committed != null) {
            out.list(committed.keySet(), Out::id);
            committed.values().forEach(out::number);
        }
        return out.flag(isPinned);
    }

    public Read at(final long otherVersion, final @Nullable Map<Id, Long> known) {
        return new Read(span, isBackward, limit, otherVersion, known, isPinned);
    }
}
