package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the count of bytes in uncommitted proposals. */
class UncommittedBytesTest {
    private final UncommittedBytes uncommitted = new UncommittedBytes();

    @Test
    void shouldFreeAProposalOnceAllOfItIsCommitted() {
        uncommitted.add(1, 3, 30);
        uncommitted.add(4, 5, 20);

        uncommitted.onCommitted(2);
        assertThat(uncommitted.total()).isEqualTo(50);
        uncommitted.onCommitted(4);
        assertThat(uncommitted.total()).isEqualTo(20);
        uncommitted.onCommitted(5);

        assertThat(uncommitted.total()).isZero();
    }

    @Test
    void shouldFreeRemovedProposalsButKeepOneThatIsCutUntilItsRestIsCommitted() {
        uncommitted.add(1, 3, 30);
        uncommitted.add(4, 5, 20);

        uncommitted.truncate(4);
        assertThat(uncommitted.total()).isEqualTo(30);
        uncommitted.truncate(2);
        assertThat(uncommitted.total()).isEqualTo(30);
        uncommitted.onCommitted(1);

        assertThat(uncommitted.total()).isZero();
    }

    /**
     * There are more proposals than the class tracks separately. They are freed together, never too early, and in the end all of them are.
     */
    @Test
    void shouldNeverFreeBytesTooEarlyWhenManyProposalsAreUncommitted() {
        final Random random = new Random(3);
        final long[] bytes = new long[5001];
        long last = 0;
        long committed = 0;
        for (int step = 0; step < 10_000 && last < 5000; step++) {
            if (random.nextInt(16) > 0) {
                last++;
                bytes[(int) last] = random.nextInt(100);
                uncommitted.add(last, last, bytes[(int) last]);
            } else {
                committed += random.nextInt((int) Math.min(20, last - committed + 1));
                uncommitted.onCommitted(committed);
            }
            long notCommitted = 0;
            for (long index = committed + 1; index <= last; index++) {
                notCommitted += bytes[(int) index];
            }
            assertThat(uncommitted.total()).isGreaterThanOrEqualTo(notCommitted);
        }

        uncommitted.onCommitted(last);

        assertThat(uncommitted.total()).isZero();
    }

    @Test
    void shouldCountExactlyWhenFewProposalsAreUncommitted() {
        for (long index = 1; index <= 1000; index++) {
            uncommitted.onCommitted(index - 64);
            uncommitted.add(index, index, index);
            assertThat(uncommitted.total()).isEqualTo(sum(Math.max(1, index - 63), index));
        }
    }

    private static long sum(final long first, final long last) {
        return (first + last) * (last - first + 1) / 2;
    }
}
