package io.balsa.codec;

import io.balsa.codec.sbe.entry.MembershipEntryDecoder;
import io.balsa.codec.sbe.entry.MembershipEntryEncoder;
import io.balsa.codec.sbe.entry.MembershipOperation;
import io.balsa.codec.sbe.entry.MembershipTransition;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.ZoneRuleEntryDecoder;
import io.balsa.codec.sbe.entry.ZoneRuleEntryEncoder;
import io.balsa.consensus.membership.MembershipChange;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes and decodes the payload of a {@link EntryType#MEMBERSHIP} entry. The payload is a {@link MembershipChange}, encoded as a
 * {@code MembershipEntry} of the entry schema.
 *
 * <pre>
 *   0                    8            9            11           13
 *   +--------------------+------------+------------+------------+--------+-----------+--------+-- ...
 *   | SBE message header | transition | operation  | operation  | nodeId | operation | nodeId |
 *   |                    | (uint8)    | length = 5 | count      | (int32)| (uint8)   |        |
 *   +--------------------+------------+------------+------------+--------+-----------+--------+-- ...
 * </pre>
 *
 * <p>The entry of a join has one operation. The id of the client's request follows it, as an int64. Older releases ignore these bytes.
 *
 * <p>A change created by {@link MembershipChange#twoZones} is encoded as a {@code ZoneRuleEntry} instead. A node of Balsa's first release
 * stops at such an entry.
 *
 * <p>Threading: one thread at a time. Ownership: buffers are borrowed for the call.
 */
public final class MembershipCodec {
    /** Maximum number of operations in an entry. */
    public static final int MAX_OPERATIONS = 1024;

    private static final int OPERATIONS_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH
            + MembershipEntryDecoder.BLOCK_LENGTH
            + MembershipEntryDecoder.OperationsDecoder.sbeHeaderSize();
    private static final int OPERATION_LENGTH = MembershipEntryDecoder.OperationsDecoder.sbeBlockLength();
    private static final int JOIN_ID_OFFSET = OPERATIONS_OFFSET + OPERATION_LENGTH;
    private static final int ZONE_RULE_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + ZoneRuleEntryDecoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final MembershipEntryEncoder encoder = new MembershipEntryEncoder();
    private final MembershipEntryDecoder decoder = new MembershipEntryDecoder();

    /** Returns the number of bytes that {@link #encode} writes for a change. */
    public static int encodedLength(final MembershipChange change) {
        return change.setsZoneRule()
                ? ZONE_RULE_LENGTH
                : OPERATIONS_OFFSET + change.operationCount() * OPERATION_LENGTH;
    }

    /**
     * Writes a change.
     *
     * @return the number of written bytes, which is {@link #encodedLength}
     * @throws IllegalArgumentException if the change has more than {@link #MAX_OPERATIONS} operations
     */
    public int encode(final MembershipChange change, final MutableDirectBuffer buffer, final int offset) {
        if (change.setsZoneRule()) {
            new ZoneRuleEntryEncoder()
                    .wrapAndApplyHeader(buffer, offset, headerEncoder)
                    .needsTwoZones((short) (change.needsTwoZones() ? 1 : 0));
            return ZONE_RULE_LENGTH;
        }
        final int count = change.operationCount();
        if (count > MAX_OPERATIONS) {
            throw new IllegalArgumentException(
                    "too many operations in a membership change: count=" + count + ", max=" + MAX_OPERATIONS);
        }
        encoder.wrapAndApplyHeader(buffer, offset, headerEncoder);
        encoder.transition(codeOf(change.transition()));
        final MembershipEntryEncoder.OperationsEncoder operations = encoder.operationsCount(count);
        for (int i = 0; i < count; i++) {
            operations.next().nodeId(change.nodeId(i)).operation(codeOf(change.operation(i)));
        }
        return encodedLength(change);
    }

    /**
     * Reads a change. Skips fields that were added in a newer version of the schema.
     *
     * @param length length of the payload in bytes
     * @throws IllegalArgumentException if the bytes are not a membership entry that this version supports
     */
    public MembershipChange decode(final DirectBuffer buffer, final int offset, final int length) {
        require(length >= MessageHeaderDecoder.ENCODED_LENGTH, "length", length);
        headerDecoder.wrap(buffer, offset);
        require(headerDecoder.schemaId() == MembershipEntryDecoder.SCHEMA_ID, "schemaId", headerDecoder.schemaId());
        if (headerDecoder.templateId() == ZoneRuleEntryDecoder.TEMPLATE_ID) {
            require(length >= ZONE_RULE_LENGTH, "length", length);
            final short code = new ZoneRuleEntryDecoder()
                    .wrapAndApplyHeader(buffer, offset, headerDecoder)
                    .needsTwoZones();
            require(code <= 1, "needsTwoZones", code);
            return MembershipChange.twoZones(code == 1);
        }
        require(
                headerDecoder.templateId() == MembershipEntryDecoder.TEMPLATE_ID,
                "templateId",
                headerDecoder.templateId());
        final int blockLength = headerDecoder.blockLength();
        final int operationsOffset = OPERATIONS_OFFSET - MembershipEntryDecoder.BLOCK_LENGTH + blockLength;
        require(blockLength >= MembershipEntryDecoder.BLOCK_LENGTH, "blockLength", blockLength);
        require(length >= operationsOffset, "length", length);
        decoder.wrapAndApplyHeader(buffer, offset, headerDecoder);
        final MembershipChange.Builder change = MembershipChange.builder().transition(transitionOf(decoder));
        final MembershipEntryDecoder.OperationsDecoder operations = decoder.operations();
        final int count = operations.count();
        final int operationLength = operations.actingBlockLength();
        require(count <= MAX_OPERATIONS, "operationCount", count);
        require(operationLength >= OPERATION_LENGTH, "operationLength", operationLength);
        require(length >= operationsOffset + count * operationLength, "length", length);
        while (operations.hasNext()) {
            operations.next();
            require(operations.nodeId() >= 0, "nodeId", operations.nodeId());
            change.add(operationOf(operations), operations.nodeId());
        }
        return change.build();
    }

    /** Adds the id of a join's request to an encoded change with one operation. The payload needs eight more bytes. */
    public static void putJoinId(final MutableDirectBuffer payload, final long requestId) {
        payload.putLong(JOIN_ID_OFFSET, requestId, MembershipEntryEncoder.BYTE_ORDER);
    }

    /** Returns the id of the request if a payload is that of a join, and otherwise 0. No other payload has its length. */
    public static long joinId(final DirectBuffer buffer, final int offset, final int length) {
        return length == JOIN_ID_OFFSET + Long.BYTES
                ? buffer.getLong(offset + JOIN_ID_OFFSET, MembershipEntryEncoder.BYTE_ORDER)
                : 0;
    }

    private static MembershipTransition codeOf(final MembershipChange.Transition transition) {
        return switch (transition) {
            case AUTO -> MembershipTransition.AUTO;
            case IMPLICIT -> MembershipTransition.IMPLICIT;
            case EXPLICIT -> MembershipTransition.EXPLICIT;
        };
    }

    private static MembershipOperation codeOf(final MembershipChange.Operation operation) {
        return switch (operation) {
            case ADD_VOTER -> MembershipOperation.ADD_VOTER;
            case ADD_WITNESS -> MembershipOperation.ADD_WITNESS;
            case ADD_LEARNER -> MembershipOperation.ADD_LEARNER;
            case REMOVE -> MembershipOperation.REMOVE;
            case UPDATE -> MembershipOperation.UPDATE;
        };
    }

    private static MembershipChange.Transition transitionOf(final MembershipEntryDecoder entry) {
        final short code = entry.transitionRaw();
        require(code <= MembershipTransition.EXPLICIT.value(), "transition", code);
        return switch (entry.transition()) {
            case AUTO -> MembershipChange.Transition.AUTO;
            case IMPLICIT -> MembershipChange.Transition.IMPLICIT;
            case EXPLICIT -> MembershipChange.Transition.EXPLICIT;
            case NULL_VAL -> throw unreadable("transition", code);
        };
    }

    private static MembershipChange.Operation operationOf(final MembershipEntryDecoder.OperationsDecoder entry) {
        final short code = entry.operationRaw();
        require(code <= MembershipOperation.ADD_WITNESS.value(), "operation", code);
        return switch (entry.operation()) {
            case ADD_VOTER -> MembershipChange.Operation.ADD_VOTER;
            case ADD_WITNESS -> MembershipChange.Operation.ADD_WITNESS;
            case ADD_LEARNER -> MembershipChange.Operation.ADD_LEARNER;
            case REMOVE -> MembershipChange.Operation.REMOVE;
            case UPDATE -> MembershipChange.Operation.UPDATE;
            case NULL_VAL -> throw unreadable("operation", code);
        };
    }

    private static void require(final boolean holds, final String field, final int value) {
        if (!holds) {
            throw unreadable(field, value);
        }
    }

    private static IllegalArgumentException unreadable(final String field, final int value) {
        return new IllegalArgumentException("membership entry unreadable: " + field + "=" + value
                + ", schemaVersion=" + MembershipEntryDecoder.SCHEMA_VERSION
                + "; it was written by a newer version of Balsa");
    }
}
