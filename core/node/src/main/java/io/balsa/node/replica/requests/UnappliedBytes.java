package io.balsa.node.replica.requests;

/**
 * Estimates the total length of the commands that a leader has appended but not applied yet. The result is at most about twice the real
 * length.
 *
 * <pre>
 *                 applied        middle           last
 *   --------------|--------------|----------------|
 *        |<------ older -------->|<--- newer ---->|
 * </pre>
 *
 * <p>The class keeps two sums: one for older and one for newer commands. When all older commands are applied, the newer sum replaces the
 * older one. Threading: the consensus duty cycle.
 */
final class UnappliedBytes {
    private long middleIndex;
    private long lastIndex;
    private long older;
    private long newer;

    /** Adds an appended command. */
    void add(final long index, final int bytes) {
        lastIndex = index;
        newer += bytes;
    }

    /** Returns the estimated total length of the commands after {@code appliedIndex}, in bytes. */
    long sum(final long appliedIndex, final long lastLogIndex) {
        if (lastLogIndex < lastIndex) {
            // Another leader has truncated the log, so the sums are no longer valid.
            older = 0;
            newer = 0;
            middleIndex = 0;
            lastIndex = 0;
        }
        if (appliedIndex >= middleIndex) {
            older = appliedIndex >= lastIndex ? 0 : newer;
            newer = 0;
            middleIndex = lastIndex;
        }
        return older + newer;
    }
}
