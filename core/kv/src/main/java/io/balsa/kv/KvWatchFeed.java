package io.balsa.kv;

import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Reads the changes for all watches of an index together, and sorts them by range.
 *
 * <p>A query names up to {@link KvChanges#MAX_RANGES} ranges. With more watched ranges, it also covers keys between them, but only keys
 * that the user may read.
 *
 * <p>Threading: the thread of the {@link KvWatchHub}.
 */
final class KvWatchFeed {
    /** A node that accepts only one range in a query is asked again after this many reads, because it may have been upgraded. */
    static final int READS_UNTIL_RETRY = 256;

    private final KvChangeReader reader;
    private final KvUsers users;
    private KvRangeSet readable = KvRangeSet.ALL;
    private int singleRangeReads;

    /**
     * The changes from one read.
     *
     * @param revision newest revision of the store
     * @param nextRevision first revision that the read has not covered
     * @param lost the changes whose values a compaction has discarded, each with the oldest revision that is still known
     */
    record Batch(
            long revision, long nextRevision, Map<KvWatchGroup, List<KvChange>> changes, Map<KvChange, Long> lost) {}

    KvWatchFeed(final UnaryOperator<byte[]> queries) {
        reader = new KvChangeReader(queries);
        users = new KvUsers(queries, queries);
    }

    /** Returns whether the user may read a range, according to the last call of {@link #readRights}. */
    boolean mayRead(final KvRange range) {
        return readable.contains(range);
    }

    void readRights() {
        final KvRights own = users.readOwn();
        readable = own.users().keySet().stream()
                .filter(user -> !own.isRoot(user))
                .map(user -> KvRangeSet.of(own.allowedRanges(user, false)))
                .findAny()
                .orElse(KvRangeSet.ALL);
    }

    /**
     * Reads the next changes. The user must {@linkplain #mayRead have the right} for each watch of the index.
     *
     * @throws KvException if the store rejects a query
     */
    Batch read(final KvWatchIndex index, final long fromRevision, final boolean withCompacted) {
        if (singleRangeReads > 0) {
            singleRangeReads--;
            return read(index, 1, fromRevision, withCompacted);
        }
        try {
            return read(index, KvChanges.MAX_RANGES, fromRevision, withCompacted);
        } catch (final KvException e) {
            if (e.status() != KvStatus.MALFORMED) {
                throw e;
            }
            singleRangeReads = READS_UNTIL_RETRY;
            return read(index, 1, fromRevision, withCompacted);
        }
    }

    private Batch read(
            final KvWatchIndex index, final int rangesPerQuery, final long fromRevision, final boolean withCompacted) {
        final List<KvRange> ranges = index.cover(rangesPerQuery, readable);
        final List<KvChange> changes = new ArrayList<>();
        long revision = Long.MAX_VALUE;
        long next = Long.MAX_VALUE;
        // Each watched range lies within one query, so its changes keep their order.
        for (final List<KvRange> some : split(ranges, rangesPerQuery)) {
            final KvChanges part = reader.readTruncated(some, fromRevision, index.isPreviousWanted(), withCompacted);
            changes.addAll(part.changes());
            revision = Math.min(revision, part.revision());
            next = Math.min(next, part.nextRevision());
        }
        final Batch batch = new Batch(revision, next, new LinkedHashMap<>(), new IdentityHashMap<>(1));
        for (final KvChange change : changes) {
            final List<KvWatchGroup> groups = index.find(change.record().key());
            if (change.revision() < next && !groups.isEmpty()) {
                final KvChange whole = complete(change, batch);
                groups.forEach(group -> batch.changes
                        .computeIfAbsent(group, _ -> new ArrayList<>())
                        .add(whole));
            }
        }
        return batch;
    }

    /** No query is longer than one with a single range of the longest keys, so that each cluster accepts it. */
    private static List<List<KvRange>> split(final List<KvRange> ranges, final int rangesPerQuery) {
        final List<List<KvRange>> queries = new ArrayList<>();
        int first = 0;
        int bytes = 0;
        for (int i = 0; i < ranges.size(); i++) {
            final int length = KvChanges.RANGE_OVERHEAD_BYTES + ranges.get(i).length();
            if (i > first && (i - first == rangesPerQuery || bytes + length > 2 * KvRequestLayout.MAX_KEY_LENGTH)) {
                queries.add(ranges.subList(first, i));
                first = i;
                bytes = 0;
            }
            bytes += length;
        }
        queries.add(ranges.subList(first, ranges.size()));
        return queries;
    }

    private KvChange complete(final KvChange change, final Batch batch) {
        try {
            return reader.complete(change);
        } catch (final KvException e) {
            if (e.status() != KvStatus.COMPACTED) {
                throw e;
            }
            batch.lost.put(change, e.revision());
            return change;
        }
    }
}
