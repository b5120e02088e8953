package io.balsa.bench.load;

import io.balsa.bench.workload.Operation;
import io.balsa.bench.workload.Workload;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes commands of one size for the key-value store. They are either put commands for a fixed set of keys, or append
 * commands that each have a new key.
 *
 * <p>A key is a prefix and ten digits. The bytes are prepared once. For each command, only the digits and the first bytes of the value
 * change. Threading: one thread. Ownership: the buffer is borrowed until the next {@link #encode}.
 */
public final class KvCommands implements Workload {
    /** Number of digits in a key. */
    public static final int KEY_DIGITS = 10;

    private static final int TAG_LENGTH = Long.BYTES;

    private final MutableDirectBuffer buffer;
    private final int length;
    private final int digitsOffset;
    private final int valueOffset;
    private final int keys;

    private KvCommands(final int operation, final String prefix, final int commandBytes, final int keys) {
        final int keyLength = prefix.length() + KEY_DIGITS;
        final int valueLength = commandBytes - KvRequestLayout.HEADER_LENGTH - keyLength;
        if (valueLength < TAG_LENGTH) {
            throw new IllegalArgumentException("the command size is too small for header, key and value: bytes="
                    + commandBytes + ", least=" + (commandBytes - valueLength + TAG_LENGTH));
        }
        this.keys = keys;
        length = commandBytes;
        buffer = new UnsafeBuffer(new byte[commandBytes]);
        digitsOffset = KvRequestLayout.HEADER_LENGTH + prefix.length();
        valueOffset = digitsOffset + KEY_DIGITS;
        KvRequestLayout.putHeader(buffer, 0, operation, keyLength, valueLength, 0);
        buffer.putStringWithoutLengthAscii(KvRequestLayout.HEADER_LENGTH, prefix);
        for (int i = valueOffset; i < commandBytes; i++) {
            buffer.putByte(i, (byte) ('a' + i % 26));
        }
    }

    /**
     * Creates put commands that cycle through a set of keys.
     *
     * @param commandBytes size of each command, header and key included
     * @param keys number of different keys, at least 1
     */
    public static KvCommands puts(final String prefix, final int commandBytes, final int keys) {
        return new KvCommands(KvRequestLayout.PUT, prefix, commandBytes, keys);
    }

    /**
     * Creates append commands that each have their own key. A command that is applied twice then leaves a value of twice the
     * length.
     */
    public static KvCommands uniqueAppends(final String prefix, final int commandBytes) {
        return new KvCommands(KvRequestLayout.APPEND, prefix, commandBytes, Integer.MAX_VALUE);
    }

    @Override
    public List<String> kinds() {
        return List.of("write");
    }

    @Override
    public int next(final Operation operation) {
        encode(operation.number());
        operation.command(buffer, 0, length);
        return 0;
    }

    @Override
    public void onAnswer(
            final Operation operation, final DirectBuffer answer, final int offset, final int answerLength) {
        checkStatus(answer, offset, answerLength);
    }

    /** Throws an exception unless a response of the store reports success. */
    static void checkStatus(final DirectBuffer answer, final int offset, final int length) {
        if (length < KvResponseLayout.HEADER_LENGTH) {
            throw new IllegalStateException("truncated response");
        }
        final KvStatus status = KvStatus.of(KvResponseLayout.status(answer, offset));
        if (status != KvStatus.OK) {
            throw new IllegalStateException(status.name());
        }
    }

    /** Encodes the command with this number. Numbers start at 0. */
    public void encode(final long number) {
        long rest = number % keys;
        for (int i = KEY_DIGITS - 1; i >= 0; i--) {
            buffer.putByte(digitsOffset + i, (byte) ('0' + rest % 10));
            rest /= 10;
        }
        buffer.putLong(valueOffset, number);
    }

    /** Returns the bytes of the last encoded command. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the length of each command in bytes. */
    public int length() {
        return length;
    }

    /** Returns the length of each command's value in bytes. */
    public int valueLength() {
        return length - valueOffset;
    }
}
