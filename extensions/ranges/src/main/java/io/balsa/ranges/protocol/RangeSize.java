package io.balsa.ranges.protocol;

/**
 * The answer to {@link RangeOperation#SIZE}.
 *
 * @param lacksHeap whether the last command that the leader has refused lacked only heap
 */
public record RangeSize(long liveBytes, long oldBytes, int lockCount, boolean lacksHeap) {
    public static RangeSize read(final In in) {
        return new RangeSize(in.number(), in.number(), in.integer(), in.flag());
    }

    public Out writeTo(final Out out) {
        return out.number(liveBytes).number(oldBytes).number(lockCount).flag(lacksHeap);
    }
}
