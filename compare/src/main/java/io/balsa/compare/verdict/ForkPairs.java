package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.fork.Stretch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Pairs of forks. A pair has one fork of each arm. Both forks ran the same benchmark in the same block.
 *
 * @param key name of the benchmark, with its parameters
 * @param armA forks of the reference arm, in the order of the blocks
 * @param armB their partners, in the same order
 * @param failed number of forks of either arm that failed
 * @param single number of successful forks whose partner failed or did not run
 */
public record ForkPairs(String key, List<ForkRecord> armA, List<ForkRecord> armB, int failed, int single) {
    /**
     * Creates the pairs of a comparison.
     *
     * @return one object per benchmark, in the order in which the benchmarks first ran
     */
    public static List<ForkPairs> of(final List<ForkRecord> forks, final String armA, final String armB) {
        final Map<String, Map<Integer, ForkRecord>> byBlockA = byBlock(forks, armA);
        final Map<String, Map<Integer, ForkRecord>> byBlockB = byBlock(forks, armB);
        return forks.stream()
                .filter(fork -> fork.arm().equals(armA) || fork.arm().equals(armB))
                .map(ForkRecord::key)
                .distinct()
                .map(key -> pair(key, byBlockA.getOrDefault(key, Map.of()), byBlockB.getOrDefault(key, Map.of())))
                .toList();
    }

    private static Map<String, Map<Integer, ForkRecord>> byBlock(final List<ForkRecord> forks, final String arm) {
        final Map<String, Map<Integer, ForkRecord>> byKey = new LinkedHashMap<>();
        for (final ForkRecord fork : forks) {
            if (fork.arm().equals(arm)) {
                final ForkRecord other = byKey.computeIfAbsent(fork.key(), key -> new TreeMap<>())
                        .put(fork.block(), fork);
                if (other != null) {
                    throw new IllegalArgumentException("a build ran a benchmark twice in a pair: build=" + Role.of(arm)
                            + ", benchmark=" + fork.key() + ", pair=" + fork.block());
                }
            }
        }
        return byKey;
    }

    private static ForkPairs pair(
            final String key, final Map<Integer, ForkRecord> byBlockA, final Map<Integer, ForkRecord> byBlockB) {
        final List<ForkRecord> armA = new ArrayList<>();
        final List<ForkRecord> armB = new ArrayList<>();
        for (final Map.Entry<Integer, ForkRecord> block : byBlockA.entrySet()) {
            final ForkRecord b = byBlockB.get(block.getKey());
            if (b != null && measured(block.getValue()) && measured(b)) {
                armA.add(block.getValue());
                armB.add(b);
            }
        }
        final int forks = byBlockA.size() + byBlockB.size();
        final int measured = countMeasured(byBlockA) + countMeasured(byBlockB);
        return new ForkPairs(key, List.copyOf(armA), List.copyOf(armB), forks - measured, measured - 2 * armA.size());
    }

    /** Returns whether a fork succeeded: it has no failure, and it completed at least one operation in each iteration. */
    public static boolean measured(final ForkRecord fork) {
        return fork.failure() == null
                && !fork.iterations().isEmpty()
                && fork.iterations().stream().allMatch(i -> i.time() > 0 && Double.isFinite(i.time()));
    }

    /** Returns these pairs, followed by the pairs of each method of a {@code @Group} that both arms have. */
    public List<ForkPairs> withMethods() {
        final List<ForkPairs> all = new ArrayList<>(List.of(this));
        for (final String method : methods(armA, armB)) {
            all.addAll(of(
                    method(Stream.concat(armA.stream(), armB.stream()).toList(), method),
                    armA.get(0).arm(),
                    armB.get(0).arm()));
        }
        return all;
    }

    /** Returns the methods of a {@code @Group} that both arms have. All forks must have succeeded. */
    public static List<String> methods(final List<ForkRecord> armA, final List<ForkRecord> armB) {
        return armA.isEmpty() || armB.isEmpty()
                ? List.of()
                : armA.get(0).details().methods().keySet().stream()
                        .filter(armB.get(0).details().methods()::containsKey)
                        .toList();
    }

    /** Returns the results of one method of a {@code @Group}. */
    public static List<ForkRecord> method(final List<ForkRecord> forks, final String name) {
        return forks.stream().map(fork -> fork.method(name)).toList();
    }

    /** Returns what these forks hold of the runs of their build alone. */
    public static List<Stretch> stretches(final List<ForkRecord> forks) {
        return forks.stream().flatMap(fork -> fork.details().alone().stream()).toList();
    }

    /** Returns whether all forks have a quantity, and there are enough pairs for an interval. */
    public boolean canCompare(final Quantity quantity) {
        return armA.size() >= StoppingRule.FORKS.fewestPairs() && quantity.isIn(armA) && quantity.isIn(armB);
    }

    /** Returns the pairs from one index up to, but without, another. */
    public ForkPairs range(final int from, final int to) {
        return new ForkPairs(key, armA.subList(from, to), armB.subList(from, to), failed, single);
    }

    /** Returns the number of forks that ran. */
    public int forks() {
        return armA.size() + armB.size() + failed + single;
    }

    private static int countMeasured(final Map<Integer, ForkRecord> byBlock) {
        return (int) byBlock.values().stream().filter(ForkPairs::measured).count();
    }

    /**
     * Returns the logarithm of the ratio B / A for each pair. For wall time and processor time, this is the median over the rounds of
     * the pair. In a round, each of the two forks runs one iteration. These two iterations run directly one after the other, so a
     * disturbance usually affects both.
     */
    public double[] logRatios(final Quantity quantity) {
        return IntStream.range(0, armA.size())
                .mapToDouble(i -> quantity.logRatio(armA.get(i), armB.get(i)))
                .toArray();
    }
}
