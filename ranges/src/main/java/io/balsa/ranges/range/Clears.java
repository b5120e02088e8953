package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The spans that commits have cleared, and whose keys are not all deleted yet. Such a key counts as deleted by the first clear after its
 * version. A keeper has the rows deleted in steps.
 *
 * @param list in the order of their versions
 */
record Clears(List<Clear> list) {
    static final Clears NONE = new Clears(List.of());

    /** Each read passes the list. With this many clears in it or in locks, further ones must wait. */
    static final int MAX_COUNT = 1024;

    record Clear(Span span, Decision decision) {}

    static Clears load(final StateReader state) {
        final byte[] stored = state.get(Layout.CLEARS);
        return stored == null
                ? NONE
                : new Clears(new In(stored).list(in -> new Clear(in.span(), new Decision(in.number(), in.number()))));
    }

    byte[] encode() {
        return new Out()
                .list(list, (out, clear) -> out.span(clear.span)
                        .number(clear.decision.version())
                        .number(clear.decision.keepBelow()))
                .toBytes();
    }

    void store(final Batch batch) {
        if (list.isEmpty()) {
            batch.delete(Layout.CLEARS);
        } else {
            batch.put(Layout.CLEARS, encode());
        }
    }

    /** Returns the commit that has cleared the value of a top row, or null. */
    @Nullable
    Decision of(final Key key, final byte[] stamped) {
        if (!Layout.isDeleted(stamped)) {
            for (final Clear clear : list) {
                if (clear.decision.version() > Layout.versionOf(stamped) && clear.span.contains(key)) {
                    return clear.decision;
                }
            }
        }
        return null;
    }

    Clears within(final Span span) {
        return new Clears(list.stream()
                .map(clear -> new Clear(clear.span.within(span), clear.decision))
                .filter(clear -> !clear.span.isEmpty())
                .toList());
    }
}
