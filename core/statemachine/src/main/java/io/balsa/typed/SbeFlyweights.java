package io.balsa.typed;

import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * The codec of one message type, with flyweights and buffers that it reuses; see {@link SbeCodec#withFlyweights}.
 *
 * <p>Threading: any thread. A call takes its tools from a small pool, because a thread-local would allocate for each virtual thread. After an
 * exception, the tools are not given back, because their state is unknown.
 */
final class SbeFlyweights<M, E extends MessageEncoderFlyweight, D extends MessageDecoderFlyweight>
        implements SbeMessage<M> {
    private static final int SLOTS = 32;
    /** Each slot has a cache line of its own. */
    private static final int STRIDE = 16;

    private static final int FIRST_BYTES = 128;
    private static final int MAX_KEPT_BYTES = 128 << 10;
    private static final byte[] NO_BYTES = {};

    private final class Tools {
        private final E encoder = newEncoder.get();
        private final D decoder = newDecoder.get();
        /** Contains only zeros between calls, so that bytes which an encoder skips are equal on all nodes. */
        private final UnsafeBuffer output = new UnsafeBuffer(new byte[FIRST_BYTES]);

        private final UnsafeBuffer view = new UnsafeBuffer(NO_BYTES);
    }

    private final AtomicReferenceArray<Tools> pool = new AtomicReferenceArray<>(SLOTS * STRIDE);
    private final Class<M> type;
    private final Supplier<E> newEncoder;
    private final BiConsumer<E, M> encode;
    private final Supplier<D> newDecoder;
    private final Function<D, M> decode;
    private final int templateId;

    SbeFlyweights(
            final int schemaId,
            final Class<M> type,
            final Supplier<E> newEncoder,
            final BiConsumer<E, M> encode,
            final Supplier<D> newDecoder,
            final Function<D, M> decode) {
        if (!UnsafeBuffer.SHOULD_BOUNDS_CHECK) {
            throw new IllegalStateException("a long message would overwrite memory: agrona.disable.bounds.checks=true;"
                    + " remove that property, or use SbeCodec.with");
        }
        this.type = type;
        this.newEncoder = newEncoder;
        this.encode = encode;
        this.newDecoder = newDecoder;
        this.decode = decode;
        final E encoder = newEncoder.get();
        final D decoder = newDecoder.get();
        templateId = encoder.sbeTemplateId();
        if (encoder.sbeSchemaId() != schemaId
                || decoder.sbeSchemaId() != schemaId
                || decoder.sbeTemplateId() != templateId) {
            throw new IllegalArgumentException("the flyweights are not those of one message of this schema: encoder="
                    + encoder.getClass().getName() + ", decoder="
                    + decoder.getClass().getName() + ", schemaId="
                    + schemaId + "; pass the encoder and the decoder of the same message");
        }
    }

    @Override
    public int templateId() {
        return templateId;
    }

    @Override
    public Class<M> type() {
        return type;
    }

    @Override
    public byte[] encode(final M value) {
        return encodeAfter(0, value);
    }

    /** Returns a new array with some free bytes, followed by the message. */
    byte[] encodeAfter(final int freeBytes, final M value) {
        final Tools tools = take();
        final int length = write(value, tools.encoder, tools.output);
        final byte[] bytes = new byte[freeBytes + length];
        tools.output.getBytes(0, bytes, freeBytes, length);
        giveBack(tools, length);
        return bytes;
    }

    @Override
    public int encodeInto(final M value, final MutableDirectBuffer buffer, final int offset, final int maxLength) {
        final Tools tools = take();
        final int length = write(value, tools.encoder, tools.output);
        if (length <= maxLength) {
            buffer.putBytes(offset, tools.output, 0, length);
        }
        giveBack(tools, length);
        return length;
    }

    /** Grows the buffer until the message fits. An expandable buffer would be a second buffer class, which slows all calls to buffers. */
    private int write(final M value, final E encoder, final UnsafeBuffer output) {
        while (true) {
            try {
                return tryWrite(value, encoder, output);
            } catch (final IndexOutOfBoundsException e) {
                // An encoder moves its limit before it writes. So with a limit that fits, the error is the caller's.
                if (encoder.limit() <= output.capacity()) {
                    throw e;
                }
                output.wrap(new byte[Math.max(encoder.limit(), 2 * output.capacity())]);
            }
        }
    }

    private int tryWrite(final M value, final E encoder, final UnsafeBuffer output) {
        output.putShort(BLOCK_LENGTH_OFFSET, (short) encoder.sbeBlockLength(), ByteOrder.LITTLE_ENDIAN);
        output.putShort(TEMPLATE_ID_OFFSET, (short) templateId, ByteOrder.LITTLE_ENDIAN);
        output.putShort(SCHEMA_ID_OFFSET, (short) encoder.sbeSchemaId(), ByteOrder.LITTLE_ENDIAN);
        output.putShort(VERSION_OFFSET, (short) encoder.sbeSchemaVersion(), ByteOrder.LITTLE_ENDIAN);
        encoder.wrap(output, HEADER_LENGTH);
        encode.accept(encoder, value);
        final int length = HEADER_LENGTH + encoder.encodedLength();
        // The message may end with bytes that the encoder has skipped.
        output.checkLimit(length);
        return length;
    }

    @Override
    public M decode(final byte[] bytes) {
        return decodeFrom(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Override
    public M decodeFrom(final DirectBuffer buffer, final int offset, final int length) {
        final Tools tools = take();
        // The view ends with the message. So the decoder fails on a cut message, and does not read the bytes after it.
        tools.view.wrap(buffer, offset, length);
        tools.decoder.wrap(
                tools.view,
                HEADER_LENGTH,
                SbeMessage.field(tools.view, BLOCK_LENGTH_OFFSET),
                SbeMessage.field(tools.view, VERSION_OFFSET));
        final M value = decode.apply(tools.decoder);
        tools.view.wrap(NO_BYTES);
        giveBack(tools, 0);
        return value;
    }

    private Tools take() {
        final Tools pooled = pool.getAndSet(slot(), null);
        return pooled == null ? new Tools() : pooled;
    }

    private void giveBack(final Tools tools, final int writtenBytes) {
        if (tools.output.capacity() <= MAX_KEPT_BYTES) {
            tools.output.setMemory(0, writtenBytes, (byte) 0);
        } else {
            tools.output.wrap(new byte[MAX_KEPT_BYTES]);
        }
        pool.setRelease(slot(), tools);
    }

    private static int slot() {
        return (int) (Thread.currentThread().threadId() % SLOTS) * STRIDE;
    }
}
