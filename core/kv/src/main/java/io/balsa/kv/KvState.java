package io.balsa.kv;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.protocol.KvStateLayout;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The size and the revisions of a store.
 *
 * @param revision revision of the newest change
 * @param compactedRevision oldest revision that can be read, -1 if no history was ever discarded
 * @param firstRecorded the history contains all changes from this revision on
 * @param keyCount number of keys
 * @param usedBytes memory that the contents and the history use, in bytes
 * @param historyBytes length of the history, in bytes
 * @param limits how much history the store keeps
 */
public record KvState(
        long revision,
        long compactedRevision,
        long firstRecorded,
        long keyCount,
        long usedBytes,
        long historyBytes,
        HistoryLimits limits) {
    /** Encodes the query for the state of the store. */
    public static byte[] toQuery() {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH];
        KvRequestLayout.putHeader(new UnsafeBuffer(request), 0, KvRequestLayout.STATE, 0, 0, 0);
        return request;
    }

    /**
     * Decodes the response to {@link #toQuery}.
     *
     * @throws KvException if the node does not know this query
     */
    public static KvState decode(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        return new KvState(
                KvResultLayout.revision(buffer),
                KvStateLayout.number(buffer, 0),
                KvStateLayout.number(buffer, 1),
                KvStateLayout.number(buffer, 2),
                KvStateLayout.number(buffer, 3),
                KvStateLayout.number(buffer, 4),
                KvStateLayout.limits(buffer));
    }
}
