package io.balsa.node;

import static io.balsa.node.CountingMachine.ADD;
import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.rig.Background;
import io.balsa.statemachine.ApplyException;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.LangUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One group is bad. The other shares its loop and its client connection. */
class GroupIsolationTest extends CountingHosts {
    private static final int BAD = 1;
    private static final int GOOD = 3;

    private void startAlone(final UnaryOperator<NodeConfig.Builder> settings) {
        start(1, config -> settings.apply(config.set(NodeSetting.ELECTION_TICKS, 10)));
        hosts.create(IntStream.of(BAD, GOOD), 1);
        addToAll(1);
    }

    private void assertGoodGroupWorks() {
        final long count = add(1, GOOD);
        assertThat(add(1, GOOD)).isEqualTo(count + 1);
        assertThat(countOf(hosts.host(1).group(GOOD).query(ADD))).isEqualTo(count + 1);
    }

    private void block(final BalsaClient client, final int groupId, final CompletableFuture<Void> released) {
        final CompletableFuture<Void> entered = new CompletableFuture<>();
        machine(1, groupId).beforeApply = () -> {
            entered.complete(null);
            released.join();
        };
        final CompletableFuture<byte[]> unused = client.commandAsync(ADD);
        Spin.join(entered);
    }

    /** Runs a check while the bad group is inside a command. */
    private void whileBlocked(final Runnable check) {
        final CompletableFuture<Void> released = new CompletableFuture<>();
        try {
            block(hosts.host(1).group(BAD).client(), BAD, released);
            check.run();
        } finally {
            released.complete(null);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldShedAFloodAndStillApplyEachCommandOnce(final int loops) {
        startAlone(config -> config.set(NodeSetting.HOST_LOOPS, loops)
                .set(NodeSetting.APPLY_THREAD, 1)
                .set(NodeSetting.MAX_COMMAND_BYTES, 4096)
                .set(NodeSetting.INGRESS_RING_BYTES, 64 << 10));
        final GroupLoad flood = new GroupLoad(4096);

        whileBlocked(() -> {
            flood.offer(hosts.host(1).group(BAD).client(), 300);
            Spin.until(() -> hosts.metric(1, "balsa_channels_shed_total") > 0);
            assertGoodGroupWorks();
        });

        assertThat(flood.finish() + 3).isEqualTo(add(1, BAD));
    }

    @Test
    void shouldServeTheFirstLoopWhileAnotherIsBlocked() {
        // The first window of a client must overfill the ring and the parked frames.
        startAlone(config -> config.set(NodeSetting.MAX_COMMAND_BYTES, 32 << 10)
                .set(NodeSetting.INGRESS_RING_BYTES, 512 << 10)
                .set(NodeSetting.HOST_LOOPS, 3)
                .set(NodeSetting.APPLY_THREAD, 0));
        final BalsaClient bad = hosts.host(1).group(BAD).client();
        final GatewayCounters counters = hosts.host(1).host().clientPort().counters();
        final GroupLoad flood = new GroupLoad(32 << 10);
        final List<CompletableFuture<?>> status = new ArrayList<>();

        whileBlocked(() -> {
            status.add(Background.run(() ->
                    assertThat(bad.status(hosts.clientAddresses()).leaderId()).isOne()));
            Spin.until(() -> counters.connections() > 1);
            flood.offer(bad, 100);
            Spin.until(() -> counters.backPressure() > 0);
            assertGoodGroupWorks();
            final HostAdmin admin = HostAdmin.of(ClientConfig.of(hosts.clientAddresses()));
            Spin.until(() -> admin.survey().problemOf(BAD).contains("the state machine is behind or hangs"));
        });

        Spin.join(status.get(0));
        assertThat(flood.finish() + 3).isEqualTo(add(1, BAD));
    }

    @Thorough
    @Test
    void shouldTakeLongRequestsWhileManyGroupsAreStuckAndDropThoseOfAClientThatLeft() {
        final int stuckCount = 30;
        start(
                1,
                config -> withShortQueues(config)
                        .set(NodeSetting.APPLY_THREAD, 1)
                        .set(NodeSetting.HOST_APPLY_THREADS, stuckCount + 1)
                        .set(NodeSetting.ELECTION_TICKS, 10));
        hosts.create(IntStream.rangeClosed(0, stuckCount), 1);
        final RaftGroup good = hosts.host(1).group(0);
        final CompletableFuture<Void> released = new CompletableFuture<>();
        try {
            try (GroupClient client = GroupClient.open(hosts.clientAddresses())) {
                for (int id = 1; id <= stuckCount; id++) {
                    block(client.group(id), id, released);
                    for (int i = 0; i < 14; i++) {
                        final CompletableFuture<byte[]> unused =
                                client.group(id).queryAsync(new byte[4000]);
                    }
                    new GroupLoad(4000).offer(client.group(id), 14);
                }
                Spin.until(() -> hosts.metric(1, "balsa_channels_shed_total") > 0);

                assertThat(countOf(good.submit(new byte[4096]))).isOne();
                assertThat(countOf(good.query(new byte[4096]))).isOne();
            }
            final long leftTick = good.replica().schedule().ticks();
            Spin.until(() -> add(1, 0) > 0 && good.replica().schedule().ticks() > leftTick + 50);
        } finally {
            released.complete(null);
        }

        assertThat(addToAll(1).subList(1, stuckCount + 1)).containsOnly(2L);
    }

    private static NodeConfig.Builder withShortQueues(final NodeConfig.Builder config) {
        return config.set(NodeSetting.MAX_COMMAND_BYTES, 4096)
                .set(NodeSetting.INGRESS_RING_BYTES, 64 << 10)
                .set(NodeSetting.READ_QUEUE_BYTES, 64 << 10);
    }

    @Test
    void shouldLetAFloodFillOnlyItsShareOfASync() {
        start(
                1,
                config -> config.threadingMode(ThreadingMode.INVOKER)
                        .set(NodeSetting.ELECTION_TICKS, 10)
                        .set(NodeSetting.SYNC_STALL_MS, 0));
        final RaftHost host = hosts.host(1);
        run(host::doWork, CompletableFuture.allOf(host.create(BAD, 1), host.create(GOOD, 1))::isDone);
        final RaftGroup bad = host.group(BAD);
        final RaftGroup good = host.group(GOOD);
        run(host::doWork, CompletableFuture.allOf(bad.submit(ADD), good.submit(ADD))::isDone);
        final long before = bad.status().lastIndex();
        final Runnable withoutSyncs = host.invokedAgents().consensus()::invoke;
        final Runnable appendToGood = () -> {
            final long lastIndex = good.status().lastIndex();
            new GroupLoad(8).offer(good.client(), 1);
            run(withoutSyncs, () -> good.status().lastIndex() > lastIndex);
        };

        appendToGood.run();
        new GroupLoad(16 << 10).offer(bad.client(), 30);
        run(withoutSyncs, () -> bad.status().lastIndex() >= before + 4);
        IntStream.range(0, 10).forEach(i -> appendToGood.run());

        // Four commands, each perhaps behind an entry with the time.
        assertThat(bad.status().lastIndex() - before).isLessThanOrEqualTo(8);
        run(host::doWork, () -> machine(1, BAD).count == 31);
    }

    private static void run(final Runnable step, final BooleanSupplier isDone) {
        Spin.until(() -> {
            step.run();
            return isDone.getAsBoolean();
        });
    }

    @Thorough
    @Test
    void shouldServeOthersWhenAGroupHasNoMajority() {
        start(2, config -> config.set(NodeSetting.UNCOMMITTED_MAX, 4).set(NodeSetting.ELECTION_TICKS, 80));
        hosts.create(IntStream.of(BAD), 1, 2);
        hosts.create(IntStream.of(GOOD), 1);
        Spin.join(hosts.leader(BAD).transferLeadership(1));
        addToAll(1);
        final GroupLoad stuck = new GroupLoad(8);

        hosts.kill(2);
        stuck.offer(hosts.host(1).group(BAD).client(), 50);

        assertGoodGroupWorks();
        assertThat(machine(1, BAD).count).isOne();
        hosts.start(2);
        assertThat(stuck.finish() + 2).isEqualTo(add(1, BAD));
    }

    @Test
    void shouldMoveASlowStateMachineOutOfTheLoop() {
        startAlone(config -> config);
        machine(1, BAD).beforeApply = () -> LockSupport.parkNanos(3_000_000);
        final GroupLoad slow = new GroupLoad(8);

        slow.offer(hosts.host(1).group(BAD).client(), 20);

        assertThat(slow.finish() + 1).isEqualTo(machine(1, BAD).count);
        whileBlocked(this::assertGoodGroupWorks);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldReturnAQuickStateMachineToTheLoopUnlessItMustHaveAThread(final int applyThread) {
        startAlone(config -> config.set(NodeSetting.APPLY_THREAD, applyThread).set(NodeSetting.SNAPSHOT_ENTRIES, 500));
        final GroupLoad load = new GroupLoad(8);
        final AtomicBoolean isOnApplyThread = new AtomicBoolean();
        final Runnable look =
                () -> isOnApplyThread.set(Thread.currentThread().getName().contains("apply"));
        machine(1, BAD).beforeApply = () -> {
            look.run();
            LockSupport.parkNanos(3_000_000);
        };
        load.offer(hosts.host(1).group(BAD).client(), 40);
        load.finish();
        assertThat(isOnApplyThread).isTrue();

        machine(1, BAD).beforeApply = look;
        while (load.finish() < 50_000 && isOnApplyThread.get()) {
            load.offer(hosts.host(1).group(BAD).client(), 256);
        }

        assertThat(isOnApplyThread.get()).isEqualTo(applyThread == 1);
        assertThat(add(1, BAD)).isEqualTo(load.finish() + 2);
    }

    @Test
    void shouldCloseARemovedStateMachineOnlyAfterItsCall() {
        startAlone(config -> config.set(NodeSetting.APPLY_THREAD, 1));
        final List<CompletableFuture<Void>> removal = new ArrayList<>();

        whileBlocked(() -> {
            removal.add(hosts.host(1).remove(BAD));
            Spin.join(hosts.host(1).remove(GOOD));
            assertThat(machine(1, BAD).isClosed).isFalse();
        });

        Spin.join(removal.get(0));
        assertThat(machine(1, BAD).isClosed).isTrue();
    }

    static Stream<Arguments> errors() {
        return Stream.of(
                Arguments.of(0, new ApplyException("planted", new IOException())),
                Arguments.of(0, new OutOfMemoryError("planted")),
                Arguments.of(1, new InternalError("planted")));
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("errors")
    void shouldStopOnlyTheReplicaThatThrows(final int applyThread, final Throwable error) {
        startAlone(config -> config.set(NodeSetting.APPLY_THREAD, applyThread));
        final RaftGroup bad = hosts.host(1).group(BAD);
        machine(1, BAD).beforeApply = () -> LangUtil.rethrowUnchecked(error);

        final CompletableFuture<byte[]> unused = bad.submit(ADD);
        Spin.until(() -> bad.failure() != null);

        assertGoodGroupWorks();
        assertThat(bad.failure()).hasStackTraceContaining("planted");
        assertThatThrownBy(() -> Spin.join(bad.transferLeadership(1))).hasCauseInstanceOf(ChangeException.class);
        assertThat(hosts.metric(1, "balsa_groups_failed")).isOne();
        hosts.stop(1);
        hosts.start(1);
        assertThat(add(1, BAD)).isEqualTo(3);
    }

    @Thorough
    @Test
    void shouldRebuildAFailedLeaderFromTheOtherMembers() {
        start(3, config -> config.set(NodeSetting.HOST_LOOPS, 2));
        hosts.create(IntStream.of(BAD), 1, 2, 3);
        Spin.join(hosts.leader(BAD).transferLeadership(1));
        machine(1, BAD).beforeApply = () -> {
            throw new ApplyException("planted", new IOException());
        };

        assertThat(add(1, BAD)).isOne();
        Spin.until(() -> hosts.host(1).group(BAD).failure() != null);
        Spin.join(hosts.host(1).remove(BAD));
        Spin.join(hosts.host(1).join(BAD, 1, 2, 3));

        Spin.until(() -> machine(1, BAD).count == 1);
    }

    @Thorough
    @Test
    void shouldCountAGroupThatLacksAVoterAndOneWhoseReplicasHaveAllStopped() {
        start(3, config -> config);
        hosts.create(IntStream.of(GOOD, BAD), 1, 2, 3);
        Spin.join(hosts.leader(BAD).transferLeadership(1));
        Spin.join(hosts.leader(GOOD).transferLeadership(1));
        final Runnable fail = () -> {
            throw new AssertionError("planted");
        };
        Spin.until(() -> hosts.metric(1, "balsa_groups_lacking_voter") == 0);

        machine(3, BAD).beforeApply = fail;
        add(1, BAD);
        Spin.until(() -> hosts.metric(1, "balsa_groups_lacking_voter") == 1);
        assertThat(hosts.metric(3, "balsa_groups_without_leader")).isZero();

        machine(1, BAD).beforeApply = fail;
        final CompletableFuture<byte[]> unused = hosts.host(1).group(BAD).submit(ADD);
        Spin.until(() -> hosts.host(1).group(BAD).failure() != null);
        hosts.stop(2);

        Spin.until(() -> hosts.metric(1, "balsa_groups_without_leader") == 1
                && hosts.metric(3, "balsa_groups_without_leader") == 1);
        Spin.until(() ->
                hosts.metric(1, "balsa_groups_lacking_voter") + hosts.metric(3, "balsa_groups_lacking_voter") == 1);
    }

    @Test
    void shouldStartWithoutAGroupWhoseStateMachineCannotBeCreated() {
        startAlone(config -> config);
        hosts.stop(1);
        beforeMachine = groupId -> {
            if (groupId != GOOD) {
                throw new IllegalStateException("planted");
            }
        };

        final RaftHost host = hosts.start(1);

        assertGoodGroupWorks();
        assertThat(host.group(BAD).failure()).hasMessage("planted");
        assertThatThrownBy(() -> Spin.join(host.create(9, 1))).hasRootCauseMessage("planted");
        Spin.join(host.remove(BAD));
        assertThat(host.groups()).containsExactly(GOOD);
    }
}
