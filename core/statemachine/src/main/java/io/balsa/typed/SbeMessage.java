package io.balsa.typed;

import java.nio.ByteOrder;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The codec of one message type of an {@link SbeCodec}, which has checked the header before it decodes. */
sealed interface SbeMessage<M> extends Codec<M> permits SbeMessage.InArrays, SbeFlyweights {
    int BLOCK_LENGTH_OFFSET = 0;
    int TEMPLATE_ID_OFFSET = 2;
    int SCHEMA_ID_OFFSET = 4;
    int VERSION_OFFSET = 6;
    int HEADER_LENGTH = 8;

    int templateId();

    Class<M> type();

    /** Returns a field of a header. */
    static int field(final DirectBuffer buffer, final int offset) {
        return Short.toUnsignedInt(buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN));
    }

    /** See {@link SbeCodec#with}. */
    record InArrays<M>(int templateId, Class<M> type, Function<M, byte[]> encoder, SbeCodec.Decoder<M> decoder)
            implements SbeMessage<M> {
        @Override
        public byte[] encode(final M value) {
            return encoder.apply(value);
        }

        @Override
        public M decode(final byte[] bytes) {
            final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
            return decoder.decode(
                    buffer, HEADER_LENGTH, field(buffer, BLOCK_LENGTH_OFFSET), field(buffer, VERSION_OFFSET));
        }
    }
}
