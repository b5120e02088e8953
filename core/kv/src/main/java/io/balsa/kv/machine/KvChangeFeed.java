package io.balsa.kv.machine;

import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.ChangeCursor;
import io.balsa.kv.store.RecordView;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.ResponseWriter;
import java.util.Arrays;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answers queries for changes, see {@link KvChanges}.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
final class KvChangeFeed {
    /** Maximum number of changes to look at per query, so that other requests do not wait long. */
    private static final int MOST_VISITED = 4096;

    private final RevisionStore store;
    private final ChangeCursor cursor;
    private final KvItem[] ranges = new KvItem[KvChanges.MAX_RANGES];
    private int rangeCount;
    private MutableDirectBuffer buffer = new UnsafeBuffer(0, 0);
    private int capacity;
    private int used;
    private int count;

    KvChangeFeed(final RevisionStore store) {
        this.store = store;
        cursor = new ChangeCursor(store);
        Arrays.setAll(ranges, _ -> new KvItem());
    }

    void run(final KvRequest query, final ResponseWriter response) {
        rangeCount = 0;
        for (int at = query.valueOffset(); at < query.valueOffset() + query.valueLength(); rangeCount++) {
            at = ranges[rangeCount].wrap(query.buffer(), at).end();
        }
        final KvItem request = ranges[0];
        final long oldest = request.has(KvItemLayout.WITH_COMPACTED) ? store.firstUnreleased() : store.firstRecorded();
        if (request.number() < oldest) {
            KvResultWriter.answer(response, KvStatus.COMPACTED, store.firstRecorded());
            return;
        }
        buffer = response.buffer();
        capacity = response.capacity();
        used = KvChanges.HEADER_LENGTH;
        count = 0;
        collect(request);
        KvResultLayout.putHeader(buffer, KvStatus.OK, false, count, store.revision());
        response.length(used);
    }

    /**
     * Adds the changes of as many complete revisions as fit into the response. If even the first revision does not fit, only some of its
     * changes are added.
     */
    private void collect(final KvItem request) {
        final long firstRevision = request.number();
        long revision = firstRevision;
        long position = 0;
        int revisionStart = used;
        int revisionCount = 0;
        int visited = 0;
        boolean more = cursor.seek(firstRevision);
        while (more) {
            if (cursor.revision() != revision) {
                revision = cursor.revision();
                position = 0;
                revisionStart = used;
                revisionCount = count;
                if (visited >= MOST_VISITED) {
                    KvChanges.putNext(buffer, revision, 0);
                    return;
                }
            }
            final boolean isWanted = (revision > firstRevision || position >= request.option(0)) && isInside();
            if (isWanted && !add(request.has(KvItemLayout.WITH_PREVIOUS))) {
                if (revisionCount > 0) {
                    used = revisionStart;
                    count = revisionCount;
                    position = 0;
                }
                KvChanges.putNext(buffer, revision, position);
                return;
            }
            position++;
            visited++;
            more = cursor.next();
        }
        KvChanges.putNext(buffer, Math.max(firstRevision, store.revision() + 1), 0);
    }

    /**
     * Adds the current change. Returns false if it does not fit. The first change of a response is always added, but its values may be
     * truncated.
     */
    private boolean add(final boolean withPrevious) {
        final boolean isDelete = cursor.isDelete();
        final boolean hasPrevious = withPrevious && cursor.hasBefore();
        final int keyLength = cursor.keyLength();
        final int heads = KvChanges.CHANGE_HEADER_LENGTH
                + (hasPrevious ? 2 : 1) * (KvResultLayout.RECORD_HEADER_LENGTH + keyLength);
        final int room = capacity - used - heads;
        if (room < 0 && count == 0) {
            throw new CommandRejectedException("a key does not fit into a response: keyLength=" + keyLength
                    + "; raise max.response.bytes on all nodes");
        }
        final RecordView after = isDelete ? cursor.before() : cursor.after();
        final int valueLength = isDelete ? 0 : after.valueLength();
        final int previousLength = hasPrevious ? cursor.before().valueLength() : 0;
        if (room < 0 || (count > 0 && room < (long) valueLength + previousLength)) {
            return false;
        }
        KvChanges.putChange(
                buffer, used, (isDelete ? KvChanges.IS_DELETE : 0) | (hasPrevious ? KvChanges.HAS_PREVIOUS : 0));
        used += KvChanges.CHANGE_HEADER_LENGTH;
        final int held = Math.min(valueLength, room);
        if (isDelete) {
            KvResultLayout.putRecord(buffer, used, 0, cursor.revision(), 0, 0);
            KvResultLayout.putRecordLengths(buffer, used, keyLength, 0, 0);
            used += KvResultLayout.RECORD_HEADER_LENGTH;
            buffer.putBytes(used, cursor.keyBuffer(), cursor.keyOffset(), keyLength);
            used += keyLength;
        } else {
            used = KvResultWriter.put(buffer, used, after, 0, held);
        }
        if (hasPrevious) {
            used = KvResultWriter.put(buffer, used, cursor.before(), 0, Math.min(previousLength, room - held));
        }
        count++;
        return true;
    }

    /** Searches the last range that does not begin after the key. Ranges in the wrong order only lose changes of their own query. */
    private boolean isInside() {
        int low = 0;
        int high = rangeCount - 1;
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (ranges[middle].beginsAfter(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength())) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return ranges[low].contains(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength());
    }
}
