package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

class WrongCallsTest extends ThreeNodes {
    private static void assertRejected(final Runnable call, final String text) {
        assertThatThrownBy(call::run).isInstanceOf(IllegalStateException.class).hasMessageContaining(text);
    }

    @Test
    void shouldContinueAfterCallsInTheWrongOrder() {
        final RawNode node = leader.raw;
        node.propose(A);
        final Ready first = node.ready();

        assertRejected(node::ready, "still open");
        assertRejected(() -> follower.raw.advance(first), "not the open Ready");
        assertRejected(() -> node.onPersisted(first.number()), "advanceAsync first");
        assertRejected(() -> node.advance(first), "the storage lacks the writes");
        node.advanceAsync(first);
        assertRejected(() -> node.advanceAsync(first), "not the open Ready");
        assertRejected(() -> node.onPersisted(first.number()), "the storage lacks the writes");
        node.propose(B);
        final Ready second = node.ready();
        assertRejected(() -> node.advance(second), "an earlier Ready is not durable");
        assertRejected(() -> node.onPersisted(first.number()), "the storage lacks the writes");
        assertThat(node.status().persistedIndex()).isEqualTo(1);

        leader.storage.save(first);
        node.onPersisted(first.number());
        leader.storage.save(second);
        node.advance(second);
        node.tick();
        settle();
        assertThat(follower.appliedIndex).isEqualTo(3);
    }

    @Test
    void shouldSendNoVoteThatTheStorageLacks() {
        final TestNode voter = node(2);
        voter.raw.step(down(MessageType.VOTE).build());
        final Ready ready = voter.raw.ready();
        voter.storage.setHardState(new HardState(1, 0, 0));

        assertRejected(() -> voter.raw.advance(ready), "the storage lacks the writes");
        assertThat(ready.messages()).isEmpty();
        assertThat(voter.raw.hasReady()).isFalse();
    }

    @Test
    void shouldNoticeASkippedBatch() {
        final TestNode voter = node(2);
        voter.raw.step(down(MessageType.VOTE).build());
        voter.take();
        voter.raw.step(
                down(MessageType.APPEND).entries(List.of(Entry.of(1, 1, A))).build());
        voter.take();
        voter.unwritten.remove();

        assertRejected(voter::write, "the storage lacks the writes");
    }

    @Test
    void shouldNameTheWriteForWhichAnElectionWaits() {
        final RawNode single = new TestNode(leader.config, Membership.ofVoters(1)).raw;
        single.campaign();

        assertThatThrownBy(() -> single.propose(A)).hasMessageContaining("store the Ready");
    }

    @Test
    void shouldNoticeASnapshotWithOldMembersWhenItIsSentOrReplacesEntries() {
        leader.raw.proposeConfChange(addLearner(4));
        settle();
        final Snapshot stale = new Snapshot(2, 1, MEMBERS, A);

        leader.storage.saveSnapshot(stale);
        final Message request =
                up(MessageType.APPEND_RESPONSE).requestSnapshot(1).build();
        assertRejected(() -> leader.raw.step(request), "wrong members");

        follower.storage.saveSnapshot(stale);
        follower.storage.compact(1);
        follower.raw.tick();
        assertRejected(follower.raw::hasReady, "wrong members");
        follower.storage.saveSnapshot(follower.raw.createSnapshot(Entry.of(2, 1, addLearner(4)), A));
        assertThat(follower.raw.hasReady()).isFalse();
    }

    @Test
    void shouldTakeEachChangeOnceAndInOrder() {
        leader.raw.proposeConfChange(addLearner(4));
        assertThatThrownBy(() -> leader.raw.proposeConfChange(addLearner(5)))
                .hasMessageContaining("MEMBERSHIP_PENDING");
        settle();
        leader.raw.proposeConfChange(addLearner(5));
        settle();
        follower.restart();
        final RawNode node = follower.raw;
        final Ready ready = node.ready();
        final List<Entry> entries = ready.committedEntries();

        assertRejected(() -> node.applyConfChange(entries.get(0)), "not the next change");
        assertRejected(() -> node.applyConfChange(entries.get(2)), "not the next change");
        assertThat(node.applyConfChange(entries.get(1)).learners()).containsExactly(4);
        assertRejected(() -> node.advance(ready), "pass its entry to applyConfChange");
        assertThat(node.applyConfChange(entries.get(2)).learners()).containsExactly(4, 5);
        assertRejected(() -> node.applyConfChange(entries.get(2)), "not the next change");
        node.advance(ready);
    }

    @Test
    void shouldNoticeWhenUnappliedEntriesAreDeleted() {
        leader.raw.propose(A);
        leader.work();
        assertRejected(() -> leader.raw.createSnapshot(Entry.of(2, 1, A), A), "must end at an applied entry");
        leader.storage.saveSnapshot(new Snapshot(2, 1, MEMBERS, A));
        leader.storage.compact(2);
        leader.raw.tick();

        assertRejected(leader.raw::hasReady, "compact only up to the last applied entry");
    }

    @Test
    void shouldDeliverAgainWhenTheStorageHasReturnedAWrongEntry() {
        follower.restart();
        final List<Entry> right = follower.storage.entries(1, 2, 0);
        follower.storage.append(List.of(Entry.of(1, 7, A)));
        assertRejected(follower.raw::ready, "wrong entry");

        follower.storage.append(right);
        assertThat(follower.raw.ready().committedEntries()).isEqualTo(right);
    }

    @Test
    void shouldNotStartWhenCommittedEntriesAreMissing() {
        follower.storage.setHardState(new HardState(1, 1, 2));

        assertRejected(follower::restart, "the storage has lost entries");
    }
}
