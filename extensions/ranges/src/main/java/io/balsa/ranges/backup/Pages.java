package io.balsa.ranges.backup;

import io.balsa.ranges.KeyReader;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Reads any number of keys, a page at a time. Threading: one owner. */
public final class Pages {
    /** With the longest values, a page has 32 MiB. */
    private static final int KEYS = 128;

    private final KeyReader reader;
    private final boolean isBackward;
    private byte[] from;
    private byte @Nullable [] until;
    private long leftKeys;

    public Pages(
            final KeyReader reader,
            final byte[] from,
            final byte @Nullable [] untilExclusive,
            final boolean isBackward,
            final long limit) {
        this.reader = reader;
        this.from = from.clone();
        this.isBackward = isBackward;
        until = untilExclusive == null ? null : untilExclusive.clone();
        leftKeys = limit;
    }

    public boolean hasMore() {
        return leftKeys > 0;
    }

    /** Returns the entries of all further pages. */
    public Stream<Map.Entry<byte[], byte[]>> stream() {
        final Deque<Map.Entry<byte[], byte[]>> page = new ArrayDeque<>();
        return StreamSupport.stream(
                new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL) {
                    @Override
                    public boolean tryAdvance(final Consumer<? super Map.Entry<byte[], byte[]>> action) {
                        if (page.isEmpty() && hasMore()) {
                            page.addAll(next());
                        }
                        if (page.isEmpty()) {
                            return false;
                        }
                        action.accept(page.remove());
                        return true;
                    }
                },
                false);
    }

    /** Returns the next page. The last one may be empty. */
    public List<Map.Entry<byte[], byte[]>> next() {
        final int limit = (int) Math.min(KEYS, leftKeys);
        final List<Map.Entry<byte[], byte[]>> page =
                isBackward ? reader.scanBackward(from, until, limit) : reader.scan(from, until, limit);
        leftKeys = page.size() < limit ? 0 : leftKeys - limit;
        if (hasMore()) {
            final byte[] last = page.get(limit - 1).getKey();
            if (isBackward) {
                until = last.clone();
            } else {
                from = Arrays.copyOf(last, last.length + 1);
            }
        }
        return page;
    }
}
