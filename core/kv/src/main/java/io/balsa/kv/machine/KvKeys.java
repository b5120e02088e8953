package io.balsa.kv.machine;

import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;

/**
 * Reads and changes one key at a time: puts, appends, deletes and gets. Some operations are executed only if the key has an expected
 * version or value.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
public final class KvKeys {
    private final RevisionStore store;
    private final KvRequest request;

    KvKeys(final RevisionStore store, final KvRequest request) {
        this.store = store;
        this.request = request;
    }

    void put(final long index, final ResponseWriter response) {
        final boolean tooLarge = request.valueLength() > KvRequestLayout.MAX_VALUE_LENGTH;
        // Look up the key only to check a condition or to reject the put. A plain put skips this lookup, because the
        // tree searches for the key when it stores the value.
        if (tooLarge || request.operation() != KvRequestLayout.PUT) {
            seek();
            final long found = store.current().version();
            final boolean expected = isExpected(found);
            if (tooLarge || !expected) {
                final KvStatus refusal = expected ? KvStatus.VALUE_TOO_LARGE : KvStatus.MISMATCH;
                answer(response, refusal, store.current().valueLength(), found, found);
                return;
            }
        }
        final long previous = store.put(
                request.buffer(),
                request.keyOffset(),
                request.keyLength(),
                request.buffer(),
                request.valueOffset(),
                request.valueLength(),
                index,
                0);
        answer(response, KvStatus.OK, request.valueLength(), index, previous);
    }

    private boolean isExpected(final long version) {
        return switch (request.operation()) {
            case KvRequestLayout.COMPARE_VERSION, KvRequestLayout.DELETE_IF_VERSION -> request.argument() == version;
            case KvRequestLayout.COMPARE_VALUE ->
                store.current().valueEquals(request.buffer(), request.expectedOffset(), request.expectedLength());
            case KvRequestLayout.DELETE_IF_VALUE ->
                store.current().valueEquals(request.buffer(), request.valueOffset(), request.valueLength());
            default -> true;
        };
    }

    void append(final long index, final ResponseWriter response) {
        seek();
        final long previous = store.current().version();
        final int oldLength = store.current().valueLength();
        if (request.valueLength() > KvRequestLayout.MAX_VALUE_LENGTH - oldLength) {
            answer(response, KvStatus.VALUE_TOO_LARGE, oldLength, previous, previous);
            return;
        }
        store.append(
                request.buffer(),
                request.keyOffset(),
                request.keyLength(),
                request.buffer(),
                request.valueOffset(),
                request.valueLength(),
                index,
                store.current().leaseId());
        answer(response, KvStatus.OK, oldLength + request.valueLength(), index, previous);
    }

    void delete(final ResponseWriter response) {
        final boolean found = seek();
        final long previous = store.current().version();
        if (found && !isExpected(previous)) {
            answer(response, KvStatus.MISMATCH, store.current().valueLength(), previous, previous);
            return;
        }
        if (found) {
            store.remove(request.buffer(), request.keyOffset(), request.keyLength());
        }
        answer(response, found ? KvStatus.OK : KvStatus.NOT_FOUND, 0, BPlusTree.NO_VERSION, previous);
    }

    void get(final ResponseWriter response) {
        final BPlusTree records = store.current();
        if (!records.seek(request.buffer(), request.keyOffset(), request.keyLength())) {
            answer(response, KvStatus.NOT_FOUND);
            return;
        }
        final int valueLength = records.valueLength();
        final int from = (int) Math.min(request.argument(), valueLength);
        final int length = Math.min(valueLength - from, response.capacity() - KvResponseLayout.HEADER_LENGTH);
        KvResponseLayout.putHeader(response.buffer(), KvStatus.OK, valueLength, records.version());
        records.copyValue(from, response.buffer(), KvResponseLayout.HEADER_LENGTH, length);
        response.length(KvResponseLayout.HEADER_LENGTH + length);
    }

    private boolean seek() {
        return store.current().seek(request.buffer(), request.keyOffset(), request.keyLength());
    }

    /** Answers a command. */
    public static void answer(
            final ResponseWriter response,
            final KvStatus status,
            final int valueLength,
            final long version,
            final long previousVersion) {
        KvResponseLayout.putHeader(response.buffer(), status, valueLength, version);
        KvResponseLayout.putPreviousVersion(response.buffer(), previousVersion);
        response.length(KvResponseLayout.COMMAND_LENGTH);
    }

    /** Answers a query that has found nothing. */
    public static void answer(final ResponseWriter response, final KvStatus status) {
        KvResponseLayout.putHeader(response.buffer(), status, 0, BPlusTree.NO_VERSION);
        response.length(KvResponseLayout.HEADER_LENGTH);
    }
}
