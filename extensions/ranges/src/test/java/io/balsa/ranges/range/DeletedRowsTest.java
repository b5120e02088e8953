package io.balsa.ranges.range;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import io.balsa.testing.Slow;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica with the filter must write the same rows as one that has just restarted, and so has none. */
class DeletedRowsTest {
    /** Enough that a sweep needs several steps for the deleted keys. */
    private static final int KEYS = 4 * Rows.STEP_ROWS;

    /** So few that their range can merge. */
    private static final int RIGHT_KEYS = 200;

    private static final int COMMITS = 60;
    private static final int KEPT_VERSIONS = 20;

    @Slow
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void shouldWriteTheSameRowsAcrossSweepsMergesAndAnUpgrade(final long seed) {
        final Replica filtered = new Replica(seed, false);
        final Replica restarted = new Replica(seed, true);

        for (int round = 0; round < COMMITS; round++) {
            assertThat(filtered.run(round)).as("round %d", round).isEqualTo(restarted.run(round));
        }
        assertThat(Arrays.mismatch(filtered.left.rows.encode(), restarted.left.rows.encode()))
                .isEqualTo(-1);
    }

    @Test
    void shouldFindADeletedKeyThatASweepHasMovedFromAnEarlierFormat() {
        final Replica replica = new Replica(0, false);
        replica.write("moved", new byte[1]);
        replica.write("moved", null);
        replica.buildFilter();
        replica.write("second", new byte[1]);

        replica.sweep(0, true);
        replica.write("moved", new byte[1]);
        replica.write("deleted", new byte[1]);

        assertThat(replica.left.range.head().oldBytes()).isZero();
    }

    @Test
    void shouldFreeTheFilterWhenACommitReplacesTheLastOldRow() {
        final Replica replica = new Replica(0, false);
        replica.buildFilter();
        final long filteredLookups = replica.write("second", new byte[1]);

        replica.write("deleted", new byte[1]);
        replica.write("deleted", null);

        assertThat(replica.write("third", new byte[1])).isEqualTo(filteredLookups + 1);
    }

    private static final class Replica {
        private final DrivenRange left = new DrivenRange().inFormatTwo();
        private final Random random;
        private final boolean restarts;
        private long version = KEPT_VERSIONS;

        Replica(final long seed, final boolean restarts) {
            random = new Random(seed);
            this.restarts = restarts;
        }

        Head.Sizes run(final int round) {
            commit(left, 0, KEYS, 1 + random.nextInt(4_000));
            if (round == COMMITS / 8) {
                left.upgraded();
            } else if (random.nextInt(12) == 0) {
                splitAndMerge();
            }
            sweep();
            return left.range.head().sizes();
        }

        /** Keeps no replaced value. Returns the number of lookups. */
        long write(final String key, final byte[] value) {
            final long before = left.rows.lookups();
            final Id id = left.lock(version, footprint -> footprint.put(DrivenRange.key(key), value));
            assertThat(left.finish(id, new Decision(++version, 0), Span.ALL)).isEqualTo(Status.OK);
            return left.rows.lookups() - before;
        }

        void buildFilter() {
            left.upgraded();
            write("deleted", new byte[1]);
            write("deleted", null);
            write("first", new byte[1]);
            sweep(0, false);
        }

        void sweep(final long horizon, final boolean separates) {
            left.apply(Out.of(RangeOperation.SWEEP).number(horizon).flag(separates));
        }

        private void commit(final DrivenRange range, final int from, final int until, final int count) {
            if (restarts) {
                range.range.reload(range.rows);
            }
            range.commit(
                    ++version,
                    footprint -> random.ints(count, from, until)
                            .forEach(number -> footprint.put(key(number), random.nextBoolean() ? new byte[1] : null)));
        }

        /** The next commits may meet a sweep that is under way. */
        private void sweep() {
            for (int steps = random.nextInt(4); steps > 0; steps--) {
                sweep(version - KEPT_VERSIONS, left.range.head().isMixed());
            }
        }

        private void splitAndMerge() {
            final int border = KEYS - RIGHT_KEYS;
            final DrivenRange right = left.split(++version, nameOf(border));
            commit(left, 0, border, RIGHT_KEYS);
            sweep();
            commit(right, border, KEYS, RIGHT_KEYS);
            left.absorb(++version, right);
            commit(left, border, KEYS, RIGHT_KEYS);
        }

        private static String nameOf(final int number) {
            return Integer.toString(10 * KEYS + number);
        }

        private static Key key(final int number) {
            return DrivenRange.key(nameOf(number));
        }
    }
}
