package io.balsa.compare.history;

import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.history.HistoryRecord.Lineage;
import io.balsa.compare.verdict.Estimate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Invented measurements of two machines, with a fixed seed. One commit makes a benchmark slower, and another makes it allocate. */
public final class SampleHistory {
    /** The machine with many measurements. */
    public static final String MACHINE = "amd-epyc-2c-24g";
    /** The machine with a single measurement. */
    public static final String OTHER = "xeon-<8>-8c-32g";
    /** A time that increases with the commit {@link #SLOWER}. */
    public static final String TIME = "fork.LogAppendBenchmark.append{payloadLength=256}.time";
    /** Allocated bytes, which are 0 before the commit {@link #ALLOCATING}. */
    public static final String ALLOCATED = "fork.LogAppendBenchmark.append{payloadLength=256}.allocated";
    /** A rate that never changes. */
    public static final String THROUGHPUT = "load.closed-16.throughput";
    /** Number of the slow commit, from 0. */
    public static final int SLOWER = 12;
    /** Number of the allocating commit, from 0. */
    public static final int ALLOCATING = 7;

    private static final int COMMITS = 20;

    private final Random random = new Random(11);
    private final List<HistoryRecord> records = new ArrayList<>();

    private SampleHistory() {}

    /** Returns the measurements, in the order in which they were made. */
    public static List<HistoryRecord> records() {
        final SampleHistory sample = new SampleHistory();
        for (int commit = 0; commit < COMMITS; commit++) {
            sample.add(commit, false);
        }
        sample.add(5, true);
        sample.records.add(record(3, Kind.RUN, OTHER, false, sample.run()));
        return List.copyOf(sample.records);
    }

    /** Returns the name of a commit. */
    public static String commit7(final int number) {
        return String.format("c%06d", number);
    }

    private static String hash(final int number) {
        return commit7(number) + "0000000000000000000000000000000beef";
    }

    private void add(final int commit, final boolean dirty) {
        records.add(record(commit, Kind.RUN, MACHINE, dirty, run()));
        final HistoryRecord forks = record(commit, Kind.COMPARISON, MACHINE, dirty, forks(commit));
        records.add(commit == 0 || dirty ? forks : beside(forks, commit));
    }

    private List<Figure> run() {
        final double value = 20_000 * Math.exp(0.02 * random.nextGaussian());
        return List.of(new Figure(THROUGHPUT, "commands/s", Better.MORE, value, value / 20, 32));
    }

    /** Returns the figures of forks. The speed of the machine differs from day to day. */
    private List<Figure> forks(final int commit) {
        final double ns = 80 * Math.exp(0.1 * random.nextGaussian());
        final double bytes = commit < ALLOCATING ? 0 : 24;
        return List.of(
                new Figure(TIME, "ns/op", Better.LESS, ns, 0.01 * ns, 10),
                new Figure(ALLOCATED, "B/op", Better.LESS, bytes, 0.0, 10));
    }

    /** Returns a measurement whose forks took turns with those of the commit before. */
    private HistoryRecord beside(final HistoryRecord alone, final int commit) {
        return new HistoryRecord(
                alone.schemaVersion(),
                alone.kind(),
                alone.directory(),
                alone.measuredAt(),
                alone.profile(),
                alone.fingerprint(),
                alone.jvm(),
                alone.commit(),
                alone.committedAt(),
                alone.subject(),
                alone.dirty(),
                alone.figures(),
                new Against(
                        hash(commit - 1),
                        Map.of(
                                TIME, estimate((commit == SLOWER ? Math.log(1.15) : 0) + 0.005 * random.nextGaussian()),
                                ALLOCATED, estimate(commit == ALLOCATING ? Math.log1p(24) : 0)),
                        List.of()),
                alone.lineage());
    }

    private static Estimate estimate(final double effect) {
        return new Estimate(effect, effect - 0.01, effect + 0.01, 0.95, 0.5, 16);
    }

    /** Returns a measurement. */
    public static HistoryRecord record(
            final int commit, final Kind kind, final String machine, final boolean dirty, final List<Figure> figures) {
        final Instant committedAt = Instant.parse("2026-11-01T12:00:00Z").plusSeconds(86_400L * commit);
        final @Nullable String profile = kind == Kind.RUN ? "quick" : null;
        return new HistoryRecord(
                HistoryRecord.SCHEMA_VERSION,
                kind,
                (kind == Kind.RUN ? "runs/r" : "comparisons/c") + commit,
                committedAt.plusSeconds(60).toString(),
                profile,
                machine,
                "17.0.15+6",
                hash(commit),
                committedAt.toString(),
                commit == SLOWER ? "Copy <twice> & \"check\"" : "Change " + commit,
                dirty,
                figures,
                null,
                new Lineage(commit == 0 ? List.of() : List.of(hash(commit - 1)), List.of()));
    }
}
