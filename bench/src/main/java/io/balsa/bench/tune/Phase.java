package io.balsa.bench.tune;

/** The phases of a search. */
public enum Phase {
    /** Measures the effect of each change. */
    SCREEN,
    /** Finds the best combination of changes. */
    RACE,
    /** Checks whether the best combination is better than the profile. */
    CONFIRM
}
