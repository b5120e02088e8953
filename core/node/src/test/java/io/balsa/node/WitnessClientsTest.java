package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ReadMode;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that reads from a witness gets its answers from another node. */
class WitnessClientsTest {
    private static final int WITNESS_ID = 3;

    @Test
    void shouldAnswerReadsOfEachModeElsewhere(@TempDir final Path folder) {
        try (LocalCluster cluster = new LocalCluster(
                        folder,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.firstMembers(1, 2)
                                .set(NodeSetting.WITNESS, config.build().nodeId() == WITNESS_ID ? 1 : 0));
                SteppedUser user = new SteppedUser(cluster, WITNESS_ID)) {
            user.write(0);
            final CompletableFuture<Membership> added = cluster.node(cluster.leaderId())
                    .changeMembership(MembershipChange.of(Operation.ADD_WITNESS, WITNESS_ID));
            Spin.until(() -> cluster.doWork() >= 0 && added.isDone());
            user.write(1);

            assertThat(Spin.join(added).isWitness(WITNESS_ID)).isTrue();
            assertThat(user.read()).isEqualTo(2);
            assertThat(user.read(ReadMode.LEASE)).isEqualTo(2);
            assertThat(user.read(ReadMode.LOCAL)).isEqualTo(2);
            assertThat(user.readProblem()).contains("the node is a witness");
            assertThat(cluster.machine(WITNESS_ID).count()).isZero();
        }
    }
}
