package io.balsa.compare.comparison;

import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sample forks of one benchmark that take equal time, and their comparison. */
public final class SampleForks {
    private SampleForks() {}

    /** Returns a fork. If there is a failure, the fork has no results. */
    public static ForkRecord fork(
            final int block, final String arm, final double time, final @Nullable String failure) {
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                block,
                block,
                arm,
                "Log.append",
                Map.of(),
                "ns/op",
                100,
                "2026-11-25T12:00:0" + block % 10 + "Z",
                1,
                List.of(),
                failure == null
                        ? List.of(new ForkRecord.Iteration(time + 0.001 * block, time, 0, 0, null, null, 0, null))
                        : List.of(),
                Map.of(),
                null,
                failure);
    }

    /** Returns forks of both arms. B is slower by this factor. */
    public static List<ForkRecord> pairs(final int blocks, final double slowdown) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < blocks; block++) {
            forks.add(fork(block, "A", 100, null));
            forks.add(fork(block, "B", slowdown * 100, null));
        }
        return forks;
    }

    /** Returns a comparison that has just started. */
    public static ComparisonRecord begun(final Kind kind, final int blocks) {
        final Environment here = SampleEnvironment.of("AMD EPYC", "17");
        return new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                "id",
                kind,
                "2026-11-25T12:00:00Z",
                Question.DEFAULT,
                0,
                blocks,
                Map.of(),
                new ArmRecord("A", kind == Kind.BASELINE ? "baseline master" : "main", here),
                new ArmRecord("B", "this work tree", here),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                false);
    }

    /** Returns a fork that has recorded its settings. */
    public static ForkRecord fork(
            final int block,
            final String arm,
            final String benchmark,
            final ForkRecord.Iteration iteration,
            final Map<String, String> settings) {
        return fork(
                block,
                arm,
                benchmark,
                List.of(iteration),
                new ForkDetails(List.of(), Map.of(), Map.of(), ForkDetails.Fixtures.NONE, false, List.of(), settings));
    }

    /** Returns a fork without a warm-up. */
    public static ForkRecord fork(
            final int block,
            final String arm,
            final String benchmark,
            final List<ForkRecord.Iteration> iterations,
            final ForkDetails details) {
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                block,
                block,
                arm,
                benchmark,
                Map.of(),
                "ns/op",
                100,
                "2026-11-25T12:00:00Z",
                1,
                List.of(),
                iterations,
                Map.of(),
                null,
                null,
                details);
    }
}
