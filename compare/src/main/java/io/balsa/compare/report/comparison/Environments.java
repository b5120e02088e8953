package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.EnvironmentFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the environments in which the two builds ran. */
final class Environments {
    /** The name of a fact, and of the setting of a fork from which it comes. */
    private static final String FORK_FLAGS = "JVM flags";

    /** These facts are expected to differ. */
    private static final Set<String> UNREMARKABLE = Set.of(EnvironmentFacts.COMMIT, EnvironmentFacts.LOAD_AVERAGE);

    /** A fact with its value for the old and the new build. */
    record Fact(String name, String before, String after) {
        boolean isWarning() {
            return !before.equals(after) && !UNREMARKABLE.contains(name);
        }
    }

    private Environments() {}

    static List<Fact> facts(final SavedComparison comparison) {
        final Map<String, String> before = facts(comparison, comparison.record().armA(), Benchmark::armA);
        final Map<String, String> after = facts(comparison, comparison.record().armB(), Benchmark::armB);
        return before.keySet().stream()
                .map(name -> new Fact(name, before.getOrDefault(name, ""), after.getOrDefault(name, "")))
                .filter(fact -> !(fact.name().equals(EnvironmentFacts.COMMIT)
                        && fact.before().equals(Environment.UNKNOWN)
                        && fact.after().equals(Environment.UNKNOWN)))
                .toList();
    }

    static List<Fact> warnings(final SavedComparison comparison) {
        return facts(comparison).stream().filter(Fact::isWarning).toList();
    }

    /** The flags in an environment are only the default for forks, which {@code @Fork} and the build can replace. Only old forks do not record their own. */
    private static Map<String, String> facts(
            final SavedComparison comparison, final ArmRecord arm, final Function<Benchmark, List<ForkRecord>> own) {
        final Map<String, String> facts = EnvironmentFacts.of(arm.environment());
        if (comparison.hasClusters()) {
            return facts;
        }
        facts.remove(EnvironmentFacts.NODE_FLAGS);
        final String defaults = Objects.toString(facts.remove(EnvironmentFacts.BENCH_FLAGS), "");
        final Map<String, String> flags = new LinkedHashMap<>();
        for (final Benchmark benchmark : comparison.benchmarks()) {
            if (!benchmark.armA().isEmpty() && !benchmark.armB().isEmpty()) {
                final ForkRecord fork = own.apply(benchmark).get(0);
                flags.put(fork.benchmark(), fork.details().settings().getOrDefault(FORK_FLAGS, defaults));
            }
        }
        if (!flags.isEmpty()) {
            facts.put(FORK_FLAGS, text(flags));
        }
        return facts;
    }

    /** Names the benchmarks only if their flags differ. */
    private static String text(final Map<String, String> flagsByBenchmark) {
        return Set.copyOf(flagsByBenchmark.values()).size() == 1
                ? flagsByBenchmark.values().iterator().next()
                : flagsByBenchmark.entrySet().stream()
                        .map(one -> one.getKey() + ": " + (one.getValue().isEmpty() ? "none" : one.getValue()))
                        .collect(Collectors.joining("; "));
    }
}
