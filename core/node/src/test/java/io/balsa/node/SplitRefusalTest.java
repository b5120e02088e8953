package io.balsa.node;

import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.SnapshotRequest;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A reused id in a split is refused, and the parent continues with its whole state. */
@Thorough
class SplitRefusalTest extends SplittingHosts {
    /** Creates group 1 with 7 coins, on the hosts from an id on. */
    private void useTheId(final int firstHostId, final int lastHostId) {
        hosts.create(
                IntStream.of(1), IntStream.rangeClosed(firstHostId, lastHostId).toArray());
        Spin.join(send(1, Kind.ADD, 7));
    }

    private static void assertRefused(final CompletableFuture<byte[]> split) {
        assertThatThrownBy(() -> Spin.join(split)).hasMessageContaining("was used before");
    }

    private void assertWhole(final int... hostIds) {
        assertThat(List.of(coins(0), coins(1))).containsExactly(100L, 7L);
        for (final int hostId : hostIds) {
            catchUp(hostId, 0);
            assertThat(purse(hostId, 0).coins).isEqualTo(100);
        }
    }

    @ParameterizedTest(name = "used on the hosts {0} to {1} of {1}, on disk: {2}")
    @CsvSource({"1, 1, false", "1, 3, true", "2, 3, false", "3, 3, false"})
    void shouldRefuseAnIdThatAMemberUses(final int firstHostId, final int hostCount, final boolean isOnDisk) {
        start(hostCount, isOnDisk);
        useTheId(firstHostId, hostCount);

        assertRefused(send(0, Kind.SPLIT_WITH_TIMERS, 1));

        IntStream.range(1, firstHostId)
                .forEach(id -> assertThat(hosts.host(id).groups()).containsExactly(0));
        // Both timers have stayed with the parent.
        Spin.until(() -> coins(0) == 3100);
        assertThat(List.of(countOf(send(0, Kind.SPLIT, 2)), coins(1), coins(2))).containsExactly(1550L, 7L, 1550L);
    }

    /** A host names its new groups with its next tick. */
    @Test
    void shouldRefuseAnIdThatALaggingMemberHasJustUsed() {
        tickMs = 50;
        final CompletableFuture<Void> release = startWithALaggingHost3();
        purse(1, 0).beforeSplit = () -> {
            hosts.create(IntStream.of(1), 3);
            Spin.join(hosts.leader(1).submit(PurseMachine.command(Kind.ADD, 7)));
            // Either verdict starts a state machine. Host 3 must then go on, because it may become the leader.
            beforeMachine = (hostId, groupId) -> release.complete(null);
        };

        assertRefused(send(0, Kind.SPLIT, 1));

        assertThat(List.of(coins(0), coins(1))).containsExactly(100L, 7L);
    }

    @Test
    void shouldSplitWhileAConnectedMemberLags() {
        final CompletableFuture<Void> release = startWithALaggingHost3();

        Spin.join(send(0, Kind.SPLIT, 1));
        release.complete(null);

        assertThat(List.of(coins(0), coins(1))).containsOnly(50L);
    }

    /** Host 3 applies no split until the result is completed. Only its apply thread waits, so it does not fall silent. */
    private CompletableFuture<Void> startWithALaggingHost3() {
        start(3, true);
        Spin.join(hosts.leader(0).transferLeadership(1));
        catchUp(3, 0);
        final CompletableFuture<Void> release = new CompletableFuture<>();
        purse(3, 0).beforeSplit = () -> Spin.join(release);
        return release;
    }

    @ParameterizedTest(name = "on host {0}")
    @ValueSource(ints = {1, 2})
    void shouldRefuseAnIdThatHasEnded(final int hostId) {
        start(2, false);
        hosts.create(IntStream.of(1), hostId);
        hosts.create(IntStream.of(5), 1);
        Spin.join(send(5, Kind.ADD, 10));
        Spin.join(hosts.host(hostId).end(1));
        Spin.poll(() -> hosts.inventory(1).hasEnded(1));

        assertRefused(send(5, Kind.SPLIT, 1));

        assertThat(hosts.host(1).groups()).containsExactly(0, 5);
    }

    /** The ticks are long, so that the split comes before host 3 names its new groups. */
    @ParameterizedTest(name = "silent: {0}, groups that are created with it: {1}")
    @CsvSource({"false, 0", "false, 20", "true, 0"})
    void shouldRefuseAnIdThatOnlyOtherHostsUse(final boolean isSilent, final int otherCount) {
        tickMs = 100;
        start(3, false);
        hosts.create(IntStream.of(5), 1, 2);
        Spin.join(send(5, Kind.ADD, 10));
        hosts.create(IntStream.concat(IntStream.range(10, 10 + otherCount), IntStream.of(1)), 3);
        Spin.join(hosts.leader(1).submit(PurseMachine.command(Kind.ADD, 7)));
        if (isSilent) {
            Spin.poll(() -> hosts.inventory(1).holds(3, 1) && hosts.inventory(2).holds(3, 1));
            hosts.stop(3);
        }

        assertRefused(send(5, Kind.SPLIT, 1));

        if (isSilent) {
            hosts.start(3);
        }
        assertThat(List.of(coins(5), coins(1))).containsExactly(10L, 7L);
    }

