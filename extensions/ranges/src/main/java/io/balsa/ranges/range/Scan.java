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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One scan of a range in format 3. It merges the keys that have a value with those that were deleted after its version. */
final class Scan {
    private final StateReader state;
    private final Span span;
    private final boolean isBackward;
    private final Top.Visitor visitor;
    private Supplier<@Nullable Top> candidates = () -> null;
    private @Nullable Top candidate;

    Scan(final StateReader state, final Span span, final boolean isBackward, final Top.Visitor visitor) {
        this.state = state;
        this.span = span;
        this.isBackward = isBackward;
        this.visitor = visitor;
    }

    /**
     * Returns whether the visitor has seen all keys.
     *
     * @param cleared the keys whose rows still wait for a clear that the scan sees
     * @param mayBeDeleted the top row or an old row of each deleted key that the scan needs, in its order, and then null. Other keys only cost time
     */
    boolean run(final Spans cleared, final Supplier<@Nullable Top> mayBeDeleted) {
        candidates = mayBeDeleted;
        candidate = candidates.get();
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

    /** As {@link #run}, with the result of {@link RecentKeys#after}. */
    boolean runWithKeys(final Spans cleared, final Supplier<@Nullable Key> deleted) {
        return run(cleared, () -> {
            final Key key = deleted.get();
            return key == null ? null : deletionOf(key);
        });
    }

    private Top valueOf(final Key listed) {
        return Objects.requireNonNull(Rows.get(state, Layout.LIVE, listed), "a rewritten key has no value");
    }

    private boolean visit(final Top live) {
        return visitDeletedBefore(live.key()) && visitor.visit(live);
    }

    /** @param end null for the end of the scan */
    private boolean visitDeletedBefore(final @Nullable Key end) {
        for (; candidate != null; candidate = candidates.get()) {
            final Key key = candidate.key();
            final boolean hasValue = key.equals(end);
            if (end != null && !hasValue && key.isBelow(end) == isBackward) {
                return true;
            }
            visitor.onPassed(candidate.stamped());
            if (!hasValue && !visitor.visit(candidate.isDeleted() ? candidate : deletionOf(key))) {
                return false;
            }
        }
        return true;
    }

    /** The visitor also gets a key that is swept or cleared, so that it can limit the work of a page. */
    private Top deletionOf(final Key key) {
        final byte[] row = Layout.row(Layout.DELETED, key);
        return new Top(key, row, Objects.requireNonNullElseGet(state.get(row), () -> Layout.stamped(0, null)));
    }
}
