package io.balsa.typed;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Encoder and decoder of a message with one number, with the interfaces that the SBE tool can generate. */
final class NumberFlyweight implements MessageEncoderFlyweight, MessageDecoderFlyweight {
    static final int SCHEMA_ID = 7;
    static final int TEMPLATE_ID = 300;

    private DirectBuffer buffer;
    private int offset;
    private int limit;

    long number() {
        return buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
    }

    NumberFlyweight number(final long value) {
        buffer().putLong(offset, value, ByteOrder.LITTLE_ENDIAN);
        return this;
    }

    void skip(final int bytes) {
        limit += bytes;
    }

    @Override
    public NumberFlyweight wrap(final MutableDirectBuffer newBuffer, final int newOffset) {
        return wrap(newBuffer, newOffset, sbeBlockLength(), sbeSchemaVersion());
    }

    @Override
    public NumberFlyweight wrap(
            final DirectBuffer newBuffer, final int newOffset, final int blockLength, final int version) {
        buffer = newBuffer;
        offset = newOffset;
        limit = newOffset + blockLength;
        return this;
    }

    @Override
    public MutableDirectBuffer buffer() {
        return (MutableDirectBuffer) buffer;
    }

    @Override
    public int offset() {
        return offset;
    }

    @Override
    public int limit() {
        return limit;
    }

    @Override
    public void limit(final int newLimit) {
        limit = newLimit;
    }

    @Override
    public StringBuilder appendTo(final StringBuilder builder) {
        return builder.append(number());
    }

    @Override
    public int encodedLength() {
        return limit - offset;
    }

    @Override
    public int sbeBlockLength() {
        return Long.BYTES;
    }

    @Override
    public int sbeTemplateId() {
        return TEMPLATE_ID;
    }

    @Override
    public int sbeSchemaId() {
        return SCHEMA_ID;
    }

    @Override
    public int sbeSchemaVersion() {
        return 2;
    }

    @Override
    public String sbeSemanticType() {
        return "";
    }
}
