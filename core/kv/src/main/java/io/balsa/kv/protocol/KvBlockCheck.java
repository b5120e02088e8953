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
        return isItem(buffer, offset, length, KvItemLayout.READ)
                && isOperation(
                        buffer, offset, KvItemLayout.head(buffer, offset), KvItemLayout.lengths(buffer, offset), 0);
    }

    /** Returns whether the bytes are exactly one request for changes, with at most {@code maxRanges} items. */
    static boolean isChanges(final DirectBuffer buffer, final int offset, final int length, final int maxRanges) {
        if (maxRanges == 0 || length < KvItemLayout.HEADER_LENGTH) {
            return false;
        }
        final int first = KvItemLayout.length(KvItemLayout.head(buffer, offset));
        return first <= length
                && isRangeOfChanges(buffer, offset, first)
                && (first == length || isChanges(buffer, offset + first, length - first, maxRanges - 1));
    }

    private static boolean isRangeOfChanges(final DirectBuffer buffer, final int offset, final int length) {
        if (!isItem(buffer, offset, length, KvItemLayout.CHANGES)) {
            return false;
        }
        final long lengths = KvItemLayout.lengths(buffer, offset);
        return isKeyOrRange(KvItemLayout.head(buffer, offset), lengths)
                && KvItemLayout.valueLength(lengths) == Long.BYTES;
    }

    private static boolean isItem(final DirectBuffer buffer, final int offset, final int length, final int kind) {
        if (length < KvItemLayout.HEADER_LENGTH) {
            return false;
        }
        final long head = KvItemLayout.head(buffer, offset);
        return KvItemLayout.length(head) == length
                && KvItemLayout.kind(head) == kind
                && hasValidLengths(head, KvItemLayout.lengths(buffer, offset), length);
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
            if (end - at < KvItemLayout.HEADER_LENGTH) {
                return false;
            }
            final long head = KvItemLayout.head(buffer, at);
            final long lengths = KvItemLayout.lengths(buffer, at);
            if (!hasValidLengths(head, lengths, end - at)
                    || !(i < conditions ? isCondition(head, lengths) : isOperation(buffer, at, head, lengths, depth))) {
                return false;
            }
            at += KvItemLayout.length(head);
        }
        return at == end;
    }

    private static boolean hasValidLengths(final long head, final long lengths, final int available) {
        final int length = KvItemLayout.length(head);
        final int keyLength = KvItemLayout.keyLength(lengths);
        final int endLength = KvItemLayout.endLength(lengths);
        final int valueLength = KvItemLayout.valueLength(lengths);
        return length <= available
                && valueLength >= 0
                && (long) KvItemLayout.HEADER_LENGTH + keyLength + endLength + valueLength == length
                && keyLength <= MAX_KEY_LENGTH
                && endLength <= MAX_KEY_LENGTH;
    }

    private static boolean isCondition(final long head, final long lengths) {
        return isKeyOrRange(head, lengths)
                && KvItemLayout.kind(head) <= LAST_PROPERTY
                && KvItemLayout.order(head) <= LAST_RELATION;
    }

    private static boolean isOperation(
            final DirectBuffer buffer, final int offset, final long head, final long lengths, final int depth) {
        final int valueLength = KvItemLayout.valueLength(lengths);
        final int value = offset + KvItemLayout.length(head) - valueLength;
        return switch (KvItemLayout.kind(head)) {
            case KvItemLayout.PUT -> isKeyOrRange(head, lengths) && KvItemLayout.scope(head) == 0;
            case KvItemLayout.DELETE -> isKeyOrRange(head, lengths) && valueLength == 0;
            case KvItemLayout.READ ->
                isKeyOrRange(head, lengths)
                        && valueLength >= KvItemLayout.READ_OPTIONS_LENGTH
                        && valueLength <= KvItemLayout.READ_OPTIONS_LENGTH + MAX_KEY_LENGTH
                        && (KvItemLayout.order(head) & ~KvItemLayout.DESCENDING) <= LAST_SORT
                        && KvItemLayout.option(buffer, value, KvItemLayout.VALUE_OFFSET) >= 0;
            case KvItemLayout.TRANSACTION -> isBlock(buffer, value, valueLength, depth - 1);
            default -> false;
        };
    }

    /** Returns whether the key or range is valid. For a single key, the key must not be empty, and the field {@code end} must be empty. */
    private static boolean isKeyOrRange(final long head, final long lengths) {
        return switch (KvItemLayout.scope(head)) {
            case 0 -> KvItemLayout.keyLength(lengths) > 0 && KvItemLayout.endLength(lengths) == 0;
            case 1 -> true;
            default -> false;
        };
    }
}
