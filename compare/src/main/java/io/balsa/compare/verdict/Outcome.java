package io.balsa.compare.verdict;

/** The result of comparing builds A and B in one benchmark. {@link Question} describes how the result is decided. */
public enum Outcome {
    /** B is certainly slower than A, and the estimated slowdown is larger than the margin. */
    REGRESSED,
    /** B is certainly faster than A, and the estimated speedup is larger than the margin. */
    IMPROVED,
    /** B is not slower than A by more than the margin. */
    EQUIVALENT,
    /** The result is not certain yet. More forks may help. */
    INCONCLUSIVE,
    /**
     * The forks give no verdict, for example because the effect changed during the measurement. Running more forks in the same way
     * would not help.
     */
    UNSTABLE;

    /** Returns whether this outcome is a change in either direction: REGRESSED or IMPROVED. */
    public boolean isChange() {
        return this == REGRESSED || this == IMPROVED;
    }

    /** Returns whether this outcome lets a comparison pass. */
    public boolean passes() {
        return this == EQUIVALENT || this == IMPROVED;
    }
}
