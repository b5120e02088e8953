package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Spans;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One scan of a range in format 3. It merges the keys that have a value with those that were deleted after its version. */
final class Scan {
    private final StateReader state;
    private final Span span;
    private final boolean isBackward;
    private final Predicate<Top> visitor;
    private Supplier<@Nullable Top> deleted = () -> null;
    private @Nullable Top nextDeleted;

    /** @param visitor returns whether the scan continues */
    Scan(final StateReader state, final Span span, final boolean isBackward, final Predicate<Top> visitor) {
        this.state = state;
        this.span = span;
        this.isBackward = isBackward;
        this.visitor = visitor;
    }

    /**
     * Returns whether the visitor has seen all keys.
     *
     * @param cleared the keys whose rows still wait for a clear that the scan sees
     * @param deletedKeys see {@link RecentDeletions#after}; with null, the scan passes all rows of deleted keys
     */
    boolean run(final Spans cleared, final @Nullable Supplier<@Nullable Key> deletedKeys) {
        return deletedKeys == null
                ? Rows.withTops(state, Layout.DELETED, span, isBackward, tops -> merge(cleared, tops))
                : merge(cleared, () -> nextStillDeleted(deletedKeys));
    }

    private @Nullable Top nextStillDeleted(final Supplier<@Nullable Key> keys) {
        for (Key key = keys.get(); key != null; key = keys.get()) {
            final Top top = Rows.get(state, Layout.DELETED, key);
            if (top != null) {
                return top;
            }
        }
        return null;
    }

    private boolean merge(final Spans cleared, final Supplier<@Nullable Top> deletedTops) {
        deleted = deletedTops;
        nextDeleted = deleted.get();
        final List<Span> parts = new ArrayList<>(cleared.outside(span));
        parts.addAll(cleared.list());
        parts.sort(Comparator.comparing(Span::from));
        if (isBackward) {
            Collections.reverse(parts);
        }
        for (final Span part : parts) {
            final boolean continues = cleared.contains(part.from())
                    ? Rows.visitTops(state, Layout.REWRITTEN, part, isBackward, listed -> visit(valueOf(listed.key())))
                    : Rows.visitTops(state, Layout.LIVE, part, isBackward, this::visit);
            if (!continues) {
                return false;
            }
        }
        return visitDeletedBefore(null);
    }

    private Top valueOf(final Key listed) {
        return Objects.requireNonNull(Rows.get(state, Layout.LIVE, listed), "a rewritten key has no value");
    }

    private boolean visit(final Top live) {
        return visitDeletedBefore(live.key()) && visitor.test(live);
    }

    /** @param end null for the end of the scan */
    private boolean visitDeletedBefore(final @Nullable Key end) {
        while (nextDeleted != null && (end == null || nextDeleted.key().isBelow(end) != isBackward)) {
            if (!visitor.test(nextDeleted)) {
                return false;
            }
            nextDeleted = deleted.get();
        }
        return true;
    }
}
