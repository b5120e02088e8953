package io.balsa.ranges.tuple;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes a tuple. */
public final class TupleWriter {
    static final int BYTES = 0x01;
    static final int STRING = 0x02;
    static final int LIST = 0x05;
    static final int LONG_NEGATIVE = 0x0B;
    static final int ZERO = 0x14;
    static final int LONG_POSITIVE = 0x1D;
    static final int FLOAT = 0x20;
    static final int DOUBLE = 0x21;
    static final int FALSE = 0x26;
    static final int TRUE = 0x27;
    static final int ID = 0x30;
    static final int ESCAPE = 0xFF;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private TupleWriter() {}

    public static byte[] encode(final List<? extends @Nullable Object> parts) {
        final TupleWriter writer = new TupleWriter();
        parts.forEach(writer::write);
        return writer.out.toByteArray();
    }

    private void write(final @Nullable Object part) {
        if (part == null) {
            out.write(0);
        } else if (part instanceof byte[] bytes) {
            writeEscaped(BYTES, bytes);
        } else if (part instanceof String text) {
            writeEscaped(STRING, bytesOf(text));
        } else if (part instanceof List<?> list) {
            writeList(list);
        } else if (part instanceof Long || part instanceof Integer || part instanceof Short || part instanceof Byte) {
            writeNumber(BigInteger.valueOf(((Number) part).longValue()));
        } else if (part instanceof BigInteger number) {
            writeNumber(number);
        } else if (part instanceof Float number) {
            final int bits = Float.floatToRawIntBits(number);
            write(FLOAT, ByteBuffer.allocate(Integer.BYTES).putInt(bits < 0 ? ~bits : bits ^ Integer.MIN_VALUE));
        } else if (part instanceof Double number) {
            final long bits = Double.doubleToRawLongBits(number);
            write(DOUBLE, ByteBuffer.allocate(Long.BYTES).putLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE));
        } else if (part instanceof Boolean truth) {
            out.write(truth ? TRUE : FALSE);
        } else if (part instanceof UUID id) {
            write(
                    ID,
                    ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(id.getMostSignificantBits())
                            .putLong(id.getLeastSignificantBits()));
        } else {
            throw new IllegalArgumentException("a part of a key has an unknown type: type="
                    + part.getClass().getName()
                    + "; use a string, a number, bytes, a UUID, a boolean, or a list of these");
        }
    }

    /** The JDK would write a question mark, so two different strings would get one key. */
    private static byte[] bytesOf(final String text) {
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException(
                    "a string in a key has half of a surrogate pair; cut it between characters");
        }
        return text.getBytes(UTF_8);
    }

    private void write(final int code, final ByteBuffer bytes) {
        out.write(code);
        out.writeBytes(bytes.array());
    }

    private void writeEscaped(final int code, final byte[] bytes) {
        out.write(code);
        for (final byte value : bytes) {
            out.write(value);
            if (value == 0) {
                out.write(ESCAPE);
            }
        }
        out.write(0);
    }

    private void writeList(final List<?> list) {
        out.write(LIST);
        for (final Object part : list) {
            write(part);
            if (part == null) {
                out.write(ESCAPE);
            }
        }
        out.write(0);
    }

    private void writeNumber(final BigInteger number) {
        final int length = (number.abs().bitLength() + 7) / Byte.SIZE;
        final int inverted = number.signum() < 0 ? ESCAPE : 0;
        if (length > ESCAPE) {
            throw new IllegalArgumentException("a number in a key is too long: length=" + length + ", max=" + ESCAPE);
        }
        if (length > Long.BYTES) {
            out.write(number.signum() < 0 ? LONG_NEGATIVE : LONG_POSITIVE);
            out.write(length ^ inverted);
        } else {
            out.write(ZERO + number.signum() * length);
        }
        final byte[] magnitude = number.abs().toByteArray();
        for (int i = magnitude.length - length; i < magnitude.length; i++) {
            out.write(magnitude[i] ^ inverted);
        }
    }
}
