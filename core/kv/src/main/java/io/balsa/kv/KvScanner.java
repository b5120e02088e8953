package io.balsa.kv;

import io.balsa.kv.KvPagedRead.Rest;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvResultLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link KvPagedRead} to its end, so that all records show one moment.
 *
 * <p>Even a store without history holds the revision of the first page for a while, in a limited amount of memory. If the revision is lost
 * nevertheless, the read continues at the newest revision, provided that its remaining keys have not changed. Otherwise it fails.
 *
 * <p>Threading: any thread; calls block.
 *
 * @param queries executes a query and waits for the response
 */
record KvScanner(UnaryOperator<byte[]> queries) {
    /** Maximum number of attempts at a whole read, and at one of its pages. */
    private static final int MOST_ATTEMPTS = 10;

    /** Returns all records. Starts again if the newest revision was wanted, and is lost. */
    KvRecords read(final KvRead read) {
        for (int attempt = 1; ; attempt++) {
            final List<KvRecord> records = new ArrayList<>();
            try {
                final KvRecords end = forEach(read, records::add);
                return new KvRecords(end.revision(), end.count(), end.hasMore(), false, records);
            } catch (final KvException e) {
                // In a local read, a later query can go to another node. That node may not have reached the first
                // page's revision yet.
                final boolean isLost = e.status() == KvStatus.COMPACTED || e.status() == KvStatus.FUTURE_REVISION;
                if (!isLost || read.revision() > 0 || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Passes the records on as they arrive, and returns the result without them. */
    KvRecords forEach(final KvRead read, final Consumer<KvRecord> consumer) {
        return forEach(read, queries, consumer);
    }

    private KvRecords forEach(final KvRead read, final UnaryOperator<byte[]> pages, final Consumer<KvRecord> consumer) {
        final KvPagedRead paged = new KvPagedRead(read);
        while (tryNextPage(paged, read, pages)) {
            paged.takeRecords().forEach(consumer);
            if (read.revision() <= 0) {
                paged.evenIfCompacted();
            }
        }
        return paged.result();
    }

    private boolean tryNextPage(final KvPagedRead paged, final KvRead read, final UnaryOperator<byte[]> pages) {
        for (int attempt = 1; ; attempt++) {
            final byte[] query = paged.nextQuery();
            if (query == null) {
                return false;
            }
            try {
                paged.onResponse(pages.apply(query));
                return true;
            } catch (final KvException e) {
                if (e.status() != KvStatus.COMPACTED || read.revision() > 0 || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
                paged.moveTo(newestRevisionOf(paged.rest()));
            }
        }
    }

    /** Returns the newest revision, or fails unless the keys have stayed the same. A put leaves a newer record, and a delete a lower count. */
    private long newestRevisionOf(final @Nullable Rest rest) {
        if (rest != null) {
            final KvRead changed = KvRead.of(rest.range()).modRevisions(rest.revision() + 1, 0);
            final KvRecords now = new KvPagedRead(changed.keysOnly().limit(1))
                    .evenIfCompacted()
                    .run(queries);
            if (now.revision() >= rest.revision() && now.records().isEmpty() && now.count() == rest.count()) {
                return now.revision();
            }
        }
        throw new KvException(
                KvStatus.COMPACTED,
                "the keys have changed while they were read, and the store no longer has their earlier state, so the"
                        + " list is incomplete; read again, read a smaller range, or keep more history");
    }

    /**
     * Like {@link #forEach}, for the entries with a prefix.
     *
     * @param pages returns the page after a key, with a limit. Only a node of an older release needs it, because its reads lack versions
     */
    void forEachEntry(
            final byte[] prefix,
            final int limit,
            final boolean keysOnly,
            final BiFunction<byte @Nullable [], Integer, KvPage> pages,
            final Consumer<KvEntry> consumer) {
        final KvRead read = KvRead.of(KvRange.prefix(prefix)).limit(limit).with(KvItemLayout.WITH_VERSIONS);
        final VersionedQueries versioned = new VersionedQueries();
        try {
            forEach(
                    keysOnly ? read.keysOnly() : read,
                    versioned,
                    found -> consumer.accept(new KvEntry(found.key(), found.value(), found.leaseId())));
        } catch (final KvException e) {
            if (!versioned.isOldFromStart) {
                throw e;
            }
            forEachWhileUnchanged(read.range(), limit, pages, consumer);
        }
    }

    private void forEachWhileUnchanged(
            final KvRange range,
            final int limit,
            final BiFunction<byte @Nullable [], Integer, KvPage> pages,
            final Consumer<KvEntry> consumer) {
        final KvRecords start = read(KvRead.of(range).countOnly());
        final Rest all = new Rest(range, start.count(), start.revision());
        int seen = 0;
        byte @Nullable [] after = null;
        do {
            final KvPage page = pages.apply(after, limit == 0 ? 0 : limit - seen);
            final boolean isOnlyPage =
                    after == null && (page.next() == null || page.entries().size() == limit);
            if (!isOnlyPage) {
                newestRevisionOf(after == null ? all : all.after(after, seen));
            }
            page.entries().forEach(consumer);
            seen += page.entries().size();
            after = page.next();
        } while (after != null && (limit == 0 || seen < limit));
    }

    /** Returns all leases. They have no history, so a list of several pages counts only if the next pass finds the same leases. */
    List<KvLease> leases() {
        List<Long> earlierIds = List.of();
        for (int attempt = 1; attempt <= MOST_ATTEMPTS; attempt++) {
            byte[] response = queries.apply(KvLeaseLayout.leases(0));
            final List<KvLease> leases = new ArrayList<>(KvLeaseLayout.decodeLeases(response));
            final boolean isOnePage = !KvLeaseLayout.hasMore(response);
            while (KvLeaseLayout.hasMore(response)) {
                response = queries.apply(KvLeaseLayout.leases(leases.getLast().id()));
                leases.addAll(KvLeaseLayout.decodeLeases(response));
            }
            final List<Long> ids = leases.stream().map(KvLease::id).toList();
            if (isOnePage || ids.equals(earlierIds)) {
                return leases;
            }
            earlierIds = ids;
        }
        throw new KvException(
                KvStatus.MISMATCH,
                "the leases kept changing while they were listed: attempts=" + MOST_ATTEMPTS
                        + "; list them while fewer begin and end");
    }

    /** Rejects a response whose records lack the versions that the query has asked for. */
    private final class VersionedQueries implements UnaryOperator<byte[]> {
        private boolean hasAnswer;
        private boolean isOldFromStart;

        @Override
        public byte[] apply(final byte[] query) {
            final byte[] response = queries.apply(query);
            final int flags = KvResultLayout.resultFlags(KvResponses.checked(response), KvResultLayout.HEADER_LENGTH);
            if ((flags & KvResultLayout.HAS_VERSIONS) == 0) {
                isOldFromStart = !hasAnswer;
                throw new KvException(
                        KvStatus.UNSUPPORTED, "the scan has moved to a node of an older release; scan again");
            }
            hasAnswer = true;
            return response;
        }
    }
}
