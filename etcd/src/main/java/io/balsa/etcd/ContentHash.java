package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/**
 * Computes a hash of all records that this node has at a revision. The hash is equal on all members that have the same data. The records
 * are read page by page, so the node serves other requests meanwhile.
 */
final class ContentHash {
    private static final int PAGE_RECORDS = 1000;

    private final StoreAccess store;
    private final CRC32C hash = new CRC32C();
    private final ByteBuffer numbers = ByteBuffer.allocate(4 * Long.BYTES);

    private ContentHash(final StoreAccess store) {
        this.store = store;
    }

    /**
     * Starts the computation.
     *
     * @param revision the revision, or 0 for the newest revision of this node
     */
    static CompletableFuture<Result> of(final StoreAccess store, final long revision) {
        return new ContentHash(store).readOn(KvRead.of(KvRange.all()), revision, new byte[0]);
    }

    /**
     * A computed hash.
     *
     * @param revision revision of the hashed records
     */
    record Result(int hash, long revision) {}

    private CompletableFuture<Result> readOn(final KvRead read, final long revision, final byte[] after) {
        final byte[] query =
                read.revision(revision).after(after).limit(PAGE_RECORDS).toQuery();
        return store.query(query, ReadMode.LOCAL).thenCompose(response -> {
            final KvRecords page = KvRecords.decode(response);
            page.records().forEach(this::add);
            final long at = revision == 0 ? page.revision() : revision;
            return page.isCut() || page.hasMore()
                    ? readOn(
                            read,
                            at,
                            page.records().get(page.records().size() - 1).key())
                    : CompletableFuture.completedFuture(new Result((int) hash.getValue(), at));
        });
    }

    private void add(final KvRecord found) {
        hash.update(found.key());
        hash.update(found.value());
        hash.update(numbers.clear()
                .putLong(found.createRevision())
                .putLong(found.modRevision())
                .putLong(found.changeCount())
                .putLong(found.leaseId())
                .flip());
    }
}
