package io.balsa.kv;

import io.balsa.kv.store.RecordView;

/** Compares records with the conditions of a transaction, see {@link KvCompare}. Threading: stateless. */
final class KvConditions {
    private static final KvCompare.Property[] PROPERTIES = KvCompare.Property.values();
    private static final KvCompare.Relation[] RELATIONS = KvCompare.Relation.values();

    private KvConditions() {}

    static boolean holds(final KvItem condition, final RecordView entry) {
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
    static boolean holdsWithoutKey(final KvItem condition) {
        return property(condition) != KvCompare.Property.VALUE
                && isRelated(condition, Long.compare(0, condition.number()));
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
