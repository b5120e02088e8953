package io.balsa.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.UnknownGroupException;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.RaftHost;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts all frames of a client that knows only host 1: also those for connections, channels, the session, the command and pings. */
@Slow
class FindingGroupsTest {
    private static final int NOWHERE = 999;
    /** Longer than any news between hosts, and than the wait for a silent host. */
    private static final int SETTLE_MS = 600;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    private ScaleCluster cluster;

    @Test
    void shouldNeedFewMessagesAmongTwelveHosts() {
        findAmong(12);
    }

    @Thorough
    @Test
    void shouldNeedFewMessagesAmongAHundredHosts() {
        findAmong(100);
    }

    private void findAmong(final int hosts) {
        start(hosts);
        assertThat(messagesOf("a group", () -> command(0))).isLessThan(25);
        assertThat(messagesOf(
                        "no group",
                        () -> assertThatThrownBy(() -> command(NOWHERE))
                                .cause()
                                .isInstanceOf(UnknownGroupException.class)
                                .hasMessageStartingWith("no host has the group")))
                .isLessThan(30);

        cluster.create(5);
        cluster.awaitCalls();
        command(1);
        move(1, 5, hosts - 3);
        assertThat(messagesOf("a moved group", () -> command(1))).isLessThan(25);

        cluster.create(hosts - 4);
        cluster.awaitCalls();
        assertThat(messagesOf("a group of this moment", () -> command(2))).isLessThan(25);
    }

    @Thorough
    @Test
    void shouldNameOnlyTheSilentHostWhenItMayHaveTheGroup() {
        start(12);
        cluster.create(7);
        cluster.awaitCalls();
        cluster.cutPower(7);
        cluster.passMs(SETTLE_MS);

        assertThatThrownBy(() -> command(1)).hasMessageContaining("silent hosts=[10.0.0.7:8000]");

        cluster.start(7);
        command(1);
    }

    @Thorough
    @Test
    void shouldReportARemovedGroupAsUnknown() {
        start(12);
        command(0);
        IntStream.of(10, 11, 12).forEach(id -> cluster.call(host(id).remove(0)));
        cluster.awaitCalls();

        assertThatThrownBy(() -> command(0)).hasMessageContaining("no host has the group");
    }

    @Thorough
    @Test
    void shouldNotCallAGroupUnknownWhenAllItsReplicasHaveFailed() {
        start(12);
        cluster.create(7);
        cluster.awaitCalls();
        cluster.submit(1, Codec.STRING.encode(NoState.POISON));
        assertThatThrownBy(cluster::awaitCalls).hasCauseInstanceOf(IndeterminateOutcomeException.class);

        assertThatThrownBy(() -> command(1)).hasCauseInstanceOf(NoLeaderException.class);
    }

    private void start(final int hosts) {
        cluster = new ScaleCluster(1, hosts, (id, settings) -> settings);
        cluster.create(hosts - 2, hosts - 1, hosts);
        cluster.awaitCalls();
        cluster.awaitLeaders();
        cluster.awaitConnections();
        cluster.passMs(100);
    }

    private void move(final int groupId, final int fromId, final int toId) {
        cluster.call(host(toId).join(groupId, fromId));
        cluster.awaitCalls();
        for (final MembershipChange change : List.of(
                MembershipChange.of(MembershipChange.Operation.ADD_VOTER, toId),
                MembershipChange.of(MembershipChange.Operation.REMOVE, fromId))) {
            cluster.call(host(fromId).group(groupId).changeMembership(change));
            cluster.awaitCalls();
        }
        cluster.call(host(fromId).remove(groupId));
        cluster.awaitCalls();
        cluster.passMs(SETTLE_MS);
    }

    private RaftHost host(final int id) {
        return cluster.host(id).agents().host();
    }

    private void command(final int groupId) {
        cluster.submit(groupId, new byte[1]);
        cluster.awaitCalls();
    }

    private long messagesOf(final String what, final Runnable search) {
        final long before = cluster.clientMessages();
        search.run();
        System.out.println("messages to find " + what + ": " + (cluster.clientMessages() - before));
        return cluster.clientMessages() - before;
    }
}
