package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.MemoryGauge;
import io.balsa.client.ResponseStatus;
import io.balsa.node.host.HostProbe;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose memory runs short during a snapshot applies its entries later. */
class ShortMemoryTest {
    private static final String WARNING = "is short of memory, and applies no entries until its snapshot is written";
    private static final int ENTRIES = 40;
    private static final int FOLLOWER = 3;
    private static final int PEER_PIECES = 128;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final CopyingMachine machine = new CopyingMachine();
    private final SteppedCluster cluster = new SteppedCluster(
            config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, ENTRIES).set(NodeSetting.LOG_TAIL_ENTRIES, 0));
    private long sessionId;
    private int sequence;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldStayWithinTheLimitAndEndWithTheSameState(final int applyThread) {
        start(machine.directMemory(), config -> config.set(NodeSetting.APPLY_THREAD, applyThread));
        machine.mayEnd = false;

        write(3 * ENTRIES);

        assertThat(machine.mostCopies.get()).isBetween(1, CopyingMachine.ROOM);
        assertThat(follower().appliedIndex()).isLessThan(2L * ENTRIES);
        assertThat(follower().commitIndex()).isGreaterThan(3L * ENTRIES - 5);
        assertThat(cluster.queryLocally(FOLLOWER)).isEqualTo(ResponseStatus.OK);
        assertThat(log.linesWith("node 3 " + WARNING)).hasSize(1);

        machine.mayEnd = true;
        cluster.assertAlike();
        assertThat(machine.mostCopies.get()).isLessThanOrEqualTo(CopyingMachine.ROOM);
    }

    @Slow
    @Test
    void shouldFinishSnapshotsUnderSteadyWrites() {
        start(machine.directMemory(), config -> {});
        machine.pieces = 200;

        write(10 * ENTRIES);

        // At its limit of bandwidth, a single snapshot would take longer than all these writes.
        assertThat(follower().snapshotIndex()).isGreaterThan(3L * ENTRIES);
        assertThat(follower().failedSnapshotIndex()).isZero();
        assertThat(machine.mostCopies.get()).isLessThanOrEqualTo(CopyingMachine.ROOM);
        assertThat(log.linesWith(WARNING)).isNotEmpty();
    }

    @Test
    void shouldLetCommandsWaitOutsideTheLogOnALeader() {
        start(machine.directMemory(), config -> {});
        machine.mayEnd = false;
        write(2 * ENTRIES);
        cluster.await(() -> cluster.node(FOLLOWER).replica().applier().behindTicks() > 0);
        machine.mayEnd = true;
        cluster.assertAlike();
        cluster.lead(FOLLOWER);
        machine.mayEnd = false;
        final int warnings = log.linesWith(WARNING).size();
        while (log.linesWith(WARNING).size() == warnings) {
            cluster.send(FOLLOWER, sessionId, ++sequence, new byte[1]);
            IntStream.range(0, 10).forEach(i -> cluster.step());
        }
        final long heldIndex = lastIndex();

        cluster.send(FOLLOWER, sessionId, ++sequence, new byte[1]);
        IntStream.range(0, 100).forEach(i -> cluster.step());

        assertThat(lastIndex()).isEqualTo(heldIndex);
        machine.mayEnd = true;
        cluster.await(() -> follower().appliedIndex() > heldIndex);
    }

    private long lastIndex() {
        return cluster.node(FOLLOWER).replica().raft().lastIndex();
    }

    @Test
    void shouldWaitWhenTheHeapIsShort() {
        final MemoryGauge.Area direct = MemoryGauge.Area.outsideHeap(CopyingMachine.LIMIT, () -> CopyingMachine.ROOM);
        final MemoryGauge.Area heap =
                new MemoryGauge.Area(10, 8, () -> CopyingMachine.ROOM - machine.copies.get(), machine.copies::get);
        start(new MemoryGauge(BooleanSupplier::getAsBoolean, List.of(direct, heap)), config -> {});
        machine.mayEnd = false;

        write(3 * ENTRIES);

        assertThat(machine.mostCopies.get()).isBetween(1, CopyingMachine.ROOM);
        machine.mayEnd = true;
        cluster.assertAlike();
    }

    @Test
    void shouldNotWaitWhileTheStateHasMemoryToReuse() {
        start(machine.directMemory(), config -> {});
        machine.spareUnits = 1000;
        machine.mayEnd = false;

        write(3 * ENTRIES);

        cluster.assertAlike();
        assertThat(machine.isViewOpen).isTrue();
        assertThat(log.linesWith(WARNING)).isEmpty();
    }

    @Test
    void shouldNotWaitForAViewThatKeepsNothing() {
        start(machine.directMemory(), config -> {});
        machine.declaredUnits = 0;
        machine.mayEnd = false;

        write(3 * ENTRIES);

        cluster.assertAlike();
        assertThat(machine.copies.get()).isGreaterThan(CopyingMachine.ROOM);
        assertThat(log.linesWith(WARNING)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldContinueDuringTheSnapshotWhenMemoryIsFreeAgain(final int applyThread) {
        start(machine.directMemory(), config -> config.set(NodeSetting.APPLY_THREAD, applyThread));
        machine.mayEnd = false;
        write(3 * ENTRIES);
        assertThat(follower().appliedIndex()).isLessThan(2L * ENTRIES);

        machine.freedUnits = 1000;

        cluster.assertAlike();
        assertThat(machine.isViewOpen).isTrue();
    }

    @Test
    void shouldCloseTheViewOfTheOldStateBeforeItLoadsANewOne() {
        start(MemoryGauge.PLENTY, config -> {});
        machine.mayEnd = false;
        write(2 * ENTRIES);
        assertThat(machine.isViewOpen).isTrue();

        catchUpBySnapshot();

        assertThat(log.linesWith("node 3 gave up its snapshot")).hasSize(1);
        assertThat(machine.hasLoadedBesideView).isFalse();
    }

    @Test
    void shouldStayLiveDuringALongLoadOnlyWhileItReads() {
        start(MemoryGauge.PLENTY, config -> {});
        final List<Integer> answers = new ArrayList<>();
        machine.afterLoadedPiece = () -> {
            cluster.skip(TimeUnit.MILLISECONDS.toNanos(answers.size() < PEER_PIECES - 1 ? 500 : 60_000));
            answers.add(HostProbe.live(cluster.node(FOLLOWER).host()).status());
        };

        catchUpBySnapshot();

        assertThat(answers.subList(0, PEER_PIECES - 1)).containsOnly(200);
        assertThat(answers.get(PEER_PIECES - 1)).isEqualTo(503);
    }

    private void catchUpBySnapshot() {
        cluster.cutOff(FOLLOWER, true);
        // The leader deletes only whole segments.
        while (cluster.node(1).replica().log().baseIndex() <= follower().commitIndex() + ENTRIES) {
            cluster.command(1, sessionId, ++sequence, new byte[20_000]);
        }
        cluster.cutOff(FOLLOWER, false);
        cluster.assertAlike();
        assertThat(log.linesWith("node 3 installed a snapshot")).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void shouldHoldOnlyTheReplicaWithTheSnapshotOnAHost(final int freedUnits, @TempDir final Path directory) {
        final Environment environment = new MachineEnvironment() {
            @Override
            public MemoryGauge memory() {
                return machine.directMemory();
            }
        };
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .set(NodeSetting.SNAPSHOT_ENTRIES, ENTRIES)
                .build();
        machine.mayEnd = false;
        try (RaftHost host = RaftHost.launch(
                environment,
                config,
                groupId -> groupId == 1 ? machine : new CountingMachine(),
                FatalErrorPolicy.log())) {
            Spin.join(host.create(1, 1));
            Spin.join(host.create(2, 1));
            while (!machine.isViewOpen) {
                Spin.join(host.group(1).submit(new byte[1]));
            }

            final List<CompletableFuture<byte[]>> answers = Stream.generate(
                            () -> host.group(1).submit(new byte[1]))
                    .limit(ENTRIES)
                    .toList();
            Spin.until(() -> !log.linesWith(WARNING).isEmpty());
            assertThat(Spin.join(host.group(2).submit(CountingMachine.ADD))).isNotEmpty();
            assertThat(answers.get(ENTRIES - 1)).isNotDone();
            machine.mayEnd = freedUnits == 0;
            machine.freedUnits = freedUnits;

            answers.forEach(Spin::join);
            assertThat(machine.mostCopies.get()).isLessThanOrEqualTo(CopyingMachine.ROOM + freedUnits);
            machine.mayEnd = true;
        }
    }

    private void start(final MemoryGauge memory, final Consumer<NodeConfig.Builder> ofFollower) {
        cluster.limitMemory(FOLLOWER, memory);
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            cluster.stop(nodeId);
            final boolean isFollower = nodeId == FOLLOWER;
            final CopyingMachine other = new CopyingMachine();
            other.pieces = PEER_PIECES;
            cluster.start(nodeId, isFollower ? machine : other, config -> {
                config.set(NodeSetting.SESSION_WINDOW, 1024);
                if (isFollower) {
                    ofFollower.accept(config.set(NodeSetting.SNAPSHOT_WRITE_BYTES, 1 << 20));
                }
            });
        }
        cluster.lead(1);
        sessionId = cluster.open();
    }

    private void write(final int count) {
        for (int i = 0; i < count; i++) {
            cluster.command(1, sessionId, ++sequence, new byte[1]);
        }
    }

    private NodeStatus follower() {
        return cluster.node(FOLLOWER).status();
    }
}
