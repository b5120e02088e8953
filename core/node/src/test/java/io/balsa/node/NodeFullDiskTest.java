package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.codec.EntryFrame;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.DiskFile;
import io.balsa.disk.SimDisk;
import io.balsa.disk.WatchedDisk;
import io.balsa.log.LogStore;
import io.balsa.log.segment.QueuedLog;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** While a disk is full, the cluster rejects writes. Everything else continues. */
class NodeFullDiskTest {
    private static final int SEGMENT_BYTES = 256 << 10;
    private static final int COMMAND_BYTES = 16 << 10;
    /** Ten election timeouts of the default number of ticks, with 50 cycles per tick. */
    private static final int MANY_CYCLES = 20_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final AtomicBoolean full = new AtomicBoolean();

    @Thorough
    @Test
    void shouldRejectWritesAndAnswerQueriesWhileTheDiskIsFull() {
        final Member member = LocalCluster.membersOnFreePorts(1)[0];
        final NodeConfig config = NodeConfig.builder()
                .clusterId(42)
                .nodeId(1)
                .members(member)
                .dataDirectory(directory)
                .set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                .build();
        try (RaftNode node = RaftNode.launch(
                        new MachineEnvironment(WatchedDisk.of(this::failWhenFull), SystemNanoClock.INSTANCE),
                        config,
                        new NumberLog(1 << 16),
                        FatalErrorPolicy.log());
                BalsaClient client = BalsaClient.connect(ClientConfig.of(member.clientAddress()))) {
            int number = 0;
            client.command(command(number++));
            full.set(true);

            final int written = writeUntilRefused(client, number);
            assertThat(written).isLessThan(2 * SEGMENT_BYTES / COMMAND_BYTES);
            number += written;
            assertThat(count(client.query(new byte[1]))).isEqualTo(number);
            assertThat(node.failure()).isNull();
            assertThat(count(client.command(Arrays.copyOf(command(number), Long.BYTES))))
                    .isEqualTo(number + 1);
            assertThat(log.linesWith("can create log segments again")).isEmpty();
            number++;

            full.set(false);
            final int until = number + 3 * SEGMENT_BYTES / COMMAND_BYTES;
            while (number < until) {
                number += isWritten(client, number) ? 1 : 0;
            }
            assertThat(count(client.query(new byte[1]))).isEqualTo(number);
        }
    }

