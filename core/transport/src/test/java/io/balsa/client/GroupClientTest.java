package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.rig.Background;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupClientTest {
    private final FakeHosts hosts = new FakeHosts();
    private final Random random = new Random(1);
    private int answers;

    @AfterEach
    void close() {
        hosts.close();
    }

    @Test
    void shouldServeAllGroupsOverOneConnectionPerHost() {
        useGroups(200);

        for (int id = 1; id <= 3; id++) {
            assertThat(hosts.host(id).gateway.counters().connections()).isOne();
        }
    }

    @Test
    void shouldFollowAnIdleGroupToHostsThatDidNotExist() {
        final FakeHosts.Group group = hosts.place(7, 1, 1, 2);
        hosts.await(commands(7, 1, 10));
        hosts.start(4);
        hosts.start(5);
        hosts.place(7, 5, 4, 5);

        hosts.await(commands(7, 1, 10));

        assertThat(group.lastSequence).as("commands of the same session").isEqualTo(2);
    }

    @Test
    void shouldFindAGroupWhenTheOnlyConfiguredHostHasAStaleReplica() {
        final FakeHosts.Group group = hosts.place(7, 3, 1, 3);
        hosts.host(1).forgetLeader(7);

        hosts.await(commands(7, 1, 10));

        assertThat(group.lastSequence).isOne();
    }

    @Test
    void shouldCloseTheClientOfARemovedGroupUnlessACallerMayKeepIt() {
        final Set<Integer> needed = new HashSet<>(Set.of(1, 2, 3));
        final List<BalsaClient> clients = new ArrayList<>();
        hosts.client.group(2);
        for (int id = 1; id <= 3; id++) {
            hosts.place(id, 1, 1);
            clients.add(hosts.client.groupWhile(id, needed::contains));
            hosts.await(clients.get(id - 1).commandAsync(new byte[1]));
            hosts.place(id, 0);
        }

        needed.removeAll(Set.of(1, 2));
        hosts.runFor(Duration.ofSeconds(6));

        assertThat(clients).extracting(BalsaClient::isClosed).containsExactly(true, false, false);
    }

    @Test
    void shouldRefuseAnUnknownGroupUntilItExists() {
        final BalsaClient group = hosts.client.group(9);
        for (final CompletableFuture<byte[]> answer : List.of(
                group.commandAsync(new byte[1]),
                group.queryAsync(new byte[1]),
                group.queryAsync(new byte[1], ReadMode.LOCAL))) {
            assertThatThrownBy(() -> hosts.await(answer))
                    .hasCauseInstanceOf(UnknownGroupException.class)
                    .hasMessageContaining("groupId=9");
        }

        hosts.place(9, 3, 3);

        hosts.await(commands(9, 1, 10));
    }

    @Test
    void shouldNotRefuseAGroupThatWasCreatedDuringTheSearch() {
        for (int steps = 0; steps < 20; steps++) {
            final CompletableFuture<Void> unused = commands(steps, 1, 10);
            IntStream.range(0, steps).forEach(step -> hosts.step());
            hosts.place(steps, 1, 1);

            hosts.await(commands(steps, 1, 10));
        }
    }

    @Test
    void shouldRefuseAnUnknownGroupAndNameTheHostThatIsDown() {
        hosts.kill(3);
        final List<CompletableFuture<Void>> results = new ArrayList<>();

        for (int i = 0; i < 8; i++) {
            results.add(commands(9, 1, 10));
            hosts.runFor(Duration.ofMillis(700));
        }

        assertThat(results)
                .allSatisfy(result -> assertThatThrownBy(() -> hosts.await(result))
                        .hasCauseInstanceOf(UnknownGroupException.class)
                        .hasMessageContainingAll("groupId=9", "silent hosts=["));
    }

    @Test
    void shouldWaitForAHostThatRestartsWithTheGroup() {
        hosts.kill(3);
        final CompletableFuture<Void> answer = commands(9, 1, 10);
        hosts.runFor(Duration.ofSeconds(1));

        hosts.start(3);
        hosts.place(9, 3, 3);

        hosts.await(answer);
    }

    @Test
    void shouldNotCallAGroupUnknownWhileItsLastHostIsDown() {
        hosts.place(9, 3, 3);
        hosts.await(commands(9, 1, 10));
        hosts.kill(3);
        hosts.runFor(Duration.ofSeconds(5));
        final CompletableFuture<Void> answer = commands(9, 1, 10);

        hosts.runFor(Duration.ofSeconds(11));

        assertThatThrownBy(() -> answer.getNow(null))
                .hasCauseInstanceOf(NoLeaderException.class)
                .hasMessageContainingAll("groupId=9", "has no replica");
    }

    @Test
    void shouldNotSearchForAnIdleGroupWhenItsChannelEnds() {
        hosts.place(7, 1, 1, 2, 3);
        hosts.await(commands(7, 1, 10));
        hosts.welcomes = 0;

        hosts.place(7, 2, 2, 3);
        hosts.runFor(Duration.ofSeconds(1));

        assertThat(hosts.welcomes).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameAnIdleSessionToANewLeaderOnceAndGiveUpWhenTheGroupIsGone(final boolean isOfHost) {
        hosts.place(7, 1, 1, 2, 3);
        final BalsaClient client = isOfHost ? hosts.client.groupWhile(7, _ -> true) : hosts.client.group(7);
        hosts.await(client.commandAsync(new byte[1]));
        hosts.place(7, 2, 1, 2, 3);
        hosts.welcomes = 0;

        hosts.runFor(Duration.ofSeconds(20));
        assertThat(hosts.welcomes).isOne();

        hosts.place(7, 0);
        hosts.runFor(Duration.ofSeconds(5));
        hosts.place(7, 3, 3);
        hosts.runFor(Duration.ofSeconds(10));
        assertThat(hosts.welcomes).isOne();
    }

    @Slow
    @Test
    void shouldAskRarelyAndFollowAtOnceWhenManyGroupsLoseTheirLeader() {
        final CompletableFuture<?> answered = killLeaderOfGroups(1000);

        hosts.runFor(Duration.ofSeconds(2));
        assertThat(hosts.welcomes).as("handshakes of 1000 groups").isLessThan(5000);

        IntStream.range(0, 1000).forEach(id -> hosts.place(id, 2 + id % 2, 1, 2, 3));
        hosts.runFor(Duration.ofMillis(150));
        assertThat(answered).isCompleted();
    }

    @Test
    void shouldReturnToALeaderAsSoonAsItsHostIsReachable() {
        final CompletableFuture<?> answered = killLeaderOfGroups(1000);
        hosts.runFor(Duration.ofMillis(1200));

        hosts.start(1);
        hosts.runFor(Duration.ofMillis(500));

        assertThat(answered).isCompleted();
    }

    /** Returns the answers to one command for each group. The other hosts still report host 1 as the leader. */
    private CompletableFuture<?> killLeaderOfGroups(final int count) {
        IntStream.range(0, count).forEach(id -> hosts.place(id, 1, 1, 2, 3));
        hosts.await(commandToEach(count));
        hosts.kill(1);
        hosts.welcomes = 0;
        return commandToEach(count);
    }

    private CompletableFuture<?> commandToEach(final int count) {
        return CompletableFuture.allOf(IntStream.range(0, count)
                .mapToObj(id -> hosts.client.group(id).commandAsync(new byte[1]))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Test
    void shouldServeOtherGroupsWhileSomeAreStuck() {
        hosts.place(1, 0, 1, 2, 3);
        final FakeHosts.Group undecided = hosts.place(2, 1, 1);
        undecided.decision = SessionGuard.Decision.LATER;
        hosts.place(3, 1, 1);
        final List<CompletableFuture<Void>> stuck = List.of(commands(1, 1000, 100), commands(2, 1000, 4000));
        hosts.runFor(Duration.ofSeconds(1));

        hosts.await(commands(3, 100, 100));

        assertThat(stuck).noneMatch(CompletableFuture::isDone);
        hosts.place(1, 2, 1, 2, 3);
        undecided.decision = SessionGuard.Decision.YES;
        stuck.forEach(hosts::await);
    }

    @Test
    void shouldAdaptToAHostThatIsSlowerThanTheTimeoutsOfAConnection() {
        hosts.place(1, 1, 1);
        hosts.cycle = Duration.ofMillis(1900);
        final List<CompletableFuture<byte[]>> results = new ArrayList<>();

        for (int i = 0; i < 8; i++) {
            results.add(hosts.client.group(1).queryAsync(new byte[1]));
            hosts.runFor(Duration.ofSeconds(6));
        }

        assertThat(results.subList(6, 8))
                .allSatisfy(result -> assertThat(result).isCompleted());
    }

    @Test
    void shouldSendLessWhenTheHostShedsTheChannel() {
        final FakeHosts.Group group = hosts.place(1, 1, 1);
        group.room = 20;

        hosts.await(commands(1, 1000, 10));

        assertThat(group.lastSequence).isEqualTo(1000);
    }

    @Test
    void shouldCloseOnlyTheSessionOfOneGroup() {
        useGroups(2);
        final BalsaClient closed = hosts.client.group(0);

        closed.close();
        hosts.await(commands(1, 1, 10));

        assertThat(hosts.place(0, 1, 1, 2, 3).lastSequence).isZero();
        assertThat(closed.isClosed()).isTrue();
        hosts.await(closed.commandAsync(new byte[1]));
        hosts.await(commands(0, 1, 10));
        assertThat(hosts.place(0, 1, 1, 2, 3).lastSequence)
                .as("commands of the next session")
                .isEqualTo(2);
    }

    @Test
    void shouldEndTheSessionWhenTheLeaderHasChangedSinceTheLastRequest() {
        final FakeHosts.Group group = hosts.place(7, 1, 1, 2, 3);
        hosts.await(commands(7, 1, 10));
        hosts.place(7, 2, 2, 3);
        group.decision = SessionGuard.Decision.LATER;
        hosts.runFor(Duration.ofSeconds(1));

        hosts.client.release(7);
        hosts.runFor(Duration.ofSeconds(1));
        assertThat(group.lastSequence).as("before the check of the owner").isOne();
        group.decision = SessionGuard.Decision.YES;
        hosts.runFor(Duration.ofSeconds(1));

        assertThat(group.lastSequence).isZero();
    }

    @Test
    void shouldReleaseAGroupWhenItFindsNoLeaderInTime() {
        hosts.place(7, 1, 1, 2, 3);
        hosts.await(commands(7, 1, 10));
        final BalsaClient client = hosts.client.group(7);
        hosts.place(7, 0, 1, 2, 3);
        hosts.runFor(Duration.ofSeconds(1));

        client.close();
        hosts.runFor(Duration.ofSeconds(12));

        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void shouldEndTheSessionWhenAnotherGroupFillsTheConnection() {
        final FakeHosts.Group group = hosts.place(1, 1, 1);
        hosts.place(2, 1, 1);
        hosts.await(commands(1, 1, 10));
        hosts.await(commands(2, 1, 10));
        final CompletableFuture<Void> flood = commands(2, 1000, 4000);

        hosts.client.release(1);

        hosts.await(flood);
        assertThat(group.lastSequence).isZero();
    }

    @Test
    void shouldAnswerOpenRequestsBeforeTheSessionEnds() {
        hosts.place(1, 1, 1);
        final CompletableFuture<Void> open = commands(1, 10, 10);
        final BalsaClient client = hosts.client.group(1);

        client.close();

        hosts.await(open);
        hosts.step();
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void shouldKeepASessionThatAnotherThreadHoldsUntilItsGroupIsGone() {
        useGroups(1);
        final BalsaClient client = hosts.client.group(0);

        final List<CompletableFuture<byte[]>> calls = new ArrayList<>();
        Spin.join(Background.run(() -> {
            try (BalsaClient own = hosts.client.group(0)) {
                calls.add(own.commandAsync(new byte[1]));
            }
        }));
        calls.forEach(hosts::await);
        hosts.runFor(Duration.ofSeconds(6));
        assertThat(client.isClosed()).isFalse();

        hosts.place(0, 0);
        hosts.runFor(Duration.ofSeconds(6));
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void shouldFailWaitingAndLaterRequestsWhenClosed() {
        final CompletableFuture<Void> waiting = commands(1, 3, 10);

        hosts.close();

        assertThat(waiting).isCompletedExceptionally();
        assertThat(commands(2, 1, 10)).isCompletedExceptionally();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2})
    void shouldKeepOrderAndContentWhileGroupsMoveAndHostsRestart(final int seed) {
        random.setSeed(seed);
        useGroups(8);
        final List<CompletableFuture<Void>> results = new ArrayList<>();
        for (int round = 0; round < 300; round++) {
            results.add(commands(random.nextInt(8), random.nextInt(30), 1 << random.nextInt(13)));
            final int host = 1 + random.nextInt(3);
            if (random.nextInt(40) == 0) {
                hosts.kill(host);
                hosts.start(host);
            } else if (random.nextInt(4) == 0) {
                hosts.place(random.nextInt(8), host, host, 1);
            }
            hosts.runFor(Duration.ofMillis(round == 150 ? 7000 : 1));
        }

        results.forEach(hosts::await);
    }

    @Test
    @Thorough
    void shouldNeedLittleMemoryAndAllocateNothingPerCommand() {
        final int groups = 10_000;
        final long emptyBytes = usedHeapBytes();
        useGroups(groups);
        final long groupBytes = (usedHeapBytes() - emptyBytes) / groups;
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final UnsafeBuffer command = new UnsafeBuffer(new byte[256]);
        final ReplyHandler handler = new ReplyHandler() {
            @Override
            public void onCommandReply(
                    final long id,
                    final ResponseStatus status,
                    final DirectBuffer buffer,
                    final int offset,
                    final int length) {
                answers++;
            }

            @Override
            public void onQueryReply(
                    final long id,
                    final ResponseStatus status,
                    final DirectBuffer buffer,
                    final int offset,
                    final int length) {
                throw new UnsupportedOperationException();
            }
        };
        long allocatedBytes = 0;
        for (int round = 1; round <= 4; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int id = 0; id < groups; id++) {
                hosts.client.group(id).offerCommand(command, 0, 256, id, handler);
            }
            while (answers < round * groups) {
                hosts.step();
            }
            allocatedBytes = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertThat(groupBytes)
                .as("bytes in the client, three gateways and the fakes")
                .isLessThan(8192);
        assertThat(allocatedBytes / groups).isZero();
    }

    private static long usedHeapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private void useGroups(final int count) {
        IntStream.range(0, count).forEach(id -> hosts.place(id, 1 + id % 3, 1, 2, 3));
        IntStream.range(0, count).mapToObj(id -> commands(id, 1, 256)).toList().forEach(hosts::await);
    }

    /** Sends random commands. The future fails unless each one is echoed. */
    private CompletableFuture<Void> commands(final int groupId, final int count, final int mostBytes) {
        final CompletableFuture<?>[] results = new CompletableFuture<?>[count];
        for (int i = 0; i < count; i++) {
            final byte[] command = new byte[random.nextInt(mostBytes + 1)];
            random.nextBytes(command);
            results[i] = hosts.client
                    .group(groupId)
                    .commandAsync(command)
                    .thenAccept(echo -> assertThat(echo).isEqualTo(command));
        }
        return CompletableFuture.allOf(results);
    }
}
