package io.balsa.etcd.protobuf;

import io.balsa.etcd.memory.Spool;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes messages in the binary format.
 *
 * <p>The writer fills its buffer backwards. It writes a nested message first, and then puts the length prefix in front of that message.
 * So it needs no separate pass to compute the lengths.
 *
 * <p>Threading: any thread. Ownership: the result is a new array, which belongs to the caller.
 */
public final class BinaryWriter {
    /** Wire type of strings, bytes, messages and packed lists. */
    static final int LENGTH_PREFIXED = 2;

    private static final int FIRST_CAPACITY = 256;
    private static final int MAX_VARINT_LENGTH = 10;

    /**
     * A thread reuses its writer, unless the writer's buffer has grown above this size. With this reuse, most messages need no additional
     * memory.
     */
    private static final int MOST_KEPT_BYTES = 256 << 10;

    private static final ThreadLocal<BinaryWriter> WRITERS = ThreadLocal.withInitial(BinaryWriter::new);

    private byte[] buffer = new byte[FIRST_CAPACITY];
    private int start = FIRST_CAPACITY;

    /** The parts of a long message that are not in the buffer, in their order. Null if the whole message goes into the buffer. */
    private @Nullable Deque<Gap> gaps;

    private long gapBytes;

    /** @param followingBytes number of bytes in the buffer that come after the gap */
    private record Gap(int followingBytes, Consumer<Spool> content) {}

    private BinaryWriter() {}

    /** Writes a message that may be larger than the heap. Each {@link SpooledList} in it is empty afterwards. */
    public static <T extends Record> void write(final MessageType<T> type, final T message, final Spool target) {
        final BinaryWriter writer = new BinaryWriter();
        final Deque<Gap> gaps = new ArrayDeque<>();
        writer.gaps = gaps;
        writer.write(type, message);
        for (final Gap gap : gaps) {
            writer.moveTo(target, gap.followingBytes);
            gap.content.accept(target);
        }
        writer.moveTo(target, 0);
    }

    private void moveTo(final Spool target, final int keptBytes) {
        target.write(buffer, start, bufferedBytes() - keptBytes);
        start = buffer.length - keptBytes;
    }

    private static void moveElements(final MessageField field, final SpooledList<?> list, final Spool target) {
        final BinaryWriter prefix = new BinaryWriter();
        while (!list.isEmpty()) {
            final byte[] element = list.takeEncoded();
            prefix.writeVarint(element.length);
            prefix.writeTag(field, LENGTH_PREFIXED);
            prefix.moveTo(target, 0);
            target.write(element);
        }
    }

    /** Returns the bytes of a message. */
    public static <T extends Record> byte[] toBytes(final MessageType<T> type, final T message) {
        final BinaryWriter writer = WRITERS.get();
        try {
            writer.start = writer.buffer.length;
            writer.write(type, message);
            return Arrays.copyOfRange(writer.buffer, writer.start, writer.buffer.length);
        } finally {
            if (writer.buffer.length > MOST_KEPT_BYTES) {
                WRITERS.remove();
            }
        }
    }

    private long length() {
        return bufferedBytes() + gapBytes;
    }

    private int bufferedBytes() {
        return buffer.length - start;
    }

    private void write(final MessageType<?> type, final Record message) {
        final MessageField[] fields = type.fields;
        for (int i = fields.length - 1; i >= 0; i--) {
            final MessageField field = fields[i];
            final Object value = field.get(message);
            if (value == null) {
                continue;
            }
            if (field.isRepeated) {
                writeList(field, (List<?>) value);
            } else if (!field.isDefault(value)) {
                writeField(field, value);
            }
        }
    }

    private void writeList(final MessageField field, final List<?> values) {
        if (values.isEmpty()) {
            return;
        }
        if (gaps != null && values instanceof SpooledList<?> list) {
            gaps.addFirst(new Gap(bufferedBytes(), target -> moveElements(field, list, target)));
            gapBytes += list.prefixedBytes() + (long) list.size() * varintLength((long) field.number << 3);
            return;
        }
        final boolean isPacked = field.kind.wireType != LENGTH_PREFIXED;
        final long end = length();
        for (int i = values.size() - 1; i >= 0; i--) {
            if (isPacked) {
                writeValue(field, values.get(i));
            } else {
                writeField(field, values.get(i));
            }
        }
        if (isPacked) {
            writeVarint(length() - end);
            writeTag(field, LENGTH_PREFIXED);
        }
    }

    private void writeField(final MessageField field, final Object value) {
        final long end = length();
        writeValue(field, value);
        if (field.kind.wireType == LENGTH_PREFIXED) {
            writeVarint(length() - end);
        }
        writeTag(field, field.kind.wireType);
    }

    private void writeValue(final MessageField field, final Object value) {
        switch (field.kind) {
            case LONG -> writeVarint((Long) value);
            case INT -> writeVarint(Integer.toUnsignedLong((Integer) value));
            case BOOLEAN -> writeVarint((Boolean) value ? 1 : 0);
            case ENUM -> writeVarint(((Enum<?>) value).ordinal());
            case STRING -> writeBytes(((String) value).getBytes(StandardCharsets.UTF_8));
            case BYTES -> writeBytes((byte[]) value);
            case MESSAGE -> write(field.messageType(), (Record) value);
        }
    }

    private void writeTag(final MessageField field, final int wireType) {
        writeVarint((long) field.number << 3 | wireType);
    }

    private void writeVarint(final long value) {
        reserve(MAX_VARINT_LENGTH);
        int at = start - varintLength(value);
        start = at;
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            buffer[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[at] = (byte) rest;
    }

    static int varintLength(final long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    private void writeBytes(final byte[] bytes) {
        if (gaps != null && bytes.length > FIRST_CAPACITY) {
            gaps.addFirst(new Gap(bufferedBytes(), target -> target.write(bytes)));
            gapBytes += bytes.length;
            return;
        }
        reserve(bytes.length);
        start -= bytes.length;
        System.arraycopy(bytes, 0, buffer, start, bytes.length);
    }

    private void reserve(final int count) {
        if (start < count) {
            final int length = bufferedBytes();
            final byte[] larger = new byte[Math.max(2 * buffer.length, Math.addExact(length, count))];
            System.arraycopy(buffer, start, larger, larger.length - length, length);
            start = larger.length - length;
            buffer = larger;
        }
    }
}
