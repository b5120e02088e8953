package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.RawHostCalls;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;

/** Hosts with threads and sockets. The plans {@code placement} and {@code fleet} of the simulator check the guards. */
class PlacementTest extends AdministeredHosts {
    private static final int GROUPS = 8;

    private static NodeConfig.Builder placing(final NodeConfig.Builder settings) {
        return settings.set(NodeSetting.PLACEMENT, 1)
                .set(NodeSetting.PLACEMENT_REPLACE_MS, 1_000)
                .set(NodeSetting.ELECTION_TICKS, 20);
    }

    @EndToEnd("hosts")
    @Test
    void shouldGiveAnEmptyHostItsShare() {
        start(2, PlacementTest::placing);

        hosts.create(IntStream.range(0, 2), 1);

        Spin.until(() -> replicaCounts(admin()).equals(List.of(1, 1)));
        Spin.until(() -> sumOf("balsa_placement_moves_total") > 0 && sumOf("balsa_placement_groups_left") == 0);
        Spin.until(() -> sumOf("balsa_placement_at_rest") == 1);
    }

    private double sumOf(final String metric) {
        return hosts.metric(1, metric) + hosts.metric(2, metric);
    }

    @Test
    @Thorough
    void shouldReplaceAHostUnderTlsAndStayClosedToClients() {
        final TestAuthority authority = new TestAuthority(directory.resolve("tls"));
        start(
                3,
                settings -> placing(settings)
                        .tls(authority.node(
                                TlsMode.REQUIRED, 45, settings.build().nodeId())));
        final HostAdmin admin = HostAdmin.of(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .tls(authority.issue(TlsMode.REQUIRED, "bob"))
                .build());
        hosts.create(IntStream.range(0, GROUPS), 1, 2, 3);
        addToAll(1);

        hosts.start(4);
        Spin.until(() -> replicaCounts(admin).equals(List.of(6, 6, 6, 6)));
        hosts.kill(1);
        Spin.until(() -> replicaCounts(admin).equals(List.of(GROUPS, GROUPS, GROUPS)) && isHealthy(admin));

        assertThat(addToAll(4)).containsOnly(2L);
        assertThatThrownBy(() -> admin.pausePlacement(true)).isInstanceOf(RequestRejectedException.class);
    }

    @Test
    @Thorough
    void shouldLeaveAllHostsAloneWhileOneHasItOff() {
        start(3, PlacementTest::placing);
        hosts.stop(3);
        hosts.start(hosts.config(3).set(NodeSetting.PLACEMENT, 0).build());
        hosts.create(IntStream.range(0, GROUPS), 1);

        Spin.until(() -> run(0, "status").contains("host 3 does not answer; it needs this release, and placement=1"));

        assertThat(replicaCounts(admin())).containsExactly(GROUPS, 0, 0);
    }

    @Test
    @Thorough
    void shouldPauseDrainForgetAndReadmitFromTheCommandLine() {
        start(3, settings -> placing(settings).adminUsers("*"));
        run(0, "hosts pause");
        run(0, "hosts create 1-6 --on 1");
        for (int id = 1; id <= 3; id++) {
            hosts.stop(id);
        }
        IntStream.rangeClosed(1, 3).forEach(hosts::start);
        Spin.until(() -> run(0, "status").matches("(?s).*placement on host . is paused.*"));
        assertThat(replicaCounts(admin())).containsExactly(6, 0, 0);
        Spin.until(() -> sumOf("balsa_placement_paused") == 2 && sumOf("balsa_placement_at_rest") == 0);

        run(0, "hosts resume");
        Spin.until(() -> replicaCounts(admin()).equals(List.of(2, 2, 2)));
        run(0, "hosts drain 3");
        Spin.until(() -> run(0, "status").contains("rests, because the hosts are even; leaves out host 3 (drained)"));
        assertThat(replicaCounts(admin())).containsExactly(3, 3, 0);

        hosts.stop(3);
        final HostAdmin first =
                HostAdmin.of(ClientConfig.of(hosts.host(1).config().self().clientAddress()));
        Spin.until(() -> first.survey().silentHosts().isEmpty());

        hosts.start(3);
        Spin.until(() -> first.survey().hosts().containsKey(3));
        run(0, "hosts readmit 3");
        Spin.until(() -> replicaCounts(admin()).equals(List.of(2, 2, 2)));
    }

