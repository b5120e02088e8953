package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Completes the result of a transaction whose records did not fit into one response.
 *
 * <p>An operation sees the changes of the operations before it, but not the changes of later operations. So the remaining records of an
 * operation are read from the store's history, in the state directly after the earlier operations. To find that state, this class counts
 * changes: one for each put, and one for each deleted key.
 *
 * <p>The caller runs all {@link #reads} to their end, and then calls {@link #result}.
 *
 * <p>Threading: one thread at a time.
 */
public final class KvPagedTxn {
    private final KvTxnResult first;
    private final List<Step> steps = new ArrayList<>();
    private final List<KvPagedRead> reads = new ArrayList<>();

    /** An executed put, delete or read. */
    private record Step(KvOperation operation, KvRecords result) {
        long changeCount() {
            if (operation instanceof KvRead) {
                return 0;
            }
            return operation instanceof KvPut ? 1 : result.count();
        }

        /** Returns a read of the keys that this step's operation has read or changed. */
        KvRead read() {
            if (operation instanceof KvRead read) {
                return read;
            }
            return KvRead.of(operation instanceof KvPut put ? put.range() : ((KvDelete) operation).range());
        }
    }

    /** @param first the result that the store has returned for the transaction */
    public KvPagedTxn(final KvTxn transaction, final KvTxnResult first) {
        this.first = first;
        addSteps(transaction, first, steps);
        final long all = steps.stream().mapToLong(Step::changeCount).sum();
        long before = 0;
        for (final Step step : steps) {
            reads.add(continued(step, before, all));
            before += step.changeCount();
        }
    }

    /**
     * Allows the node to defer the long reads of a transaction. The caller must then complete the result with this class.
     *
     * @param request the result of {@link KvTxn#toCommand} or {@link KvTxn#toQuery}, which this method changes and returns
     */
    public static byte[] deferring(final byte[] request) {
        KvItemLayout.blockFlags(new UnsafeBuffer(request), KvRequestLayout.HEADER_LENGTH, KvItemLayout.MAY_DEFER);
        return request;
    }

    /**
     * Returns one paged read per executed operation (put, delete or read), to complete its result. If a result is already complete, its
     * paged read sends no query.
     */
    public List<KvPagedRead> reads() {
        return List.copyOf(reads);
    }

    /** Returns the complete result. */
    public KvTxnResult result() {
        return completed(first, reads.stream().map(KvPagedRead::result).iterator());
    }

    /**
     * Executes the reads that the node has deferred, and leaves all other results as they are.
     *
     * <p>A read that fails stays cut, and {@link KvClient#complete} repeats it or reports the error. An exception from this method would look
     * like a rejection, and the caller might execute the transaction twice.
     */
    static KvTxnResult withDeferred(
            final KvTxn transaction, final KvTxnResult first, final UnaryOperator<byte[]> queries) {
        final KvPagedTxn paged = new KvPagedTxn(transaction, first);
        final List<KvRecords> results = new ArrayList<>();
        for (int i = 0; i < paged.steps.size(); i++) {
            final KvRecords part = paged.steps.get(i).result;
            try {
                results.add(
                        part.count() == KvResultLayout.DEFERRED
                                ? paged.reads.get(i).runOnePage(queries)
                                : part);
            } catch (final RuntimeException e) {
                results.add(part);
            }
        }
        return completed(first, results.iterator());
    }

    private static void addSteps(final KvTxn transaction, final KvTxnResult result, final List<Step> steps) {
        final List<KvOperation> operations = transaction.branch(result.isThen());
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i) instanceof KvTxn nested) {
                addSteps(nested, (KvTxnResult) result.results().get(i), steps);
            } else {
                steps.add(new Step(operations.get(i), result.records(i)));
            }
        }
    }

    /**
     * @param before number of changes that the transaction made before this step
     * @param all number of changes of the whole transaction
     */
    private KvPagedRead continued(final Step step, final long before, final long all) {
        final KvRead read = step.read();
        if (read.revision() > 0) {
            return new KvPagedRead(read, step.result, read.revision());
        } else if (before == all) {
            return new KvPagedRead(read, step.result, first.revision());
        } else if (before == 0) {
            return new KvPagedRead(read, step.result, first.revision() - 1);
        }
        return new KvPagedRead(read, step.result, first.revision(), before);
    }

    private static KvTxnResult completed(final KvTxnResult result, final Iterator<KvRecords> rest) {
        final List<KvResult> results = new ArrayList<>();
        for (final KvResult each : result.results()) {
            results.add(each instanceof KvTxnResult nested ? completed(nested, rest) : rest.next());
        }
        return new KvTxnResult(result.revision(), result.isThen(), results);
    }
}
