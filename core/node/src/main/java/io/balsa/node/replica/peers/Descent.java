package io.balsa.node.replica.peers;

import io.balsa.log.state.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The split that has created a group. It is encoded in the origin of the group's log, so every replica with the state knows it, also on a
 * host that has never had the parent.
 *
 * @param index index of the command that has split the parent
 */
public record Descent(int parentId, long index) {
    // Stored origins depend on these numbers.
    private static final long SEED = 0x9E37_79B9_7F4A_7C15L;
    private static final long FACTOR = 0xFF51_AFD7_ED55_8CCDL;
    /** The product of both factors is 1. */
    private static final long INVERSE_FACTOR = 0x4F74_430C_22A5_4005L;

    /** Returns the origin of the child's log. It is equal on all hosts, and distinguishes the child from any other group with its id. */
    public Origin origin() {
        return new Origin(mix(mix(SEED ^ parentId) ^ index) | 1, index, 1);
    }

    /** Returns the split that has made an origin, or null for the random origin of any other group. */
    public static @Nullable Descent of(final Origin origin) {
        for (int lostBit = 0; lostBit <= 1; lostBit++) {
            final long parentId = unmix(unmix(origin.number() ^ lostBit) ^ origin.index()) ^ SEED;
            if (parentId >= 0 && parentId <= Integer.MAX_VALUE && origin.index() > 1 && origin.term() == 1) {
                return new Descent((int) parentId, origin.index());
            }
        }
        return null;
    }

    /** Returns whether a split of this parent, at an index up to {@code lastIndex}, has made the number of an origin. */
    public static boolean isChild(final long number, final int parentId, final long lastIndex) {
        // Of the trillions of indexes that a restore has skipped, one could match a random origin.
        final long skippedIndex = Math.max(1, lastIndex / Origin.RESTORE_STEP * Origin.RESTORE_STEP);
        for (int lostBit = 0; lostBit <= 1; lostBit++) {
            final long index = unmix(number ^ lostBit) ^ mix(SEED ^ parentId);
            if (index > skippedIndex && index <= lastIndex) {
                return true;
            }
        }
        return false;
    }

    private static long mix(final long value) {
        return fold(value * FACTOR) * FACTOR + SEED;
    }

    private static long unmix(final long mixed) {
        return fold((mixed - SEED) * INVERSE_FACTOR) * INVERSE_FACTOR;
    }

    /** This function is its own inverse. */
    private static long fold(final long value) {
        return value ^ value >>> Integer.SIZE;
    }
}
