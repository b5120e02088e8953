package io.balsa.simulation.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The nodes 1 to 3 are full voters, and node 4 runs as a witness. */
@ExtendWith(QuietNodes.class)
class NewWitnessTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final SimCluster cluster = new SimCluster(7, 4, 1, 0, SimLoad.of(20_000_000), RunTrace.NONE);

    @BeforeEach
    void start() {
        cluster.settings().useWitnesses();
        cluster.machines().forEach(SimMachine::configure);
        cluster.start();
        pass(1);
    }

    @Test
    void shouldAddAWitnessWhileAMemberIsDown() {
        cluster.machine(2).retire();
        pass(3);

        assertThat(change(Operation.ADD_WITNESS, 4).isWitness(4)).isTrue();
    }

    private Membership change(final Operation operation, final int nodeId) {
        final CompletableFuture<Membership> done =
                new CalmOperator(cluster).leading().node().changeMembership(MembershipChange.of(operation, nodeId));
        pass(1);
        assertThat(done).isDone();
        return done.join();
    }

    private void pass(final int seconds) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + seconds * SECOND_NS);
    }
}