    @Test
    void shouldRefuseAnIdWhoseEmptyReplicasAMajorityHasRemoved() {
        start(3, false);
        for (final int id : List.of(2, 3)) {
            Spin.join(hosts.host(id).join(1, 1, 2, 3));
            Spin.join(hosts.host(id).remove(1));
        }

        assertRefused(send(0, Kind.SPLIT, 1));

        assertThat(hosts.host(1).groups()).containsExactly(0);
    }

    @Test
    void shouldGiveAnIdToAtMostOneOfTwoParentsWithoutACommonHost() {
        start(2, false);
        hosts.create(IntStream.of(5), 1);
        hosts.create(IntStream.of(6), 2);
        List.of(5, 6).forEach(id -> Spin.join(send(id, Kind.ADD, 1024)));

        for (final int childId : List.of(10, 11, 12)) {
            final List<CompletableFuture<byte[]>> splits =
                    List.of(send(5, Kind.SPLIT, childId), send(6, Kind.SPLIT, childId));

            Spin.until(() -> splits.stream().allMatch(CompletableFuture::isDone));
            assertThat(splits)
                    .filteredOn(CompletableFuture::isCompletedExceptionally)
                    .isNotEmpty()
                    .allSatisfy(SplitRefusalTest::assertRefused);
        }
    }

    @Test
    void shouldGiveAnIdToAtMostOneOfTwoParents() {
        start(3, false);
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.join(send(1, Kind.ADD, 0));

        final List<CompletableFuture<byte[]>> splits = List.of(send(0, Kind.SPLIT, 2), send(1, Kind.SPLIT, 2));

        Spin.until(() -> splits.stream().allMatch(CompletableFuture::isDone));
        final List<CompletableFuture<byte[]>> refused = splits.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .toList();
        assertThat(refused).isNotEmpty().allSatisfy(SplitRefusalTest::assertRefused);
        assertThat(coins(0) + coins(1) + (refused.size() == 1 ? coins(2) : 0)).isEqualTo(100);
    }

    @ParameterizedTest(name = "skips the command: {0}")
    @ValueSource(booleans = {false, true})
    void shouldRefuseWhileAMemberIsDownEvenAfterARestart(final boolean skips) {
        snapshotEntries = skips ? 4 : snapshotEntries;
        start(3, false);
        useTheId(1, 2);
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        IntStream.of(3, 2, 1).forEach(hosts::stop);
        IntStream.of(1, 2).forEach(hosts::start);

        assertRefused(send(0, Kind.SPLIT, 1));

        if (skips) {
            shortenLog(0, 1, 2);
        }
        hosts.start(3);
        assertWhole(1, 2, 3);
        assertThat(hosts.host(3).groups()).containsExactly(0);
    }

