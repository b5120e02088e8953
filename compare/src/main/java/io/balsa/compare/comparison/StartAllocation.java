package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.inference.AlternativeHypothesis;
import org.apache.commons.statistics.inference.DataDispersion;
import org.apache.commons.statistics.inference.TTest;

/**
 * Judges the bytes that the nodes of two clusters allocate for a command.
 *
 * <p>The turns are judged by the rule of {@link AllocationChange}, as if each was a fork. Their median leaves out a new segment or a snapshot.
 * The rule also subtracts what a node allocates in each turn at any rate, such as its answers to status requests.
 *
 * <p>But the turns of a start share their compiled code, and the compiler may remove an allocation in only some starts. So the starts must
 * prove a change, too, and also that there is none. They are too few for a rank test, so Student's t judges them.
 */
public final class StartAllocation {
    /** The detail that marks a start in which a node has not counted its bytes. */
    public static final String UNCOUNTED = "allocationUncounted";

    /** The starts are tested after each pair, so a test for a change gets only this share of the error rate. */
    private static final double SHARE_OF_TEST = 0.1;

    private StartAllocation() {}

    /** Adds the allocation of each load to a comparison whose times are judged. If an increase would fail, missing evidence prevents a pass. */
    static ComparisonRecord addTo(final ComparisonRecord found, final List<ForkRecord> starts) {
        final boolean fails = AllocationChange.fails(found.settings());
        final double margin = AllocationChange.margin(found.settings());
        final List<ForkPairs> loads =
                ForkPairs.of(starts, found.armA().name(), found.armB().name());
        final List<AllocationChange> changes = new ArrayList<>();
        final List<Verdict> verdicts = new ArrayList<>(found.verdicts());
        final List<String> problems = new ArrayList<>(found.problems());
        final List<String> remarks = new ArrayList<>();
        for (final ForkPairs load : loads) {
            if (isUncounted(load.armA()) || isUncounted(load.armB())) {
                (fails ? problems : remarks)
                        .add("the allocation is unknown, because a node of the "
                                + (isUncounted(load.armB()) ? "new" : "old") + " build does not count it: load="
                                + load.key() + (fails ? "; to judge only the times, use --allocation report" : ""));
            } else if (!load.armA().isEmpty()) {
                final double alpha = found.question().alpha() / loads.size();
                final AllocationChange change = of(load, margin, alpha);
                changes.add(change);
                if (fails && needsPairs(change, load, margin, alpha)) {
                    verdicts.replaceAll(verdict -> doubted(verdict, load));
                }
            }
        }
        return found.remarking(remarks).judged(found.elapsedSeconds(), verdicts, changes, problems, found.cutShort());
    }

    private static boolean isUncounted(final List<ForkRecord> starts) {
        return starts.stream().anyMatch(start -> Starts.detail(start, UNCOUNTED).isPresent());
    }

    private static AllocationChange of(final ForkPairs load, final double margin, final double alpha) {
        final AllocationChange ofTurns = AllocationChange.of(
                load.key(), turns(load.armA()), turns(load.armB()), margin, 1 - alpha, new ArrayList<>());
        final double enough = AllocationChange.enough(margin, ofTurns.bytesA());
        final boolean isProven = switch (ofTurns.outcome()) {
            case REGRESSED -> exceeds(load.armB(), load.armA(), enough, SHARE_OF_TEST * alpha);
            case IMPROVED -> exceeds(load.armA(), load.armB(), enough, SHARE_OF_TEST * alpha);
            default -> isWithin(load, enough, alpha);
        };
        return isProven
                ? ofTurns
                : new AllocationChange(load.key(), ofTurns.bytesA(), ofTurns.bytesB(), Outcome.INCONCLUSIVE);
    }

    /** Returns whether the starts prove that the new build has added fewer than these bytes. */
    private static boolean isWithin(final ForkPairs load, final double bytes, final double alpha) {
        return exceeds(load.armA(), load.armB(), -bytes, alpha);
    }

    private static boolean exceeds(
            final List<ForkRecord> more, final List<ForkRecord> less, final double bytes, final double alpha) {
        return more.size() >= Starts.FEWEST_PAIRS
                && TTest.withDefaults()
                        .with(DataDispersion.HOMOSCEDASTIC)
                        .with(AlternativeHypothesis.GREATER_THAN)
                        .withMu(bytes)
                        .test(steadyBytes(more), steadyBytes(less))
                        .reject(alpha);
    }

    /** Returns whether the new build may allocate more, and has had fewer pairs than a benchmark needs to pass. */
    private static boolean needsPairs(
            final AllocationChange change, final ForkPairs load, final double margin, final double alpha) {
        return change.outcome() == Outcome.INCONCLUSIVE
                && load.armA().size() < ComparisonPlan.FEWEST_TO_PASS
                && !isWithin(load, AllocationChange.enough(margin, change.bytesA()), alpha);
    }

    /** Only verdicts can leave a comparison undecided, so the verdict on the costs of the load carries the doubt. */
    private static Verdict doubted(final Verdict verdict, final ForkPairs load) {
        return verdict.key().equals(LoadFigure.PROCESSOR.keyIn(load.key()))
                        && verdict.outcome().passes()
                ? verdict.overruled(Outcome.INCONCLUSIVE, "the new build may allocate more; the starts differ too much")
                        .with(ComparisonPlan.FEWEST_TO_PASS - load.armA().size(), List.of())
                : verdict;
    }

    /** Returns the lower quartile of each start. It may have few turns, and a snapshot in half of them would raise their median. */
    private static double[] steadyBytes(final List<ForkRecord> starts) {
        return starts.stream()
                .mapToDouble(start -> start.iterations().stream()
                        .mapToDouble(ForkRecord.Iteration::allocatedBytes)
                        .sorted()
                        .toArray()[(start.iterations().size() - 1) / 4])
                .toArray();
    }

    private static List<ForkRecord> turns(final List<ForkRecord> starts) {
        return starts.stream().flatMap(StartAllocation::turns).toList();
    }

    private static Stream<ForkRecord> turns(final ForkRecord start) {
        return IntStream.range(0, start.iterations().size())
                .mapToObj(turn -> new ForkRecord(
                        start.schemaVersion(),
                        start.block(),
                        start.order(),
                        start.arm(),
                        start.benchmark(),
                        start.parameters(),
                        start.unit(),
                        start.iterationMs(),
                        start.startedAt(),
                        start.seconds(),
                        List.of(),
                        List.of(start.iterations().get(turn)),
                        Map.of(),
                        null,
                        null));
    }
}
