package io.balsa.bench.probe;

import io.balsa.rig.limits.OwnProcessors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A reading of Linux's counters of processor time. The difference between two readings shows how much processor time was
 * withheld from the machine. Either the host gave that time to other virtual machines (steal time), or a container had used
 * up its quota.
 *
 * @param cores number of processors that were counted
 * @param busy time in which processors were busy, in the kernel's clock ticks
 * @param stolen time that the host of a virtual machine gave to others, in ticks
 * @param total time of all processors, in ticks
 * @param throttledNs time during which a quota stopped the tasks of this container, on all processors together; 0 without a quota
 * @param atNs time of the reading, on the monotonic clock
 */
public record ProcessorTime(int cores, long busy, long stolen, long total, long throttledNs, long atNs) {
    private static final Path STATISTICS = Path.of("/proc/stat");

    /**
     * Number of fields that this class reads from the line of a core in {@code /proc/stat}, after its name: user, nice, system, idle,
     * iowait, irq, softirq, steal.
     */
    private static final int FIELDS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;
    private static final int STEAL = 7;

    /** Reads the counters of the cores on which this process may run; empty if the system has none. */
    public static Optional<ProcessorTime> read() {
        try {
            return Optional.of(parse(
                    Files.readString(STATISTICS),
                    OwnProcessors.allowed(),
                    OwnProcessors.throttledNs(),
                    System.nanoTime()));
        } catch (final IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses the kernel's text.
     *
     * @param statistics the counters, as in {@code /proc/stat}
     * @param cores the numbers of the cores that count
     */
    static ProcessorTime parse(
            final String statistics, final List<Integer> cores, final long throttledNs, final long atNs) {
        final Set<String> names = cores.stream().map(core -> "cpu" + core).collect(Collectors.toSet());
        final List<String[]> lines = statistics
                .lines()
                .map(line -> line.split(" +", -1))
                .filter(fields -> fields.length > FIELDS && names.contains(fields[0]))
                .toList();
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("too few fields in /proc/stat: cores=" + cores);
        }
        final long[] sums = new long[FIELDS];
        Arrays.setAll(
                sums,
                i -> lines.stream()
                        .mapToLong(fields -> Long.parseLong(fields[i + 1]))
                        .sum());
        final long total = Arrays.stream(sums).sum();
        final long busy = total - sums[IDLE] - sums[IO_WAIT] - sums[STEAL];
        return new ProcessorTime(lines.size(), busy, sums[STEAL], total, throttledNs, atNs);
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
        return (atNs - sinceNs) * cores;
    }
}
