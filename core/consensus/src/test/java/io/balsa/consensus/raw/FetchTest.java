package io.balsa.consensus.raw;

import static io.balsa.consensus.raw.ThreeNodes.A;
import static io.balsa.consensus.raw.ThreeNodes.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.balsa.consensus.membership.MembershipChange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 3 lacks the entries 2 to 11, which its leader has not loaded. */
class FetchTest {
    private final TestGroup group = new TestGroup(settings -> settings.raft(c -> c.maxEntriesPerAppend(4)));
    private final TestNode leader = group.node(1);
    private final ColdStorage cold = leader.cold;
    private final EntryFetch fetch;

    FetchTest() {
        group.arrives = message -> message.toId() != 3;
        group.write(10);
        cold.isCold = asked -> asked.receiverId() == 3 && asked.fromIndex() <= 11;
        group.arrives = message -> true;
        group.tick(1);
        fetch = cold.open.getFirst();
    }

    @Test
    void shouldDelayOnlyTheFollowerThatNeedsTheEntries() {
        for (int i = 0; i < 50; i++) {
            group.write(1);
            group.tick(1);
        }
        group.raw(3).readIndex(A);
        group.settle();

        assertThat(cold.open).containsExactly(new EntryFetch(3, 1, 2, 6, 1 << 20));
        assertThat(leader.raw.statusCopy().openFetches()).containsExactly(fetch);
        assertThat(group.node(2).appliedIndex).isEqualTo(61);
        assertThat(group.raw(3).statusCopy())
                .extracting(RawStatus::leaderId, RawStatus::term, RawStatus::lastIndex, RawStatus::pendingReads)
                .containsExactly(1L, 1L, 1L, 0);
    }

    @Test
    void shouldCatchUpWithoutTicksAndFetchEachEntryOnce() {
        for (final long fromIndex : List.of(2L, 6L, 10L)) {
            assertThat(cold.open).extracting(EntryFetch::fromIndex).containsExactly(fromIndex);
            leader.endFetch(0);
            group.settle();
        }

        assertThat(cold.open).isEmpty();
        assertThat(group.node(3).hash).isEqualTo(leader.hash);
    }

    @Test
    void shouldRepeatAFailedFetchOnlyAfterATick() {
        leader.raw.onEntriesFetched(cold.open.removeFirst(), List.of());
        group.write(3);
        assertThat(cold.open).isEmpty();

        group.tick(1);

        assertThat(cold.open).containsExactly(fetch);
        assertCatchesUp();
    }

    @Test
    void shouldIgnoreAFetchThatEndsTwice() {
        final List<Entry> entries = cold.load(fetch);
        leader.endFetch(0);
        leader.raw.onEntriesFetched(fetch, List.of());
        group.settle();

        assertIgnored(entries);
        assertThat(group.node(3).appliedIndex).isEqualTo(5);
    }

    @Test
    void shouldIgnoreAFetchWhenTheFollowerIsRemoved() {
        group.change(MembershipChange.builder().remove(3));

        assertIgnored(cold.load(fetch));
        assertThat(leader.raw.statusCopy().openFetches()).isEmpty();
    }

    @Test
    void shouldIgnoreAFetchWhenTheLeaderHasSteppedDownInTheSameTerm() {
        final List<Entry> entries = cold.load(fetch);
        leader.compact();
        leader.raw.stepDown();

        leader.raw.onEntriesFetched(fetch, entries);

        assertThat(leader.sent()).isEmpty();
    }

    @Test
    void shouldNotWaitForTheFetchOfAnEarlierTerm() {
        group.elect(1);

        assertIgnored(cold.load(cold.open.removeFirst()));
        assertThat(cold.open).extracting(EntryFetch::term).containsOnly(2L);
        assertCatchesUp();
    }

    @Test
    void shouldSendASnapshotWithoutWaitingWhenTheEntriesAreDeleted() {
        final List<Entry> entries = cold.load(fetch);

        leader.compact();
        group.write(2);
        group.tick(2);

        assertThat(group.node(3).hash).isEqualTo(leader.hash);
        assertIgnored(entries);
    }

    @Test
    void shouldNotSendFetchedEntriesThatAnotherLeaderHasReplaced() {
        assertCatchesUp();
        group.arrives = message -> false;
        group.write(2);
        cold.isCold = asked -> asked.receiverId() == 3;
        leader.raw.reportUnreachable(3);
        group.settle();
        final EntryFetch late = cold.open.removeFirst();
        final List<Entry> replaced = cold.load(late);
        group.arrives = message -> message.toId() != 1;
        group.elect(2);
        group.raw(2).propose(B);
        group.arrives = message -> true;
        group.tick(2);
        group.elect(1);

        leader.raw.onEntriesFetched(late, replaced);

        assertThat(replaced).extracting(Entry::index).containsExactly(12L, 13L);
        assertThat(leader.storage.term(12)).isEqualTo(2);
        assertThat(leader.raw.hasReady()).isFalse();
        assertCatchesUp();
    }

    @Test
    void shouldKeepVotingAndStoringWhileTheEntriesToApplyAreNotLoaded() {
        final TestNode follower = group.node(2);
        follower.cold.isCold = asked -> asked.fromIndex() == 1;
        follower.restart();

        group.tick(30);
        group.write(2);

        assertThat(leader.appliedIndex).isEqualTo(13);
        assertThat(follower.appliedIndex).isZero();
        assertThat(follower.cold.open).extracting(EntryFetch::receiverId).containsExactly(EntryFetch.STATE_MACHINE);
        follower.endFetch(0);
        group.settle();
        assertThat(follower.hash).isEqualTo(leader.hash);
    }

    @Test
    void shouldNotApplyFetchedEntriesThatASnapshotHasOvertaken() {
        final TestNode slow = group.node(3);
        slow.cold.isCold = asked -> asked.fromIndex() == 1;
        slow.restart();
        group.settle();
        final List<Entry> entries = slow.cold.load(slow.cold.open.getFirst());
        leader.compact();
        group.write(2);
        group.tick(2);

        slow.raw.onEntriesFetched(slow.cold.open.getFirst(), entries);

        assertThat(slow.raw.hasReady()).isFalse();
        assertThat(slow.hash).isEqualTo(leader.hash);
    }

    @Test
    void shouldRefuseWrongEntriesAndKeepWaiting() {
        for (final List<Entry> wrong :
                List.of(List.of(Entry.of(3, 1, A)), List.of(Entry.of(2, 7, A)), cold.entries(2, 7, Long.MAX_VALUE))) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> leader.raw.onEntriesFetched(fetch, wrong))
                    .withMessageContaining("the storage returned a wrong");
        }

        assertCatchesUp();
    }

    @Test
    void shouldRefuseTheEndOfAFetchThatHasNotBegun() {
        leader.endFetch(0);
        cold.isCold = asked -> {
            leader.raw.onEntriesFetched(asked, cold.load(asked));
            return true;
        };

        assertThatIllegalStateException().isThrownBy(group::settle).withMessageContaining("inside Storage.tryEntries");

        cold.isCold = asked -> false;
        assertCatchesUp();
    }

    private void assertIgnored(final List<Entry> entries) {
        leader.raw.onEntriesFetched(fetch, entries);
        assertThat(leader.raw.hasReady()).isFalse();
    }

    private void assertCatchesUp() {
        group.settle();
        while (!cold.open.isEmpty()) {
            leader.endFetch(0);
            group.settle();
        }
        assertThat(group.node(3).hash).isEqualTo(leader.hash);
    }
}
