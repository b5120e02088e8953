package io.balsa.bench.probe;

import io.balsa.bench.stats.LatencySummary;
import java.io.IOException;
import java.nio.file.Path;
import org.HdrHistogram.Histogram;

/**
 * One measurement of the disk and the loopback network, and the limit that follows from it. The limit is the time that the hardware alone
 * needs for a typical commit. The speed of a disk changes from hour to hour. So a run makes several probes, and each result is compared
 * with the probe nearest in time.
 *
 * @param name name of the probe
 * @param atSeconds time of the probe, counted from the start of the run
 * @param sync latency of a sync without other writers on the disk
 * @param sharedSync latencies of one sync per node, which all start at the same moment
 * @param roundTrip latency of a blocking round trip over loopback TCP
 */
public record MachineProbe(
        String name,
        double atSeconds,
        LatencySummary sync,
        LatencySummary sharedSync,
        LatencySummary roundTrip,
        CommitLimit limit) {
    /** Runs the probe for three nodes without a delay between them. */
    public static MachineProbe take(
            final String name,
            final double atSeconds,
            final Path directory,
            final int messageBytes,
            final long durationNs)
            throws IOException, InterruptedException {
        return take(name, atSeconds, directory, messageBytes, durationNs, new long[2]);
    }

    /**
     * Runs the probe.
     *
     * @param directory directory on the disk to probe
     * @param messageBytes size of a message
     * @param durationNs duration of all three measurements together
     * @param addedNs added round trip from the leader to each follower
     * @throws IOException if the disk or the loopback network fails
     * @throws InterruptedException if the thread is interrupted
     */
    public static MachineProbe take(
            final String name,
            final double atSeconds,
            final Path directory,
            final int messageBytes,
            final long durationNs,
            final long[] addedNs)
            throws IOException, InterruptedException {
        final long partNs = durationNs / 3;
        final Histogram roundTrip = new RoundTripProbe(messageBytes).run(partNs);
        final Histogram sync = SyncProbe.alone(directory, partNs);
        final SharedSyncProbe shared = SharedSyncProbe.run(directory, addedNs.length + 1, partNs);
        final long roundTripNs = roundTrip.getValueAtPercentile(50);
        final long quorumNs = shared.quorumLatencies(roundTripNs, addedNs).getValueAtPercentile(50);
        return new MachineProbe(
                name,
                atSeconds,
                LatencySummary.of(sync),
                LatencySummary.of(shared.latencies()),
                LatencySummary.of(roundTrip),
                CommitLimit.of(roundTripNs, sync.getValueAtPercentile(50), quorumNs, addedNs));
    }
}
