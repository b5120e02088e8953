package io.balsa.kv.machine;

import io.balsa.kv.KvStatus;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvStateLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;

/**
 * Reads the records and the changes of the store at any kept revision, and decides which revisions are kept.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
final class KvRevisions {
    private final RevisionStore store;
    private final KvRequest request;
    private final KvReads reads;
    private final KvChangeFeed changes;
    private final KvItem item = new KvItem();
    private final KvResultWriter results = new KvResultWriter();

    KvRevisions(final RevisionStore store, final KvRequest request, final KvReads reads) {
        this.store = store;
        this.request = request;
        this.reads = reads;
        changes = new KvChangeFeed(store);
    }

    void read(final ResponseWriter response) {
        item.wrap(request.buffer(), request.valueOffset());
        final long changeCount = request.argument();
        final boolean isSlice = item.has(KvItemLayout.SLICE);
        // A slice of a single key would run past that key, although the user's rights were checked only for the key.
        final boolean canSlice = !item.isOneKey() && KvResultWriter.fitsSlice(response);
        final boolean isValid = isSlice ? canSlice : request.keyLength() == 0;
        final KvStatus status = isValid ? check(changeCount > 0) : KvStatus.MALFORMED;
        if (status != KvStatus.OK) {
            reads.answer(response, status);
            return;
        }
        reads.show(item, changeCount);
        if (reads.lacksAfter(item)) {
            reads.answer(response, KvStatus.NOT_FOUND);
            return;
        }
        results.begin(response, 1);
        if (item.has(KvItemLayout.WITH_VERSIONS)) {
            results.showVersions();
        }
        if (isSlice || (canSlice && item.has(KvItemLayout.MAY_DEFER))) {
            store.visits().allow(KvReads.STEP_VISITS);
        }
        try {
            if (isSlice) {
                reads.runSlice(item, request, results);
            } else {
                reads.run(item, KvRequestLayout.COMMAND_VERSION, results);
            }
        } finally {
            // A command must never pause.
            store.visits().allow(Long.MAX_VALUE);
        }
        if (item.has(KvItemLayout.WITH_COMPACTED) || (results.isCut() && item.has(KvItemLayout.MAY_DEFER))) {
            // The client will ask for the next page at this revision.
            store.holdChanges();
        }
        results.finish(response, true, 1, store.revision());
    }

    /** @param isInside whether the read also needs the changes of its own revision */
    private KvStatus check(final boolean isInside) {
        final long revision = item.number();
        if (item.has(KvItemLayout.WITH_COMPACTED)
                && revision <= store.revision()
                && (isInside ? revision : revision + 1) >= store.firstUnreleased()) {
            return KvStatus.OK;
        }
        return isInside && revision < store.firstRecorded() ? KvStatus.COMPACTED : reads.check(item);
    }

    void readChanges(final ResponseWriter response) {
        changes.run(request, response);
    }

    /** Answers with the newest revision, the limits of the history, and the size of the store. */
    void describe(final ResponseWriter response) {
        KvStateLayout.write(store, response);
    }

    void compact(final boolean trims, final ResponseWriter response) {
        final long toRevision = request.argument();
        KvStatus status = KvStatus.OK;
        if (toRevision <= store.compactedRevision()) {
            status = KvStatus.COMPACTED;
        } else if (toRevision > store.revision()) {
            status = KvStatus.FUTURE_REVISION;
        } else {
            store.compact(toRevision);
            if (trims) {
                store.forgetCompactedIfLarge();
            }
        }
        reads.answer(response, status);
    }

    void limitHistory(final ResponseWriter response) {
        final HistoryLimits limits = KvHistory.limits(request.buffer(), request.valueOffset());
        final boolean isValid = limits.revisions() >= 0 && limits.bytes() >= 0 && limits.ageMs() >= 0;
        if (isValid) {
            store.limit(limits);
        }
        reads.answer(response, isValid ? KvStatus.OK : KvStatus.MALFORMED);
    }
}
