package io.balsa.bench.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A reading of Linux's counters of processor time. The difference between two readings shows how much processor time was
 * withheld from the machine. Either the host gave that time to other virtual machines (steal time), or a container had used
 * up its quota.
 *
 * @param busy time in which processors were busy, in the kernel's clock ticks
 * @param stolen time that the host of a virtual machine gave to others, in ticks
 * @param total time of all processors, in ticks
 * @param throttledNs time during which a quota stopped the tasks of this container, on all processors together; 0 without a quota
 * @param atNs time of the reading, on the monotonic clock
 */
public record ProcessorTime(long busy, long stolen, long total, long throttledNs, long atNs) {
    private static final Path STATISTICS = Path.of("/proc/stat");
    private static final Path QUOTA = Path.of("/sys/fs/cgroup/cpu.stat");

    /**
     * Number of fields that this class reads from the first line of {@code /proc/stat}, after the word "cpu": user, nice, system, idle,
     * iowait, irq, softirq, steal.
     */
    private static final int FIELDS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;
    private static final int STEAL = 7;
    private static final long NS_PER_US = 1_000;

    /** Reads the counters; empty if the system has none. */
    public static Optional<ProcessorTime> read() {
        try {
            final String statistics = Files.readString(STATISTICS);
            final String quota = Files.isReadable(QUOTA) ? Files.readString(QUOTA) : "";
            return Optional.of(parse(statistics, quota, System.nanoTime()));
        } catch (final IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses the kernel's text.
     *
     * @param statistics the counters, as in {@code /proc/stat}
     * @param quota the counters of the quota, as in a control group's {@code cpu.stat}; empty if there is no quota
     */
    static ProcessorTime parse(final String statistics, final String quota, final long atNs) {
        final String[] fields = statistics.lines().findFirst().orElse("").split(" +", -1);
        if (fields.length <= FIELDS) {
            throw new IllegalArgumentException("too few fields in /proc/stat: found=" + String.join(" ", fields));
        }
        long total = 0;
        for (int i = 0; i < FIELDS; i++) {
            total += Long.parseLong(fields[i + 1]);
        }
        final long stolen = Long.parseLong(fields[STEAL + 1]);
        final long idle = Long.parseLong(fields[IDLE + 1]) + Long.parseLong(fields[IO_WAIT + 1]);
        final long throttledUs = quota.lines()
                .filter(line -> line.startsWith("throttled_usec "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .findFirst()
                .orElse(0);
        return new ProcessorTime(total - idle - stolen, stolen, total, throttledUs * NS_PER_US, atNs);
    }

    /** Returns the share of processor time (0 to 1) that the host or a CPU quota has withheld since an earlier reading. */
    public double refusedSince(final ProcessorTime earlier) {
        final double stolenShare = (stolen - earlier.stolen) / (double) Math.max(1, total - earlier.total);
        final double throttledShare =
                (throttledNs - earlier.throttledNs) / (double) Math.max(1, processorNs(earlier.atNs));
        return Math.min(1, stolenShare + throttledShare);
    }

    /**
     * Returns the share of processor time that other programs used since an earlier reading, 0 to 1.
     *
     * @param ownNs processor time of the measured programs
     */
    public double othersSince(final ProcessorTime earlier, final long ownNs) {
        final double busyShare = (busy - earlier.busy) / (double) Math.max(1, total - earlier.total);
        return Math.max(0, busyShare - ownNs / (double) Math.max(1, processorNs(earlier.atNs)));
    }

    private long processorNs(final long sinceNs) {
        return (atNs - sinceNs) * Runtime.getRuntime().availableProcessors();
    }
}
