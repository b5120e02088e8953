package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;

/** Status 200 from {@code /readyz} means that the next host may be stopped. */
class HostReadinessTest extends CountingHosts {
    private static final String LACKS_GROUP_2 = "replicas are missing, stopped or behind: count=1, first=[2]";

    @Test
    void shouldStartANewClusterButNotTrustAnEmptyMajority() {
        begin("");
        awaitPage(1, " 200 ");

        hosts.stop(3);

        awaitPage(1, "cannot know yet which replicas it should have: nodeId=1, awaited hosts=[3]");
    }

    @Test
    @Thorough
    void shouldKeepAllWritesWhenEachHostIsEmptiedAsSoonAsTheLastIsReady() {
        begin("*");
        createGroups(20);

        for (int id = 3; id >= 1; id--) {
            empty(id);
            awaitPage(id, " 200 ");
            for (int groupId = 0; groupId < 20; groupId++) {
                assertThat(machine(id, groupId).count).isOne();
                assertThat(hosts.host(id).group(groupId).status().impairment()).isNull();
            }
        }
    }

    @Test
    @Thorough
    void shouldWaitForAGroupThatWasCreatedWithoutTheHost() {
        begin("");
        createGroups(2);
        List.of(1, 2).forEach(id -> Spin.join(hosts.host(id).create(2, 1, 2, 3)));
        add(1, 2);

        awaitPage(3, LACKS_GROUP_2);
        awaitPage(1, " 200 ");
        Spin.join(hosts.host(3).join(2, 1, 2, 3));
        awaitPage(3, " 200 ");
    }

    @Test
    @Thorough
    void shouldWaitForAStoppedReplicaOnlyWhileItsGroupServes() {
        begin("");
        createGroups(3);
        beforeMachine = groupId -> assertThat(groupId).isNotEqualTo(2);

        hosts.stop(3);
        hosts.start(3);
        add(1, 2);
        awaitPage(3, LACKS_GROUP_2);

        hosts.stop(2);
        hosts.start(2);
        List.of(1, 2, 3).forEach(id -> awaitPage(id, " 200 "));
    }

    @Test
    @Thorough
    void shouldWaitForALostReplicaWhileItsOtherHostIsSilent() {
        // New groups need two witnesses beside the silent and the emptied host.
        start(4, settings -> settings.adminUsers("*").set(NodeSetting.MONITORING_PORT, Ports.free()));
        hosts.create(IntStream.of(2), 2, 3);
        Spin.poll(() -> hosts.inventory(1).holdersOf(2).count() == 2);
        hosts.stop(2);
        empty(3);
        hosts.create(IntStream.of(0, 1), 1, 3);

        awaitPage(3, LACKS_GROUP_2);
        HostAdmin.of(ClientConfig.of(hosts.clientAddresses())).remove(2, 1, 2, 3);
        awaitPage(3, " 200 ");
    }

    @Test
    @Thorough
    void shouldGiveUpALostReplicaWhenItsGroupServesWithoutTheHost() {
        begin("");
        createGroups(1);
        Spin.poll(() -> hosts.inventory(1).holds(3, 0));
        empty(3);

        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().remove(3).build()));

        Spin.poll(() -> hosts.inventory(1).hasRow(3, 0) && !hosts.inventory(1).holds(3, 0));
        awaitPage(3, " 200 ");
    }

    private void begin(final String adminUsers) {
        start(3, settings -> settings.adminUsers(adminUsers).set(NodeSetting.MONITORING_PORT, Ports.free()));
    }

    private void createGroups(final int count) {
        hosts.create(IntStream.range(0, count), 1, 2, 3);
        addToAll(1);
    }

    private void empty(final int hostId) {
        hosts.stop(hostId);
        IoUtil.delete(directory.resolve("host-" + hostId).toFile(), false);
        hosts.start(hostId);
    }

    private void awaitPage(final int hostId, final String text) {
        Spin.poll(() -> {
            try {
                return ManyGroupsTest.get(hosts.host(hostId).config().getInt(NodeSetting.MONITORING_PORT), "/readyz")
                        .contains(text);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
