package io.balsa.compare.comparison;

import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Gate;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Sleeps;
import io.balsa.compare.verdict.Starts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Judges the forks of a finished or killed comparison. */
public final class Judgement {
    private static final double MS_PER_SECOND = 1e3;

    private Judgement() {}

    /**
     * Judges a comparison.
     *
     * @param begun the record that was saved when the comparison started
     * @param all the forks, in the order in which they ran
     */
    public static ComparisonRecord of(
            final ComparisonRecord begun, final List<ForkRecord> all, final NoiseHistory noise) {
        final String armA = begun.armA().name();
        final String armB = begun.armB().name();
        final List<String> remarks = new ArrayList<>();
        final List<String> problems = problems(begun, comparable(begun, all));
        final List<ForkRecord> forks = new ArrayList<>(comparable(begun, all));
        final List<String> compared = keys(forks);
        failures(all.stream().filter(fork -> !compared.contains(fork.key())).toList())
                .forEach(failure ->
                        remarks.add(ComparisonRecord.NOT_COMPARED + "only the new build can run it: " + failure));
        for (final String key : compared) {
            final SettingDifferences differences =
                    SettingDifferences.of(measured(all, key, armA), measured(all, key, armB));
            differences.others().forEach(one -> remarks.add("the builds differ in " + one));
            if (differences.forbidVerdict()) {
                forks.removeIf(fork -> fork.key().equals(key));
                remarks.add(ComparisonRecord.NOT_COMPARED + "the scores of the builds mean different things: benchmark="
                        + key + ", "
                        + String.join("; ", differences.defining())
                        + "; run the new benchmark in both builds with "
                        + (begun.settings().containsKey(ComparisonRecord.BY_MAVEN)
                                ? "-Dversus.newBenchmarks"
                                : "--new-benchmarks"));
            }
        }
        forks.forEach(fork -> fork.details().remarks().forEach(remark -> remarks.add(fork.key() + ": " + remark)));
        keys(forks)
                .forEach(key -> addLoneMethods(key, measured(forks, key, armA), measured(forks, key, armB), remarks));
        if (begun.kind() != Kind.BASELINE) {
            remarks.addAll(Sleeps.remarks(ForkPairs.of(forks, armA, armB)));
        }
        final List<AllocationChange> allocations =
                Starts.areIn(forks) ? List.of() : allocations(begun.counted(forks), armA, armB, begun, remarks);
        final ComparisonRecord found = begun.remarking(remarks)
                .judged(
                        seconds(begun, all),
                        begun.kind() == Kind.BASELINE
                                ? Gate.unpaired(forks, armA, armB, begun.question(), noise)
                                : Gate.paired(forks, armA, armB, begun.question()),
                        allocations,
                        problems,
                        false);
        return Starts.areIn(forks) ? StartAllocation.addTo(found, forks) : found;
    }

    /** Judges the forks of a comparison that was killed, and reports that forks are missing. */
    public static ComparisonRecord ofKilled(
            final ComparisonRecord begun, final List<ForkRecord> forks, final NoiseHistory noise) {
        final ComparisonRecord found = of(begun, forks, noise);
        final int fewest = keys(forks).stream()
                .mapToInt(key -> count(forks, key, begun.armB().name()))
                .min()
                .orElse(0);
        return found.cutShort("cut short: the comparison was killed before all forks had run (pairs=" + fewest
                + "); the verdicts use only the finished forks");
    }

    /** Leaves out the benchmarks that only the new build can run. A repaired benchmark counts as a new one. */
    static List<ForkRecord> comparable(final ComparisonRecord begun, final List<ForkRecord> forks) {
        final Map<String, List<ForkRecord>> byKey =
                new HashMap<>(forks.stream().collect(Collectors.groupingBy(ForkRecord::key)));
        byKey.values().removeIf(own -> failsOnlyInOld(begun, own));
        return forks.stream().filter(fork -> byKey.containsKey(fork.key())).toList();
    }

    /** Returns whether a benchmark has always failed in the old build, and never in the new one. One pair could be an accident. */
    static boolean failsOnlyInOld(final ComparisonRecord begun, final List<ForkRecord> own) {
        return begun.kind() == Kind.BRANCHES
                && own.stream().filter(ForkPairs::measured).count() > 1
                && own.stream().anyMatch(fork -> fork.failure() != null)
                && own.stream()
                        .allMatch(fork -> fork.arm().equals(begun.armA().name())
                                ? fork.failure() != null
                                : ForkPairs.measured(fork));
    }

