package io.balsa.bench.report;

import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.result.LimitSpread;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.util.List;

/** Renders machine probes as a table, with the resulting limit: the time that the hardware alone needs for a commit. */
public final class LimitReport {
    private LimitReport() {}

    /**
     * Renders the probes.
     *
     * @param probes the probes, at least one
     */
    public static String render(final List<MachineProbe> probes) {
        final Table table = new Table(
                "medians in ms",
                "<look",
                "sync alone",
                "three syncs at once",
                "round trip",
                "limit, own disks",
                "limit, one disk");
        for (final MachineProbe probe : probes) {
            table.row(
                    probe.name(),
                    Format.ms(probe.sync().p50Ns()),
                    Format.ms(probe.sharedSync().p50Ns()),
                    Format.ms(probe.roundTrip().p50Ns()),
                    Format.ms(probe.limit().ownDiskNs()),
                    Format.ms(probe.limit().sharedDiskNs()));
        }
        final LimitSpread spread = LimitSpread.of(probes);
        return TextTables.render(table)
                + "With three nodes on this disk, a typical durable command takes at least "
                + Format.time(spread.medianNs()) + " (" + Format.time(spread.lowestNs()) + " to "
                + Format.time(spread.highestNs()) + " over all measurements).\n";
    }
}
