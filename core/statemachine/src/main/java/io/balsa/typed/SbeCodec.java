package io.balsa.typed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Encodes objects with the classes that Simple Binary Encoding generates.
 *
 * <p>With {@code -Dsbe.java.generate.interfaces=true}, the codec can reuse the flyweights of the SBE tool. It then allocates only your objects:
 *
 * <pre>{@code
 * Codec<Command> commands = new SbeCodec<Command>(OpenDecoder.SCHEMA_ID)
 *         .withFlyweights(Open.class,
 *                 OpenEncoder::new, (encoder, open) -> encoder.account(open.account()),
 *                 OpenDecoder::new, decoder -> new Open(decoder.account()));
 * }</pre>
 *
 * <p>With {@code -Dsbe.java.generate.dtos=true}, the tool also makes a class with plain fields for each message:
 *
 * <pre>{@code
 * Codec<Object> commands = new SbeCodec<>(OpenDecoder.SCHEMA_ID)
 *         .withFlyweights(OpenDto.class, OpenEncoder::new, OpenDto::encodeWith, OpenDecoder::new, OpenDto::new, OpenDto::decodeWith);
 * }</pre>
 *
 * <p>The schema must have the standard message header and little-endian byte order, which are the defaults of SBE.
 *
 * <p>Threading: immutable.
 */
public final class SbeCodec<T> implements Codec<T> {
    private final int schemaId;
    private final List<SbeMessage<? extends T>> messages;

    /** Creates a codec that supports no message types yet. */
    public SbeCodec(final int schemaId) {
        this(schemaId, List.of());
    }

    private SbeCodec(final int schemaId, final List<SbeMessage<? extends T>> messages) {
        this.schemaId = schemaId;
        this.messages = messages;
    }

    /**
     * Returns a codec that supports one more message type. For messages up to 64 KiB, {@link #encodeInto} and {@link #decodeFrom} allocate
     * only what your functions allocate. These only borrow their flyweight, and must keep neither it nor its buffer.
     *
     * @param encode writes the fields. The codec writes the header, and zeros for skipped bytes. It calls the function again
     *     if its buffer was too small
     * @param decode returns an object with the fields
     * @throws IllegalStateException if the bounds checks of Agrona are turned off
     */
    public <M extends T, E extends MessageEncoderFlyweight, D extends MessageDecoderFlyweight>
            SbeCodec<T> withFlyweights(
                    final Class<M> type,
                    final Supplier<E> newEncoder,
                    final BiConsumer<E, M> encode,
                    final Supplier<D> newDecoder,
                    final Function<D, M> decode) {
        return plus(new SbeFlyweights<>(schemaId, type, newEncoder, encode, newDecoder, decode));
    }

    /** Like the other {@code withFlyweights}, for a {@code decode} that fills a new object, as the generated {@code decodeWith} does. */
    public <M extends T, E extends MessageEncoderFlyweight, D extends MessageDecoderFlyweight>
            SbeCodec<T> withFlyweights(
                    final Class<M> type,
                    final Supplier<E> newEncoder,
                    final BiConsumer<E, M> encode,
                    final Supplier<D> newDecoder,
                    final Supplier<M> newMessage,
                    final BiConsumer<D, M> decode) {
        return withFlyweights(type, newEncoder, encode, newDecoder, decoder -> {
            final M message = newMessage.get();
            decode.accept(decoder, message);
            return message;
        });
    }

    /**
     * Returns a codec that supports one more message type, with a new array for each message. The decoder may keep its buffer. The generated
     * methods {@code bytesWithHeader} and {@code decodeFrom} fit.
     *
     * @param encode returns the bytes of a message, including its header
     */
    public <M extends T> SbeCodec<T> with(
            final int templateId, final Class<M> type, final Function<M, byte[]> encode, final Decoder<M> decode) {
        return plus(new SbeMessage.InArrays<>(templateId, type, encode, decode));
    }

    private SbeCodec<T> plus(final SbeMessage<? extends T> message) {
        final Map<Integer, SbeMessage<? extends T>> more = new LinkedHashMap<>();
        messages.forEach(known -> more.put(known.templateId(), known));
        more.put(message.templateId(), message);
        return new SbeCodec<>(schemaId, List.copyOf(more.values()));
    }

    @Override
    public byte[] encode(final T value) {
        return messageOf(value).encode(value);
    }

    @Override
    public int encodeInto(final T value, final MutableDirectBuffer buffer, final int offset, final int maxLength) {
        return messageOf(value).encodeInto(value, buffer, offset, maxLength);
    }

    @SuppressWarnings("unchecked") // The caller passes only this value to the result.
    SbeMessage<T> messageOf(final T value) {
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).type().isInstance(value)) {
                return (SbeMessage<T>) messages.get(i);
            }
        }
        throw new IllegalArgumentException("the codec has no such message: class="
                + value.getClass().getName() + "; add it with SbeCodec.withFlyweights");
    }

    @Override
    public T decode(final byte[] bytes) {
        return messageAt(new UnsafeBuffer(bytes), 0, bytes.length).decode(bytes);
    }

    @Override
    public T decodeFrom(final DirectBuffer buffer, final int offset, final int length) {
        return messageAt(buffer, offset, length).decodeFrom(buffer, offset, length);
    }

    private SbeMessage<? extends T> messageAt(final DirectBuffer buffer, final int offset, final int length) {
        if (length < SbeMessage.HEADER_LENGTH) {
            throw new IllegalArgumentException("no SBE message: length=" + length);
        }
        final int templateId = SbeMessage.field(buffer, offset + SbeMessage.TEMPLATE_ID_OFFSET);
        final int foundSchemaId = SbeMessage.field(buffer, offset + SbeMessage.SCHEMA_ID_OFFSET);
        for (int i = 0; i < messages.size() && foundSchemaId == schemaId; i++) {
            if (messages.get(i).templateId() == templateId) {
                return messages.get(i);
            }
        }
        throw new IllegalArgumentException("the codec does not know this message: schemaId=" + foundSchemaId
                + ", templateId=" + templateId + ", expectedSchemaId=" + schemaId);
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
}
