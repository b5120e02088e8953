package io.balsa.kv.protocol;

import static io.balsa.kv.protocol.KvRequestLayout.MAX_KEY_LENGTH;

import io.balsa.kv.KvCompare;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvTxn;
import org.agrona.DirectBuffer;

/**
 * Checks that the bytes of a transaction or read have the layout of {@link KvItemLayout}. If the check passes, all offsets and lengths are
 * within the request.
 *
 * <p>Threading: stateless. Ownership: buffers are borrowed for the call.
 */
final class KvBlockCheck {
    private static final int LAST_RELATION = KvCompare.Relation.NOT_EQUAL.ordinal();
    private static final int LAST_PROPERTY = KvCompare.Property.LEASE.ordinal();
    private static final int LAST_SORT = KvSort.VALUE.ordinal();

    private KvBlockCheck() {}

    /** Returns whether the bytes are exactly one transaction. */
    static boolean isTransaction(final DirectBuffer buffer, final int offset, final int length) {
        return isBlock(buffer, offset, length, KvTxn.MAX_DEPTH);
    }

    /** Returns whether the bytes are exactly one read. */
    static boolean isRead(final DirectBuffer buffer, final int offset, final int length) {
        return length > 0
                && itemLength(buffer, offset, length) == length
                && KvItemLayout.kind(buffer, offset) == KvItemLayout.READ
                && isOperation(buffer, offset, 0);
    }

    /** Returns whether the bytes are exactly one request for changes. */
    static boolean isChanges(final DirectBuffer buffer, final int offset, final int length) {
        return length > 0
                && itemLength(buffer, offset, length) == length
                && KvItemLayout.kind(buffer, offset) == KvItemLayout.CHANGES
                && isKeyOrRange(buffer, offset)
                && KvItemLayout.valueLength(buffer, offset) == Long.BYTES;
    }

    private static boolean isBlock(final DirectBuffer buffer, final int offset, final int length, final int depth) {
        if (depth == 0 || length < KvItemLayout.BLOCK_HEADER_LENGTH) {
            return false;
        }
        final int end = offset + length;
        final int conditions = KvItemLayout.conditions(buffer, offset);
        final int items = conditions + KvItemLayout.operations(buffer, offset) + KvItemLayout.otherwise(buffer, offset);
        int at = offset + KvItemLayout.BLOCK_HEADER_LENGTH;
        for (int i = 0; i < items; i++) {
            final int itemLength = itemLength(buffer, at, end - at);
            if (itemLength == 0 || !(i < conditions ? isCondition(buffer, at) : isOperation(buffer, at, depth))) {
                return false;
            }
            at += itemLength;
        }
        return at == end;
    }

    /** Returns the length of an item, or 0 if the item is not valid. */
    private static int itemLength(final DirectBuffer buffer, final int offset, final int available) {
        if (available < KvItemLayout.HEADER_LENGTH) {
            return 0;
        }
        final int length = KvItemLayout.length(buffer, offset);
        final int keyLength = KvItemLayout.keyLength(buffer, offset);
        final int endLength = KvItemLayout.endLength(buffer, offset);
        final int valueLength = KvItemLayout.valueLength(buffer, offset);
        final boolean isValid = length <= available
                && valueLength >= 0
                && (long) KvItemLayout.HEADER_LENGTH + keyLength + endLength + valueLength == length
                && keyLength <= MAX_KEY_LENGTH
                && endLength <= MAX_KEY_LENGTH;
        return isValid ? length : 0;
    }

    private static boolean isCondition(final DirectBuffer buffer, final int offset) {
        return isKeyOrRange(buffer, offset)
                && KvItemLayout.kind(buffer, offset) <= LAST_PROPERTY
                && KvItemLayout.order(buffer, offset) <= LAST_RELATION;
    }

    private static boolean isOperation(final DirectBuffer buffer, final int offset, final int depth) {
        final int valueLength = KvItemLayout.valueLength(buffer, offset);
        final int value = offset + KvItemLayout.length(buffer, offset) - valueLength;
        return switch (KvItemLayout.kind(buffer, offset)) {
            case KvItemLayout.PUT -> isKeyOrRange(buffer, offset) && KvItemLayout.scope(buffer, offset) == 0;
            case KvItemLayout.DELETE -> isKeyOrRange(buffer, offset) && valueLength == 0;
            case KvItemLayout.READ ->
                isKeyOrRange(buffer, offset)
                        && valueLength >= KvItemLayout.READ_OPTIONS_LENGTH
                        && valueLength <= KvItemLayout.READ_OPTIONS_LENGTH + MAX_KEY_LENGTH
                        && (KvItemLayout.order(buffer, offset) & ~KvItemLayout.DESCENDING) <= LAST_SORT
                        && KvItemLayout.option(buffer, value, KvItemLayout.VALUE_OFFSET) >= 0;
            case KvItemLayout.TRANSACTION -> isBlock(buffer, value, valueLength, depth - 1);
            default -> false;
        };
    }

    /** Returns whether the key or range is valid. For a single key, the key must not be empty, and the field {@code end} must be empty. */
    private static boolean isKeyOrRange(final DirectBuffer buffer, final int offset) {
        return switch (KvItemLayout.scope(buffer, offset)) {
            case 0 -> KvItemLayout.keyLength(buffer, offset) > 0 && KvItemLayout.endLength(buffer, offset) == 0;
            case 1 -> true;
            default -> false;
        };
    }
}
