package io.balsa.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftStatus;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Host 3 misses the first entries of many groups. Soon after its return, it alone can tell host 2 of a lost disk. */
@Slow
class EmptiedHostTest {
    private static final int GROUPS = 300;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    private final ScaleCluster cluster = new ScaleCluster(1, 3, (id, settings) -> settings);

    @ParameterizedTest(name = "all hosts restart: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepAnEmptiedHostFromVoting(final boolean allRestart) {
        createOn(3);
        // An id that only a silent host holds is not founded again, so host 1 must see these replicas.
        createOn(1);
        assertThat(replicasOn(3).filter(raft -> raft.lastIndex() == 0).count()).isGreaterThan(GROUPS / 2);
        cluster.kill(3);
        createOn(2);
        awaitCommitsOn(2);
        cluster.passMs(2_000);
        if (allRestart) {
            cluster.restart();
        } else {
            cluster.start(3);
        }
        awaitCommitsOn(2);
        awaitCommitsOn(3);
        cluster.passMs(50);

        cluster.kill(1);
        cluster.kill(2);
        cluster.startEmpty(2);
        createOn(2);
        cluster.passMs(2_000);

        assertThat(replicasOn(2).filter(RaftStatus::mayVote).count()).isZero();
    }

    private void createOn(final int hostId) {
        IntStream.range(0, GROUPS)
                .forEach(id -> cluster.call(cluster.host(hostId).agents().host().create(id, 1, 2, 3)));
        cluster.awaitCalls();
    }

    private void awaitCommitsOn(final int hostId) {
        Spin.stepUntil(
                () -> cluster.passMs(10),
                () -> IntStream.range(0, GROUPS).allMatch(cluster.host(hostId).agents()::has)
                        && replicasOn(hostId).allMatch(raft -> raft.reportableIndex() > 0));
    }

    private Stream<RaftStatus> replicasOn(final int hostId) {
        return IntStream.range(0, GROUPS)
                .mapToObj(id -> Objects.requireNonNull(
                                cluster.host(hostId).agents().replica(id))
                        .raft());
    }
}
