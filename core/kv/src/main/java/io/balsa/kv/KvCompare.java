package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import org.agrona.MutableDirectBuffer;

/**
 * A condition of a transaction: compares a property of a key with an expected value. For a range, every key in the range must
 * fulfil the condition.
 *
 * <p>If the key does not exist or the range has no keys, all numeric properties are 0, and a comparison of the value is always false.
 */
public final class KvCompare {
    /** How a property must relate to the expected value. The order of the constants is part of the protocol. */
    public enum Relation {
        /** Equal. */
        EQUAL,
        /** The property is greater than the expected value. */
        GREATER,
        /** The property is less than the expected value. */
        LESS,
        /** Not equal. */
        NOT_EQUAL
    }

    /** The property to compare. The order of the constants is part of the protocol. */
    public enum Property {
        /** The number of changes since the key was created, 0 if it does not exist. */
        CHANGE_COUNT,
        /** The revision that created the key. */
        CREATE_REVISION,
        /** The revision of the last change. */
        MOD_REVISION,
        /** The value. */
        VALUE,
        /** The id of the key's lease, 0 if it has none. */
        LEASE
    }

    private static final byte[] NONE = new byte[0];

    private final KvRange range;
    private final Property property;
    private final Relation relation;
    private final long number;
    private final byte[] value;

    private KvCompare(
            final KvRange range,
            final Property property,
            final Relation relation,
            final long number,
            final byte[] value) {
        this.range = range;
        this.property = property;
        this.relation = relation;
        this.number = number;
        this.value = value;
    }

    /** Compares a numeric property of each key in a range. */
    public static KvCompare number(
            final KvRange range, final Property property, final Relation relation, final long expected) {
        if (property == Property.VALUE) {
            throw new IllegalArgumentException(
                    "the property is not numeric: property=" + property + "; use KvCompare.value() instead");
        }
        return new KvCompare(range, property, relation, expected, NONE);
    }

    /** Compares the value of each key in a range, in the order of unsigned bytes. */
    public static KvCompare value(final KvRange range, final Relation relation, final byte[] expected) {
        return new KvCompare(range, Property.VALUE, relation, 0, expected);
    }

    /** Returns a condition that is true if the key exists. */
    public static KvCompare exists(final byte[] key) {
        return number(KvRange.key(key), Property.CHANGE_COUNT, Relation.GREATER, 0);
    }

    /** Returns a condition that is true if the key does not exist. */
    public static KvCompare isMissing(final byte[] key) {
        return unchanged(key, 0);
    }

    /**
     * Returns a condition that is true if the last change of the key was at {@code modRevision}. The value 0 means that the key
     * does not exist.
     */
    public static KvCompare unchanged(final byte[] key, final long modRevision) {
        return number(KvRange.key(key), Property.MOD_REVISION, Relation.EQUAL, modRevision);
    }

    int length() {
        return KvItemLayout.HEADER_LENGTH + range.length() + value.length;
    }

    void encode(final MutableDirectBuffer buffer, final int offset) {
        final int at = KvItemLayout.putItem(
                buffer, offset, property.ordinal(), 0, relation.ordinal(), range, value.length, number);
        buffer.putBytes(at, value);
    }
}
