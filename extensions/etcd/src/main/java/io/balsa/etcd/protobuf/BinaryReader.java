package io.balsa.etcd.protobuf;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages in the binary format. Fields that the record does not have are skipped, because newer clients may send them.
 *
 * <p>Threading: one thread. Ownership: the messages contain copies of the input bytes.
 */
public final class BinaryReader {
    private static final int FIXED_64 = 1;
    private static final int FIXED_32 = 5;
    private static final int MAX_SHIFT = 63;
    private static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

    private final byte[] bytes;
    private final ReadLimits limits;
    private int at;
    /** Offset at which the current message ends. */
    private int end;

    private BinaryReader(final byte[] bytes) {
        this.bytes = bytes;
        limits = new ReadLimits(bytes.length);
        end = bytes.length;
    }

    /**
     * Reads a message.
     *
     * @throws InvalidMessageException if the bytes are not a message of this type
     */
    public static <T extends Record> T read(final MessageType<T> type, final byte[] bytes) {
        return new BinaryReader(bytes).readMessage(type, type.defaults());
    }

    private <T extends Record> T readMessage(final MessageType<T> type, final @Nullable Object[] values) {
        while (at < end) {
            final long tag = readVarint();
            final int wireType = (int) tag & 7;
            final long number = tag >>> 3;
            if (number == 0 || number > MAX_FIELD_NUMBER) {
                throw new InvalidMessageException("bad field number: type=" + type.name() + ", number=" + number);
            }
            final int position = type.position((int) number);
            if (position < 0) {
                skip(wireType);
            } else {
                type.set(values, position, readField(type.fields[position], wireType, values[position]));
            }
        }
        return type.create(values);
    }

    private Object readField(final MessageField field, final int wireType, final @Nullable Object before) {
        if (!field.isRepeated) {
            checkWireType(field, wireType);
            return readValue(field, before);
        }
        final List<Object> list = before instanceof ArrayList<?> started ? elements(started) : new ArrayList<>();
        if (wireType == BinaryWriter.LENGTH_PREFIXED && field.kind.wireType != wireType) {
            final int outerEnd = enter();
            while (at < end) {
                limits.countElement();
                list.add(readValue(field, null));
            }
            end = outerEnd;
        } else {
            checkWireType(field, wireType);
            limits.countElement();
            list.add(readValue(field, null));
        }
        return list;
    }

    @SuppressWarnings("unchecked") // readField created the list
    private static List<Object> elements(final ArrayList<?> started) {
        return (List<Object>) started;
    }

    private static void checkWireType(final MessageField field, final int wireType) {
        if (wireType != field.kind.wireType) {
            throw new InvalidMessageException("bad wire type: field=" + field.name + ", type=" + wireType);
        }
    }

    /** @param before the value so far; if a message occurs twice in a field that is not a list, the second one continues the first */
    private Object readValue(final MessageField field, final @Nullable Object before) {
        return switch (field.kind) {
            case LONG -> readVarint();
            case INT -> (int) readVarint();
            case BOOLEAN -> readVarint() != 0;
            case ENUM -> readConstant(field);
            case STRING -> {
                final int length = readLength();
                yield new String(bytes, at - length, length, StandardCharsets.UTF_8);
            }
            case BYTES -> {
                final int length = readLength();
                yield Arrays.copyOfRange(bytes, at - length, at);
            }
            case MESSAGE -> {
                final int outerEnd = enter();
                final MessageType<?> type = field.messageType();
                limits.enterMessage();
                final Object message =
                        readMessage(type, before instanceof Record start ? type.values(start) : type.defaults());
                limits.leaveMessage();
                end = outerEnd;
                yield message;
            }
        };
    }

    private Object readConstant(final MessageField field) {
        final long number = readVarint();
        if (number < 0 || number >= field.constants.length) {
            throw new InvalidMessageException("unknown constant: field=" + field.name + ", number=" + number);
        }
        return field.constants[(int) number];
    }

    /** Reads a length prefix, and skips that many bytes. */
    private int readLength() {
        final long length = readVarint();
        if (length < 0 || length > end - at) {
            throw new InvalidMessageException("message is cut off: length=" + length + ", rest=" + (end - at));
        }
        at += (int) length;
        return (int) length;
    }

    /** Reads a length prefix, and limits further reading to that many bytes. Returns the previous end. */
    private int enter() {
        final int outerEnd = end;
        final int length = readLength();
        end = at;
        at -= length;
        return outerEnd;
    }

    private long readVarint() {
        long value = 0;
        for (int shift = 0; shift <= MAX_SHIFT; shift += 7) {
            if (at == end) {
                throw new InvalidMessageException("message is cut off: length=" + end);
            }
            final byte next = bytes[at++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new InvalidMessageException("number is too long: offset=" + at);
    }

    private void skip(final int wireType) {
        final int count = switch (wireType) {
            case 0 -> {
                readVarint();
                yield 0;
            }
            case BinaryWriter.LENGTH_PREFIXED -> {
                readLength();
                yield 0;
            }
            case FIXED_64 -> Long.BYTES;
            case FIXED_32 -> Integer.BYTES;
            default -> throw new InvalidMessageException("bad wire type: type=" + wireType);
        };
        if (count > end - at) {
            throw new InvalidMessageException("message is cut off: length=" + end);
        }
        at += count;
    }
}
