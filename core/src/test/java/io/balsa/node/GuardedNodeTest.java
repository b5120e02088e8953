package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.log.LogCursor;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees that a node gives to a state machine with users. */
final class GuardedNodeTest {
    /** Enables rights without any user, so that every later command is refused. */
    private static final byte[] ENABLE =
            request(KvRequestLayout.CHANGE_RIGHTS, 0, new byte[] {0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0});

    private static final byte[] PUT = request(KvRequestLayout.PUT, 1, new byte[4000]);

    private final SteppedCluster cluster = new SteppedCluster(
            config -> config.set(NodeSetting.APPLY_BEFORE_PERSIST, 1).set(NodeSetting.APPLY_BATCH, 1));
    private final KvStateMachine[] stores = new KvStateMachine[SteppedCluster.SIZE + 1];
    private long session;

    @BeforeEach
    void startStores() {
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            cluster.stop(nodeId);
            start(nodeId);
        }
        cluster.awaitCommandVersion(KvRequestLayout.COMMAND_VERSION);
        cluster.lead(1);
        session = cluster.open();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldLogOnlyOneShortEntryForTheCommandsOfAnUnknownClient() {
        cluster.command(1, session, 1, ENABLE);

        final String refusal = cluster.command(1, session, 2, PUT);
        final long lastIndex = cluster.node(1).status().lastIndex();
        for (int sequence = 3; sequence < 20; sequence++) {
            assertThat(cluster.command(1, session, sequence, PUT)).isEqualTo(refusal);
        }
        cluster.command(1, session, 20, new byte[0]);
        cluster.command(1, session, 21, request(KvRequestLayout.LOGIN, 0, PUT));
        cluster.command(1, session, 22, request(KvRequestLayout.SALT, 0, PUT));
        cluster.command(1, session, 23, KvLogins.asUser(KvLogins.newToken(), PUT));
        cluster.command(1, session, 24, KvLogins.asThisProcess(PUT));

        assertThat(cluster.node(1).status().lastIndex()).isEqualTo(lastIndex);
        final LogCursor entry = cluster.node(1).replica().log().newCursor();
        entry.seek(lastIndex);
        assertThat(entry.next(lastIndex)).isTrue();
        assertThat(entry.payloadLength()).isLessThan(64);
        cluster.assertAlike();
    }

    @Test
    void shouldRepeatTheAnswerWhenTheRightHasEndedSinceTheCommandWasApplied() {
        final String first = cluster.command(1, session, 1, PUT);
        final String second = cluster.command(1, session, 2, ENABLE);
        cluster.lead(2);

        assertThat(cluster.command(2, session, 1, PUT)).isEqualTo(first);
        assertThat(cluster.command(2, session, 2, ENABLE)).isEqualTo(second);
    }

    @Test
    void shouldTrustItsRightsAfterARestartOnlyIfTheLogDoesNotChangeThem() {
        cluster.command(1, session, 1, PUT);
        cluster.assertAlike();
        cluster.stop(2);
        start(2);
        assertThat(isTrusted(2)).isTrue();

        cluster.command(1, session, 2, ENABLE);
        cluster.assertAlike();
        cluster.stop(2);
        start(2);

        cluster.await(() -> isTrusted(2));
        assertThat(stores[2].stateGuard().isGuarding()).isTrue();
    }

    @Test
    void shouldServeNoKeyWithOldRightsWhenItsDiskWasEmptied() {
        cluster.command(1, session, 1, PUT);
        cluster.command(1, session, 2, ENABLE);
        cluster.assertAlike();
        cluster.stop(2);
        stores[2] = new KvStateMachine();
        cluster.start(2, stores[2], config -> config.dataDirectory(Path.of("/empty")));

        cluster.await(() -> stores[2].size() > 0 && isTrusted(2));

        assertThat(stores[2].stateGuard().isGuarding()).isTrue();
    }

    @Test
    void shouldDistrustItsRightsWhenRemoved() {
        cluster.change(MembershipChange.of(MembershipChange.Operation.REMOVE, 1));

        assertThat(isTrusted(1)).isFalse();
    }

    @Test
    void shouldEnforceNewRightsOnlyWhenTheyAreOnItsDisk() {
        cluster.pause(1, true);
        cluster.send(1, session, 1, PUT);
        cluster.send(1, session, 2, ENABLE);

        // The leader runs without its sync agent.
        cluster.await(() -> {
            cluster.node(1).invokedAgents().consensus().invoke();
            return stores[2].stateGuard().isGuarding() && stores[1].size() == 1;
        });

        assertThat(stores[1].stateGuard().isGuarding()).isFalse();
        cluster.pause(1, false);
        cluster.assertAlike();
    }

    private void start(final int nodeId) {
        stores[nodeId] = new KvStateMachine();
        cluster.start(nodeId, stores[nodeId], config -> {});
    }

    private boolean isTrusted(final int nodeId) {
        return cluster.node(nodeId).replica().applier().state().rights().areRightsTrusted();
    }

    private static byte[] request(final int operation, final int keyLength, final byte[] body) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + body.length];
        KvRequestLayout.putHeader(new UnsafeBuffer(request), 0, operation, keyLength, body.length - keyLength, 0);
        System.arraycopy(body, 0, request, KvRequestLayout.HEADER_LENGTH, body.length);
        return request;
    }
}
