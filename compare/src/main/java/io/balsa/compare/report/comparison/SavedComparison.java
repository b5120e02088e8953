package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A comparison as it was saved, with its forks grouped by benchmark. All reports use it.
 *
 * @param directory directory of the comparison
 * @param record the result
 * @param benchmarks benchmarks, in the order of their verdicts
 * @param forks number of forks of both arms
 * @param flames paths of the flame graphs, relative to the directory; the separator is a slash
 */
public record SavedComparison(
        Path directory, ComparisonRecord record, List<Benchmark> benchmarks, int forks, List<String> flames) {
    /**
     * Reads a comparison.
     *
     * @throws IOException if a file is missing, damaged or has an unsupported version
     */
    public static SavedComparison read(final Path directory) throws IOException {
        final ComparisonDirectory files = ComparisonDirectory.open(directory);
        final ComparisonRecord record = files.read();
        final String armA = record.armA().name();
        final String armB = record.armB().name();
        if (armA.equals(armB)) {
            throw new IOException("both builds have the same name: comparison=" + directory + ", name=" + armA);
        }
        final List<ForkRecord> forks = files.readForks().stream()
                .filter(fork -> fork.arm().equals(armA) || fork.arm().equals(armB))
                .toList();
        return new SavedComparison(
                directory, record, benchmarksOf(record, record.counted(forks)), forks.size(), FlameLinks.in(directory));
    }

    /** Returns the rows of all benchmarks. */
    Stream<Row> rows() {
        return benchmarks.stream().flatMap(benchmark -> benchmark.rows().stream());
    }

    /** Returns whether the arms are clusters, see {@link Starts}. */
    boolean hasClusters() {
        return benchmarks.stream().anyMatch(benchmark -> Starts.areIn(benchmark.forks()));
    }

    /** Returns the end of the key that all loads share, such as <code>{profile=quick}</code>; empty for benchmarks. */
    String setup() {
        return hasClusters() ? benchmarks.get(0).key().replaceFirst("[^{]*", "") : "";
    }

    /** Removes the {@link #setup} from a text. It can be wider than a terminal, so reports show it once. */
    String brief(final String text) {
        return text.replace(setup(), "");
    }

    /** Returns the number of forks or starts, with that word. */
    String trials() {
        return forks + (hasClusters() ? " starts of a cluster" : " forks");
    }

    private static List<Benchmark> benchmarksOf(final ComparisonRecord record, final List<ForkRecord> forks) {
        final Map<String, List<ForkRecord>> byKey = new LinkedHashMap<>();
        forks.forEach(fork ->
                byKey.computeIfAbsent(fork.key(), key -> new ArrayList<>()).add(fork));
        final Map<String, List<Verdict>> verdicts = new LinkedHashMap<>();
        for (final Verdict verdict : record.verdicts()) {
            verdicts.computeIfAbsent(owner(verdict.key(), byKey.keySet()), key -> new ArrayList<>())
                    .add(verdict);
        }
        byKey.keySet().forEach(key -> verdicts.computeIfAbsent(key, none -> new ArrayList<>()));
        final Map<String, AllocationChange> allocations = new LinkedHashMap<>();
        record.allocations().forEach(change -> allocations.put(change.key(), change));
        final List<Benchmark> benchmarks = new ArrayList<>();
        verdicts.forEach((key, own) -> benchmarks.add(
                Benchmark.of(key, own, allocations.get(key), byKey.getOrDefault(key, List.of()), record)));
        return List.copyOf(benchmarks);
    }

    /**
     * Returns the key of the benchmark to which a verdict belongs. A verdict on a percentile has a longer key, which starts with the
     * benchmark's key.
     */
    private static String owner(final String verdictKey, final Set<String> keys) {
        return keys.stream()
                .filter(key -> verdictKey.equals(key) || isPercentileOf(key, verdictKey))
                .max(Comparator.comparingInt(String::length))
                .orElse(verdictKey);
    }

    private static boolean isPercentileOf(final String key, final String verdictKey) {
        return verdictKey.startsWith(key)
                && !Character.isJavaIdentifierPart(verdictKey.charAt(key.length()))
                && verdictKey.charAt(key.length()) != '{';
    }
}
