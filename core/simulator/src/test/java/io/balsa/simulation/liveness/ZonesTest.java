package io.balsa.simulation.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rule that commits need two zones. The nodes 1 and 2 are in zone 1, and node 3 is in zone 2. */
@ExtendWith(QuietNodes.class)
class ZonesTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final MembershipChange REQUIRE = MembershipChange.twoZones(true);
    private static final MembershipChange LIFT = MembershipChange.twoZones(false);

    private final SimCluster cluster = new SimCluster(7, 3, 1, 0, SimLoad.of(20_000_000), RunTrace.NONE);

    @BeforeEach
    void start() {
        cluster.settings().useZones();
        cluster.machines().forEach(SimMachine::configure);
        cluster.start();
        pass(1);
    }

    @Test
    void shouldRejectWritesAndKeepTheLeaderUntilTheRuleIsLifted() {
        assertThat(change(REQUIRE).needsTwoZones()).isTrue();
        cluster.machine(3).retire();
        pass(2);
        final long term = leading().raft().term();
        final long commitIndex = leading().raft().commitIndex();

        pass(12);
        assertThat(leading().node().status().rejectsWrites()).isTrue();
        assertThat(leading().raft().term()).isEqualTo(term);
        assertThat(leading().raft().commitIndex()).isEqualTo(commitIndex);

        assertThat(change(LIFT).needsTwoZones()).isFalse();
        assertThat(leading().node().status().rejectsWrites()).isFalse();
        assertThat(leading().raft().commitIndex()).isGreaterThan(commitIndex);
    }

    @Test
    void shouldRefuseTheRuleWhenAMemberIsDown() {
        cluster.machine(2).retire();
        pass(3);

        assertThatThrownBy(() -> change(REQUIRE)).hasMessageContaining("zone by node={1=1, 2=down, 3=2}");
    }

    @Test
    void shouldRefuseToRemoveTheLastVoterOfTheSecondZone() {
        change(REQUIRE);

        assertThatThrownBy(() -> change(MembershipChange.of(Operation.REMOVE, 3)))
                .hasMessageContaining("or lift the rule");
        assertThat(change(MembershipChange.of(Operation.REMOVE, 2)).needsTwoZones())
                .isTrue();
    }

    @Test
    void shouldLiftTheRuleAndStayJointWhenAZoneIsAwayDuringAJointMembership() {
        change(REQUIRE);
        change(MembershipChange.builder()
                .update(1)
                .transition(Transition.EXPLICIT)
                .build());
        cluster.machine(3).retire();
        pass(2);

        final Membership next = change(LIFT);

        assertThat(next.needsTwoZones()).isFalse();
        assertThat(leading().raft().membership().isJoint()).isTrue();
    }

    private Membership change(final MembershipChange change) {
        final CompletableFuture<Membership> done = leading().node().changeMembership(change);
        pass(1);
        assertThat(done).isDone();
        return done.join();
    }

    private SteppedNode leading() {
        return new CalmOperator(cluster).leading();
    }

    private void pass(final int seconds) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + seconds * SECOND_NS);
    }
}
