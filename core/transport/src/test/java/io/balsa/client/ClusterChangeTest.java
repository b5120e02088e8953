package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.rig.Background;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests requests to change the members, which go to the leader over the network. */
class ClusterChangeTest {
    private final FakeCluster cluster = new FakeCluster(3, 2);

    @AfterEach
    void close() {
        cluster.close();
    }

    private CompletableFuture<String> ask(final String members) {
        final ClientConfig config = ClientConfig.builder()
                .members(members)
                .clusterId(FakeCluster.CLUSTER_ID)
                .requestTimeout(Duration.ofSeconds(30))
                .build();
        return Background.supply(() -> ClusterChange.send(config, ClusterOperation.REMOVE, 9));
    }

    @Test
    void shouldReachTheLeaderWhenOnlyAFollowerIsNamed() throws Exception {
        final CompletableFuture<String> asked = ask(cluster.address(1));
        cluster.runUntil(asked::isDone);

        assertThat(asked.get(0, TimeUnit.SECONDS)).isEqualTo("after [REMOVE 9]");
        assertThat(cluster.node(2).changes).containsExactly("REMOVE 9");
    }

    @Test
    void shouldSendTheRequestAgainWhenTheLeaderChangesBeforeItAnswers() throws Exception {
        cluster.node(2).mute = true;
        final CompletableFuture<String> asked = ask(cluster.members());
        cluster.runUntil(() -> !cluster.node(2).changes.isEmpty());

        cluster.elect(3);
        cluster.runUntil(asked::isDone);

        assertThat(asked.get(0, TimeUnit.SECONDS)).isEqualTo("after [REMOVE 9]");
        assertThat(cluster.node(3).changes).hasSize(1);
    }

    @Test
    void shouldSendTheRequestAgainWhenTheLeaderIsNotReady() throws Exception {
        cluster.node(2).changeStatus = ResponseStatus.CHANGE_DELAYED;
        final CompletableFuture<String> asked = ask(cluster.members());
        cluster.runUntil(() -> !cluster.node(2).changes.isEmpty());
        assertThat(asked).isNotDone();

        cluster.node(2).changeStatus = ResponseStatus.OK;
        cluster.runUntil(asked::isDone);

        assertThat(asked.get(0, TimeUnit.SECONDS)).startsWith("after [REMOVE 9, REMOVE 9");
    }

    @Test
    void shouldNameTheReasonWhenTheLeaderRejectsTheChangeOrDoesNotKnowTheOutcome() {
        cluster.node(2).changeStatus = ResponseStatus.CHANGE_REFUSED;
        final CompletableFuture<String> refused = ask(cluster.members());
        cluster.runUntil(refused::isDone);
        cluster.node(2).changeStatus = ResponseStatus.OUTCOME_UNKNOWN;
        final CompletableFuture<String> unknown = ask(cluster.members());
        cluster.runUntil(unknown::isDone);

        assertThatThrownBy(refused::join)
                .hasCauseExactlyInstanceOf(ClientException.class)
                .hasMessageContaining("after [REMOVE 9]");
        assertThatThrownBy(unknown::join)
                .hasCauseInstanceOf(IndeterminateOutcomeException.class)
                .hasMessageContainingAll(
                        "may or may not have taken effect: request=REMOVE 9", "OUTCOME_UNKNOWN after [REMOVE 9, ");
    }

    /** The next leader may have the entry of the first request in its log, and commits it after its rejection. */
    @Test
    void shouldNotKnowTheOutcomeWhenARepeatedRequestIsRejected() {
        cluster.node(2).mute = true;
        cluster.node(3).changeStatus = ResponseStatus.CHANGE_REFUSED;
        final CompletableFuture<String> asked = ask(cluster.members());
        cluster.runUntil(() -> !cluster.node(2).changes.isEmpty());

        cluster.elect(3);
        cluster.runUntil(asked::isDone);

        assertThatThrownBy(asked::join)
                .hasCauseInstanceOf(IndeterminateOutcomeException.class)
                .hasMessageContainingAll("may or may not have taken effect: request=REMOVE 9", "after [REMOVE 9]");
    }

    @Test
    void shouldGiveUpWhenTheLeaderClosesEachConnection() {
        cluster.node(2).mute = true;
        final CompletableFuture<String> asked = ask(cluster.address(2));
        cluster.runUntil(this::hangUpWhenAsked, asked::isDone);

        assertThatThrownBy(asked::join)
                .hasCauseInstanceOf(IndeterminateOutcomeException.class)
                .hasMessageContaining("request=REMOVE 9");
    }

    private void hangUpWhenAsked() {
        if (!cluster.node(2).changes.isEmpty()) {
            cluster.kill(2);
            cluster.start(2);
            cluster.node(2).mute = true;
        }
    }
}
