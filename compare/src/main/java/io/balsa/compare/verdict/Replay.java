package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Measures how reliable the verdicts are on a machine. Recorded forks of identical code are judged repeatedly, as if they were new
 * comparisons.
 *
 * <p>A replayed comparison picks random blocks from the recording, and may pick a block more than once. It takes as many blocks as fit into
 * ten minutes. A benchmark that the {@link StoppingRule} ends leaves its time to the others. In each block, one of the two identical arms is chosen at random as A. A slowdown is simulated in one of two ways. The first
 * way increases the times of B in one benchmark. The second way needs a recording with a third arm, whose code was really slowed down. The
 * forks of that arm are used as B.
 */
public final class Replay {
    /** One of the two identical arms of a recording. */
    public static final String ARM_A = "A1";

    /** The other identical arm. */
    public static final String ARM_SAME = "A2";

    /** The arm that is 10% slower. Some recordings do not have it. */
    public static final String ARM_SLOW = "SLOW";

    /** Duration of a comparison of two arms: ten minutes. */
    private static final double SECONDS = 600;

    private final Map<Integer, Map<String, List<ForkRecord>>> blocks = new TreeMap<>();
    private final List<Integer> numbers;
    private final List<String> benchmarks;
    private final int blocksPerComparison;
    private final Random random;

    /**
     * Creates replays.
     *
     * @param recording forks that were measured in turns, in any order; at least one block must contain forks of both {@code ARM_A} and
     *     {@code ARM_SAME}
     * @param seed seed for all random decisions
     */
    public Replay(final List<ForkRecord> recording, final long seed) {
        for (final ForkRecord fork : recording) {
            if (ForkPairs.measured(fork)) {
                blocks.computeIfAbsent(fork.block(), block -> new LinkedHashMap<>())
                        .computeIfAbsent(fork.arm(), arm -> new ArrayList<>())
                        .add(fork);
            }
        }
        blocks.values().removeIf(block -> !block.containsKey(ARM_A) || !block.containsKey(ARM_SAME));
        if (blocks.isEmpty()) {
            throw new IllegalArgumentException("no block of the recording contains both of the identical arms: forks="
                    + recording.size() + ", arms=" + ARM_A + ", " + ARM_SAME);
        }
        numbers = List.copyOf(blocks.keySet());
        benchmarks = recording.stream().map(ForkRecord::key).distinct().sorted().toList();
        final double secondsOfAll = blocks.values().stream()
                .flatMap(block -> List.of(ARM_A, ARM_SAME).stream().flatMap(arm -> forks(block, arm).stream()))
                .mapToDouble(ForkRecord::seconds)
                .sum();
        blocksPerComparison = Math.max(1, (int) (SECONDS * numbers.size() / secondsOfAll));
        random = new Random(seed);
    }

    /**
     * How often comparisons gave each of three answers. Each value is a share of all comparisons.
     *
     * @param slower a benchmark was reported as slower
     * @param notSlower every benchmark was reported as faster or not slower
     * @param open the comparison gave neither of these answers
     */
    public record Answers(double slower, double notSlower, double open) {
        /**
         * Counts how often the comparisons gave each answer.
         *
         * @param comparisons all verdicts of each comparison
         */
        public static Answers of(final List<List<Verdict>> comparisons) {
            final double all = comparisons.size();
            final long slower = comparisons.stream()
                    .filter(verdicts -> verdicts.stream().anyMatch(verdict -> verdict.outcome() == Outcome.REGRESSED))
                    .count();
            final long notSlower = comparisons.stream()
                    .filter(verdicts -> verdicts.stream()
                            .allMatch(verdict ->
                                    verdict.outcome() == Outcome.EQUIVALENT || verdict.outcome() == Outcome.IMPROVED))
                    .count();
            return new Answers(slower / all, notSlower / all, (all - slower - notSlower) / all);
        }
    }

    /** Returns whether the recording has the slower arm. */
    public boolean hasSlowed() {
        return blocks.values().stream().allMatch(block -> block.containsKey(ARM_SLOW));
    }

