package io.balsa.node;

import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientException;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SplitTest extends SplittingHosts {
    @Test
    void shouldHandStateAndTimersToTheNewGroup() {
        start(1, false);

        assertThat(countOf(send(0, Kind.SPLIT_WITH_TIMERS, 1))).isEqualTo(50);

        assertThat(hosts.host(1).groups()).containsExactly(0, 1);
        Spin.until(() -> coins(0) == 1050 && coins(1) == 2050);
        for (final int id : new int[] {-1, 0, 1}) {
            assertThatThrownBy(() -> Spin.join(send(0, Kind.SPLIT, id))).hasMessageContaining("used before");
        }
        assertThat(coins(0)).isEqualTo(1050);
    }

    @Thorough
    @ParameterizedTest(name = "on disk: {0}")
    @ValueSource(booleans = {false, true})
    void shouldSplitOnceWhenTheHostDiesAndTheClientRepeatsItsCommands(final boolean isOnDisk) {
        snapshotEntries = 1;
        start(1, isOnDisk);
        purse(1, 0).writesParts = false;
        final CompletableFuture<byte[]> before = send(0, Kind.ADD, 20);
        final CompletableFuture<byte[]> split = send(0, Kind.SPLIT, 1);
        final CompletableFuture<byte[]> after = send(0, Kind.ADD, 1);
        Spin.until(() -> Files.exists(directory.resolve("host-1/groups/1")));
        assertThat(split).isNotDone();

        hosts.kill(1);
        hosts.start(1);

        assertThat(List.of(countOf(before), countOf(split), countOf(after))).containsExactly(120L, 60L, 61L);
        assertThat(List.of(coins(0), coins(1))).containsExactly(61L, 60L);
    }

    @Thorough
    @ParameterizedTest(name = "on disk: {0}")
    @ValueSource(booleans = {false, true})
    void shouldNeitherResetNorReviveAChildAfterARestart(final boolean isOnDisk) {
        start(1, isOnDisk);
        IntStream.of(1, 2, 3).forEach(id -> Spin.join(send(0, Kind.SPLIT, id)));
        Spin.join(send(1, Kind.ADD, 7));
        Spin.join(hosts.host(1).remove(2));
        Spin.join(hosts.host(1).remove(3));
        Spin.join(hosts.host(1).join(3, 1));
        Spin.join(hosts.host(1).remove(3));

        hosts.stop(1);
        hosts.start(1);

        assertThat(List.of(coins(0), coins(1))).containsExactly(13L, 57L);
        assertThat(hosts.host(1).groups()).containsExactly(0, 1);
        assertThatThrownBy(() -> Spin.join(send(0, Kind.SPLIT, 2))).hasMessageContaining("used before");
    }

    @Test
    void shouldSplitAndRemoveWhileASnapshotAndASplitOfOtherGroupsBlock() {
        snapshotEntries = 20;
        start(1, false);
        hosts.create(IntStream.of(8, 9), 1);
        final Semaphore gate = new Semaphore(0);
        IntStream.of(8, 9).forEach(id -> purse(1, id).beforeWrite = gate::acquireUninterruptibly);
        final CompletableFuture<byte[]> blocked = send(8, Kind.SPLIT, 7);
        try {
            Spin.until(() -> countOf(send(9, Kind.ADD, 1)) > 0 && gate.getQueueLength() == 2);

            Spin.join(send(0, Kind.SPLIT, 1));

            assertThat(List.of(coins(0), coins(1))).containsExactly(50L, 50L);
            Spin.join(hosts.host(1).remove(1));
            assertThat(blocked).isNotDone();
        } finally {
            gate.release(Integer.MAX_VALUE);
        }
        Spin.join(blocked);
    }

    @Thorough
    @Test
    void shouldWaitWhileAnotherGroupHasTheIdWithoutVerdicts() {
        start(1, false);
        hosts.create(IntStream.of(1), 1);
        Spin.join(send(1, Kind.ADD, 7));

        final CompletableFuture<byte[]> split = sendUnmarked(0, Kind.SPLIT, 1);

        Spin.until(() -> !events.linesWith("another group has this id").isEmpty());
        assertThat(coins(1)).isEqualTo(7);
        assertThat(split).isNotDone();
        client.group(1).close();
        Spin.join(hosts.host(1).remove(1));
        assertThat(List.of(countOf(split), coins(1))).containsExactly(50L, 50L);
    }

    @Thorough
    @Test
    void shouldStopOnlyTheParentWhenThePartCannotBeWritten() {
        start(1, true);
        purse(1, 0).failsParts = true;

        final CompletableFuture<byte[]> unused = send(0, Kind.SPLIT, 1);

        Spin.until(() -> hosts.host(1).group(0).failure() != null);
        assertThat(hosts.host(1).failure()).isNull();
        hosts.stop(1);
        hosts.start(1);
        assertThat(List.of(coins(0), coins(1))).containsExactly(50L, 50L);
    }

    @Thorough
    @Test
    void shouldCreateAllDescendantsOnAMemberThatSkipsTheSplits() {
        snapshotEntries = 4;
        start(3, false);
        hosts.stop(3);
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.join(send(1, Kind.SPLIT, 2));
        Spin.until(() -> hosts.host(1).groups().length + hosts.host(2).groups().length == 6);
        shortenLog(0, 1, 2);
        shortenLog(1, 1, 2);

        hosts.start(3);

        Spin.until(() -> purse(3, 2) != null && purse(3, 2).coins == 25);
        hosts.stop(1);
        assertThat(countOf(send(2, Kind.ADD, 1))).isEqualTo(26);
    }

    @Thorough
    @Test
    void shouldGiveTheChildOnlyTheMembersAtTheSplit() {
        start(3, false);
        Spin.join(hosts.leader(0).transferLeadership(1));
        Spin.join(hosts.start(4).join(0, 1, 2, 3));
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.until(() -> hosts.host(1).hosts().size() == 4);
        final Membership joint = Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder()
                        .addLearner(4)
                        .remove(3)
                        .transition(MembershipChange.Transition.EXPLICIT)
                        .build()));

        assertThatThrownBy(() -> Spin.join(send(0, Kind.SPLIT_AND_THROW, 2))).hasCauseInstanceOf(ClientException.class);

        assertThat(countOf(send(2, Kind.ADD, 1))).isEqualTo(26);
        assertThat(joint.isJoint()).isTrue();
        assertThat(hosts.leader(2).status().membership()).isEqualTo(joint);
        Spin.until(() -> purse(4, 2) != null && purse(4, 2).coins == 26);
        assertThat(hosts.host(4).groups()).containsExactly(0, 2);
    }

    @Thorough
    @Test
    void shouldElectNoLeaderAmongMembersThatHaveSkippedTheSplit() {
        snapshotEntries = 4;
        start(3, false);
        Spin.join(hosts.leader(0).transferLeadership(1));
        for (final int hostId : new int[] {2, 3}) {
            Spin.join(hosts.leader(0)
                    .changeMembership(
                            MembershipChange.builder().addLearner(hostId).build()));
        }
        IntStream.of(2, 3).forEach(hosts::stop);
        Spin.join(send(0, Kind.SPLIT, 1));
        shortenLog(0, 1);
        // The only replica with the state goes after both invitations, and before it can send the state.
        final AtomicInteger invited = new AtomicInteger();
        final RaftHost first = hosts.host(1);
        beforeMachine = (hostId, groupId) -> {
            invited.addAndGet(groupId);
            Spin.until(() -> groupId == 0 || first.find(1) == null);
        };
        IntStream.of(2, 3).forEach(hosts::start);
        Spin.until(() -> invited.get() == 2);
        Spin.join(first.remove(1));
        Spin.until(() -> hosts.host(2).groups().length + hosts.host(3).groups().length == 4);

        final NodeStatus child = hosts.host(3).group(1).status();
        final long untilMs = child.uptimeMs() + 2_000;
        Spin.until(() -> child.uptimeMs() > untilMs);

        assertThat(List.of(child.lastIndex(), child.term())).containsOnly(0L);
    }

    @Thorough
    @ParameterizedTest(name = "joins: {0}, on disk: {1}")
    @CsvSource({"2, false", "3, true"})
    void shouldStartTheChildWhenJoinsOvertakeTheSplit(final int joins, final boolean isOnDisk) {
        start(3, isOnDisk);
        IntStream.rangeClosed(1, joins).forEach(id -> Spin.join(hosts.host(id).join(1, 1, 2, 3)));

        assertThat(countOf(send(0, Kind.SPLIT, 1))).isEqualTo(50);

        Spin.until(() -> IntStream.of(1, 2, 3).allMatch(id -> purse(id, 1) != null && purse(id, 1).coins == 50));
        hosts.stop(3);
        assertThat(List.of(coins(0), countOf(send(1, Kind.ADD, 1)))).containsExactly(50L, 51L);
    }

    @Thorough
    @Test
    void shouldLetAJoinedReplicaVoteWhenItsHostSkipsTheSplit() {
        snapshotEntries = 4;
        start(3, false);
        Spin.join(hosts.host(3).join(1, 1, 2, 3));
        splitWithoutHost3();
        // This leader raises the loss mark of the joined replica, but cannot end it without host 1.
        Spin.join(hosts.leader(1).transferLeadership(2));
        hosts.stop(1);

        hosts.start(3);

        assertThat(countOf(send(1, Kind.ADD, 1))).isEqualTo(51);
    }

    @Thorough
    @ParameterizedTest(name = "host {0}")
    @ValueSource(ints = {3, 4})
    void shouldMarkAnInvitedChildWhenAWipedHostHasRecoveredItsParent(final int hostId) throws IOException {
        start(3, false);
        if (hostId == 4) {
            Spin.join(hosts.start(4).join(0, 1, 2, 3));
            Spin.until(() ->
                    IntStream.of(1, 2, 3).allMatch(id -> hosts.host(id).hosts().size() == 4));
            Spin.join(hosts.leader(0)
                    .changeMembership(MembershipChange.builder().addVoter(4).build()));
        }
        Spin.join(send(0, Kind.SPLIT, 1));
        // The hooks below are meant for the wiped host, so no other one may still have to start the child.
        IntStream.rangeClosed(1, hostId).forEach(id -> catchUp(id, 1));
        wipe(hostId);
        beforeMachine = (id, groupId) ->
                assertThat(groupId).as("only the parent may start").isZero();
        Spin.join(hosts.start(hostId).join(0, 1, 2, 3));
        catchUp(hostId, 0);
        Spin.until(() -> mayVote(hostId, 0));
        hosts.stop(hostId);
        final Path groups = directory.resolve("host-" + hostId + "/groups");
        Files.createDirectories(groups.resolve("1/last-copy"));
        // The other replicas of the child go after the invitation, so no peer reports the loss or ends it.
        final List<RaftHost> others =
                IntStream.range(1, hostId).mapToObj(hosts::host).toList();
        beforeMachine = (id, groupId) ->
                others.stream().filter(other -> groupId == 1).forEach(other -> Spin.join(other.remove(1)));

        hosts.start(hostId);

        Spin.until(() -> hosts.host(hostId).groups().length == 2);
        assertThat(mayVote(hostId, 1)).isFalse();
        assertThat(groups.resolve("1.lost-1/last-copy")).exists();
    }

    @Thorough
    @Test
    void shouldKeepBothPartsWhenTwoParentsChooseOneIdWithoutVerdicts() {
        start(1, false);
        Spin.join(sendUnmarked(0, Kind.SPLIT, 1));
        Spin.join(send(1, Kind.ADD, 10));
        Spin.join(sendUnmarked(0, Kind.SPLIT, 2));
        final CompletableFuture<byte[]> second = sendUnmarked(1, Kind.SPLIT, 2);
        Spin.until(() -> !events.linesWith("another group has this id").isEmpty());
        hosts.stop(1);
        hosts.start(1);
        assertThat(List.of(coins(0), coins(2))).containsExactly(25L, 25L);
        assertThat(second).isNotDone();

        client.group(2).close();
        Spin.join(hosts.host(1).remove(2));
        assertThat(countOf(second)).isEqualTo(30);
        hosts.stop(1);
        hosts.start(1);
        assertThat(List.of(coins(0), coins(1), coins(2))).containsExactly(25L, 30L, 30L);

        Spin.join(hosts.host(1).remove(2));
        hosts.stop(1);
        hosts.start(1);
        assertThat(List.of(coins(0), coins(1))).containsExactly(25L, 30L);
        assertThat(hosts.host(1).groups()).containsExactly(0, 1);
    }

    @Thorough
    @Test
    void shouldWarnWhenAnotherGroupHasTheIdOfASkippedSplit() {
        snapshotEntries = 4;
        start(3, false);
        hosts.create(IntStream.of(1), 3);
        Spin.join(hosts.leader(1).submit(PurseMachine.command(Kind.ADD, 7)));
        splitWithoutHost3();

        hosts.start(3);

        Spin.until(() -> !events.linesWith("another group has this id").isEmpty());
        Spin.join(send(0, Kind.SPLIT, 2));
        Spin.until(() -> hosts.host(3).groups().length == 3);
        Spin.until(() -> purse(3, 1).coins == 7 && purse(1, 1).coins == 50);
    }
}