    @Test
    void shouldRefuseWhileAMemberIsDownAfterTheLeaderHasJoinedByASnapshot() {
        snapshotEntries = 4;
        start(4, false);
        useTheId(1, 2);
        Spin.join(hosts.leader(0).transferLeadership(1));
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().remove(4).build()));
        leadByANewHostWithoutHost3(5);

        assertRefused(send(0, Kind.SPLIT, 1));

        assertWhole(1, 2, 5);
    }

    /** The new host sees no command, and never meets host 3. */
    private void leadByANewHostWithoutHost3(final int hostId) {
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        hosts.stop(3);
        shortenLog(0, 1, 2);
        final ClientConfig ofGroup =
                ClientConfig.builder().members(hosts.clientAddresses()).group(0).build();
        final long index = SnapshotRequest.send(ofGroup).index();
        Spin.until(() -> hosts.leader(0).status().snapshotIndex() >= index);
        Spin.join(hosts.start(hostId).join(0, hosts.leader(0).firstMembers()));
        Spin.until(
                () -> IntStream.of(1, 2).allMatch(id -> hosts.host(id).hosts().size() == hostId));
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().addVoter(hostId).build()));
        Spin.join(hosts.leader(0).transferLeadership(hostId));
    }

    @ParameterizedTest(name = "on disk: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepARefusalWhenTheIdHasBecomeFree(final boolean isOnDisk) {
        start(1, isOnDisk);
        useTheId(1, 1);
        final List<CompletableFuture<byte[]>> splits = List.of(send(0, Kind.SPLIT, 1), send(0, Kind.SPLIT, 1));
        splits.forEach(SplitRefusalTest::assertRefused);
        Spin.join(send(0, Kind.SPLIT, 2));
        client.group(1).close();
        Spin.join(hosts.host(1).remove(1));

        hosts.kill(1);
        hosts.start(1);

        assertThat(List.of(coins(0), coins(2))).containsOnly(50L);
        assertThat(hosts.host(1).groups()).containsExactly(0, 2);
    }

    @Test
    void shouldRefuseInAChildThatHasNeverMetOneOfItsMembers() {
        start(3, false);
        useTheId(1, 2);
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        IntStream.of(3, 2, 1).forEach(hosts::stop);
        IntStream.of(1, 2).forEach(hosts::start);
        Spin.join(send(0, Kind.SPLIT, 2));

        assertRefused(send(2, Kind.SPLIT, 1));
    }

    @Test
    void shouldTellAGroupListenerOfTheNewReplica() {
        start(1, false);
        useTheId(1, 1);
        final List<Integer> addedIds = new CopyOnWriteArrayList<>();
        hosts.host(1).addGroupListener(group -> addedIds.add(group.id()));
        Spin.until(() -> addedIds.size() == 2);

        assertRefused(hosts.host(1).group(0).submit(PurseMachine.command(Kind.SPLIT, 1)));

        Spin.until(() -> addedIds.equals(List.of(0, 1, 0)));
    }

    @Test
    void shouldNotCompareTheExceptionOfARefusedSplit() {
        start(3, false);
        useTheId(1, 3);

        assertRefused(send(0, Kind.SPLIT_AND_THROW, 1));

        assertWhole(1, 2, 3);
    }

    @ParameterizedTest(name = "a follower is down: {0}")
    @ValueSource(booleans = {false, true})
    void shouldStopALeaderThatAloneThrowsBeforeItSplits(final boolean isFollowerDown) {
        start(3, false);
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        final int leaderId = hosts.leader(0).status().leaderId();
        final int followerId = leaderId % 3 + 1;
        if (isFollowerDown) {
            hosts.stop(followerId);
        }
        purse(leaderId, 0).beforeSplit = () -> {
            throw new IllegalStateException("only on the leader");
        };

        final CompletableFuture<byte[]> split = send(0, Kind.SPLIT, 1);

        final RaftGroup thrower = hosts.host(leaderId).group(0);
        if (isFollowerDown) {
            // The group needs its vote, so the replica only leaves service.
            Spin.until(() -> split.isDone() || thrower.replica().applier().isQuarantined());
            assertThat(thrower.failure()).isNull();
            hosts.start(followerId);
        }
        Spin.until(() -> split.isCompletedExceptionally() || thrower.failure() != null);
        assertThat(thrower.failure()).hasMessageContaining("that other nodes did not get");
        assertThat(List.of(countOf(split), coins(0), coins(1))).containsOnly(50L);
    }

    @Test
    void shouldEndAMarkedSplitAfterAllHostsHaveRestarted() {
        start(3, false);
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        final int leaderId = hosts.leader(0).status().leaderId();
        final List<Integer> followerIds = List.of(leaderId % 3 + 1, (leaderId + 1) % 3 + 1);
        for (final int id : followerIds) {
            purse(id, 0).beforeSplit = () -> {
                throw new InternalError("fails before it claims the id");
            };
        }
        final CompletableFuture<byte[]> unused = send(0, Kind.SPLIT, 1);
        followerIds.forEach(id -> Spin.until(() -> hosts.host(id).group(0).failure() != null));
        IntStream.of(1, 2, 3).forEach(hosts::stop);

        IntStream.of(1, 2, 3).forEach(hosts::start);

        assertThat(List.of(coins(0), coins(1))).containsOnly(50L);
    }

    @Test
    void shouldKeepTheIdFreeOnAHostThatStartsAfterTheVerdict() {
        writesParts = false;
        start(3, false);
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        hosts.stop(3);
        Spin.join(send(0, Kind.ADD, 0));
        final NodeStatus leader = hosts.leader(0).status();
        final long verdictIndex = leader.lastIndex() + 2;
        final CompletableFuture<byte[]> split = send(0, Kind.SPLIT, 1);
        Spin.until(() -> leader.commitIndex() >= verdictIndex);
        failsParts = true;
        hosts.start(3);
        Spin.until(() -> !events.linesWith("failed by the test").isEmpty());

        assertThatThrownBy(() -> Spin.join(hosts.host(3).create(1, 3))).hasMessageContaining("is being created");

        IntStream.of(1, 2).forEach(id -> purse(id, 0).writesParts = true);
        assertThat(List.of(countOf(split), coins(1))).containsOnly(50L);
    }

    @Test
    void shouldReleaseTheOldStateBeforeTheNewOneLoads() {
        start(1, false);
        useTheId(1, 1);
        hosts.host(1).addGroupListener(group -> {});
        final WeakReference<PurseMachine> old = releasePurse(1, 0);
        final AtomicBoolean isReleased = new AtomicBoolean();
        beforeMachine = (hostId, groupId) -> {
            // The loop may still be in its last turn with the old replica.
            for (int i = 0; i < 20 && !old.refersTo(null); i++) {
                System.gc();
            }
            isReleased.set(old.refersTo(null));
        };

        assertRefused(send(0, Kind.SPLIT, 1));

        assertThat(isReleased).isTrue();
    }
}
