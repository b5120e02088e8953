package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A transaction: operations that are executed together, depending on conditions.
 *
 * <p>All changes of a transaction have the same revision. A read sees either all of them or none. Conditions, including those of nested
 * transactions, see the state before the whole transaction. If the store rejects an operation, nothing is changed.
 *
 * <p>Threading: a transaction must be built and encoded by one thread.
 */
public final class KvTxn implements KvOperation {
    /** Maximum number of conditions in a transaction. The same limit applies to the operations of each branch. */
    public static final int MAX_OPERATIONS = 0xFFFF;
    /** Maximum depth of nested transactions. */
    public static final int MAX_DEPTH = 64;

    private static final KvRange NO_KEY = KvRange.key(new byte[0]);

    private final List<KvCompare> conditions = new ArrayList<>();
    private final List<KvOperation> operations = new ArrayList<>();
    private final List<KvOperation> otherwise = new ArrayList<>();

    private KvTxn() {}

    /** Creates a transaction without conditions, which executes the operations of {@link #then}. */
    public static KvTxn create() {
        return new KvTxn();
    }

    /** Adds conditions. */
    public KvTxn when(final KvCompare... added) {
        conditions.addAll(List.of(added));
        return this;
    }

    /** Adds operations to execute if all conditions hold. */
    public KvTxn then(final KvOperation... added) {
        operations.addAll(List.of(added));
        return this;
    }

    /** Adds operations to execute if a condition does not hold. */
    public KvTxn orElse(final KvOperation... added) {
        otherwise.addAll(List.of(added));
        return this;
    }

    /** Encodes a read-only transaction as a query to the store. A query is not written to the log. */
    public byte[] toQuery() {
        return toCommand();
    }

    /** Encodes the transaction as a command to the store. */
    public byte[] toCommand() {
        final int length = blockLength();
        final byte[] bytes = new byte[KvRequestLayout.HEADER_LENGTH + length];
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        KvRequestLayout.putHeader(buffer, 0, KvRequestLayout.TRANSACTION, 0, length, 0);
        encodeBlock(buffer, KvRequestLayout.HEADER_LENGTH);
        return bytes;
    }

    /** Returns the operations of one branch. */
    List<KvOperation> branch(final boolean isThen) {
        return isThen ? operations : otherwise;
    }

    @Override
    public int length() {
        return KvItemLayout.HEADER_LENGTH + blockLength();
    }

    @Override
    public void encode(final MutableDirectBuffer buffer, final int offset) {
        final int at = KvItemLayout.putItem(buffer, offset, KvItemLayout.TRANSACTION, 0, 0, NO_KEY, blockLength(), 0);
        encodeBlock(buffer, at);
    }

    private int blockLength() {
        int length = KvItemLayout.BLOCK_HEADER_LENGTH;
        for (final KvCompare condition : conditions) {
            length += condition.length();
        }
        for (final KvOperation operation : operations) {
            length += operation.length();
        }
        for (final KvOperation operation : otherwise) {
            length += operation.length();
        }
        return length;
    }

    private void encodeBlock(final MutableDirectBuffer buffer, final int offset) {
        final int most = Math.max(conditions.size(), Math.max(operations.size(), otherwise.size()));
        if (most > MAX_OPERATIONS) {
            throw new IllegalArgumentException(
                    "too many operations in a transaction: count=" + most + ", max=" + MAX_OPERATIONS);
        }
        KvItemLayout.putBlock(buffer, offset, conditions.size(), operations.size(), otherwise.size());
        int at = offset + KvItemLayout.BLOCK_HEADER_LENGTH;
        for (final KvCompare condition : conditions) {
            condition.encode(buffer, at);
            at += condition.length();
        }
        at = encodeAll(operations, buffer, at);
        encodeAll(otherwise, buffer, at);
    }

    private static int encodeAll(
            final List<KvOperation> operations, final MutableDirectBuffer buffer, final int offset) {
        int at = offset;
        for (final KvOperation operation : operations) {
            operation.encode(buffer, at);
            at += operation.length();
        }
        return at;
    }
}
