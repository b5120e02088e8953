package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkDetails.Fixtures;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Gate;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Sleeps;
import io.balsa.compare.verdict.StoppingRule;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests costs that the median time of a whole benchmark does not show, and costs that JMH does not time. */
class HiddenCostsTest {
    private static final Cost NONE = (block, iteration, operations) -> 0;

    private final Random random = new Random(1);
    private final List<String> remarks = new ArrayList<>();
    private Fixtures fixtures = Fixtures.NONE;
    private Map<String, List<Double>> methods = Map.of();
    private int pairs = 12;

    /** The cost of a whole iteration. */
    private interface Cost {
        double of(int block, int iteration, double operations);
    }

    /** Returns forks with ten iterations of 100 ms plus a stall. The count gives both the allocated kilobytes and the sleeps. */
    private List<ForkRecord> arm(final String name, final Cost stallMs, final Cost count) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < pairs; block++) {
            final List<Double> operations = new ArrayList<>();
            final List<ForkRecord.Iteration> iterations = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                final double done = 1000 + random.nextInt(20);
                final double each = count.of(block, i, done) / done;
                operations.add(done);
                iterations.add(new ForkRecord.Iteration(
                        1e6 * (100 + stallMs.of(block, i, done)) / done,
                        1e8 / done,
                        1e3 * each,
                        0,
                        null,
                        null,
                        0,
                        each));
            }
            forks.add(new ForkRecord(
                    1,
                    block,
                    0,
                    name,
                    "b",
                    Map.of(),
                    "ns/op",
                    100,
                    "",
                    1,
                    List.of(),
                    iterations,
                    Map.of(),
                    null,
                    null,
                    new ForkDetails(operations, methods, Map.of(), fixtures, false, List.of(), Map.of())));
        }
        return forks;
    }

    private static List<Verdict> judge(final List<ForkRecord> armA, final List<ForkRecord> armB) {
        return Gate.paired(Stream.concat(armA.stream(), armB.stream()).toList(), "A", "B", Question.DEFAULT);
    }

    private Verdict stalls(final Cost before, final Cost after) {
        return judge(arm("A", before, NONE), arm("B", after, NONE)).get(0);
    }

    /** Returns whether the new arm sleeps more, and whether it allocates more. */
    private List<Outcome> counts(final Cost after) {
        final List<ForkRecord> armA = arm("A", NONE, NONE);
        final List<ForkRecord> armB = arm("B", NONE, after);
        return List.of(
                Sleeps.remarks(List.of(new ForkPairs("b", armA, armB, 0, 0))).isEmpty()
                        ? Outcome.EQUIVALENT
                        : Outcome.REGRESSED,
                AllocationChange.of("b", armA, armB, 0.02, 0.95, remarks).outcome());
    }

    @Test
    void shouldJudgeTheTotalWhenOneIterationStalls() {
        final Cost stall = (block, i, done) -> i == block % 10 ? 1000 : 0;

        final Verdict slower = stalls(NONE, stall);

        assertThat(slower.outcome()).isEqualTo(Outcome.REGRESSED);
        assertThat(slower.metric()).isEqualTo(Metric.TOTAL_TIME);
        assertThat(Math.exp(slower.estimate().effect())).isBetween(1.98, 2.02);
        assertThat(stalls(stall, stall).outcome()).isEqualTo(Outcome.EQUIVALENT);
        assertThat(stalls(stall, (block, i, done) -> 20).outcome())
                .as("less cost, spread evenly")
                .isEqualTo(Outcome.IMPROVED);
    }

    @Test
    void shouldGoOnUntilARareStallIsProven() {
        final Cost rare = (block, i, done) -> block % 6 == 0 && i == 3 ? 2000 : 0;

        assertThat(stalls(NONE, rare).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(StoppingRule.isDecided(stalls(NONE, rare))).isFalse();
        pairs = 48;
        assertThat(stalls(NONE, rare).outcome()).isEqualTo(Outcome.REGRESSED);
    }

    @Test
    void shouldRarelyAlarmWhenBothArmsStallAtRandom() {
        final Cost stall = (block, i, done) -> random.nextInt(10) == 0 ? 500 : 0;

        assertThat(Stream.generate(() -> stalls(stall, stall).outcome())
                        .limit(200)
                        .filter(Outcome.REGRESSED::equals)
                        .count())
                .isLessThanOrEqualTo(5);
    }

    @Test
    void shouldBlameOnlyTheTimedCode() {
        assertThat(counts((block, i, done) -> i == 9 ? 50 : 0))
                .as("tear-down of the trial")
                .containsOnly(Outcome.EQUIVALENT);
        fixtures = Fixtures.PER_ITERATION;
        assertThat(counts((block, i, done) -> done)).containsOnly(Outcome.REGRESSED);
        assertThat(counts((block, i, done) -> 1000)).containsExactly(Outcome.EQUIVALENT, Outcome.INCONCLUSIVE);
        fixtures = Fixtures.PER_CALL;
        assertThat(counts((block, i, done) -> done)).containsExactly(Outcome.EQUIVALENT, Outcome.INCONCLUSIVE);
        assertThat(remarks).hasSize(2).allMatch(remark -> remark.contains("allocates more, but"));
    }

    @Test
    void shouldJudgeEachMethodOfAGroup() {
        methods = Map.of("read", Collections.nCopies(10, 10.0), "write", Collections.nCopies(10, 1e6));
        final List<ForkRecord> armA = arm("A", NONE, (block, i, done) -> 100);
        methods = Map.of("read", Collections.nCopies(10, 30.0), "write", Collections.nCopies(10, 0.5e6));
        final List<ForkRecord> armB = arm("B", NONE, (block, i, done) -> 200);

        assertThat(judge(armA, armB))
                .extracting(verdict -> verdict.key() + " " + verdict.outcome())
                .containsExactlyInAnyOrder("b EQUIVALENT", "b read REGRESSED", "b write IMPROVED");
        assertThat(AllocationChange.of("b", armA, armB, 0.02, 0.95, remarks).outcome())
                .as("twice as many writes allocate twice as much")
                .isEqualTo(Outcome.INCONCLUSIVE);
    }
}
