package io.balsa.node.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class UnappliedBytesTest {
    @Test
    void shouldNeverBeTooLow() {
        final Random random = new Random(3);
        final UnappliedBytes unapplied = new UnappliedBytes();
        final int[] bytes = new int[10_001];
        int applied = 0;
        for (int index = 1; index < bytes.length; index++) {
            bytes[index] = random.nextInt(100);
            unapplied.add(index, bytes[index]);
            applied += random.nextInt(index - applied + 1) / 2;

            long missing = 0;
            for (int i = applied + 1; i <= index; i++) {
                missing += bytes[i];
            }
            assertThat(unapplied.sum(applied, index)).isGreaterThanOrEqualTo(missing);
        }
        assertThat(unapplied.sum(bytes.length, bytes.length)).isZero();
    }

    /** Otherwise a leader could reject all new commands and never reach the index of a removed entry. */
    @Test
    void shouldForgetEntriesThatAnotherLeaderRemoved() {
        final UnappliedBytes unapplied = new UnappliedBytes();
        for (int index = 101; index <= 200; index++) {
            unapplied.sum(100, index - 1);
            unapplied.add(index, 10);
        }

        assertThat(unapplied.sum(110, 110)).isZero();
        unapplied.add(111, 10);
        assertThat(unapplied.sum(110, 111)).isEqualTo(10);
        assertThat(unapplied.sum(111, 111)).isZero();
    }
}
