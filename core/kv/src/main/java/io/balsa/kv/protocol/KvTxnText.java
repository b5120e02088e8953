package io.balsa.kv.protocol;

import io.balsa.codec.PrintableText;
import io.balsa.kv.KvCompare;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/**
 * Formats a transaction as readable text. The transaction must already have passed {@link KvBlockCheck}.
 *
 * <p>Threading: one owner. Ownership: the buffer is borrowed for the call.
 */
final class KvTxnText {
    private static final int SHOWN_ITEMS = 8;

    private final DirectBuffer buffer;
    private final boolean isFull;
    private int nextOffset;

    private KvTxnText(final DirectBuffer buffer, final int offset, final boolean isFull) {
        this.isFull = isFull;
        this.buffer = buffer;
        nextOffset = offset + KvItemLayout.BLOCK_HEADER_LENGTH;
    }

    /** Describes the transaction at an offset. */
    static String of(final DirectBuffer buffer, final int offset, final boolean isFull) {
        final KvTxnText text = new KvTxnText(buffer, offset, isFull);
        final String conditions = text.next(KvItemLayout.conditions(buffer, offset), text::condition);
        final String operations = text.next(KvItemLayout.operations(buffer, offset), text::operation);
        final String otherwise = text.next(KvItemLayout.otherwise(buffer, offset), text::operation);
        return (conditions.isEmpty() ? "" : "if " + conditions + " then ")
                + (operations.isEmpty() ? "nothing" : operations)
                + (otherwise.isEmpty() ? "" : " else " + otherwise);
    }

    private String next(final int count, final Function<KvItem, String> describe) {
        final StringJoiner items = new StringJoiner(", ");
        final KvItem item = new KvItem();
        for (int i = 0; i < count; i++) {
            nextOffset = item.wrap(buffer, nextOffset).end();
            if (isFull || i < SHOWN_ITEMS) {
                items.add(describe.apply(item));
            }
        }
        return items + (!isFull && count > SHOWN_ITEMS ? ", " + (count - SHOWN_ITEMS) + " more" : "");
    }

    private String condition(final KvItem item) {
        final KvCompare.Property property = KvCompare.Property.values()[item.kind()];
        final String comparison = property + " " + KvCompare.Relation.values()[item.order()];
        return keys(item) + " " + comparison.toLowerCase(Locale.ROOT) + " "
                + (property == KvCompare.Property.VALUE ? value(item) : Long.toString(item.number()));
    }

    private String operation(final KvItem item) {
        return switch (item.kind()) {
            case KvItemLayout.PUT ->
                "PUT " + keys(item) + " " + (item.has(KvItemLayout.KEEP_VALUE) ? "same value" : value(item))
                        + (item.number() == 0 ? "" : " lease=" + item.number());
            case KvItemLayout.DELETE -> "DELETE " + keys(item);
            case KvItemLayout.TRANSACTION -> "(" + of(buffer, item.valueOffset(), isFull) + ")";
            default -> "GET " + keys(item);
        };
    }

    private String keys(final KvItem item) {
        return bytes(item.keyOffset(), item.keyLength())
                + (item.isOneKey() ? "" : ".." + bytes(item.rangeEndOffset(), item.rangeEndLength()));
    }

    private String bytes(final int offset, final int length) {
        return PrintableText.bytes(buffer, offset, length, isFull ? length : PrintableText.SHOWN_LENGTH);
    }

    private String value(final KvItem item) {
        return item.valueLength() == 0 ? "\"\"" : bytes(item.valueOffset(), item.valueLength());
    }
}
