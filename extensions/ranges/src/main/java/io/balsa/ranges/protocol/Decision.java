package io.balsa.ranges.protocol;

/**
 * What the register has decided about an attempt.
 *
 * @param version the version of the commit, or {@link Commit#NONE}
 * @param keepBelow a value that the commit replaces needs a row if its version is below this one, because a pin can see it. Other values stay
 *     only on the heap, for the transactions that are running
 */
public record Decision(long version, long keepBelow) {
    /** For a sender that does not know the pins. */
    public static final long KEEP_ALL = Long.MAX_VALUE;

    public static final Decision ABORT = keepingAll(Commit.NONE);

    public static Decision keepingAll(final long version) {
        return new Decision(version, KEEP_ALL);
    }

    public boolean isCommit() {
        return version != Commit.NONE;
    }
}
