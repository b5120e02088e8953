package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records that this node has at one revision, in key order and with their whole values. Only one response or one value is in
 * memory at a time, and the node serves other requests between two responses.
 *
 * <p>Threading: one thread; the methods block.
 */
final class AllRecords {
    private final StoreAccess store;
    private final long requestedRevision;
    private final KvPagedRead read;
    private final Queue<KvRecord> page = new ArrayDeque<>();

    /** @param revision the revision, or 0 for the newest revision of this node */
    AllRecords(final StoreAccess store, final long revision) {
        this.store = store;
        requestedRevision = revision;
        read = new KvPagedRead(KvRead.of(KvRange.all()).revision(revision));
    }

    /**
     * Returns the next record, or null after the last one.
     *
     * @throws CancellationException if the thread was interrupted
     */
    @Nullable
    KvRecord next() {
        while (page.isEmpty()) {
            final byte[] query = read.nextQuery();
            if (query == null) {
                return null;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the read of all records was interrupted");
            }
            read.onResponse(store.query(query, ReadMode.LOCAL).join());
            page.addAll(read.takeRecords());
            // Not for the first query: a revision that was compacted before the start must be rejected.
            read.evenIfCompacted();
        }
        return page.remove();
    }

    /** Returns the revision of the records. It is known after the first call of {@link #next}. */
    long revision() {
        return requestedRevision > 0 ? requestedRevision : read.result().revision();
    }
}