    /**
     * Compares identical code with itself.
     *
     * @param count number of comparisons
     * @param slowdown factor by which the times of arm B are multiplied, in one random benchmark of each comparison; 1 for no slowdown
     * @return all verdicts of each comparison
     */
    public List<List<Verdict>> compare(final int count, final double slowdown, final Question question) {
        return compare(count, ARM_SAME, slowdown, question);
    }

    /** Compares one of the identical arms with the arm that was slowed down. */
    public List<List<Verdict>> compareSlowed(final int count, final Question question) {
        return compare(count, ARM_SLOW, 1, question);
    }

    private List<List<Verdict>> compare(
            final int count, final String other, final double slowdown, final Question question) {
        final List<List<Verdict>> comparisons = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final List<ForkRecord> forks = new ArrayList<>();
            final String slowed = benchmarks.get(random.nextInt(benchmarks.size()));
            final Set<String> open = new HashSet<>(benchmarks);
            int pairsLeft = blocksPerComparison * benchmarks.size();
            for (int block = 0; !open.isEmpty() && open.size() <= pairsLeft; block++) {
                pairsLeft -= open.size();
                final int before = forks.size();
                final Map<String, List<ForkRecord>> drawn =
                        blocks.getOrDefault(numbers.get(random.nextInt(numbers.size())), Map.of());
                final boolean isSwapped = other.equals(ARM_SAME) && random.nextBoolean();
                add(forks, forks(drawn, isSwapped ? other : ARM_A), "A", block, fork -> 1);
                add(
                        forks,
                        forks(drawn, isSwapped ? ARM_A : other),
                        "B",
                        block,
                        fork -> fork.key().equals(slowed) ? slowdown : 1);
                forks.subList(before, forks.size()).removeIf(fork -> !open.contains(fork.key()));
                open.removeAll(decided(forks, open, question));
            }
            comparisons.add(Gate.paired(forks, "A", "B", question));
        }
        return comparisons;
    }

    private List<String> decided(final List<ForkRecord> forks, final Set<String> open, final Question question) {
        final List<ForkPairs> all = ForkPairs.of(forks, "A", "B");
        if (Starts.areIn(forks)) {
            return Starts.isCertain(all, question) ? benchmarks : List.of();
        }
        return all.stream()
                .filter(pairs -> open.contains(pairs.key())
                        && StoppingRule.FORKS.isDue(pairs.armA().size())
                        && StoppingRule.ends(Gate.among(pairs, question, benchmarks.size())))
                .map(ForkPairs::key)
                .toList();
    }

    private static List<ForkRecord> forks(final Map<String, List<ForkRecord>> block, final String arm) {
        return block.getOrDefault(arm, List.of());
    }

    private static void add(
            final List<ForkRecord> forks,
            final List<ForkRecord> drawn,
            final String arm,
            final int block,
            final ToDoubleFunction<ForkRecord> slowdowns) {
        for (final ForkRecord fork : drawn) {
            final double slowdown = slowdowns.applyAsDouble(fork);
            forks.add(new ForkRecord(
                    fork.schemaVersion(),
                    block,
                    forks.size(),
                    arm,
                    fork.benchmark(),
                    fork.parameters(),
                    fork.unit(),
                    fork.iterationMs(),
                    fork.startedAt(),
                    fork.seconds(),
                    fork.warmup().stream().map(time -> slowdown * time).toList(),
                    fork.iterations().stream()
                            .map(iteration -> slower(iteration, slowdown))
                            .toList(),
                    slower(fork.percentiles(), slowdown),
                    null,
                    null,
                    fork.details()));
        }
    }

    private static Iteration slower(final Iteration iteration, final double slowdown) {
        return new Iteration(
                slowdown * iteration.time(),
                slowdown * iteration.cpu(),
                iteration.allocatedBytes(),
                iteration.collections(),
                iteration.cpuPressure(),
                iteration.ioPressure(),
                iteration.steal(),
                iteration.sleeps(),
                iteration.queued() == null ? null : slowdown * iteration.queued());
    }

    private static Map<String, Double> slower(final Map<String, Double> percentiles, final double slowdown) {
        final Map<String, Double> slower = new LinkedHashMap<>();
        percentiles.forEach((name, value) -> slower.put(name, slowdown * value));
        return slower;
    }
}