    @Test
    @Thorough
    void shouldBringALearnerUpToDateWhenItsReplacedHostReturns() {
        start(3, settings -> placing(settings).adminUsers("*"));
        admin().pausePlacement(true);
        admin().create(0, 1, 1, 2);
        admin().join(0, 3);
        Spin.join(hosts.leader(0).changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 3)));
        admin().pausePlacement(false);
        hosts.stop(3);
        Spin.until(() -> run(0, "status").contains("leaves out host 3"));
        addToAll(1);
        final long index = hosts.leader(0).status().commitIndex();

        hosts.start(3);

        assertThat(hosts.leader(0).status().membership().learners()).containsExactly(3);
        Spin.until(() -> hosts.host(3).group(0).status().appliedIndex() >= index);
    }

    @Test
    @Thorough
    void shouldRemoveTheLearnerOfAMoveFromASilentHost() {
        start(3, settings -> placing(settings).adminUsers("*"));
        admin().pausePlacement(true);
        admin().create(0, 3, 1, 2);
        // A size marks the join of a move.
        RawHostCalls.send(config(), 3, new HostCall.Join(0, 3, List.of(1, 2), 0, 1, 0));
        for (final int groupId : List.of(0, 1, 2)) {
            Spin.join(hosts.leader(groupId)
                    .changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 3)));
            Spin.poll(() -> hosts.inventory(1).isForMove(3, groupId)
                    && hosts.inventory(2).isForMove(3, groupId));
        }
        Spin.join(hosts.leader(1)
                .changeMembership(MembershipChange.builder().addVoter(3).build()));
        Spin.join(hosts.host(3).join(2, 1, 2));
        Spin.poll(() ->
                Stream.of(1, 2).map(hosts::inventory).noneMatch(rows -> rows.isForMove(3, 1) || rows.isForMove(3, 2)));

        hosts.stop(3);
        admin().pausePlacement(false);

        Spin.until(() -> !hosts.leader(0).status().membership().contains(3));
        assertThat(hosts.leader(2).status().membership().learners())
                .as("joined by an operator")
                .containsExactly(3);
    }

    @Test
    @Thorough
    void shouldUndoItsJoinWhenEachHostHasRemovedTheGroup() {
        start(2, settings -> placing(settings).adminUsers("*"));
        admin().pausePlacement(true);
        admin().create(0, 2, 1);
        addToAll(1);
        beforeMachine = groupId -> Spin.join(hosts.host(1).remove(groupId));

        admin().pausePlacement(false);

        // Placement moves the group that it has measured as the busier one.
        Spin.until(() -> (machine(2, 0) != null || machine(2, 1) != null)
                && replicaCounts(admin()).equals(List.of(1, 0)));
    }

    @Test
    @Thorough
    void shouldCreateGroupsWhileAMinorityIsDown() {
        start(3, settings -> settings.adminUsers("*"));
        IntStream.of(1, 2).forEach(id -> Spin.join(hosts.host(id).initCluster()));
        hosts.stop(3);

        admin().create(0, GROUPS, 1, 2, 3);
        addToAll(1);
        assertThatThrownBy(() -> admin().create(GROUPS, 1, 2, 3)).hasMessageContaining("does not answer: host=3");
        hosts.start(3);

        Spin.until(() -> isHealthy(admin()));
        hosts.kill(1);
        assertThat(addToAll(3)).hasSize(GROUPS).containsOnly(2L);
    }

    @Test
    @Thorough
    void shouldRefillAnEmptiedHostButBringBackARemovedReplicaOnlyOnRequest() {
        start(3, settings -> settings.adminUsers("*"));
        admin().create(0, GROUPS, 1, 2, 3);
        addToAll(1);
        hosts.stop(3);
        IoUtil.delete(directory.resolve("host-3").toFile(), false);
        hosts.start(3);
        Spin.until(() -> isHealthy(admin()));

        admin().remove(0, 1, 2);
        Spin.until(() -> admin().survey().problemOf(0).equals("host 2 has no replica"));
        assertThat(run(0, "hosts readmit 2")).contains("started=1");

        Spin.until(() -> isHealthy(admin()));
        assertThat(addToAll(3)).hasSize(GROUPS).containsOnly(2L);
    }

    @Test
    void shouldRefusePreferredLeaders() {
        assertThatThrownBy(() -> start(1, settings -> placing(settings).preferredLeaders(1)))
                .hasMessageContainingAll("leader.preferred", "placement=1");
    }

    private static boolean isHealthy(final HostAdmin admin) {
        final HostSurvey survey = admin.survey();
        return survey.groups().keySet().stream()
                .allMatch(id -> survey.problemOf(id).isEmpty());
    }

    private static List<Integer> replicaCounts(final HostAdmin admin) {
        return admin.survey().hosts().values().stream()
                .map(host -> host.replicas().size())
                .toList();
    }
}
