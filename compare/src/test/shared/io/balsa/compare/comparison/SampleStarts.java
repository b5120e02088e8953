package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Starts of clusters for tests. A node allocates a fixed amount in each turn, besides the bytes of its commands. */
public final class SampleStarts {
    private static final int TURNS = 20;
    private static final int TURN_MS = 400;
    private static final double COMMANDS = 40_000;
    private static final double BYTES_OF_TURN = 4_000;

    private SampleStarts() {}

    /** What a command allocates. */
    @FunctionalInterface
    public interface Bytes {
        /** Returns the bytes in one turn of a start. */
        double perCommand(int pair, int turn);
    }

    /** Returns pairs of starts, in which the new build takes {@code slowdown} times as long. */
    public static List<ForkRecord> pairs(final int count, final double slowdown, final Bytes old, final Bytes young) {
        final List<ForkRecord> starts = new ArrayList<>();
        for (int pair = 0; pair < count; pair++) {
            starts.add(start(pair, "A", COMMANDS, old));
            starts.add(start(pair, "B", COMMANDS / slowdown, young));
        }
        return starts;
    }

    /** Judges starts with a wide margin for their times. */
    public static ComparisonRecord judged(final List<ForkRecord> starts, final Map<String, String> settings) {
        final ComparisonRecord sample = SampleForks.begun(ComparisonRecord.Kind.BRANCHES, Starts.FEWEST_PAIRS);
        return Judgement.of(
                new ComparisonRecord(
                        sample.schemaVersion(),
                        sample.id(),
                        sample.kind(),
                        sample.startedAt(),
                        Question.ofPercent(50),
                        0,
                        sample.blocks(),
                        settings,
                        sample.armA(),
                        sample.armB(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        false),
                starts,
                NoiseHistory.NONE);
    }

    private static ForkRecord start(final int pair, final String arm, final double commands, final Bytes bytes) {
        final double ns = TURN_MS * 1e6 / commands;
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                pair,
                0,
                arm,
                "Cluster.closed-256",
                Map.of(),
                Starts.UNIT,
                TURN_MS,
                "2026-11-25T12:00:00Z",
                10,
                List.of(),
                IntStream.range(0, TURNS)
                        .mapToObj(turn -> new ForkRecord.Iteration(
                                ns,
                                ns,
                                bytes.perCommand(pair, turn) + BYTES_OF_TURN / commands,
                                0,
                                null,
                                null,
                                0,
                                null))
                        .toList(),
                Map.of("p50", 256 * ns, "p99", 512 * ns),
                null,
                null,
                new ForkDetails(
                        List.of(), Map.of(), new HashMap<>(), ForkDetails.Fixtures.NONE, false, List.of(), Map.of()));
    }
}
