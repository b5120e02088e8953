package io.balsa.compare.verdict;

/** The outcome for a benchmark. {@link Question} contains the rule. */
public enum Outcome {
    /** B is certainly slower than A, and the estimated slowdown is larger than the margin. */
    REGRESSED,
    /** B is certainly faster than A, and the estimated speedup is larger than the margin. */
    IMPROVED,
    /** B is not slower than A by more than the margin. */
    EQUIVALENT,
    /** The result is not certain yet. More forks may help. */
    INCONCLUSIVE,
    /** The forks are not usable for a verdict. Running more forks in the same way would not help. */
    UNSTABLE;

    /** Returns whether this outcome is a change in either direction: REGRESSED or IMPROVED. */
    public boolean isChange() {
        return this == REGRESSED || this == IMPROVED;
    }
}
