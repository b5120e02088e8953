package io.balsa.node.snapshot;

/** The result of installing a received snapshot. */
enum Installation {
    /** The snapshot was installed, or it is not needed because the log is already newer. */
    DONE,
    /** Another thread uses the state, or the log waits for a sync; try again later. */
    LATER,
    /**
     * The snapshot was not installed, for example because the disk has no space for an empty log or the file cannot be read now. A later
     * attempt may succeed.
     */
    REFUSED
}
