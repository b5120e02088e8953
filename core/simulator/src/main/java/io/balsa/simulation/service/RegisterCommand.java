package io.balsa.simulation.service;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A command for the {@link RegisterMachine}: sets a register, or sets it only if it has the expected value.
 *
 * <pre>
 *   0             8          12       14       16         24
 *   | operationId | register | isSwap | mishap | expected | padding ... |
 * </pre>
 *
 * <p>The new value is the id of the operation, so each value is set only once.
 */
public final class RegisterCommand {
    /** Length of a command without padding, in bytes. */
    public static final int LENGTH = 24;

    private static final int REGISTER_OFFSET = 8;
    private static final int SWAP_OFFSET = 12;
    private static final int MISHAP_OFFSET = 14;
    private static final int EXPECTED_OFFSET = 16;
    private static final Mishap[] MISHAPS = Mishap.values();

    private RegisterCommand() {}

    public static void encode(
            final MutableDirectBuffer buffer,
            final int offset,
            final long operationId,
            final int register,
            final boolean isSwap,
            final long expected,
            final Mishap mishap) {
        buffer.putLong(offset, operationId, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + REGISTER_OFFSET, register, ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(offset + SWAP_OFFSET, (short) (isSwap ? 1 : 0), ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(offset + MISHAP_OFFSET, (short) mishap.ordinal(), ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + EXPECTED_OFFSET, expected, ByteOrder.LITTLE_ENDIAN);
    }

    static long operationId(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
    }

    static int register(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + REGISTER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    static boolean isSwap(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + SWAP_OFFSET, ByteOrder.LITTLE_ENDIAN) != 0;
    }

    static Mishap mishap(final DirectBuffer buffer, final int offset) {
        return MISHAPS[buffer.getShort(offset + MISHAP_OFFSET, ByteOrder.LITTLE_ENDIAN)];
    }

    static long expected(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + EXPECTED_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }
}
