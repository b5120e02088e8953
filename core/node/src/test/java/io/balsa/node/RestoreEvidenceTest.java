package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.node.replica.peers.ReplacedByRestore;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the restore of a group does to the group that has its id, above all if that group is on silent hosts. */
@Thorough
class RestoreEvidenceTest extends SplittingHosts {
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();
    private Path file;

    @ParameterizedTest
    @ValueSource(strings = {"moved", "created", "restored after a removal"})
    void shouldRefuseWhenTheGroupMayRunOnASilentHost(final String arrival) {
        startAndSave(2);
        final int groupId = arrival.equals("created") ? 7 : 0;
        switch (arrival) {
            case "moved" -> admin().drain(1, line -> {});
            case "created" -> admin().create(groupId, 1, 2);
            default -> {
                admin().remove(groupId, 1);
                backups().restore(file, groupId, 2);
            }
        }
        final long coins = CountingMachine.countOf(send(groupId, Kind.ADD, 5));
        hosts.stop(2);

        assertThatThrownBy(() -> backups().restore(file, groupId, 1)).hasMessageContaining("may run on silent hosts");

        hosts.start(2);
        assertThat(coins(groupId)).isEqualTo(coins);
    }

    @Test
    void shouldRefuseWhenTheGroupHasMovedToAHostThatSharesNoGroup() {
        startAndSave(2);
        admin().drain(1, line -> {});
        admin().readmit(1, line -> {});
        hosts.create(IntStream.of(5), 1);
        IntStream.of(2, 1).forEach(hosts::stop);
        hosts.start(1);

        assertThatThrownBy(() -> backups().restore(file, 0, 1)).hasMessageContaining("host 2 does not answer");
    }

    @Test
    void shouldRestoreBesideASilentHostWhenTheGroupWasRemoved() {
        startAndSave(2);
        admin().remove(0, 1);
        hosts.stop(2);

        backups().restore(file, 0, 1);

        assertThat(coins(0)).isEqualTo(100);
    }

    @Test
    void shouldStopAnOldReplicaWhenNoAnsweringHostKnewItsGroup() {
        startAndSave(2);
        admin().create(7, 1, 2);
        Spin.join(send(7, Kind.ADD, 5));
        hosts.stop(2);
        backups().replace(file, 7, 1);
        Spin.join(send(7, Kind.ADD, 1));

        hosts.start(2);

        awaitReplaced(2, 7);
        assertThat(coins(7)).isEqualTo(101);
        backups().replace(file, 7, 1);
        assertThat(hosts.host(2).groups()).isEmpty();
        assertThat(coins(7)).isEqualTo(100);
    }

    @Test
    void shouldStopAnOldReplicaWhenItReachesOnlyAHostWithoutTheGroup() {
        startAndSave(3);
        admin().create(7, 1, 2);
        Spin.join(send(7, Kind.ADD, 5));
        hosts.stop(2);
        backups().replace(file, 7, 3);
        IntStream.of(1, 3).forEach(hosts::stop);

        IntStream.of(1, 2).forEach(hosts::start);

        awaitReplaced(2, 7);
    }

    @Test
    void shouldStopTheEarlierGroupWhenTwoReplacementsDidNotSeeEachOther() {
        startAndSave(2);
        final String second = admin().survey().hosts().get(2).address();
        hosts.stop(1);
        GroupBackups.of(ClientConfig.of(second), notes::add).replace(file, 0, 2);
        hosts.stop(2);
        hosts.start(1);
        backups().replace(file, 0, 1);

        hosts.start(2);

        awaitReplaced(2, 0);
        assertThat(hosts.host(1).group(0).failure()).isNull();
    }

    @Test
    void shouldInviteAHostWhenItKnowsTheGroupOnlyFromItsRestore() {
        startAndSave(2);
        backups().replace(file, 0);

        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().addLearner(2).build()));

        catchUp(2, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheZoneRuleAndTheLearnersWhenAGroupIsReplaced(final boolean isInterrupted) {
        startInZones();
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().addLearner(3).build()));
        catchUp(3, 0);
        final Membership before = hosts.leader(0).status().membership();
        if (isInterrupted) {
            beforeMachine = (hostId, groupId) -> assertThat(hostId).isNotEqualTo(2);
            assertThatThrownBy(() -> backups().replace(file, 0)).isNotNull();
            beforeMachine = (hostId, groupId) -> {};
        }

        backups().replace(file, 0);

        for (int id = 1; id <= 3; id++) {
            catchUp(id, 0);
            assertThat(hosts.host(id).group(0).status().membership()).isEqualTo(before);
        }
    }

    @Test
    void shouldWarnWhenTheNewVotersCannotKeepTheZoneRule() {
        startInZones();

        backups().replace(file, 0, 1);

        assertThat(notes).anyMatch(note -> note.contains("loses its rule of two zones"));
        assertThat(CountingMachine.countOf(send(0, Kind.ADD, 1))).isEqualTo(101);
    }

    @Test
    void shouldKeepOnlyTheIncomingVotersWhenTheVotersAreChanging() {
        startAndSave(2);
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().addLearner(2).build()));
        catchUp(2, 0);
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder()
                        .addVoter(2)
                        .remove(1)
                        .transition(MembershipChange.Transition.EXPLICIT)
                        .build()));
        assertThat(hosts.leader(0).status().membership().isJoint()).isTrue();

        backups().replace(file, 0);

        assertThat(hosts.leader(0).status().membership()).isEqualTo(Membership.ofVoters(2));
    }

    /** Group 0 has the voters 1 and 2, and needs two zones. Each host is a zone. */
    private void startInZones() {
        startAndSave(1);
        hosts.stop(1);
        IntStream.rangeClosed(1, 3)
                .forEach(id ->
                        hosts.start(hosts.config(id).set(NodeSetting.ZONE, id).build()));
        Spin.until(() -> admin().survey().hosts().size() == 3);
        admin().join(0, 2);
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().addVoter(2).build()));
        Spin.join(hosts.leader(0).changeMembership(MembershipChange.twoZones(true)));
    }

    /** Only host 1 has group 0. */
    private void startAndSave(final int hostCount) {
        start(1, false);
        backups().create(directory.resolve("all"));
        file = directory.resolve("backup");
        assertThat(directory.resolve("all/group-0.snapshot").toFile().renameTo(file.toFile()))
                .isTrue();
        IntStream.rangeClosed(2, hostCount).forEach(hosts::start);
        Spin.until(() -> admin().survey().hosts().size() == hostCount);
    }

    private void awaitReplaced(final int hostId, final int groupId) {
        Spin.until(() -> hosts.host(hostId).group(groupId).failure() instanceof ReplacedByRestore);
    }

    private GroupBackups backups() {
        return GroupBackups.of(ClientConfig.of(hosts.clientAddresses()), notes::add);
    }
}
