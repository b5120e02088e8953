package io.balsa.ranges.protocol;

import java.util.EnumSet;
import java.util.Set;

/**
 * Begins each request to a range. The position of a constant is its code. An arrow leads to what follows {@link Status#OK} in the answer.
 * Brackets enclose the fields of {@linkplain Format format 2}.
 */
public enum RangeOperation {
    /** Query: {@link Read} &rarr; {@link Page}. */
    READ,

    /** Query &rarr; {@link RangeSize}. */
    SIZE,

    /** Query &rarr; the key that halves the range by bytes. */
    MIDDLE,

    /**
     * {@link Lock}, [no clears, no adds, further spans for its claim] &rarr; [whether its scans still need a {@link #CHECK}]. Checks the reads, and stores the lock. Scans
     * are left to the sender only if it has sent the fields of format 2.
     */
    PREPARE,

    /** Id, version or {@link Commit#NONE}, span, [{@link Decision#keepBelow}]. Turns the lock into versions, or discards it. The range must have the whole span. */
    FINISH,

    /** Id of a call, id of an attempt. Removes the claim of the call, unless a later attempt has renewed it. */
    DROP_CLAIM,

    /**
     * Horizon, [in format 3, whether to move the other old rows of an earlier format] &rarr; whether more is left. Deletes the next versions that no
     * read at or above the horizon can see.
     */
    SWEEP,

    /** {@link Change}. */
    SPLIT,

    /** {@link Change}, [whether the left neighbour has at least format 2, and whether it has format 3] &rarr; the content of the range, which never serves again. */
    FREEZE,

    /** {@link Change}, the content of the right neighbour. */
    ABSORB,

    /** The id of the store &rarr; [3, if it has that format]. The range changes to format 2. A host of format 1 rejects this operation and all below. */
    IDENTIFY,

    /** As {@link #PREPARE}, with clears or adds. */
    PREPARE_MORE,

    /** Query: span, version &rarr; the first part of the span, in which no key has changed since that version. Or a conflict. */
    CHECK,

    /** A horizon, for format 3 &rarr; whether more is left. Deletes the next keys of the cleared spans. */
    CLEAR_STEP,
    /** Span, whether a restore runs. The range then sends plain gets to the register. It must have the whole span, and format 3. */
    RESTORE;

    private static final RangeOperation[] ALL = values();
    private static final Set<RangeOperation> OF_CLIENTS = EnumSet.of(PREPARE, PREPARE_MORE, FINISH, DROP_CLAIM);

    /** Returns whether a command that begins with this byte is only for keepers and operators. Transactions and snapshots need none of them. */
    public static boolean needsAdministrator(final byte code) {
        return code < 0 || code >= ALL.length || !OF_CLIENTS.contains(ALL[code]);
    }

    public static RangeOperation read(final In in) {
        return in.code(ALL);
    }
}
