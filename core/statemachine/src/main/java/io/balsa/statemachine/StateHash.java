package io.balsa.statemachine;

import org.agrona.DirectBuffer;

/**
 * Computes a hash of replicated state, to find replicas that differ. The hash is the same on all machines and Java releases. It is not suitable
 * for security.
 *
 * <p>Threading: stateless. Ownership: buffers are borrowed for the call.
 */
public final class StateHash {
    /** Initial value of a hash. */
    public static final long SEED = 0x9E37_79B9_7F4A_7C15L;

    private static final long MULTIPLIER = 0xFF51_AFD7_ED55_8CCDL;

    private StateHash() {}

    /** Returns {@code hash} with a number mixed in. */
    public static long mix(final long hash, final long value) {
        long mixed = (hash ^ value) * MULTIPLIER;
        mixed ^= mixed >>> 32;
        return mixed * MULTIPLIER + SEED;
    }

    /** Returns {@code hash} with {@code length} bytes mixed in. */
    public static long mix(final long hash, final DirectBuffer buffer, final int offset, final int length) {
        long mixed = hash;
        for (int i = 0; i < length; i++) {
            mixed = mix(mixed, buffer.getByte(offset + i));
        }
        return mixed;
    }
}
