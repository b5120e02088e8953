package io.balsa.compare.comparison;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.reach.Scope;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.LateTurns;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a comparison, saved as {@code comparison.json} beside its forks. The file exists from the start, at first without verdicts.
 *
 * @param schemaVersion version of this format
 * @param id name of the directory
 * @param kind what was compared
 * @param startedAt start time in UTC, ISO 8601, to the second
 * @param question the question that was asked; its counter {@code look} increases by one each time the comparison is continued
 * @param elapsedSeconds duration of the comparison
 * @param blocks minimum number of forks that were planned for each arm and benchmark; 0 in old records
 * @param settings all settings of the comparison, by key; empty in old records
 * @param armA the arm that is the reference
 * @param armB the arm that is judged: the verdicts say whether it is slower than {@code armA}
 * @param verdicts one verdict per benchmark and percentile; their p-values are adjusted together by Holm's method
 * @param allocations the change in allocated memory, for each benchmark
 * @param problems why the comparison is invalid, one reason per line; empty if it is valid
 * @param remarks notes for the reader of the verdicts, one per line
 * @param cutShort whether the comparison was killed; the verdicts then use only the forks that had ended
 * @param scope what the comparison covers; null for clusters, and in old records
 */
public record ComparisonRecord(
        int schemaVersion,
        String id,
        Kind kind,
        String startedAt,
        Question question,
        double elapsedSeconds,
        int blocks,
        Map<String, String> settings,
        ArmRecord armA,
        ArmRecord armB,
        List<Verdict> verdicts,
        List<AllocationChange> allocations,
        List<String> problems,
        List<String> remarks,
        boolean cutShort,
        @Nullable Scope scope) {
    /** The format version that this program writes. */
    public static final int SCHEMA_VERSION = 1;

    /** This setting exists if the Maven goal ran the comparison. Advice then names properties instead of flags. */
    public static final String BY_MAVEN = "compare.maven";

    /** A part of each remark about benchmarks that only one build can run. */
    public static final String NOT_COMPARED = "not compared, because ";

    /** Creates a record without a scope. */
    public ComparisonRecord(
            final int schemaVersion,
            final String id,
            final Kind kind,
            final String startedAt,
            final Question question,
            final double elapsedSeconds,
            final int blocks,
            final Map<String, String> settings,
            final ArmRecord armA,
            final ArmRecord armB,
            final List<Verdict> verdicts,
            final List<AllocationChange> allocations,
            final List<String> problems,
            final List<String> remarks,
            final boolean cutShort) {
        this(
                schemaVersion,
                id,
                kind,
                startedAt,
                question,
                elapsedSeconds,
                blocks,
                settings,
                armA,
                armB,
                verdicts,
                allocations,
                problems,
                remarks,
                cutShort,
                null);
    }

    /** Returns whether the change is known to affect no benchmark. The comparison then passes without forks and verdicts. */
    public boolean needsNoFork() {
        return scope != null && scope.needsNoFork();
    }

    /** Returns whether no benchmark runs in both builds, and no fork of the new build has failed. */
    public boolean lacksCommonBenchmarks() {
        return verdicts.isEmpty()
                && problems.isEmpty()
                && !needsNoFork()
                && !notCompared().isEmpty();
    }

    /** Returns the remarks about benchmarks that only one build can run. */
    public List<String> notCompared() {
        return remarks.stream().filter(remark -> remark.contains(NOT_COMPARED)).toList();
    }

    /** Leaves out the pairs that later ones with a longer warm-up have replaced, so that scores and verdicts cover the same forks. */
    public List<ForkRecord> counted(final List<ForkRecord> forks) {
        final List<ForkRecord> counted = new ArrayList<>(forks);
        if (kind != Kind.BASELINE) {
            for (final ForkPairs pairs : ForkPairs.of(forks, armA.name(), armB.name())) {
                final int mature = LateTurns.mature(pairs, question).armA().size();
                final ForkPairs replaced =
                        pairs.range(0, mature == 0 ? 0 : pairs.armA().size() - mature);
                counted.removeAll(replaced.armA());
                counted.removeAll(replaced.armB());
            }
        }
        return counted;
    }

    /** Returns a copy in which {@code question} is replaced. */
    public ComparisonRecord asking(final Question other) {
        return with(other, remarks, scope);
    }

    /** Returns a copy that says what it covers. */
    public ComparisonRecord covering(final @Nullable Scope covered) {
        return with(question, remarks, covered);
    }

    /** Returns a copy with more remarks. */
    public ComparisonRecord remarking(final List<String> more) {
        return remarking(remark -> false, more);
    }

    /** Returns a copy in which new remarks replace some earlier ones. */
    ComparisonRecord remarking(final Predicate<String> isOutdated, final List<String> more) {
        return with(
                question,
                Stream.concat(remarks.stream().filter(isOutdated.negate()), more.stream())
                        .distinct()
                        .toList(),
                scope);
    }

    private ComparisonRecord with(final Question asked, final List<String> notes, final @Nullable Scope covered) {
        return new ComparisonRecord(
                schemaVersion,
                id,
                kind,
                startedAt,
                asked,
                elapsedSeconds,
                blocks,
                settings,
                armA,
                armB,
                verdicts,
                allocations,
                problems,
                notes,
                cutShort,
                covered);
    }

    /** Returns a copy with the results. */
    ComparisonRecord judged(
            final double seconds,
            final List<Verdict> found,
            final List<AllocationChange> changes,
            final List<String> troubles,
            final boolean wasKilled) {
        return new ComparisonRecord(
                schemaVersion,
                id,
                kind,
                startedAt,
                question,
                seconds,
                blocks,
                settings,
                armA,
                armB,
                found,
                changes,
                troubles,
                remarks,
                wasKilled,
                scope);
    }

    /** Returns a copy that is marked as invalid because the comparison was killed. */
    ComparisonRecord cutShort(final String reason) {
        final List<String> troubles = new ArrayList<>(problems);
        troubles.add(reason);
        return judged(elapsedSeconds, verdicts, allocations, troubles, true);
    }

    /** What was compared. */
    public enum Kind {
        /** Two commits were compared. Their forks took turns. */
        BRANCHES,
        /** A build was compared with itself. The forks took turns. */
        SELF,
        /** A build was compared with the saved forks of a baseline. */
        BASELINE
    }

    /**
     * An arm: one of the two compared builds.
     *
     * @param name name of the arm in the records of its forks
     * @param label the name that the user sees: a branch, a commit, or the name of a baseline
     * @param environment the environment in which the arm ran, with its commit and JVM flags
     */
    public record ArmRecord(String name, String label, Environment environment) {}
}