    /** The other disks have space, so another node becomes leader as soon as the leader rejects a write. */
    @Test
    void shouldChangeTheLeaderWhenOnlyItsDiskIsFull() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES),
                        nodeId -> disks[nodeId - 1]);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final int fullId = cluster.leaderId();
            disks[fullId - 1].leaveRoom(0);

            run(cluster, () -> client.step(Integer.MAX_VALUE, 10) >= 0 && client.failedCount() > 0);
            run(cluster, () -> cluster.leaderId() != 0 && cluster.leaderId() != fullId);
            final int until = client.endedCount() + 3 * SEGMENT_BYTES / 256;
            run(cluster, () -> client.step(until, 10) >= 0 && client.endedCount() >= until);

            assertThat(cluster.leaderId()).isNotEqualTo(fullId);
            assertThat(client.isAcknowledged(until - 1)).isTrue();
        }
    }

    /** There are few writes, so the full node has all entries most of the time, and gets the leadership back. */
    @Thorough
    @Test
    void shouldAcceptWritesWhenOnlyTheDiskOfThePreferredLeaderIsFull() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .preferredLeaders(2)
                                .set(NodeSetting.TICK_MS, 1)
                                .set(NodeSetting.ELECTION_TICKS, 10)
                                .set(NodeSetting.HEARTBEAT_TICKS, 2),
                        nodeId -> disks[nodeId - 1]);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10 && cluster.leaderId() == 2);
            disks[1].leaveRoom(0);
            run(cluster, () -> client.step(Integer.MAX_VALUE, 1) >= 0 && client.failedCount() > 0);
            run(cluster, () -> cluster.leaderId() != 0 && cluster.leaderId() != 2);

            final int failedCount = client.failedCount();
            for (int write = 0; write < 10; write++) {
                final int[] cycles = {0};
                run(cluster, () -> client.step(0, 1) >= 0 && ++cycles[0] == MANY_CYCLES / 2);
                final int until = client.endedCount() + 1;
                run(cluster, () -> client.step(until, 1) >= 0 && client.endedCount() >= until);
            }

            assertThat(client.failedCount() - failedCount).isLessThan(3);
        }
    }

    /** If no node has space, each one becomes leader once. After that, the leader stays. */
    @Slow
    @Test
    void shouldKeepALeaderWhenAllDisksAreFull() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES),
                        nodeId -> disks[nodeId - 1]);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final long term = cluster.node(cluster.leaderId()).status().term();
            Stream.of(disks).forEach(disk -> disk.leaveRoom(0));

            final int[] cycles = {0};
            run(cluster, () -> client.step(Integer.MAX_VALUE, 10) >= 0 && client.failedCount() > 0);
            run(cluster, () -> client.step(Integer.MAX_VALUE, 10) >= 0 && ++cycles[0] == MANY_CYCLES);

            assertThat(cluster.node(1).status().term()).isBetween(term + 1, term + 3);
            Stream.of(disks).forEach(disk -> disk.leaveRoom(Long.MAX_VALUE));
            run(
                    cluster,
                    () -> client.step(Integer.MAX_VALUE, 10) >= 0 && client.isAcknowledged(client.endedCount() - 1));
        }
    }

    /** Otherwise one slow member could fill the disks of all leaders, and then nothing could be written any more. */
    @Slow
    @Test
    void shouldNotKeepEntriesForASlowMemberWhenTheDiskIsFull() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .set(NodeSetting.SNAPSHOT_ENTRIES, 1_000)
                                .set(NodeSetting.LOG_TAIL_ENTRIES, 0),
                        nodeId -> disks[nodeId - 1]);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final int leaderId = cluster.leaderId();
            final int slowId = leaderId % 3 + 1;
            final LogStore kept = ((QueuedLog) cluster.node(leaderId).replica().log()).files();
            cluster.stop(slowId);
            run(cluster, () -> client.step(10_000, 64) >= 0 && kept.baseIndex() > 1_000);
            cluster.start(slowId);
            // The snapshot thread of this node does not run, so it receives no part of the snapshot.
            final BooleanSupplier cycle = () -> cluster.doWorkWithout(slowId)
                            + cluster.node(slowId).host().dutyCycle().doWork()
                            + cluster.node(slowId).host().syncAgent().doWork()
                    >= 0;
            while (cycle.getAsBoolean() && client.endedCount() < 20_000) {
                client.step(20_000, 64);
            }
            final long keptIndex = kept.baseIndex();
            disks[leaderId - 1].leaveRoom(0);

            while (cycle.getAsBoolean() && kept.baseIndex() == keptIndex) {
                client.step(Integer.MAX_VALUE, 64);
            }

            assertThat(kept.baseIndex()).isGreaterThan(keptIndex + 5_000);
        }
    }

    /** The log of the follower has room for some entries, but not for all that the leader could send at once. */
    @Test
    void shouldShortenTheLogOfAFollowerWhenItLacksManyEntries() {
        final int segmentBytes = 64 << 10;
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, segmentBytes)
                                .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                                .set(NodeSetting.TICK_MS, 1),
                        nodeId -> disks[nodeId - 1]);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(1_000, 10) >= 0 && client.endedCount() == 1_000);
            final int fullId = cluster.leaderId() % 3 + 1;
            final LogStore log = ((QueuedLog) cluster.node(fullId).replica().log()).files();
            disks[fullId - 1].limitTo(disks[fullId - 1].usedBytes() + segmentBytes / 2);
            run(
                    cluster,
                    () -> client.step(client.endedCount() + 1, 1) >= 0
                            && !log.whyNoRoom().isEmpty());
            cluster.stop(fullId);
            final int written = client.endedCount() + 1_000;
            run(cluster, () -> client.step(written, 64) >= 0 && client.endedCount() == written);
            cluster.start(fullId);

            for (int i = 0; i < 60_000 && cluster.machine(fullId).count() < written; i++) {
                cluster.doWorkOf(i % 3 + 1, 50_000);
            }

            assertThat(cluster.machine(fullId).count()).isEqualTo(written);
        }
    }

    @Test
    void shouldKeepTheWholeLogOnAFullDiskWhenSnapshotsAreDisabled() {
        final SimDisk disk = new SimDisk();
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .set(NodeSetting.SNAPSHOT_ENTRIES, 0),
                        nodeId -> disk);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            disk.leaveRoom(SEGMENT_BYTES / 2);
            run(cluster, () -> client.step(Integer.MAX_VALUE, 64) >= 0 && client.failedCount() > 0);

            for (int i = 0; i < 10_000; i++) {
                cluster.doWork();
            }

            assertThat(cluster.node(1).status().snapshotIndex()).isZero();
        }
    }

    /** The leader has space but no other node stores its entries. The others can commit only if one of them is leader. */
    @Slow
    @Test
    void shouldLetAFullNodeLeadWhenTwoOfThreeNodesStoreNothing() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = cluster(disks);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final int leaderId = cluster.leaderId();
            leaveRoomOnlyTo(leaderId, disks);

            run(
                    cluster,
                    () -> client.step(Integer.MAX_VALUE, 10) >= 0
                            && cluster.leaderId() != 0
                            && cluster.leaderId() != leaderId);

            try (SteppedUser user = new SteppedUser(cluster, leaderId)) {
                assertThat(user.read()).isGreaterThanOrEqualTo(10);
            }
        }
    }

    /** In a cluster of two, the other node cannot lead alone, so the leader stays. An operator must not wait forever. */
    @Thorough
    @Test
    void shouldAnswerQueriesWhenTheOtherOfTwoNodesStoresNothing() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = cluster(disks);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final int leaderId = cluster.leaderId();
            leaveRoomOnlyTo(leaderId, disks);
            final RaftNode leader = cluster.node(leaderId);
            run(cluster, () -> client.step(Integer.MAX_VALUE, 10) >= 0 && client.failedCount() > 0);

            final MembershipChange removal = MembershipChange.of(Operation.REMOVE, leaderId);
            final CompletableFuture<Membership> removed = leader.changeMembership(removal);
            final CompletableFuture<Membership> updated =
                    leader.changeMembership(MembershipChange.of(Operation.UPDATE, leaderId));
            run(cluster, () -> removed.isDone() && updated.isDone());

            assertThatThrownBy(() -> Spin.join(removed)).hasMessageContaining("NOT_CAUGHT_UP");
            assertThatThrownBy(() -> Spin.join(updated)).hasMessageContaining("may or may not take effect");
            try (SteppedUser user = new SteppedUser(cluster, leaderId)) {
                assertThat(user.read()).isGreaterThanOrEqualTo(10);
            }
            Stream.of(disks).forEach(disk -> disk.leaveRoom(Long.MAX_VALUE));
            run(
                    cluster,
                    () -> client.step(Integer.MAX_VALUE, 10) >= 0 && client.isAcknowledged(client.endedCount() - 1));
            final CompletableFuture<Membership> repeated = leader.changeMembership(removal);
            run(cluster, repeated::isDone);
            assertThat(Spin.join(repeated).contains(leaderId)).isFalse();
        }
    }

    private LocalCluster cluster(final SimDisk[] disks) {
        return new LocalCluster(
                directory,
                disks.length,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES).set(NodeSetting.SYNC_STALL_MS, 200),
                nodeId -> disks[nodeId - 1]);
    }

    private static void leaveRoomOnlyTo(final int nodeId, final SimDisk[] disks) {
        for (int i = 0; i < disks.length; i++) {
            disks[i].leaveRoom(i + 1 == nodeId ? Long.MAX_VALUE : 0);
        }
    }

    /** The follower misses entries while its disk is full, but a query must include them. */
    @Test
    void shouldAskAnotherNodeWhenTheDiskOfTheChosenFollowerIsFull() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = cluster(disks);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final int fullId = cluster.leaderId() % 3 + 1;
            disks[fullId - 1].leaveRoom(0);
            final int written = 3 * SEGMENT_BYTES / 256;
            run(cluster, () -> client.step(written, 10) >= 0 && client.endedCount() == written);
            assertThat(cluster.machine(fullId).count()).isLessThan(written);

            try (SteppedUser user = new SteppedUser(cluster, fullId)) {
                assertThat(user.read()).isEqualTo(written);
                assertThat(user.readProblem()).contains("cannot reach the leader");
            }
        }
    }

    /** Stage times are only for diagnosis. */
    @Test
    void shouldStartWithoutStageTimesWhenTheDiskIsFull() {
        final SimDisk disk = new SimDisk();
        final AtomicInteger capacity = new AtomicInteger();
        try (LocalCluster cluster = new LocalCluster(
                directory,
                1,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.STAGE_CAPACITY, capacity.get()),
                nodeId -> disk)) {
            run(cluster, () -> cluster.leaderId() == 1);
            cluster.stop(1);
            disk.leaveRoom(0);
            capacity.set(1024);

            cluster.start(1);

            run(cluster, () -> cluster.leaderId() == 1);
        }
    }

    /** Without these entries it could not take a snapshot, and its log would fill the disk permanently. */
    @Test
    void shouldApplyWhatItHoldsWhenAFollowerWithAFullDiskRestartsUnderAnotherLeader() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = cluster(disks);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            final int leaderId = cluster.leaderId();
            final int fullId = leaderId % 3 + 1;
            disks[fullId - 1].leaveRoom(0);
            final int written = 3 * SEGMENT_BYTES / 256;
            run(cluster, () -> client.step(written, 10) >= 0 && client.endedCount() == written);
            final long held = cluster.machine(fullId).count();
            cluster.stop(fullId);

            final CompletableFuture<Void> done = cluster.node(leaderId).transferLeadership(fullId % 3 + 1);
            run(cluster, done::isDone);
            run(cluster, () -> client.step(written + 10, 10) >= 0 && client.endedCount() == written + 10);
            cluster.start(fullId);

            run(cluster, () -> cluster.machine(fullId).count() >= held);
            assertThat(cluster.machine(fullId).count()).isLessThan(written);
        }
    }

    /** A follower without space for a write accepts only empty entries. */
    @Slow
    @Test
    void shouldAnswerQueriesAfterAnUpgradeWithFullDisks() {
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                directory,
                3,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES),
                nodeId -> disks[nodeId - 1])) {
            cluster.drawNoOrigin(true);
            try (NumberClient client = new NumberClient(cluster.clientAddresses())) {
                run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
                Stream.of(disks).forEach(disk -> disk.leaveRoom(0));
                run(cluster, () -> client.step(Integer.MAX_VALUE, 10) >= 0 && client.failedCount() > 0);
            }
            // The remaining space is less than a command. The first entries of leaders use it.
            while (((QueuedLog) cluster.node(1).replica().log()).files().canTake(EntryFrame.alignedLength(0))) {
                run(cluster, () -> cluster.leaderId() != 0);
                final int leaderId = cluster.leaderId();
                final CompletableFuture<Void> done = cluster.node(leaderId).transferLeadership(leaderId % 3 + 1);
                run(cluster, done::isDone);
            }

            cluster.drawNoOrigin(false);
            List.of(1, 2, 3).forEach(cluster::stop);
            List.of(1, 2, 3).forEach(cluster::start);

            try (SteppedUser user = new SteppedUser(cluster, 1)) {
                assertThat(user.read()).isGreaterThanOrEqualTo(10);
            }
            assertThat(cluster.node(1).status().logOrigin()).isZero();
            Stream.of(disks).forEach(disk -> disk.leaveRoom(Long.MAX_VALUE));
            run(cluster, () -> cluster.node(1).status().logOrigin() != 0);
        }
    }

    private static void run(final LocalCluster cluster, final BooleanSupplier isDone) {
        Spin.stepUntil(cluster::doWork, isDone);
    }

    /**
     * Fails only the creation of a segment, because existing segments already have their space. The error text is in the language of the
     * user, as on a real system.
     */
    private void failWhenFull(final String operation, final DiskFile file) throws IOException {
        if (full.get()
                && operation.equals("writeZeroes")
                && file.path().toString().endsWith(".tmp")) {
            throw new IOException("write failed: file=" + file.path()
                    + ", reason=Auf dem Gerät ist kein Speicherplatz mehr verfügbar");
        }
    }

    private static int writeUntilRefused(final BalsaClient client, final int firstNumber) {
        int written = 0;
        while (isWritten(client, firstNumber + written)) {
            written++;
        }
        assertThatThrownBy(() -> client.command(command(firstNumber)))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("the disk or the memory of the leader is full");
        return written;
    }

    private static boolean isWritten(final BalsaClient client, final int number) {
        try {
            client.command(command(number));
            return true;
        } catch (final ClientException e) {
            return false;
        }
    }

    private static byte[] command(final int number) {
        return ByteBuffer.allocate(COMMAND_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .array();
    }

    private static long count(final byte[] response) {
        return ByteBuffer.wrap(response).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }
}
