package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.Bisection.Side;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the search for the slow commit. */
class BisectionTest {
    private final List<String> asked = new ArrayList<>();

    private static List<String> commits(final int count) {
        return IntStream.range(0, count).mapToObj(i -> "c" + i).toList();
    }

    @Test
    void shouldFindTheCommitAtAnyPosition() throws IOException, InterruptedException {
        for (int count = 1; count <= 20; count++) {
            for (int slow = 0; slow < count; slow++) {
                assertThat(search(count, slow, commit -> false)).containsExactly("c" + slow);
                assertThat(asked).hasSizeLessThanOrEqualTo(5).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void shouldLeaveOnlyTheBrokenNeighboursOfTheCause() throws IOException, InterruptedException {
        for (int pattern = 0; pattern < 1 << 7; pattern++) {
            final BitSet broken = BitSet.valueOf(new long[] {pattern});
            for (int slow = 0; slow < 8; slow++) {
                assertThat(search(8, slow, broken::get))
                        .isEqualTo(commits(8)
                                .subList(broken.previousClearBit(slow - 1) + 1, broken.nextClearBit(slow) + 1));
                assertThat(asked).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void shouldLeaveALongBrokenStretchInFewSteps() throws IOException, InterruptedException {
        assertThat(search(1000, 900, commit -> commit > 200 && commit < 700)).containsExactly("c900");
        assertThat(asked).hasSizeLessThan(15);
    }

    @Test
    void shouldStepAroundAnUnclearCommitButNotAroundAll() throws IOException, InterruptedException {
        assertThat(Bisection.run(commits(8), (commit, left) -> commit.equals("c3") ? Side.UNCLEAR : Side.FAST))
                .containsExactly("c7");
        assertThat(Bisection.run(commits(100), (commit, left) -> {
                    asked.add(commit);
                    return commit.equals("c49") ? Side.SLOW : Side.UNCLEAR;
                }))
                .isEqualTo(commits(50));
        assertThat(asked).hasSize(4);
    }

    private List<String> search(final int count, final int slow, final IntPredicate isBroken)
            throws IOException, InterruptedException {
        asked.clear();
        return Bisection.run(commits(count), (commit, left) -> {
            asked.add(commit);
            final int number = Integer.parseInt(commit.substring(1));
            return isBroken.test(number) ? Side.BROKEN : number < slow ? Side.FAST : Side.SLOW;
        });
    }
}
