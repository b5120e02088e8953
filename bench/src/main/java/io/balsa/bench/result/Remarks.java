package io.balsa.bench.result;

import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.Warmup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds results that were distorted by a busy machine or by the compiler. They are shown with a remark, and not added to the history.
 */
public final class Remarks {
    /** Follows a figure that a busy machine has disturbed, or its name. */
    public static final String MARK = " (?)";

    /** Follows a figure whose code was not warm, or its name. */
    public static final String COLD = " (cold)";

    /**
     * Largest acceptable share of processor time that the hypervisor or a CPU quota withholds from this machine. Above this share, the
     * highest latencies mainly show waits for a processor.
     */
    private static final double MOST_REFUSED = 0.02;

    /** If other programs use more than this share of the processor time, the nodes have to wait for a processor. */
    private static final double MOST_OTHERS = 0.15;

    /** A score is too inexact to compare if its relative error exceeds this value. */
    private static final double GREATEST_ERROR = 0.5;

    private static final String REFUSED =
            "the hypervisor or a quota withheld processor time; the slowest commands had to wait for a processor";
    private static final String SHARED = "other programs used the processors";

    private Remarks() {}

    /** Returns whether a load got the processor time that it needed, and ran on warm code. Also returns true if that is unknown. */
    public static boolean isQuiet(final LoadRecord.Numbers load) {
        return marks(load, false).isEmpty();
    }

    /** Returns whether a benchmark's score is stable and the hypervisor withheld almost no processor time. */
    public static boolean isQuiet(final MicroRecord benchmark) {
        return isSettled(benchmark) && atMost(benchmark.steal(), MOST_REFUSED);
    }

    /** Returns the marks of a load; empty if its figures are reliable. */
    public static String marks(final LoadRecord.Numbers load, final boolean wasWarmupTooShort) {
        return (atMost(load.refusedShare(), MOST_REFUSED) && atMost(load.othersShare(), MOST_OTHERS) ? "" : MARK)
                + (Warmup.isCold(load.compilerShare()) || wasWarmupTooShort ? COLD : "");
    }

    /** Returns whether a name has a mark. */
    public static boolean isMarked(final String name) {
        return name.contains(MARK) || name.contains(COLD);
    }

    private static boolean isSettled(final MicroRecord benchmark) {
        final Double error = benchmark.scoreError();
        return error == null || error <= GREATEST_ERROR * benchmark.score();
    }

    private static boolean atMost(final @Nullable Double share, final double most) {
        return share == null || share <= most;
    }

    /** Returns the remarks on a run, one line each; empty if its results are reliable. */
    public static List<String> of(final RunRecord run) {
        final List<String> refused = new ArrayList<>();
        final List<String> shared = new ArrayList<>();
        for (final LoadRecord load : run.loads()) {
            final LoadRecord.Numbers numbers = load.numbers();
            if (numbers != null) {
                name(refused, load.name(), numbers.refusedShare(), MOST_REFUSED);
                name(shared, load.name(), numbers.othersShare(), MOST_OTHERS);
            }
        }
        final List<String> unsettled = new ArrayList<>();
        for (final MicroRecord benchmark : run.benchmarks()) {
            name(refused, benchmark.name(), benchmark.steal(), MOST_REFUSED);
            if (!isSettled(benchmark)) {
                unsettled.add(String.format(
                        Locale.ROOT,
                        "%s %.3g ± %.3g %s",
                        benchmark.name(),
                        benchmark.score(),
                        benchmark.scoreError(),
                        benchmark.unit()));
            }
        }
        final List<String> remarks = new ArrayList<>();
        add(remarks, REFUSED, refused);
        ofPausesUnderLoad(run.loads().stream()
                        .flatMap(load -> Stream.ofNullable(load.numbers()))
                        .map(load -> new Pauses(load.commandsPerSecond(), load.refusedShare()))
                        .toList())
                .ifPresent(remarks::add);
        add(remarks, SHARED, shared);
        add(remarks, "scores that did not become stable (use more forks and longer iterations)", unsettled);
        return remarks;
    }

    /**
     * The pauses during one load.
     *
     * @param refusedShare share of the processor time that was withheld; null if it is unknown
     */
    public record Pauses(double commandsPerSecond, @Nullable Double refusedShare) {}

    /** Returns a remark if the machine was paused under heavier loads, but not under the lightest one. */
    public static Optional<String> ofPausesUnderLoad(final List<Pauses> loads) {
        final List<Pauses> known = loads.stream()
                .filter(load -> load.refusedShare() != null)
                .sorted(Comparator.comparingDouble(Pauses::commandsPerSecond))
                .toList();
        if (known.isEmpty() || !atMost(known.get(0).refusedShare(), MOST_REFUSED)) {
            return Optional.empty();
        }
        final double lightest = known.get(0).commandsPerSecond();
        return known.stream()
                .filter(load -> !atMost(load.refusedShare(), MOST_REFUSED) && load.commandsPerSecond() > 2 * lightest)
                .findFirst()
                .map(load -> ("the pauses came with the load: none at %,.0f commands/s, but at %,.0f;"
                                + " to measure without them, leave a core free with --cores")
                        .formatted(lightest, load.commandsPerSecond()));
    }

    /** Returns the remark that names the loads in which the compiler was still working. */
    public static Optional<String> ofCold(final List<LoadRecord> loads) {
        final List<String> cold = new ArrayList<>();
        for (final LoadRecord load : loads) {
            final LoadRecord.Numbers numbers = load.numbers();
            if (numbers != null && Warmup.isCold(numbers.compilerShare())) {
                name(cold, load.name(), numbers.compilerShare(), 0);
            }
        }
        return cold.isEmpty()
                ? Optional.empty()
                : Optional.of("the compiler still used processor time: " + String.join(", ", cold)
                        + "; to measure warm code, raise warmup.seconds");
    }

    /**
     * Returns the remarks on a series of loads. A remark says how many loads were disturbed, but does not name them. The list is empty if
     * the machine was quiet.
     */
    public static List<String> ofLoads(final List<Disturbance> loads) {
        final List<String> remarks = new ArrayList<>();
        add(remarks, REFUSED, count(loads, Disturbance::refusedShare, MOST_REFUSED));
        add(remarks, SHARED, count(loads, Disturbance::othersShare, MOST_OTHERS));
        return remarks;
    }

    private static List<String> count(
            final List<Disturbance> loads, final ToDoubleFunction<Disturbance> share, final double most) {
        final DoubleSummaryStatistics above =
                loads.stream().mapToDouble(share).filter(value -> value > most).summaryStatistics();
        return above.getCount() == 0
                ? List.of()
                : List.of(String.format(
                        Locale.ROOT,
                        "up to %.0f%% in %d of %d loads",
                        100 * above.getMax(),
                        above.getCount(),
                        loads.size()));
    }

    private static void name(
            final List<String> names, final String name, final @Nullable Double share, final double most) {
        if (share != null && share > most) {
            names.add(String.format(Locale.ROOT, "%s %.0f%%", name, 100 * share));
        }
    }

    private static void add(final List<String> remarks, final String what, final List<String> names) {
        if (!names.isEmpty()) {
            remarks.add(what + ": " + String.join(", ", names));
        }
    }
}
