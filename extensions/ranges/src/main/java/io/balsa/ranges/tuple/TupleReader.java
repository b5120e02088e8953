package io.balsa.ranges.tuple;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.ranges.protocol.Key;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Decodes a tuple. */
public final class TupleReader {
    private static final int MAX_DEPTH = 100;

    private final ByteBuffer in;

    private TupleReader(final byte[] key) {
        in = ByteBuffer.wrap(key);
    }

    public static List<@Nullable Object> decode(final byte[] key) {
        final TupleReader reader = new TupleReader(key);
        final List<@Nullable Object> parts = new ArrayList<>();
        try {
            while (reader.in.hasRemaining()) {
                parts.add(reader.read(reader.next(), 0));
            }
        } catch (final BufferUnderflowException | CharacterCodingException e) {
            throw reader.malformed();
        }
        return Collections.unmodifiableList(parts);
    }

    private int next() {
        return Byte.toUnsignedInt(in.get());
    }

    private @Nullable Object read(final int code, final int depth) throws CharacterCodingException {
        return switch (code) {
            case 0 -> null;
            case TupleWriter.BYTES -> readEscaped();
            case TupleWriter.STRING ->
                UTF_8.newDecoder().decode(ByteBuffer.wrap(readEscaped())).toString();
            case TupleWriter.LIST -> readList(depth + 1);
            case TupleWriter.LONG_NEGATIVE -> readNumber(-(next() ^ TupleWriter.ESCAPE));
            case TupleWriter.LONG_POSITIVE -> readNumber(next());
            case TupleWriter.FLOAT -> {
                final int bits = in.getInt();
                yield Float.intBitsToFloat(bits < 0 ? bits ^ Integer.MIN_VALUE : ~bits);
            }
            case TupleWriter.DOUBLE -> {
                final long bits = in.getLong();
                yield Double.longBitsToDouble(bits < 0 ? bits ^ Long.MIN_VALUE : ~bits);
            }
            case TupleWriter.FALSE, TupleWriter.TRUE -> code == TupleWriter.TRUE;
            case TupleWriter.ID -> new UUID(in.getLong(), in.getLong());
            default -> {
                if (Math.abs(code - TupleWriter.ZERO) > Long.BYTES) {
                    throw malformed();
                }
                yield readNumber(code - TupleWriter.ZERO);
            }
        };
    }

    /** After a zero, returns whether it is a part of the content, and not its end. */
    private boolean skipsEscape() {
        return in.hasRemaining() && in.get(in.position()) == (byte) TupleWriter.ESCAPE && next() != 0;
    }

    private byte[] readEscaped() {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int value = next(); value != 0 || skipsEscape(); value = next()) {
            bytes.write(value);
        }
        return bytes.toByteArray();
    }

    private List<@Nullable Object> readList(final int depth) throws CharacterCodingException {
        if (depth > MAX_DEPTH) {
            throw malformed();
        }
        final List<@Nullable Object> parts = new ArrayList<>();
        for (int code = next(); code != 0 || skipsEscape(); code = next()) {
            parts.add(read(code, depth));
        }
        return Collections.unmodifiableList(parts);
    }

    /** @param signedLength negative for a negative number */
    private Object readNumber(final int signedLength) {
        final byte[] magnitude = new byte[Math.abs(signedLength)];
        for (int i = 0; i < magnitude.length; i++) {
            magnitude[i] = (byte) (signedLength < 0 ? ~next() : next());
        }
        final BigInteger number = new BigInteger(signedLength < 0 ? -1 : 1, magnitude);
        return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException("the key is no tuple: key=" + Key.of(in.array()) + ", offset="
                + in.position() + "; make it with Keys.of");
    }
}
