package io.balsa.consensus.raw;

import static io.balsa.consensus.raw.ThreeNodes.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateMessagesTest {
    private final TestGroup group = new TestGroup();
    private final RawNode leader = group.raw(1);

    @Test
    void shouldSendNoSnapshotBecauseOfAnyOldMessage() {
        group.arrives = message -> message.toId() != 3;
        group.write(10);
        group.arrives = message -> true;
        group.tick(1);
        group.node(1).compact();
        assertThat(group.sent).anyMatch(Message::reject);

        for (int round = 0; round < 2; round++) {
            for (final Message old : List.copyOf(group.sent)) {
                leader.reportUnreachable(3);
                for (int i = 0; i < 3; i++) {
                    group.raw(old.toId()).step(old);
                    assertThat(leader.progress(3).orElseThrow().matchIndex()).isEqualTo(11);
                }
                group.settle();
            }
        }

        assertThat(group.sent(MessageType.SNAPSHOT)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRepairAFollowerThatHasLostItsStorage(final boolean isCompacted) {
        group.write(10);
        if (isCompacted) {
            group.node(1).compact();
        }
        final TestNode emptied = group.start(3);
        // The node throws for a heartbeat that shows its loss.
        group.arrives = message -> message.type() != MessageType.HEARTBEAT;

        leader.reportUnreachable(3);
        group.settle();

        assertThat(emptied.appliedIndex).isEqualTo(11);
        assertThat(emptied.hash).isEqualTo(group.node(1).hash);
    }

    @Test
    void shouldRepeatAnIgnoredSnapshotWithPausesAndAskForANewerOne() {
        final TestNode node = group.node(1);
        node.compact();
        assertThat(node.storage.isSnapshotWanted()).isFalse();
        group.change(MembershipChange.builder().addLearner(4));

        final List<Integer> snapshotTicks = new ArrayList<>();
        for (int tick = 0; tick < 40; tick++) {
            leader.tick();
            for (int read = 0; read < 5; read++) {
                leader.readIndex(A);
                for (int i = answerAsANewMemberOfRaftRs(); i > 0; i--) {
                    snapshotTicks.add(tick);
                }
            }
        }
        assertThat(snapshotTicks).containsExactly(0, 1, 3, 7, 15, 25, 35);
        assertThat(node.storage.isSnapshotWanted()).isTrue();

        node.compact();
        group.start(4);
        group.tick(10);
        assertThat(group.node(4).appliedIndex).isEqualTo(2);
        assertThat(node.storage.isSnapshotWanted()).isFalse();
    }

    @Test
    void shouldAskForANewerSnapshotWhenOneThatListsTheReceiverHasFailed() {
        group.arrives = message -> message.toId() != 3;
        group.write(2);
        group.node(1).compact();
        group.arrives = message -> message.type() != MessageType.SNAPSHOT;

        group.tick(1);
        assertThat(group.sent(MessageType.SNAPSHOT)).hasSize(1);
        assertThat(group.node(1).storage.isSnapshotWanted()).isFalse();
        group.tick(1);
        assertThat(group.node(1).storage.isSnapshotWanted()).isTrue();
    }

    @Test
    void shouldAskTheStorageForNoSnapshotBecauseOfAnOldOrForeignRequest() {
        leader.stepDown();
        group.tick(1);
        group.nodes.values().forEach(node -> node.raw.forgetLeader());
        leader.campaign();
        group.settle();
        assertThat(leader.progress(2)).isPresent();
        final Message.Builder request =
                ThreeNodes.up(MessageType.APPEND_RESPONSE).reject(true).requestSnapshot(1_000);

        leader.step(request.build());
        leader.step(request.from(9).term(2).build());
        group.settle();

        assertThat(group.node(1).storage.isSnapshotWanted()).isFalse();
    }

    /** Node 4 has an empty log, and ignores each snapshot. Returns their number. */
    private int answerAsANewMemberOfRaftRs() {
        int snapshots = 0;
        do {
            for (final Message m : group.node(1).sent()) {
                final Message.Builder answer =
                        ThreeNodes.up(MessageType.APPEND_RESPONSE).from(4);
                if (m.toId() != 4) {
                    group.raw(m.toId()).step(m);
                    group.node(m.toId()).sent().forEach(leader::step);
                    continue;
                } else if (m.type() == MessageType.SNAPSHOT) {
                    assertThat(++snapshots).isLessThan(100);
                    leader.reportSnapshot(4, true);
                } else if (m.type() == MessageType.HEARTBEAT) {
                    answer.type(MessageType.HEARTBEAT_RESPONSE).context(m.context());
                } else {
                    answer.reject(true).index(m.index());
                }
                leader.step(answer.build());
            }
        } while (leader.hasReady());
        return snapshots;
    }

    @Test
    void shouldTransferToTheLowestPriorityWithoutATick() {
        group.raw(3).configure(group.node(3).config.toBuilder().priority(-1).build());

        leader.transferLeader(3);
        group.settle();

        assertThat(group.leaderId()).isEqualTo(3);
        assertThat(group.sent(MessageType.VOTE))
                .as("for voters of raft-rs")
                .filteredOn(vote -> vote.fromId() == 3)
                .extracting(Message::priority)
                .containsOnly(Integer.MAX_VALUE);
    }
}
