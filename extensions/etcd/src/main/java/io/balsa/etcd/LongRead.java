package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.Results.Found;
import io.balsa.etcd.memory.CallMemory;
import io.balsa.etcd.protobuf.SpooledList;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Collects the records of one operation outside the heap, page by page.
 *
 * <p>Threading: one thread at a time.
 */
final class LongRead implements QueryLoop.Reader {
    /** A sorted read with a limit selects its records on the heap, as long as they need no more than this. It then spools no others. */
    private static final int MOST_SELECTED_BYTES = 4 << 20;

    /** The same limit while the heap is scarce. */
    private static final int FEW_BYTES = 32 << 10;

    private final KvPagedRead read;
    private final RequestOp operation;
    private final CallMemory memory;
    private final SpooledList<KeyValue> ordered;

    /** Records that follow the ordered ones, once they are sorted. */
    private final SpooledList<KeyValue> unsorted;

    private long heldBytes;
    private boolean sortsInSpool;

    private LongRead(final KvPagedRead read, final RequestOp operation, final CallMemory memory) {
        this.read = read;
        this.operation = operation;
        this.memory = memory;
        ordered = SpooledList.of(KeyValue.class, memory);
        unsorted = SpooledList.of(KeyValue.class, memory);
        spoolPage();
    }

    /**
     * Runs reads to their ends, one after another. Their first pages leave the heap before this method returns.
     *
     * @param operations the operation that each read belongs to
     */
    static CompletableFuture<List<Found>> complete(
            final StoreAccess access,
            final ReadMode mode,
            final List<KvPagedRead> reads,
            final List<RequestOp> operations,
            final CallMemory memory) {
        final List<LongRead> all = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            all.add(new LongRead(reads.get(i), operations.get(i), memory));
        }
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
        for (final LongRead read : all) {
            last = last.thenCompose(done -> QueryLoop.run(access, mode, read));
        }
        return last.thenCompose(
                done -> memory.process(() -> all.stream().map(LongRead::result).toList()));
    }

    @Override
    public byte @Nullable [] nextQuery() {
        return read.nextQuery();
    }

    @Override
    public void onResponse(final byte[] response) {
        read.onResponse(response);
        spoolPage();
    }

    private void spoolPage() {
        final RangeRequest range = operation.requestRange();
        final boolean needsSort = range != null && Translation.isSortedAfterLimit(range);
        spool(read.takeRecords(), needsSort ? unsorted : ordered);
        sortsInSpool |= range != null
                && (range.limit() <= 0 || read.heldBytes() > (memory.isHeapScarce() ? FEW_BYTES : MOST_SELECTED_BYTES));
        if (sortsInSpool) {
            spool(read.takeUnsorted(), unsorted);
        }
        memory.countHeap(read.heldBytes() - heldBytes);
        heldBytes = read.heldBytes();
    }

    private static void spool(final List<KvRecord> records, final List<KeyValue> target) {
        records.forEach(each -> target.add(Translation.keyValue(each)));
    }

    private Found result() {
        final KvRecords end = read.result();
        final RangeRequest range = operation.requestRange();
        if (range == null && operation.requestPut() != null && !ordered.isEmpty()) {
            // The previous record of a put is not in a repeated field, so it must return to the heap.
            final KeyValue previous = ordered.take();
            memory.countHeap(previous.key().length + (long) previous.value().length);
            return new Found(end.revision(), end.count(), false, List.of(previous));
        }
        final boolean isCut = range != null
                && !unsorted.isEmpty()
                && Results.addUpToLimit(range, unsorted.sorted(Results.order(range)), ordered);
        return new Found(end.revision(), end.count(), end.hasMore() || isCut, ordered);
    }
}
