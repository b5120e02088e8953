package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.MembershipChange;
import org.junit.jupiter.api.Test;

class RequestedSnapshotTest {
    @Test
    void shouldKeepAcknowledgedEntriesWhenTheLeaderHasOnlyAnOlderSnapshot() {
        final TestGroup group = new TestGroup();
        final TestNode follower = group.node(2);
        group.node(1).compact();
        group.arrives = message -> message.commit() < 2;
        group.write(1);
        group.arrives = message -> true;

        follower.requestSnapshot();
        follower.raw.step(ThreeNodes.down(MessageType.SNAPSHOT)
                .snapshot(group.node(1).storage.snapshot(1))
                .build());
        group.write(5);
        group.tick(3);
        assertThat(follower.storage.firstIndex()).isEqualTo(1);
        assertThat(follower.storage.lastIndex()).isEqualTo(2);
        assertThat(group.node(1).storage.isSnapshotWanted()).isTrue();

        follower.hash = -1;
        group.node(1).compact();
        group.tick(2);
        group.write(1);
        assertThat(follower.appliedIndex).isEqualTo(8);
        assertThat(follower.hash).isEqualTo(group.node(1).hash);
    }

    /** The new leader can commit its first entry only with the node that waits for a snapshot. */
    @Test
    void shouldGetTheSnapshotFromTheNextLeader() {
        final TestGroup group = new TestGroup();
        group.nodes.remove(1L);
        group.node(2).requestSnapshot();
        group.tick(40);
        assertThat(group.leaderId()).isEqualTo(3);

        group.node(3).compact();
        group.tick(2);

        assertThat(group.node(2).storage.appliedIndex()).isEqualTo(2);
        assertThat(group.raw(2).status().isPromotable()).isTrue();
    }

    @Test
    void shouldGiveUpWhenNoOtherNodeCanLead() {
        final TestGroup group = new TestGroup();
        group.arrives = message -> message.toId() != 3;
        group.write(1);
        group.nodes.remove(1L);
        group.arrives = message -> true;
        group.node(2).requestSnapshot();

        group.tick(40);
        assertThat(group.raw(2).isSnapshotRequested()).isTrue();
        group.tick(60);

        assertThat(group.raw(2).isSnapshotRequested()).isFalse();
        assertThat(group.leaderId()).isEqualTo(2);
    }

    @Test
    void shouldGiveUpWhenItMustApplyTheRemovalOfTheLeader() {
        final TestGroup group = new TestGroup(settings -> {}, 1, 2);
        group.raw(1)
                .proposeConfChange(
                        ConfChange.of(MembershipChange.builder().remove(1).build()));
        group.node(1).sent().forEach(group.raw(2)::step);
        group.node(2).requestSnapshot();

        group.tick(100);

        assertThat(group.raw(2).isSnapshotRequested()).isFalse();
        assertThat(group.leaderId()).isEqualTo(2);
    }

    @Test
    void shouldKeepTheRequestWhileTheNodeIsCutOff() {
        final TestGroup group = new TestGroup();
        final TestNode damaged = group.node(2);
        group.arrives = message -> message.toId() != 2 && message.fromId() != 2;
        damaged.hash = -1;
        damaged.requestSnapshot();
        group.write(3);
        group.tick(100);

        group.arrives = message -> true;
        group.tick(3);
        assertThat(damaged.appliedIndex).isEqualTo(1);
        assertThat(damaged.raw.status().isPromotable()).isFalse();
        group.node(1).compact();
        group.tick(3);

        assertThat(damaged.hash).isEqualTo(group.node(1).hash);
        assertThat(damaged.raw.isSnapshotRequested()).isFalse();
    }

    @Test
    void shouldDeliverNoBacklogAfterTheRequest() {
        final TestGroup group = new TestGroup(settings -> settings.maxCommittedBytesPerReady(1));
        final TestNode damaged = group.node(2);
        group.write(5);
        damaged.restart();
        group.raw(1).ping();
        group.node(1).sent().stream().filter(m -> m.toId() == 2).forEach(damaged.raw::step);
        assertThat(damaged.take().committedEntries()).hasSize(1);
        damaged.write();
        damaged.apply(entry -> {});

        damaged.requestSnapshot();
        group.tick(3);

        assertThat(damaged.appliedIndex).isEqualTo(1);
    }

    /** The state machine was still writing a snapshot of its damaged state when the leader's snapshot arrived. */
    @Test
    void shouldKeepTheReceivedSnapshotWhenAnOwnOneHasTheSameIndex() {
        final TestGroup group = new TestGroup();
        final TestNode damaged = group.node(2);
        final Snapshot own =
                damaged.raw.createSnapshot(damaged.storage.entries(1, 2, 0).get(0), new byte[Long.BYTES]);
        group.node(1).compact();
        damaged.requestSnapshot();
        group.tick(1);

        damaged.storage.saveSnapshot(own);
        damaged.restart();

        assertThat(damaged.hash).isEqualTo(group.node(1).hash);
    }

    @Test
    void shouldRefuseWhenNoOtherNodeLeads() {
        final TestGroup group = new TestGroup();

        assertThatThrownBy(group.raw(1)::requestSnapshot).hasMessageContaining("transfer the leadership first");
        assertThatThrownBy(group.start(4).raw::requestSnapshot).hasMessageContaining("NO_LEADER");
    }
}
