package io.balsa.disk;

/** The kind of operation that a {@link SimDisk} fails on request. */
public enum IoFault {
    /** Syncing bytes or names. */
    FORCE,
    /** Writing bytes or changing names. */
    WRITE,
    /** Reading. */
    READ,
    /** Using more space. */
    ROOM
}
