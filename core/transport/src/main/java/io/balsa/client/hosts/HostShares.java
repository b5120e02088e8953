package io.balsa.client.hosts;

import io.balsa.client.hosts.GroupWeights.Weight;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * What the voters, or the leaders, of all groups put on each host: their number, their bytes and their load.
 *
 * <p>Each of the three is measured in units of its mean. The hosts are the more even, the lower the sum of all squares is. A move must lower
 * that sum, so no series of moves can return to its start.
 */
final class HostShares {
    // Smaller means count as these values. Differences between nearly empty or nearly idle hosts are not worth a move.
    private static final double LEAST_BYTES = 256 << 20;
    private static final double LEAST_LOAD = 200;

    /** Far below the effect of one group among a million, and above the rounding errors. */
    private static final double ROUNDING = 1e-14;

    private static final class Share {
        private double count;
        private double bytes;
        private double load;
    }

    private final Int2ObjectHashMap<Share> shares = new Int2ObjectHashMap<>();
    private final Share mean = new Share();
    private final Share unit = new Share();

    /** @param sign 1 if the host gets a group, -1 if it loses one */
    void add(final int hostId, final Weight group, final int sign) {
        final Share share = of(hostId);
        share.count += sign;
        share.bytes += sign * group.bytes();
        share.load += sign * group.load();
    }

    void move(final Weight group, final int fromId, final int toId) {
        add(fromId, group, -1);
        add(toId, group, 1);
    }

    /** Sets the units, after all groups were added. The given number of hosts will share them. */
    void spreadOver(final int hostCount) {
        for (final Share share : shares.values()) {
            mean.count += share.count;
            mean.bytes += share.bytes;
            mean.load += share.load;
        }
        mean.count /= Math.max(1, hostCount);
        mean.bytes /= Math.max(1, hostCount);
        mean.load /= Math.max(1, hostCount);
        unit.count = Math.max(1, mean.count);
        unit.bytes = Math.max(LEAST_BYTES, mean.bytes);
        unit.load = Math.max(LEAST_LOAD, mean.load);
    }

    /** Returns how much a host has of what the group needs most. The group fits best where this is lowest. */
    double pressure(final int hostId, final Weight group) {
        return pressure(of(hostId), group);
    }

    /** Returns the pressure of a group on itself, which is highest for the heaviest groups. */
    double heaviness(final Weight group) {
        return product(1, group.bytes(), group.load(), group);
    }

    /** Returns whether a host would still have its share without the group. */
    boolean canSpare(final int hostId, final Weight group) {
        return pressure(hostId, group) - heaviness(group) > pressure(mean, group) - ROUNDING;
    }

    /** Returns whether a move makes the hosts more even, by more than the tolerance. */
    boolean gains(final Weight group, final int fromId, final int toId, final Tolerance tolerance) {
        final boolean isFree = tolerance == Tolerance.NARROW && of(fromId).count > of(toId).count + 1;
        final double price = isFree ? 0 : tolerance.ofMean * pressure(unit, group);
        return pressure(fromId, group) - pressure(toId, group) - heaviness(group) > price + ROUNDING;
    }

    private double pressure(final Share share, final Weight group) {
        return product(share.count, share.bytes, share.load, group);
    }

    private double product(final double count, final double bytes, final double load, final Weight group) {
        return count / (unit.count * unit.count)
                + bytes * group.bytes() / (unit.bytes * unit.bytes)
                + load * group.load() / (unit.load * unit.load);
    }

    private Share of(final int hostId) {
        return shares.computeIfAbsent(hostId, (int id) -> new Share());
    }
}
