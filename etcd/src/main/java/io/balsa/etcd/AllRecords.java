package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records that this node has at one revision, in key order and with their whole values. Only one response or one value is in
 * memory at a time, and the node serves other requests between two responses.
 *
 * <p>Threading: one thread; the methods block.
 */
final class AllRecords {
    private static final int PAGE_RECORDS = 1000;

    private final StoreAccess store;
    private final Queue<KvRecord> page = new ArrayDeque<>();
    private long revision;
    private byte[] after = new byte[0];
    private boolean hasMore = true;

    /** @param revision the revision, or 0 for the newest revision of this node */
    AllRecords(final StoreAccess store, final long revision) {
        this.store = store;
        this.revision = revision;
    }

    /** Returns the next record, or null after the last one. */
    @Nullable
    KvRecord next() {
        if (page.isEmpty() && hasMore) {
            readPage();
        }
        return page.poll();
    }

    /** Returns the revision of the records. It is known after the first call of {@link #next}. */
    long revision() {
        return revision;
    }

    private void readPage() {
        final KvRead read =
                KvRead.of(KvRange.all()).revision(revision).after(after).limit(PAGE_RECORDS);
        final KvRecords part =
                KvRecords.decode(store.query(read.toQuery(), ReadMode.LOCAL).join());
        revision = revision == 0 ? part.revision() : revision;
        hasMore = part.isCut() || part.hasMore();
        // If the response has only the start of a long value, read the rest of that value, but no further records.
        // KvPagedRead reports an error if not even one key fits into a response.
        final boolean isCut = part.isCut() && part.records().isEmpty();
        final KvRecords first = new KvRecords(revision, 0, false, isCut, part.records());
        for (final KvRecord found : store.readAll(new KvPagedRead(read, first, revision), ReadMode.LOCAL)
                .join()
                .records()) {
            page.add(found);
            after = found.key();
        }
    }
}
