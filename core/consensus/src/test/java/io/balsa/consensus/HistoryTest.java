package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.consensus.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An entry is written as {@code 10 * term + leader}. That number is also the stamp of its term. */
class HistoryTest {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);
    private static final int LEADER = 2;
    private static final long TERM = 1000;

    @Test
    void shouldStopExactlyWhenASnapshotDiffersFromTheCommittedEntries() {
        int conflicts = 0;
        for (int seed = 0; seed < 2000; seed++) {
            final Random random = new Random(seed);
            final List<Long> shared = extend(List.of(10L), 0, random);
            final List<Long> own = extend(shared, 1, random);
            final List<Long> other = extend(shared, 2, random);
            final int committed = 1 + random.nextInt(own.size());
            final Raft node = restarted(own, random.nextInt(committed + 1), committed);
            // A leader's log ends with its own term.
            other.add(10 * TERM);
            final int length = Math.min(committed, other.size());
            final boolean differs = !own.subList(0, length).equals(other.subList(0, length));

            final Throwable error = catchThrowable(() -> offer(node, other));

            assertThat(error != null).as("seed=%d", seed).isEqualTo(differs);
            assertThat(node.history().isContradicted()).isEqualTo(differs);
            assertThat(node.lastIndex()).isGreaterThanOrEqualTo(committed);
            assertThat(History.differ(
                            committed, own.get(committed - 1) / 10, startsOf(own), other.size(), TERM, startsOf(other)))
                    .as("seed=%d", seed)
                    .isEqualTo(differs);
            conflicts += differs ? 1 : 0;
        }
        assertThat(conflicts).isBetween(400, 1600);
    }

    @Test
    void shouldKeepStoredCommitsFromAnAppendWithOrWithoutItsLog() {
        for (final int baseIndex : new int[] {0, 3}) {
            final Raft node = restarted(List.of(10L, 10L, 10L), baseIndex, 3);

            assertThat(node.onAppendRequest(LEADER, 2, 1, 1, 2, 1, 1, 0)).isZero();
            assertThatThrownBy(() -> node.onAppendRequest(LEADER, 2, 1, 1, 2, 1, 2, 0))
                    .hasMessageContainingAll("a committed entry must not be removed", "#an-old-copy-of-a-disk");
        }
    }

    @Test
    void shouldCompareTheSnapshotOfALeaderThatSendsNoStarts() {
        final List<Long> log = List.of(10L, 20L, 20L);

        assertThat(restarted(log, 0, 3).onSnapshotOffer(LEADER, 3, 9, 3)).isEqualTo(SnapshotVerdict.WANTED);
        assertThatThrownBy(() -> restarted(log, 0, 3).onSnapshotOffer(LEADER, 3, 9, 1))
                .hasMessageContaining("another history");
        assertThatThrownBy(() -> restarted(log, 0, 3).onSnapshotOffer(LEADER, 3, 2, 3))
                .hasMessageContaining("another history");
    }

    @Test
    void shouldCompareAStampThatHasLeftTheLog() {
        final Raft node = restarted(List.of(10L, 21L, 21L), 3, 3);

        assertThatThrownBy(() -> node.onTermStamps(LEADER, 3, 3, 2, 3, 1, 22, 32, index -> Stamps.UNKNOWN))
                .hasMessageContaining("a term had two leaders");
    }

    @Test
    void shouldRemoveTheEntriesOfASecondLeaderBeforeTheyCanCommit() {
        final Raft node = restarted(List.of(10L, 21L, 21L), 0, 1);

        assertThat(node.onTermHistory(LEADER, 3, 5, startsOf(List.of(10L, 22L, 22L, 22L, 32L))))
                .isEqualTo(2);

        assertThat(node.history().starts()).isEqualTo(startsOf(List.of(10L)));
    }

    @Test
    void shouldTakeOverTheStartsOfASnapshot() {
        final Raft node = restarted(List.of(10L, 21L), 0, 1);
        final List<Long> other = List.of(10L, 32L, 42L, 52L);
        offer(node, other);

        node.installSnapshot(3, 4, THREE);

        assertThat(node.history().starts()).isEqualTo(startsOf(other.subList(0, 3)));
    }

    @Test
    void shouldIgnoreAMarkThatDoesNotMatchTheLog() {
        final Raft node = restarted(List.of(10L, 10L), 0, 1);

        node.history().recover(2, 2, startsOf(List.of(10L, 20L)));

        assertThat(node.history().committedIndex()).isZero();
        assertThat(node.history().starts()).isEmpty();
    }

    @Test
    void shouldKeepTheStartsThatAMemberLacksWithinItsLimit() {
        final List<Long> log =
                LongStream.rangeClosed(1, 200).mapToObj(term -> 10 * term).toList();
        final History history = restarted(log, 200, 200).history();
        assertThat(history.starts()).hasSizeBetween(History.MAX_BYTES - 8, History.MAX_BYTES);

        history.forgetBefore(170);
        assertThat(List.of(history.stampOf(169), history.stampOf(170))).containsExactly(Stamps.UNKNOWN, 1700);

        history.forgetBefore(200);
        assertThat(List.of(history.stampOf(196), history.stampOf(197))).containsExactly(Stamps.UNKNOWN, 1970);
    }

    private static void offer(final Raft node, final List<Long> log) {
        node.onTermHistory(LEADER, TERM, 0, startsOf(log));
        node.onSnapshotOffer(LEADER, TERM, log.size(), log.get(log.size() - 1) / 10);
    }

    private static List<Long> extend(final List<Long> log, final int leader, final Random random) {
        final List<Long> longer = new ArrayList<>(log);
        for (int left = random.nextInt(7); left > 0; left--) {
            final long last = longer.get(longer.size() - 1);
            longer.add(random.nextBoolean() ? last : 10 * (last / 10 + 1 + random.nextInt(2)) + leader);
        }
        return longer;
    }

    private static byte[] startsOf(final List<Long> log) {
        return restarted(log, 0, 0).history().starts();
    }

    private static Raft restarted(final List<Long> log, final int baseIndex, final int committed) {
        final TermTable terms = new TermTable();
        log.forEach(entry -> terms.append(1, entry / 10));
        terms.compact(baseIndex);
        final Raft node = new Raft(RaftConfig.builder(1).build(), RecoveredState.of(THREE, 0, 0, terms));
        if (committed > 0) {
            node.history().recover(committed, terms.termAt(committed), startsOf(log));
        }
        node.history().readStarts(index -> log.get((int) index - 1).intValue());
        return node;
    }
}
