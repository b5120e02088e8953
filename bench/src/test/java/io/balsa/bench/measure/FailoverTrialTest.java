package io.balsa.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FailoverTrialTest {
    private static final int LEADER = 2;

    private volatile boolean isKilled;

    @Test
    void shouldEndWithTheFirstAcknowledgementOfACommandSentAfterTheKill() throws Exception {
        final FailoverTrial.Result result = run(3_600, new Cluster(3));

        assertThat(result.node()).isEqualTo(LEADER);
        assertThat(result.recoveryNs()).isPositive();
        assertThat(result.unknown()).isGreaterThanOrEqualTo(3);
        assertThat(result.acknowledged().isEmpty()).isFalse();
    }

    @Test
    void shouldReportNoRecoveryWhenOnlyEarlierCommandsAreAcknowledged() throws Exception {
        assertThat(run(0.1, new Cluster(Integer.MAX_VALUE)).recoveryNs()).isNull();
    }

    private FailoverTrial.Result run(final double seconds, final Cluster cluster) throws Exception {
        final LoadSpec load = new LoadSpec("failover", 0, Arrivals.constant(1_000), 0, seconds, 5, true);
        final FailoverTrial.Killer killer = node -> {
            Spin.join(cluster.firstCommand);
            isKilled = node == LEADER;
        };
        return FailoverTrial.run(cluster, load, 0, () -> LEADER, killer, null);
    }

    /** Acknowledges the earlier commands only after the kill, and fails the first later ones. */
    private final class Cluster extends CallbackClient {
        private final CompletableFuture<Void> firstCommand = new CompletableFuture<>();
        private final List<Long> earlier = new ArrayList<>();
        private int failures;

        Cluster(final int failures) {
            this.failures = failures;
        }

        @Override
        public boolean offer(final long tag) {
            if (isKilled) {
                earlier.forEach(each -> onAnswer(each, null));
                earlier.clear();
                onAnswer(tag, failures-- > 0 ? "no leader" : null);
            } else {
                earlier.add(tag);
                firstCommand.complete(null);
            }
            return true;
        }

        @Override
        public void close() {}
    }
}
