package io.balsa.ranges;

/**
 * The settings of a {@link RangeServer} beyond those of its host.
 *
 * @param memoryBytes native memory for the cache and the write buffers of RocksDB, at least 1 MiB
 * @param splitBytes a range splits above this size, from 1 KiB to 1 GiB
 * @param splitRate a range splits above this many requests a second, at least 1
 * @param quietMs a nearly empty range merges when it has been quiet for this long, at least 1,000. A busy one splits after a third of this time
 */
public record RangeSettings(long memoryBytes, long splitBytes, long splitRate, long quietMs) {
    /** 512 MiB of memory, splits at 32 MiB or 10,000 requests a second, and merges after 30 seconds. */
    public static final RangeSettings DEFAULTS = new RangeSettings(512L << 20, 32L << 20, 10_000, 30_000);

    /** Checks the ranges of the values. */
    public RangeSettings {
        check("memoryBytes", memoryBytes, 1L << 20, Long.MAX_VALUE);
        check("splitBytes", splitBytes, 1L << 10, 1L << 30);
        check("splitRate", splitRate, 1, Long.MAX_VALUE);
        check("quietMs", quietMs, 1_000, Integer.MAX_VALUE);
    }

    private static void check(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "setting out of range: " + name + "=" + value + ", min=" + min + ", max=" + max);
        }
    }
}