    private static void addLoneMethods(
            final String key, final List<ForkRecord> armA, final List<ForkRecord> armB, final List<String> remarks) {
        if (!armA.isEmpty() && !armB.isEmpty()) {
            final Set<String> lone =
                    new TreeSet<>(armA.get(0).details().methods().keySet());
            lone.addAll(armB.get(0).details().methods().keySet());
            ForkPairs.methods(armA, armB).forEach(lone::remove);
            lone.forEach(method -> remarks.add(key + ": only one build has this method in the group: " + method));
        }
    }

    private static double seconds(final ComparisonRecord begun, final List<ForkRecord> forks) {
        if (begun.question().look() > 1) { // The comparison was resumed, maybe days later. Do not count the pause.
            return Math.rint(forks.stream().mapToDouble(ForkRecord::seconds).sum() * 10) / 10;
        }
        final Instant startedAt = Instant.parse(begun.startedAt());
        final double seconds = forks.stream()
                .mapToDouble(fork -> Duration.between(startedAt, Instant.parse(fork.startedAt()))
                                        .toMillis()
                                / MS_PER_SECOND
                        + fork.seconds())
                .max()
                .orElse(0);
        return Math.max(0, Math.rint(seconds * 10) / 10);
    }

    private static List<AllocationChange> allocations(
            final List<ForkRecord> forks,
            final String armA,
            final String armB,
            final ComparisonRecord begun,
            final List<String> remarks) {
        final List<AllocationChange> allocations = new ArrayList<>();
        final List<String> keys = keys(forks);
        for (final String key : keys) {
            final List<ForkRecord> measuredA = measured(forks, key, armA);
            final List<ForkRecord> measuredB = measured(forks, key, armB);
            if (!measuredA.isEmpty() && !measuredB.isEmpty()) {
                allocations.add(AllocationChange.of(
                        key,
                        measuredA,
                        measuredB,
                        AllocationChange.margin(begun.settings()),
                        1 - begun.question().alpha() / keys.size(),
                        remarks));
            }
        }
        return List.copyOf(allocations);
    }

    /**
     * Returns the reasons why the comparison is invalid. A fork may have failed. A benchmark may be missing in the baseline, or may have
     * other settings there.
     */
    private static List<String> problems(final ComparisonRecord begun, final List<ForkRecord> forks) {
        final List<String> problems = failures(forks);
        if (Starts.areIn(forks)) {
            problems.addAll(Starts.unmeasured(
                    ForkPairs.of(forks, begun.armA().name(), begun.armB().name())));
        }
        for (final String key : keys(forks)) {
            if (begun.kind() == Kind.BASELINE && count(forks, key, begun.armA().name()) == 0) {
                problems.add("not in the " + begun.armA().label() + ": benchmark=" + key
                        + "; save the baseline again, or choose other benchmarks");
            }
            if (begun.kind() == Kind.BASELINE) {
                MeasuredWay.difference(
                                measured(forks, key, begun.armA().name()),
                                measured(forks, key, begun.armB().name()))
                        .ifPresent(difference -> problems.add("measured differently than in the "
                                + begun.armA().label() + ": benchmark=" + key + ", " + difference
                                + "; save the baseline again, or use its settings"));
            }
        }
        return problems;
    }

    /** Returns the benchmarks whose forks failed, one per line. */
    static List<String> failures(final List<ForkRecord> forks) {
        final List<String> failures = new ArrayList<>();
        for (final String key : keys(forks)) {
            final List<ForkRecord> failed = forks.stream()
                    .filter(fork -> fork.key().equals(key) && !ForkPairs.measured(fork))
                    .toList();
            if (!failed.isEmpty()) {
                final String cause = failed.get(0).failure();
                failures.add(failed.size() + (failed.size() == 1 ? " fork" : " forks") + " failed: benchmark=" + key
                        + "; the first failure was in the "
                        + Role.of(failed.get(0).arm()) + " build: "
                        + (cause == null
                                ? "an iteration ended without any complete operation; use longer iterations"
                                : cause));
            }
        }
        return failures;
    }

    private static List<String> keys(final List<ForkRecord> forks) {
        return forks.stream().map(ForkRecord::key).distinct().toList();
    }

    private static int count(final List<ForkRecord> forks, final String key, final String arm) {
        return (int) forks.stream()
                .filter(fork -> fork.key().equals(key) && fork.arm().equals(arm))
                .count();
    }

    private static List<ForkRecord> measured(final List<ForkRecord> forks, final String key, final String arm) {
        return forks.stream()
                .filter(fork -> fork.key().equals(key) && fork.arm().equals(arm) && ForkPairs.measured(fork))
                .toList();
    }
}
