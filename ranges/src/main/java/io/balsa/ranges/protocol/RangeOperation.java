package io.balsa.ranges.protocol;

/** Begins each request to a range. The position of a constant is its code. An arrow leads to what follows {@link Status#OK} in the answer. */
public enum RangeOperation {
    /** Query: {@link Read} &rarr; {@link Page}. */
    READ,

    /** Query &rarr; bytes of current values, bytes of old versions, number of locks. */
    SIZE,

    /** Query &rarr; the key that halves the range by bytes. */
    MIDDLE,

    /** {@link Lock}. Checks the reads, and stores the lock. */
    PREPARE,

    /** Id, version or {@link Commit#NONE}, span. Turns the lock into versions, or discards it. The range must have the whole span. */
    FINISH,

    /** Id of a call, id of an attempt. Removes the claim of the call, unless a later attempt has renewed it. */
    DROP_CLAIM,

    /** Horizon &rarr; whether more is left. Deletes the next versions that no read at or above the horizon can see. */
    SWEEP,

    /** {@link Change}. */
    SPLIT,

    /** {@link Change} &rarr; the content of the range, which never serves again. */
    FREEZE,

    /** {@link Change}, the content of the right neighbour. */
    ABSORB;

    private static final RangeOperation[] ALL = values();

    public static RangeOperation read(final In in) {
        return in.code(ALL);
    }
}
