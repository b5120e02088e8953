package io.balsa.kv.machine;

import io.balsa.kv.KvCompare;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RecordCursor;
import io.balsa.kv.store.RecordView;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.Selection;
import io.balsa.kv.store.page.Summary;

/**
 * Evaluates the conditions of a transaction, see {@link KvCompare}.
 *
 * <p>The exact summary of a range decides most conditions about revisions. Other conditions are compared key by key. A transaction cannot
 * pause, so the number of these keys is limited. That number is the same on all replicas.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
final class KvConditions {
    /** A key counts once more for each such number of bytes in the expected value. */
    private static final int BYTES_PER_KEY = 1024;

    private static final KvCompare.Property[] PROPERTIES = KvCompare.Property.values();
    private static final KvCompare.Relation[] RELATIONS = KvCompare.Relation.values();

    private final RevisionStore store;
    private final RecordCursor cursor;
    private final Selection selection = new Selection();
    private long keysLeft;

    KvConditions(final RevisionStore store) {
        this.store = store;
        cursor = store.newCursor();
    }

    /** Begins a transaction of a command version. */
    void begin(final int version) {
        keysLeft = version >= KvRequestLayout.BOUNDED_READS_SINCE ? KvItemLayout.MAX_COMPARED_KEYS : Long.MAX_VALUE;
    }

    /** Returns whether the transaction has compared too many keys. The results of {@link #isFulfilled} are then undefined. */
    boolean isOverLimit() {
        return keysLeft < 0;
    }

    /** Returns whether a condition holds for all keys in its range. */
    boolean isFulfilled(final KvItem condition) {
        if (condition.isOneKey()) {
            final boolean exists = cursor.find(condition.buffer(), condition.keyOffset(), condition.keyLength());
            return exists ? holds(condition, cursor.record()) : holdsWithoutKey(condition);
        }
        final Summary range = store.summarize(condition.range(selection), false);
        if (range.count() == 0) {
            return holdsWithoutKey(condition);
        }
        return switch (property(condition)) {
            case CREATE_REVISION, MOD_REVISION -> holdsForRevisions(condition, range);
            case CHANGE_COUNT -> isAlways(true, condition, 1, Long.MAX_VALUE) || holdsForEach(condition);
            case LEASE, VALUE -> holdsForEach(condition);
        };
    }

    /** If wide bounds decide a condition, the exact bounds decide it in the same way. So all replicas compare the same keys. */
    private boolean holdsForRevisions(final KvItem condition, final Summary wide) {
        final boolean isCreate = property(condition) == KvCompare.Property.CREATE_REVISION;
        final long wideMost = isCreate ? wide.maxCreate() : wide.maxMod();
        final boolean outcome = holdsFor(condition, wideMost);
        if (isAlways(outcome, condition, wide.minCreate(), wideMost)) {
            return outcome;
        }
        final Summary exact = store.summarize(selection, true);
        final long most = isCreate ? exact.maxCreate() : exact.maxMod();
        if (!holdsFor(condition, most) || (isCreate && !holdsFor(condition, exact.minCreate()))) {
            return false;
        }
        return isAlways(true, condition, exact.minCreate(), most) || holdsForEach(condition);
    }

    /** Returns whether a condition has the given outcome for every number within the bounds. */
    private static boolean isAlways(final boolean outcome, final KvItem condition, final long least, final long most) {
        final long nearest = Math.max(least, Math.min(most, condition.number()));
        return holdsFor(condition, least) == outcome
                && holdsFor(condition, most) == outcome
                && holdsFor(condition, nearest) == outcome;
    }

    private boolean holdsForEach(final KvItem condition) {
        for (boolean more = cursor.start(selection, false); more; more = cursor.next()) {
            keysLeft -= 1 + condition.valueLength() / BYTES_PER_KEY;
            if (isOverLimit() || !holds(condition, cursor.record())) {
                return false;
            }
        }
        return true;
    }

    private static boolean holdsFor(final KvItem condition, final long number) {
        return isRelated(condition, Long.compare(number, condition.number()));
    }

    private static boolean holds(final KvItem condition, final RecordView entry) {
        return isRelated(
                condition,
                switch (property(condition)) {
                    case CHANGE_COUNT -> Long.compare(entry.changeCount(), condition.number());
                    case CREATE_REVISION -> Long.compare(entry.createRevision(), condition.number());
                    case MOD_REVISION -> Long.compare(entry.modRevision(), condition.number());
                    case LEASE -> Long.compare(entry.leaseId(), condition.number());
                    case VALUE ->
                        entry.compareValue(condition.buffer(), condition.valueOffset(), condition.valueLength());
                });
    }

    /**
     * Returns whether a condition holds for a key that does not exist. All numeric properties are then 0, and every comparison of the value
     * is false.
     */
    private static boolean holdsWithoutKey(final KvItem condition) {
        return property(condition) != KvCompare.Property.VALUE && holdsFor(condition, 0);
    }

    private static KvCompare.Property property(final KvItem condition) {
        return PROPERTIES[condition.kind()];
    }

    private static boolean isRelated(final KvItem condition, final int order) {
        return switch (RELATIONS[condition.order()]) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
        };
    }
}
