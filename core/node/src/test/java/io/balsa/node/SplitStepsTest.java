package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.SimDisk;
import io.balsa.node.PurseMachine.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders of events around splits and invitations that a test can only make if it runs each step of the hosts. */
class SplitStepsTest extends SteppedHosts {
    private final List<PurseMachine> purses = new ArrayList<>();

    private void begin() {
        machines = groupId -> {
            purses.add(new PurseMachine());
            return purses.get(purses.size() - 1);
        };
        create(1, 1, 2, 3);
        ticksUntil(this::areAllLed);
    }

    private static boolean hasChild(final RaftHost host) {
        return IntStream.of(host.groups()).anyMatch(id -> id == 1);
    }

    /** The third host is down. It might have the child, so the others wait for an invitation before they try again. */
    @Test
    void shouldKeepTheCommandAndApplyItAgainWhenNoHostHasStoredTheChild() {
        settings = config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 1);
        begin();
        kill(leaderId(0) % 3 + 1);
        purses.forEach(purse -> purse.failsParts = true);
        try (Client client = new Client()) {
            run(ELECTION_TICKS);
            final long lastIndex = hosts.get(leaderId(0)).group(0).status().lastIndex();

            client.send(Kind.SPLIT, 1);
            run(3 * ELECTION_TICKS);

            assertThat(running()).noneMatch(SplitStepsTest::hasChild);
            assertThat(replicas(0)).allMatch(group -> group.status().snapshotIndex() <= lastIndex);
            ticksUntil(() -> running().allMatch(SplitStepsTest::hasChild));
        }
    }

    /** The followers cannot apply the change before the verdict, and only a new leader can write the verdict. */
    @Test
    void shouldElectALeaderWhenAChangeOfTheMembersIsCommittedBeforeTheVerdict() {
        begin();
        final int leaderId = leaderId(0);
        final RaftHost leader = hosts.get(leaderId);
        final List<RaftHost> followers =
                running().filter(host -> host != leader).toList();
        try (Client client = new Client()) {
            run(ELECTION_TICKS);
            client.send(Kind.SPLIT, 1);
            work(List.of(leader));
            final CompletableFuture<?> change =
                    leader.group(0).changeMembership(MembershipChange.of(Operation.ADD_LEARNER, leaderId % 3 + 1));
            work(List.of(leader));
            final long changeIndex = leader.find(0).replica().raft().status().unappliedMembershipIndex();
            assertThat(changeIndex).as("the change is in the log: %s", change).isPositive();
            for (int round = 0; round < 5 && !hasCommitted(followers, changeIndex); round++) {
                work(List.of(leader));
                work(followers);
            }
            pausedId = leaderId;
            assertThat(hasCommitted(followers, changeIndex)).isTrue();
            assertThat(leader.find(0).replica().raft().lastIndex())
                    .as("there is no verdict yet")
                    .isEqualTo(changeIndex);
            assertThat(hosts.values()).noneMatch(SplitStepsTest::hasChild);

            ticksUntil(() -> running().allMatch(SplitStepsTest::hasChild));
        }
    }

    /** The node that leaves has the command, but no part in the child. Old logs have commands without a mark. */
    @ParameterizedTest(name = "{0}, of the leader: {1}, marked: {2}")
    @CsvSource({
        "REMOVE, true, true",
        "REMOVE, true, false",
        "REMOVE, false, true",
        "REMOVE, false, false",
        "ADD_LEARNER, true, true"
    })
    void shouldEndASplitThatFollowsAChangeOfTheMembers(
            final Operation operation, final boolean isOfLeader, final boolean isMarked) {
        begin();
        final RaftHost leader = hosts.get(leaderId(0));
        if (!isMarked) {
            SplittingHosts.stopMarks(leader, 0);
        }
        final int leavingId = isOfLeader ? leaderId(0) : leaderId(0) % 3 + 1;
        final RaftHost leaving = hosts.get(leavingId);
        try (Client client = new Client()) {
            run(ELECTION_TICKS);
            final long lastIndex = leader.group(0).status().lastIndex();
            final CompletableFuture<?> change =
                    leader.group(0).changeMembership(MembershipChange.of(operation, leavingId));
            work(List.of(leader));
            client.send(Kind.SPLIT, 1);
            work(List.of(leader));
            final RaftStatus raft = leader.find(0).replica().raft().status();
            assertThat(raft.commitIndex()).isEqualTo(lastIndex);
            assertThat(raft.unappliedMembershipIndex())
                    .as("the command follows the change")
                    .isEqualTo(lastIndex + 1)
                    .isLessThan(raft.lastIndex());
            final long splitIndex = raft.lastIndex();

            pausedId = (leaderId(0) + 1) % 3 + 1;
            run(ELECTION_TICKS / 2);
            assertThat(leader.group(0).status().appliedIndex()).isEqualTo(splitIndex);
            assertThat(client.replies).as("no majority has the child yet").isEmpty();

            pausedId = 0;
            ticksUntil(() -> change.isDone() && running().allMatch(host -> host == leaving || hasChild(host)));

            assertThat(change).isCompleted();
        }
    }

    private static boolean hasCommitted(final List<RaftHost> some, final long index) {
        return some.stream().allMatch(host -> host.find(0).replica().raft().commitIndex() >= index);
    }

    /** Runs only these hosts, while no time passes. */
    private static void work(final List<RaftHost> some) {
        for (int cycle = 0; cycle < 20; cycle++) {
            some.forEach(RaftHost::doWork);
        }
    }

    @Test
    void shouldExpireEachTimerInTheGroupThatHasItAfterTheSplit() {
        begin();
        try (Client client = new Client()) {
            client.send(Kind.SPLIT_WITH_TIMERS, 1);

            run(5 * ELECTION_TICKS);

            assertThat(purses)
                    .extracting(purse -> purse.coins)
                    .containsExactly(1000L, 1000L, 1000L, 2000L, 2000L, 2000L);
        }
    }

    @Test
    void shouldInviteAMemberThatHasNoParent() {
        begin();
        final RaftHost late = hosts.get(leaderId(0) % 3 + 1);
        try (Client client = new Client()) {
            ticksUntil(late.remove(0)::isDone);

            client.send(Kind.SPLIT, 1);

            ticksUntil(() -> hasChild(late));
            assertThat(late.groups()).containsExactly(1);
        }
    }

    @Test
    void shouldInviteAnEmptiedHostToAGroupThatHasNoParent() {
        settings = config -> config.adminUsers("*");
        begin();
        kill(3);
        disks[2] = new SimDisk();

        start(3);

        ticksUntil(() -> hosts.get(3).groups().length > 0);
        assertThat(hosts.get(3).groups()).containsExactly(0);
    }
}
