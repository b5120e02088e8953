package io.balsa.kv;

import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvResultLayout;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The result of a put, a delete or a read.
 *
 * @param revision newest revision directly after the operation
 * @param count for a delete, the number of deleted keys. For a read, the number of keys in the range, regardless of the read's limit and
 *     bounds; 0 if the read continues an earlier read; -1 if a transaction's result is cut before the keys were counted
 * @param hasMore whether records were omitted because of the read's limit
 * @param isCut whether the response had no space for all records. To get the remaining records, send another read that starts after the
 *     last returned key, see {@link KvRead}. If this result is part of a transaction, get them with {@link KvClient#complete} instead
 * @param records the records that were read; for a put or a delete, the previous records if they were requested
 */
public record KvRecords(long revision, long count, boolean hasMore, boolean isCut, List<KvRecord> records)
        implements KvResult {
    /**
     * Decodes the response to {@link KvRead#toQuery}.
     *
     * @throws KvException if the store rejected the read
     */
    public static KvRecords decode(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        return decode(buffer, KvResultLayout.HEADER_LENGTH);
    }

    static KvRecords decode(final DirectBuffer buffer, final int offset) {
        final int count = KvResultLayout.recordCount(buffer, offset);
        final List<KvRecord> records = new ArrayList<>(count);
        int at = offset + KvResultLayout.RESULT_HEADER_LENGTH;
        for (int i = 0; i < count; i++) {
            records.add(KvResponses.decodeRecord(buffer, at));
            at += KvResultLayout.recordLength(buffer, at);
        }
        final int flags = KvResultLayout.resultFlags(buffer, offset);
        return new KvRecords(
                KvResultLayout.resultRevision(buffer, offset),
                KvResultLayout.count(buffer, offset),
                (flags & KvResultLayout.HAS_MORE) != 0,
                (flags & KvResultLayout.IS_CUT) != 0,
                records);
    }

    @Override
    public boolean isWhole() {
        // Only the last record of a response can have an incomplete value.
        return !isCut && (records.isEmpty() || records.get(records.size() - 1).isWhole());
    }
}
