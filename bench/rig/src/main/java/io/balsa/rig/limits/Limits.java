package io.balsa.rig.limits;

/**
 * What the processes of a {@link Container} may use together. Each value is 0 for no limit.
 *
 * @param memoryBytes includes the page cache; there is no swap
 * @param cores processor time for each second, in seconds; at least 0.01
 * @param diskBytesPerSecond for reads, and as much for writes
 */
public record Limits(long memoryBytes, double cores, long diskBytesPerSecond) {
    /** Checks the ranges of the values. */
    public Limits {
        if (memoryBytes < 0 || diskBytesPerSecond < 0 || !(cores == 0 || cores >= 0.01)) {
            throw new IllegalArgumentException("a limit is out of range: memoryBytes=" + memoryBytes + ", cores="
                    + cores + ", diskBytesPerSecond=" + diskBytesPerSecond
                    + "; use 0 for no limit, and otherwise at least 0.01 cores");
        }
    }
}
