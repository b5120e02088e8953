package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keys of the last commits of a range: those that they have deleted, or all that they have changed. A scan needs only the deletions after its
 * version, and a check only the changes after it. But their rows lie among all earlier ones. These keys are no replicated state: a request with
 * an older version reads the rows, and finds the same.
 *
 * <p>Threading: the state machine. The {@link RecentValues} of the host may discard a commit on any thread.
 */
final class RecentKeys {
    private static final int MOST_COMMITS = 4096;

    /** The objects of a commit, and those of each of its keys. */
    private static final int COMMIT_BYTES = 160;

    private static final int KEY_BYTES = 88;

    private final RecentValues host;
    /** In the order of their arrival. */
    private final Deque<Commit> commits = new ArrayDeque<>(0);

    private long completeFrom;

    /** @param newestVersion no such key in the rows has a higher version */
    RecentKeys(final RecentValues host, final long newestVersion) {
        this.host = host;
        completeFrom = newestVersion;
    }

    private final class Commit implements RecentValues.Kept {
        final long version;
        /** No commit that has arrived earlier has a higher version. */
        final long ceiling;

        final long bytes;

        @Nullable
        NavigableSet<Key> keys;

        Commit(final long version, final NavigableSet<Key> keys) {
            this.version = version;
            this.keys = keys;
            ceiling = commits.isEmpty() ? version : Math.max(version, commits.getLast().ceiling);
            bytes = COMMIT_BYTES
                    + keys.stream()
                            .mapToLong(key -> KEY_BYTES + key.bytes().length)
                            .sum();
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public void discard() {
            synchronized (RecentKeys.this) {
                if (keys != null) {
                    commits.removeFirstOccurrence(this);
                }
                completeFrom = Math.max(completeFrom, version);
                keys = null;
            }
        }
    }

    void add(final long version, final NavigableSet<Key> keys) {
        final Commit commit;
        synchronized (this) {
            commit = new Commit(version, keys);
            commits.add(commit);
            if (commits.size() > MOST_COMMITS) {
                commits.getFirst().discard();
            }
        }
        host.keep(commit);
    }

    /** Notes that the range has got the rows of other such keys, up to a version. */
    synchronized void onUnknown(final long version) {
        completeFrom = Math.max(completeFrom, version);
    }

    /** Returns the keys that the commits after a version have in a span, one after the other, and then null. Returns null if they are not all known. */
    synchronized @Nullable Supplier<@Nullable Key> after(
            final long version, final Span span, final boolean isBackward) {
        if (version < completeFrom) {
            return null;
        }
        final NavigableMap<Key, Iterator<Key>> ascending = new TreeMap<>();
        final NavigableMap<Key, Iterator<Key>> next = isBackward ? ascending.descendingMap() : ascending;
        for (final Iterator<Commit> newest = commits.descendingIterator(); newest.hasNext(); ) {
            final Commit commit = newest.next();
            if (commit.ceiling <= version) {
                break;
            }
            if (commit.version > version && commit.keys != null && !span.isEmpty()) {
                final NavigableSet<Key> keys = commit.keys.subSet(span.from(), true, span.until(), false);
                advance(isBackward ? keys.descendingIterator() : keys.iterator(), next);
            }
        }
        return () -> {
            final Map.Entry<Key, Iterator<Key>> first = next.pollFirstEntry();
            if (first == null) {
                return null;
            }
            advance(first.getValue(), next);
            return first.getKey();
        };
    }

    /** Files the keys of a commit under the next one that no other commit is filed under. */
    private static void advance(final Iterator<Key> keys, final Map<Key, Iterator<Key>> next) {
        boolean isFiled = false;
        while (!isFiled && keys.hasNext()) {
            isFiled = next.putIfAbsent(keys.next(), keys) == null;
        }
    }
}
