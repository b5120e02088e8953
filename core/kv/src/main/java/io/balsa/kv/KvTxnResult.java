package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvResultLayout;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The result of a transaction.
 *
 * @param revision newest revision after the transaction; for a nested transaction, the newest revision directly after that nested
 *     transaction
 * @param isThen whether all conditions were fulfilled, so that the operations of {@link KvTxn#then} were executed
 * @param results one result per executed operation, in the same order
 */
public record KvTxnResult(long revision, boolean isThen, List<KvResult> results) implements KvResult {
    /**
     * Decodes the response to {@link KvTxn#toCommand}.
     *
     * @throws KvException if the store rejected the transaction, which then changed nothing
     */
    public static KvTxnResult decode(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        return new KvTxnResult(
                KvResultLayout.revision(buffer),
                KvResultLayout.isThen(buffer),
                results(buffer, KvResultLayout.HEADER_LENGTH, KvResultLayout.resultCount(buffer)));
    }

    /** Returns the result of the operation at {@code index}. That operation must be a put, delete or read. */
    public KvRecords records(final int index) {
        return (KvRecords) results.get(index);
    }

    @Override
    public boolean isWhole() {
        for (final KvResult result : results) {
            if (!result.isWhole()) {
                return false;
            }
        }
        return true;
    }

    private static List<KvResult> results(final DirectBuffer buffer, final int offset, final int count) {
        final List<KvResult> results = new ArrayList<>(count);
        int at = offset;
        for (int i = 0; i < count; i++) {
            results.add(result(buffer, at));
            at += KvResultLayout.resultLength(buffer, at);
        }
        return results;
    }

    private static KvResult result(final DirectBuffer buffer, final int offset) {
        if (KvResultLayout.resultKind(buffer, offset) != KvItemLayout.TRANSACTION) {
            return KvRecords.decode(buffer, offset);
        }
        return new KvTxnResult(
                KvResultLayout.resultRevision(buffer, offset),
                (KvResultLayout.resultFlags(buffer, offset) & KvResultLayout.IS_THEN) != 0,
                results(
                        buffer,
                        offset + KvResultLayout.RESULT_HEADER_LENGTH,
                        KvResultLayout.recordCount(buffer, offset)));
    }
}
