package io.balsa.ranges;

import io.balsa.statemachine.StateMemory;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.agrona.SystemUtil;

/**
 * The settings of a {@link RangeServer} beyond those of its host.
 *
 * @param memoryBytes native memory for the cache and the write buffers of RocksDB, at least 1 MiB
 * @param splitBytes a range splits when its keys and current values exceed this size, from 1 KiB to 1 GiB
 * @param splitRate a range splits above this many requests a second, if a host without it can take a half; at least 1
 * @param quietMs a nearly empty range merges when it has been quiet for this long, at least 1,000. A busy one splits after a third of this time
 */
public record RangeSettings(long memoryBytes, long splitBytes, long splitRate, long quietMs) {
    private static final List<String> KEYS =
            List.of("ranges.memory.bytes", "ranges.split.bytes", "ranges.split.rate", "ranges.quiet.ms");

    private static final long CODE_BYTES = 128L << 20;

    /** 512 MiB of memory, splits at 32 MiB or 10,000 requests a second, and merges after 30 seconds. */
    public static final RangeSettings DEFAULTS = new RangeSettings(512L << 20, 32L << 20, 10_000, 30_000);

    /** Checks the ranges of the values. */
    public RangeSettings {
        check(0, memoryBytes, 1L << 20, Long.MAX_VALUE);
        check(1, splitBytes, 1L << 10, 1L << 30);
        check(2, splitRate, 1, Long.MAX_VALUE);
        check(3, quietMs, 1_000, Integer.MAX_VALUE);
    }

    /**
     * Reads the settings whose keys begin with {@code ranges.}, and removes them. The others are left for the host. Unless the memory is
     * set, it is at most a quarter of the machine or the container.
     *
     * @throws IllegalArgumentException if such a key is unknown, or its value is invalid
     */
    public static RangeSettings takeFrom(final Properties properties) {
        return takeFrom(properties, StateMemory.machineBytes());
    }

    static RangeSettings takeFrom(final Properties properties, final long machineBytes) {
        final long[] values = DEFAULTS.values();
        values[0] = Math.min(values[0], machineBytes / 4);
        for (final String key : properties.stringPropertyNames()) {
            if (KEYS.contains(key)) {
                final String text = String.valueOf(properties.remove(key)).strip();
                values[KEYS.indexOf(key)] = parse(key, text);
            } else if (key.startsWith("ranges.")) {
                throw new IllegalArgumentException("unknown setting: " + key + "; use one of " + KEYS);
            }
        }
        return new RangeSettings(values[0], values[1], values[2], values[3]);
    }

    /** As in the settings of a host, k, m and g stand for powers of 1024. A time takes none, because m could mean minutes. */
    private static long parse(final String key, final String text) {
        final boolean isTime = key.endsWith(".ms");
        try {
            return isTime ? Long.parseLong(text) : SystemUtil.parseSize(key, text);
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(
                    "not a number: " + key + "=" + text + "; write digits"
                            + (isTime ? ", without a unit" : ", with k, m or g for powers of 1024"),
                    e);
        }
    }

    /** Returns the settings in the form that {@link #takeFrom} reads. */
    public Properties toProperties() {
        final Properties properties = new Properties();
        KEYS.forEach(key -> properties.setProperty(key, Long.toString(values()[KEYS.indexOf(key)])));
        return properties;
    }

    /** Returns a warning if the heap, RocksDB and Java's code do not fit into the machine or container. */
    Optional<String> memoryWarning(final long machineBytes, final long heapBytes) {
        return memoryBytes <= machineBytes - heapBytes - CODE_BYTES
                ? Optional.empty()
                : Optional.of("the host has little memory, so Linux may kill it: bytes=" + machineBytes + ", heap="
                        + heapBytes
                        + ", ranges.memory.bytes=" + memoryBytes + ", code and buffers=" + CODE_BYTES
                        + "; give the machine or the container more memory, or lower -Xmx or that setting");
    }

    private long[] values() {
        return new long[] {memoryBytes, splitBytes, splitRate, quietMs};
    }

    private static void check(final int key, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "setting out of range: " + KEYS.get(key) + "=" + value + ", min=" + min + ", max=" + max);
        }
    }
}
