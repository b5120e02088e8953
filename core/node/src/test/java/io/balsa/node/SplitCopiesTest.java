package io.balsa.node;

import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.Impairment;
import io.balsa.client.RawHostCalls;
import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A split never leaves one copy, and its child needs no parent afterwards. */
@Thorough
class SplitCopiesTest extends SplittingHosts {
    @ParameterizedTest(name = "on disk: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepThePartWhenTheOnlyHostWithTheChildLosesItsDisk(final boolean isOnDisk) {
        snapshotEntries = 1;
        start(3, isOnDisk);
        Spin.join(hosts.leader(0).transferLeadership(1));
        hosts.stop(3);
        purse(2, 0).writesParts = false;
        final CompletableFuture<byte[]> split = send(0, Kind.SPLIT, 1);
        Spin.until(() -> admin().survey().problemOf(0).contains("host 1: paused by a split"));
        assertThat(hosts.host(1).groups()).containsExactly(0, 1);
        assertThat(split).isNotDone();

        hosts.kill(2);
        wipe(1);
        IntStream.of(2, 3).forEach(hosts::start);

        assertThat(List.of(coins(0), coins(1))).containsExactly(50L, 50L);
    }

    @ParameterizedTest(name = "joins first: {0}")
    @ValueSource(booleans = {false, true})
    void shouldElectALeaderWithAMemberWhoseParentWasRemovedBeforeTheSplit(final boolean joins) {
        start(3, false);
        Spin.join(hosts.host(3).remove(0));
        if (joins) {
            Spin.join(hosts.host(3).join(1, 1, 2, 3));
        }
        hosts.stop(3);
        Spin.join(send(0, Kind.SPLIT, 1));
        IntStream.of(1, 2).forEach(id -> Spin.join(hosts.host(id).remove(0)));
        wipe(1);

        hosts.start(3);

        assertThat(countOf(send(1, Kind.ADD, 1))).isEqualTo(51);
    }

    @Test
    void shouldLetASlowMemberSplitByItselfDespiteInvitations() {
        start(3, false);
        hosts.stop(3);
        IntStream.range(0, 20).forEach(i -> Spin.join(send(0, Kind.ADD, 0)));
        Spin.join(send(0, Kind.SPLIT, 1));
        commandNs = 100_000_000;

        hosts.start(hosts.config(3).set(NodeSetting.APPLY_THREAD, 1).build());

        Spin.until(() -> purse(3, 1) != null);
        assertThat(purse(3, 0).coins).isEqualTo(50);
    }

    /** A state on disk has an apply thread, for which the verdict is a committed entry that waits. */
    @ParameterizedTest(name = "on disk: {0}")
    @ValueSource(booleans = {false, true})
    void shouldHandOverWhileOnlyTheLeaderIsPaused(final boolean isOnDisk) {
        start(3, isOnDisk);
        Spin.join(hosts.leader(0).transferLeadership(1));
        purse(1, 0).writesParts = false;

        assertThat(countOf(send(0, Kind.SPLIT, 1))).isEqualTo(50);

        final NodeStatus paused = hosts.host(1).group(0).status();
        assertThat(paused.leaderId()).isNotEqualTo(1);
        assertThat(paused.impairment().cause()).isEqualTo(Impairment.Cause.SPLIT);
        assertThat(hosts.metric(1, "balsa_groups_impaired")).isOne();
        assertThat(hosts.metric(1, "balsa_impaired_seconds")).isPositive();
        purse(1, 0).writesParts = true;
        Spin.until(() -> admin().survey().problemOf(0).isEmpty() && hosts.metric(1, "balsa_groups_impaired") == 0);
    }

    @ParameterizedTest(name = "failing hosts: {0}, on disk: {1}")
    @CsvSource({"1, true", "2, false"})
    void shouldGetTheChildFromTheOthersWhenThePartCannotBeWritten(final int failing, final boolean isOnDisk) {
        start(3, isOnDisk);
        Spin.join(hosts.leader(0).transferLeadership(1));
        IntStream.rangeClosed(1, failing).forEach(id -> purse(id, 0).failsParts = true);

        assertThat(countOf(send(0, Kind.SPLIT, 1))).isEqualTo(50);

        IntStream.of(0, 1).forEach(groupId -> catchUp(1, groupId));
        assertThat(List.of(purse(1, 0).coins, purse(1, 1).coins)).containsOnly(50L);
    }

    @Test
    void shouldNotWaitForFormerMembersWhenItAppliesASplitAgain() {
        start(3, false);
        Spin.join(hosts.leader(0).transferLeadership(1));
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().remove(2).remove(3).build()));
        IntStream.of(3, 2, 1).forEach(hosts::kill);

        hosts.start(1);

        assertThat(coins(0)).isEqualTo(50);
    }

    @ParameterizedTest(name = "without a mark: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepThePartWhenNoHostCanWriteIt(final boolean isOld) {
        start(3, false);
        IntStream.of(1, 2, 3).forEach(id -> purse(id, 0).failsParts = true);

        final CompletableFuture<byte[]> split = isOld ? sendUnmarked(0, Kind.SPLIT, 1) : send(0, Kind.SPLIT, 1);

        Spin.until(() -> admin().survey().problemOf(0).contains("stopped by"));
        assertThat(split).isNotDone();
        IntStream.of(1, 2, 3).forEach(hosts::kill);
        IntStream.of(1, 2, 3).forEach(hosts::start);
        assertThat(List.of(coins(0), coins(1))).containsOnly(50L);
    }

    @Test
    void shouldElectALeaderWithAMemberThatHasMissedRemovedAncestors() {
        start(3, false);
        hosts.stop(3);
        for (int parentId = 0; parentId < 3; parentId++) {
            Spin.join(send(parentId, Kind.SPLIT, parentId + 1));
            Spin.join(CompletableFuture.allOf(
                    hosts.host(1).remove(parentId), hosts.host(2).remove(parentId)));
        }
        wipe(2);

        hosts.start(3);

        assertThat(countOf(send(3, Kind.ADD, 1))).isEqualTo(13);
    }

    @Test
    void shouldNotReviveARemovedChildOnALateMember() {
        start(3, false);
        hosts.stop(3);
        Spin.join(send(0, Kind.SPLIT, 1));
        IntStream.of(1, 2).forEach(id -> catchUp(id, 0));
        IntStream.of(1, 2).forEach(id -> Spin.join(hosts.host(id).remove(1)));

        hosts.start(3);
        catchUp(3, 0);

        assertThat(hosts.host(3).groups()).containsExactly(0);
    }

    @Test
    void shouldKeepARemovedJoinRemovedWhenTheSplitArrives() {
        start(3, false);
        Spin.join(hosts.host(3).join(1, 1, 2, 3));
        Spin.join(hosts.host(3).remove(1));

        Spin.join(send(0, Kind.SPLIT, 1));
        catchUp(3, 0);

        assertThat(admin().survey().problemOf(1)).contains("host 3 has no replica");
        admin().join(1, 3);
        catchUp(3, 1);
    }

    @Test
    void shouldKeepAChildWhenTheEndOfAnotherLogArrives() {
        snapshotEntries = 4;
        start(3, false);
        splitWithoutHost3();
        final HostCall late = new HostCall.End(1, List.of(77L));
        IntStream.of(1, 2).forEach(id -> RawHostCalls.send(ClientConfig.of(hosts.clientAddresses()), id, late));

        hosts.start(3);

        catchUp(3, 1);
        assertThat(purse(3, 1).coins).isEqualTo(50);
    }
}
