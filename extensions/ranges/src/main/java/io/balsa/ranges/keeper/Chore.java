package io.balsa.ranges.keeper;

/** A kind of work of a keeper. */
public enum Chore {
    /** A range was split. */
    SPLIT,

    /** A range was merged into its left neighbour. */
    MERGE,

    /** A range has deleted its old versions. */
    SWEEP,

    /** The lock of a silent client was committed or discarded. */
    SETTLE,

    /** A commit that its client has left was finished. */
    FINISH
}
