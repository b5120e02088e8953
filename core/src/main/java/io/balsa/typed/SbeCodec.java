package io.balsa.typed;

import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes objects with the classes that Simple Binary Encoding generates.
 *
 * <p>With {@code -Dsbe.java.generate.dtos=true}, the SBE tool makes a class with plain fields for each message:
 *
 * <pre>{@code
 * Codec<Object> commands = new SbeCodec<>(TransferDecoder.SCHEMA_ID)
 *         .with(TransferDecoder.TEMPLATE_ID, TransferDto.class, TransferDto::bytesWithHeader, TransferDto::decodeFrom)
 *         .with(OpenDecoder.TEMPLATE_ID, OpenDto.class, OpenDto::bytesWithHeader, OpenDto::decodeFrom);
 * }</pre>
 *
 * <p>The schema must have the standard message header and little-endian byte order, which are the defaults of SBE.
 *
 * <p>Threading: immutable.
 */
public final class SbeCodec<T> implements Codec<T> {
    private static final int HEADER_LENGTH = 8;
    private static final int TEMPLATE_ID_OFFSET = 2;
    private static final int SCHEMA_ID_OFFSET = 4;
    private static final int VERSION_OFFSET = 6;

    private final int schemaId;
    private final Map<Integer, Message<? extends T>> messages;

    /** Creates a codec that supports no message types yet. */
    public SbeCodec(final int schemaId) {
        this(schemaId, Map.of());
    }

    private SbeCodec(final int schemaId, final Map<Integer, Message<? extends T>> messages) {
        this.schemaId = schemaId;
        this.messages = messages;
    }

    /**
     * Returns a codec that supports one more message type.
     *
     * @param encode returns the bytes of a message, including its header
     */
    public <M extends T> SbeCodec<T> with(
            final int templateId, final Class<M> type, final Function<M, byte[]> encode, final Decoder<M> decode) {
        final Map<Integer, Message<? extends T>> more = new LinkedHashMap<>(messages);
        more.put(templateId, new Message<>(type, encode, decode));
        return new SbeCodec<>(schemaId, more);
    }

    @Override
    public byte[] encode(final T value) {
        for (final Message<? extends T> message : messages.values()) {
            if (message.type.isInstance(value)) {
                return message.encode(value);
            }
        }
        throw new IllegalArgumentException(
                "the codec has no such message: class=" + value.getClass().getName() + "; add it with SbeCodec.with");
    }

    @Override
    public T decode(final byte[] bytes) {
        if (bytes.length < HEADER_LENGTH) {
            throw new IllegalArgumentException("no SBE message: length=" + bytes.length);
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final int templateId = field(buffer, TEMPLATE_ID_OFFSET);
        final Message<? extends T> message = messages.get(templateId);
        if (field(buffer, SCHEMA_ID_OFFSET) != schemaId || message == null) {
            throw new IllegalArgumentException(
                    "the codec does not know this message: schemaId=" + field(buffer, SCHEMA_ID_OFFSET)
                            + ", templateId=" + templateId + ", expectedSchemaId=" + schemaId);
        }
        return message.decode.decode(buffer, HEADER_LENGTH, field(buffer, 0), field(buffer, VERSION_OFFSET));
    }

    private static int field(final DirectBuffer buffer, final int offset) {
        return Short.toUnsignedInt(buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN));
    }

    /** Reads a message. The generated method {@code decodeFrom} has this signature. */
    @FunctionalInterface
    public interface Decoder<M> {
        /**
         * Returns the message.
         *
         * @param offset where the message begins, after its header
         * @param actingBlockLength length of the block, from the header
         * @param actingVersion version of the schema that the message was written with
         */
        M decode(DirectBuffer buffer, int offset, int actingBlockLength, int actingVersion);
    }

    private record Message<M>(Class<M> type, Function<M, byte[]> encode, Decoder<M> decode) {
        byte[] encode(final Object value) {
            return encode.apply(type.cast(value));
        }
    }
}
