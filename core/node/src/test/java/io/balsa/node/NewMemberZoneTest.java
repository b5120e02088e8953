package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.testing.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 3 has reported its zone while it was not a member. The core needs that zone as soon as it is one. */
class NewMemberZoneTest {
    private static final int ZONE = 7;

    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.ZONE, ZONE)
            .set(NodeSetting.SEGMENT_BYTES, 128 << 10)
            .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
            .set(NodeSetting.SNAPSHOT_ENTRIES, 500)
            .set(NodeSetting.SNAPSHOT_RETAINED, 1)
            .set(NodeSetting.LOG_TAIL_ENTRIES, 0));

    @BeforeEach
    void removeNode3() {
        cluster.assertAlike();
        cluster.lead(1);
        cluster.change(MembershipChange.of(Operation.ADD_LEARNER, 2));
        cluster.change(MembershipChange.of(Operation.REMOVE, 3));
        cluster.await(() -> !raft(2).membership().contains(3));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldKnowTheZoneOfAMemberThatAnEntryAdds() {
        cluster.change(MembershipChange.of(Operation.ADD_LEARNER, 3));

        assertThat(zoneOfNode3(1)).isEqualTo(ZONE);
    }

    @Slow
    @Test
    void shouldKnowTheZoneOfAMemberThatASnapshotAdds() {
        cluster.cut(1, 2, true);
        cluster.change(MembershipChange.of(Operation.ADD_LEARNER, 3));
        final long addedIndex = raft(1).lastIndex();
        while (raft(1).baseIndex() < addedIndex) {
            cluster.open();
        }

        cluster.cut(1, 2, false);

        assertThat(zoneOfNode3(2)).isEqualTo(ZONE);
        assertThat(raft(2).baseIndex()).isGreaterThanOrEqualTo(addedIndex);
    }

    /** Returns the zone that the core of a node has in the first cycle in which node 3 is a member. */
    private int zoneOfNode3(final int nodeId) {
        cluster.await(() -> raft(nodeId).membership().contains(3));
        return raft(nodeId).zoneAt(raft(nodeId).membership().slotOf(3));
    }

    private RaftStatus raft(final int nodeId) {
        return cluster.node(nodeId).replica().raft().status();
    }
}
