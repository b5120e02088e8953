package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RawNodeTest extends ThreeNodes {
    @Test
    void shouldCommitWhatAFollowerProposes() {
        assertThat(follower.raw.propose(B, A)).isZero();
        follower.raw.proposeConfChange(addLearner(4));
        settle();

        assertThat(third.storage.entries(2, 4, Long.MAX_VALUE))
                .containsExactly(new Entry(2, 1, A, B, null), Entry.of(3, 1, addLearner(4)));
        assertThat(third.members.learners()).containsExactly(4);
    }

    @Test
    void shouldRefuseRequestsWhenNoLeaderIsKnown() {
        final RawNode node = node(1).raw;
        for (final Runnable request :
                List.<Runnable>of(() -> node.propose(A), () -> node.readIndex(A), () -> node.transferLeader(2))) {
            assertThatThrownBy(request::run)
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.reason()).isEqualTo(Refusal.NO_LEADER));
        }
        assertThat(node.step(up(MessageType.PROPOSE)
                        .entries(List.of(Entry.of(0, 0, A)))
                        .build()))
                .isFalse();
        assertThat(node.hasReady()).isFalse();
    }

    @Test
    void shouldDropTheProposalsOfARemovedNode() {
        leader.raw.proposeConfChange(
                ConfChange.of(MembershipChange.builder().remove(3).build()));
        settle();
        third.raw.propose(A);

        assertThat(leader.raw.step(third.sent().get(0))).isFalse();
        assertThat(leader.raw.hasReady()).isFalse();
    }

    @Test
    void shouldNotCopyAllWaitingEntriesForEachWrite() {
        final Runnable batch = () -> {
            IntStream.range(0, 16).forEach(i -> leader.raw.propose(A));
            leader.take();
        };
        IntStream.range(0, 1_000).forEach(i -> batch.run());
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long beforeBytes = threads.getCurrentThreadAllocatedBytes();

        for (int i = 0; i < 1_000; i++) {
            leader.write();
            batch.run();
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes).isLessThan(16 << 20);
    }

    @Test
    void shouldAcceptAProposalDirectlyAfterTheElection() {
        final TestNode single = new TestNode(RaftConfig.builder(1).build(), Membership.ofVoters(1));
        single.raw.campaign();
        single.take();
        single.write();

        assertThat(single.raw.propose(A)).isEqualTo(2);
        assertThat(single.take().entries()).containsExactly(Entry.of(1, 1, new byte[0]), Entry.of(2, 1, A));
    }

    @Test
    void shouldTransferLeadershipWhenAFollowerAsks() {
        follower.raw.transferLeader(3);
        settle();

        assertThat(leader.raw.status().leaderId()).isEqualTo(3);
    }

    @Test
    void shouldLimitTheAppendsOfOnePeer() {
        assertThat(follower.raw.limitInflightAppends(3, 2)).isTrue();
        assertThat(follower.raw.limitInflightAppends(4, 2)).isFalse();
        follower.raw.configure(
                follower.config.toBuilder().maxEntriesPerAppend(1).build());
        leader.raw.transferLeader(2);
        settle();

        IntStream.range(0, 4).forEach(i -> follower.raw.propose(A));

        assertThat(follower.sent()).extracting(Message::to).containsExactly(1, 1, 1, 1, 3, 3);
    }

    @Test
    void shouldSplitLargeAppends() {
        IntStream.of(400_000, 400_000, 400_000, 5_000_000).forEach(bytes -> leader.raw.propose(new byte[bytes]));

        assertThat(leader.sent())
                .filteredOn(m -> m.to() == 2)
                .extracting(m -> m.entries().size())
                .containsExactly(2, 1, 1);
    }

    @Test
    void shouldTakeOrRejectAnAppendWithSeveralTermsAsAWhole() {
        final List<Entry> entries = List.of(Entry.of(2, 1, A), Entry.of(3, 2, A), Entry.of(4, 4, A));

        follower.raw.step(down(MessageType.APPEND)
                .term(4)
                .index(2)
                .logTerm(1)
                .entries(entries.subList(1, 3))
                .build());
        assertThat(follower.sent())
                .containsExactly(up(MessageType.APPEND_RESPONSE)
                        .term(4)
                        .reject(true)
                        .index(2)
                        .rejectHint(1)
                        .logTerm(1)
                        .commit(1)
                        .build());

        follower.raw.step(down(MessageType.APPEND)
                .term(4)
                .index(1)
                .logTerm(1)
                .entries(entries)
                .commit(4)
                .build());
        assertThat(follower.sent())
                .containsExactly(
                        up(MessageType.APPEND_RESPONSE)
                                .term(4)
                                .index(1)
                                .commit(4)
                                .build(),
                        up(MessageType.APPEND_RESPONSE)
                                .term(4)
                                .index(4)
                                .commit(4)
                                .build());
        assertThat(follower.appliedIndex).isEqualTo(4);
    }

    @Test
    void shouldAcknowledgeASnapshotOnlyWhenItIsDurable() {
        follower.raw.step(down(MessageType.SNAPSHOT)
                .snapshot(new Snapshot(9, 1, MEMBERS, new byte[8]))
                .build());

        assertThat(follower.take().messages()).isEmpty();
        assertThat(follower.raw.hasReady()).isFalse();
        follower.write();
        assertThat(follower.take().messages())
                .containsExactly(
                        up(MessageType.APPEND_RESPONSE).index(9).commit(9).build());
    }

    @Test
    void shouldSendASnapshotWhenAFollowerOfRaftRsAsks() {
        leader.compact();
        leader.raw.step(up(MessageType.APPEND_RESPONSE)
                .reject(true)
                .index(1)
                .requestSnapshot(1)
                .build());

        assertThat(leader.sent())
                .containsExactly(down(MessageType.SNAPSHOT)
                        .snapshot(leader.storage.snapshot(1))
                        .build());
    }

    @Test
    void shouldSyncTheCommitIndexBeforeItDeliversAChange() {
        final Entry change = Entry.of(2, 1, addLearner(4));
        follower.raw.step(down(MessageType.APPEND)
                .index(1)
                .logTerm(1)
                .entries(List.of(change))
                .commit(2)
                .build());
        assertThat(follower.take().hardState()).isNull();
        follower.write();

        final Ready mark = follower.take();
        assertThat(mark.hardState()).isEqualTo(new HardState(1, 1, 2));
        assertThat(mark.mustSync()).isTrue();
        assertThat(mark.committedEntries()).isEmpty();
        follower.write();
        assertThat(follower.take().committedEntries()).containsExactly(change);

        follower.raw.rejectConfChange(change);
        assertThat(follower.raw.status().membership()).isEqualTo(MEMBERS);
        assertThat(follower.raw.status().isPromotable()).isTrue();
    }

    @Test
    void shouldSendRequestedSnapshotWhenFollowerAnswersNothingElse() {
        final int[] none = {};
        final TestNode node = new TestNode(
                RaftConfig.builder(1).build(), Membership.of(new int[] {1}, none, new int[] {2}, none, false));
        node.raw.campaign();
        node.work();
        final Message request = Message.builder(MessageType.APPEND_RESPONSE)
                .from(2)
                .to(1)
                .term(1)
                .reject(true)
                .requestSnapshot(1)
                .build();
        node.raw.step(request);
        assertThat(node.sent()).isEmpty();

        node.compact();
        node.raw.step(request);

        assertThat(node.sent()).extracting(Message::type).containsExactly(MessageType.SNAPSHOT);
    }

    @Test
    void shouldRefuseWitnessesAndZones() {
        assertThatThrownBy(() ->
                        ConfChange.of(MembershipChange.builder().addWitness(4).build()))
                .hasMessageContaining("no witnesses");
        assertThatThrownBy(() -> ConfChange.of(MembershipChange.twoZones(true))).hasMessageContaining("zones");
        assertThatThrownBy(() -> new TestNode(leader.config, MEMBERS.withWitnesses(3)))
                .hasMessageContaining("no witnesses");
    }
}
