package io.balsa.bench.result;

import io.balsa.bench.probe.MachineProbe;
import java.util.List;

/**
 * How much the limit varied during a run. The limit is the time that the hardware alone needs for a durable commit, with all nodes on one
 * disk.
 *
 * @param lowestNs lowest limit of all probes
 * @param medianNs median of all probes; for an even number of probes, the upper of the two middle ones
 * @param highestNs highest limit of all probes
 */
public record LimitSpread(long lowestNs, long medianNs, long highestNs) {
    /**
     * Returns the range over all probes.
     *
     * @param probes the probes, at least one
     */
    public static LimitSpread of(final List<MachineProbe> probes) {
        final long[] limits = probes.stream()
                .mapToLong(probe -> probe.limit().sharedDiskNs())
                .sorted()
                .toArray();
        return new LimitSpread(limits[0], limits[limits.length / 2], limits[limits.length - 1]);
    }
}
