package io.balsa.faults.registers;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.faults.run.HostOperator;
import io.balsa.faults.run.Patience;
import io.balsa.faults.run.Server;
import io.balsa.faults.run.Site;
import io.balsa.simulation.groups.RangeMachine;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts with placement and no operator, while the callers work and the groups split. */
@Thorough
@Timeout(300)
class GrowingHostsTest {
    private static final int REPLICAS = 3;

    @Test
    void shouldPlaceAllGroupsWhenAHostIsAddedAndAnotherIsKilled(@TempDir final Path folder) throws IOException {
        try (Site site = new Site(folder, 1, REPLICAS + 1, false);
                HostsSubject hosts = new HostsSubject(site, true)) {
            final List<Server> founders = site.servers().subList(0, REPLICAS);
            for (final Server server : site.servers()) {
                server.identity().setProperty("advertise", server.member().address());
                server.identity()
                        .setProperty(
                                "members",
                                founders.stream()
                                        .map(founder -> founder.member().toString())
                                        .collect(Collectors.joining(",")));
            }
            for (final Server founder : founders) {
                founder.start(hosts);
            }
            hosts.beginCalls();
            IntStream.range(0, RangeMachine.FIRST_GROUPS)
                    .forEach(id -> hosts.split(id * RangeMachine.REGISTERS_PER_GROUP));
            final HostOperator operator = hosts.operator();

            site.servers().get(REPLICAS).start(hosts);
            awaitPlaced(operator, REPLICAS + 1);
            founders.get(0).close();
            awaitPlaced(operator, REPLICAS);

            hosts.work.finish();
            site.servers().subList(1, REPLICAS + 1).forEach(Server::stop);
            hosts.check();
            assertThat(hosts.work.answered()).isPositive();
            assertThat(operator.groupsBelow(Integer.MAX_VALUE)).isEqualTo(2 * RangeMachine.FIRST_GROUPS);
        }
    }

    /** Waits until this many hosts answer, each leads a group, and each group has all its replicas. */
    private static void awaitPlaced(final HostOperator operator, final int runningHosts) {
        Patience.await("the groups are placed", () -> {
            final HostSurvey survey = operator.survey();
            final boolean isPlaced = survey.hosts().size() == runningHosts
                    && survey.hosts().values().stream()
                            .allMatch(host -> host.replicas().stream().anyMatch(ReplicaReport::isLeader))
                    && survey.groups().entrySet().stream()
                            .allMatch(group -> survey.problemOf(group.getKey()).isEmpty()
                                    && group.getValue().size() == REPLICAS
                                    && group.getValue().get(0).voters().size() == REPLICAS);
            return isPlaced ? "" : survey.hosts().values().toString();
        });
    }
}
