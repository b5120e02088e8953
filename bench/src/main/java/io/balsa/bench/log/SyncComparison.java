package io.balsa.bench.log;

import io.balsa.codec.EntryFrame;
import io.balsa.log.format.LogConfig;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Measures how much time the log adds to a sync. Also measures the log's throughput with many writers, as a share of the disk's throughput.
 * The log is compared with a minimal loop of {@code pwrite} and {@code fdatasync} on a preallocated file on the same disk.
 *
 * <p>The log and the loop take turns. With many writers, each turn of the log fills one segment. So each turn includes one switch to a new
 * segment, and the preallocation of one segment file. The time counts from the end of the first sync to the end of the last sync. The
 * minimal loop then repeats these syncs, and writes as many bytes for each sync as the log did. Writers run in one of two
 * patterns. In the overlapping pattern, half of the writers append while the other half wait for their sync. In the
 * simultaneous pattern, all writers append after each sync, and the disk is idle meanwhile.
 */
public final class SyncComparison {
    private static final int ROUNDS = 20;
    private static final int SYNCS_PER_TURN = 40;
    private static final int WRITERS = 256;
    /** Largest payload. The entries of all writers must fit into the append buffer together. */
    private static final int MOST_PAYLOAD_BYTES = 8192;

    private static final double NS_PER_US = 1e3;
    private static final double BYTES_PER_KIB = 1024;

    private final int payloadLength;
    private final int frameLength;
    private final Consumer<String> output;
    private final long[] samplesNs = new long[SYNCS_PER_TURN];

    /**
     * Creates a comparison.
     *
     * @param payloadLength payload length of each entry in bytes, 1 to {@value #MOST_PAYLOAD_BYTES}
     * @param output receives the lines of the result
     */
    public SyncComparison(final int payloadLength, final Consumer<String> output) {
        if (payloadLength < 1 || payloadLength > MOST_PAYLOAD_BYTES) {
            throw new IllegalArgumentException("payload length out of range: payloadLength=" + payloadLength
                    + ", least=1, most=" + MOST_PAYLOAD_BYTES);
        }
        this.payloadLength = payloadLength;
        this.output = output;
        frameLength = EntryFrame.alignedLength(payloadLength);
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    /**
     * Runs the comparison and prints the results.
     *
     * @throws IOException if the disk fails
     */
    public void run() throws IOException {
        try (BareFile bare = new BareFile()) {
            try (BenchLog bench = new BenchLog(payloadLength)) {
                final Turns.Turn log = () -> medianUs(() -> {
                    bench.append();
                    bench.log().force();
                });
                tell("one writer, append and sync", "us", Turns.run(ROUNDS, log, () -> syncOne(bare)));
            }
            runWithSyncThread(bare);
        }
    }

    private void runWithSyncThread(final BareFile bare) throws IOException {
        try (BenchLog bench = new BenchLog(payloadLength);
                WaitingWriters writers = new WaitingWriters(bench, SYNCS_PER_TURN)) {
            final Turns.Turn log = () -> medianUs(() -> writers.write(1, 1, 1));
            tell("one writer, with the sync thread", "us", Turns.run(ROUNDS, log, () -> syncOne(bare)));
        }
        try (BenchLog bench = new BenchLog(payloadLength);
                WaitingWriters writers = new WaitingWriters(bench, syncsToFillSegment(WRITERS / 2))) {
            tellGroupCommit("overlap", WRITERS / 2, bare, bench, writers);
            tellGroupCommit("in step", WRITERS, bare, bench, writers);
        }
    }

    private double syncOne(final BareFile bare) throws IOException {
        return medianUs(() -> bare.sync(frameLength));
    }

    private int syncsToFillSegment(final int entriesPerSync) {
        return 1 + LogConfig.DEFAULT_SEGMENT_BYTES / (entriesPerSync * frameLength);
    }

    /** @param perSync number of writers whose entries one sync makes durable */
    private void tellGroupCommit(
            final String way,
            final int perSync,
            final BareFile bare,
            final BenchLog bench,
            final WaitingWriters writers)
            throws IOException {
        final int syncs = syncsToFillSegment(perSync);
        final Turns.Turn log = () -> {
            bench.forget();
            writers.write(WRITERS, perSync, syncs);
            return writers.nsUntil(syncs - 1) / kibibytes(writers, syncs);
        };
        final Turns turns = Turns.run(ROUNDS, log, () -> syncAsMuch(bare, writers, syncs));
        final long kibPerSync = Math.round(kibibytes(writers, syncs) / (syncs - 1));
        tell(WRITERS + " writers " + way + ", " + kibPerSync + " KiB per sync", "ns/KiB", turns);
    }

    /**
     * Repeats the log's syncs on the plain file. Each sync covers as many bytes as it did in the log. Returns nanoseconds
     * per KiB.
     */
    private double syncAsMuch(final BareFile bare, final WaitingWriters writers, final int syncs) throws IOException {
        final long startNs = System.nanoTime();
        for (int sync = 1; sync < syncs; sync++) {
            bare.sync(writers.entriesOf(sync) * frameLength);
        }
        return (System.nanoTime() - startNs) / kibibytes(writers, syncs);
    }

    private double kibibytes(final WaitingWriters writers, final int syncs) {
        long entries = 0;
        for (int sync = 1; sync < syncs; sync++) {
            entries += writers.entriesOf(sync);
        }
        return entries * frameLength / BYTES_PER_KIB;
    }

    private double medianUs(final Work work) throws IOException {
        for (int i = 0; i < SYNCS_PER_TURN; i++) {
            final long startNs = System.nanoTime();
            work.run();
            samplesNs[i] = System.nanoTime() - startNs;
        }
        Arrays.sort(samplesNs);
        return samplesNs[SYNCS_PER_TURN / 2] / NS_PER_US;
    }

    private void tell(final String what, final String unit, final Turns turns) {
        output.accept(turns.report(String.format(Locale.ROOT, "%5d B, %s", payloadLength, what), unit));
    }
}
