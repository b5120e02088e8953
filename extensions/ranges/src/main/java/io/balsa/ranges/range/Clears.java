package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Spans;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The spans that commits have cleared, and whose keys are not all deleted yet. Such a key counts as deleted by the first clear after its
 * version. A keeper has the rows deleted in steps.
 *
 * @param list in the order of their versions
 * @param emptied in format 2, some spans in which all keys are deleted. They decide when a clear ends, so all replicas must keep them for as long
 *     as one of them may run the older release. Format 3 has none
 */
record Clears(List<Clear> list, List<Span> emptied) {
    static final Clears NONE = new Clears(List.of(), List.of());

    /** Each read passes the list. With this many clears in it or in locks, further ones must wait. */
    static final int MAX_COUNT = 1024;

    private static final int MAX_EMPTIED = 64;

    record Clear(Span span, Decision decision) {
        /** Returns the rest after a span that needs no work, if this clear begins in that span. */
        Clear after(final Span done) {
            return done.contains(span.from()) ? new Clear(new Span(done.until(), span.until()), decision) : this;
        }
    }

    Clears {
        list = list.stream().filter(clear -> !clear.span.isEmpty()).toList();
        emptied = emptied.stream().filter(span -> !span.isEmpty()).toList();
    }

    static Clears load(final StateReader state) {
        final byte[] stored = state.get(Layout.CLEARS);
        if (stored == null) {
            return NONE;
        }
        final In in = new In(stored);
        return new Clears(
                in.list(from -> new Clear(from.span(), new Decision(from.number(), from.number()))), in.list(In::span));
    }

    byte[] encode() {
        return new Out()
                .list(
                        list,
                        (out, clear) -> out.span(clear.span)
                                .number(clear.decision.version())
                                .number(clear.decision.keepBelow()))
                .list(emptied, Out::span)
                .toBytes();
    }

    void store(final Batch batch) {
        if (equals(NONE)) {
            batch.delete(Layout.CLEARS);
        } else {
            batch.put(Layout.CLEARS, encode());
        }
    }

    /** Returns the commit that has cleared the value of a top row, or null. */
    @Nullable
    Decision of(final Top top) {
        if (!top.isDeleted()) {
            for (final Clear clear : list) {
                if (clear.decision.version() > top.version() && clear.span.contains(top.key())) {
                    return clear.decision;
                }
            }
        }
        return null;
    }

    /** Returns whether a top row has a value that is newer than one of these clears. Format 3 lists such keys in {@link Layout#REWRITTEN}. */
    boolean isRewritten(final Top top) {
        for (final Clear clear : list) {
            if (clear.decision.version() <= top.version() && clear.span.contains(top.key())) {
                return !top.isDeleted();
            }
        }
        return false;
    }

    /** Returns the keys of a span that were cleared at or below a version. */
    Spans until(final long version, final Span span) {
        final Spans cleared = new Spans();
        for (final Clear clear : list) {
            if (clear.decision.version() <= version) {
                cleared.add(clear.span.within(span));
            }
        }
        return cleared;
    }

    /** Returns the oldest clear from a version on, or null. */
    @Nullable
    Clear first(final long fromVersion) {
        return list.stream()
                .filter(clear -> clear.decision.version() >= fromVersion)
                .findFirst()
                .orElse(null);
    }

    Clears with(final List<Span> spans, final Decision decision) {
        final List<Clear> all = new ArrayList<>(list);
        for (final Span span : spans) {
            Clear clear = new Clear(span, decision);
            for (final Span done : emptied) {
                clear = clear.after(done);
            }
            all.add(clear);
        }
        // Commits with different keys may arrive in any order.
        all.sort(Comparator.comparingLong(clear -> clear.decision.version()));
        return new Clears(all, emptied);
    }

    /**
     * Returns what is left when all cleared keys of a span are deleted. One walk thus serves all clears that overlap.
     *
     * @param remembers whether the span has no keys now, and enough rows to be worth a place
     */
    Clears after(final Span walked, final boolean remembers) {
        final Spans joined = new Spans();
        emptied.forEach(joined::add);
        joined.add(remembers ? walked : Span.NONE);
        final List<Span> kept = joined.list();
        if (kept.size() > MAX_EMPTIED) {
            kept.remove(Math.floorMod(walked.until().hashCode(), kept.size()));
        }
        return new Clears(list.stream().map(clear -> clear.after(walked)).toList(), kept);
    }

    /** Returns the same clears when a key gets a value. Only the keys below it stay known as deleted. */
    Clears withValueAt(final Key key) {
        for (final Span done : emptied) {
            if (done.contains(key)) {
                return new Clears(
                        list,
                        emptied.stream()
                                .map(span -> span.contains(key) ? new Span(span.from(), key) : span)
                                .toList());
            }
        }
        return this;
    }

    Clears within(final Span span) {
        return new Clears(
                list.stream()
                        .map(clear -> new Clear(clear.span.within(span), clear.decision))
                        .toList(),
                emptied.stream().map(span::within).toList());
    }
}
