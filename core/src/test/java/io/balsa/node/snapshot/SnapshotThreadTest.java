package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.peer.SnapshotPullDecoder;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.kv.KvStateMachine;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotId;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Groups share the snapshot thread and the disk of host 1, which knows 20 hosts. The time is simulated. */
class SnapshotThreadTest {
    private static final Membership MEMBERS = Membership.ofVoters(1, 2, 3);
    /** A member that was added after the last entry that host 1 has. */
    private static final int NEW_LEADER = 15;

    private static final int CHUNK = SnapshotConfig.MIN_CHUNK_LENGTH;
    private static final int SEND_BYTES_PER_SECOND = 40 * CHUNK;
    private static final int WRITE_BYTES_PER_SECOND = 100;
    private static final int STATE_BYTES = 60 * CHUNK;
    private static final SnapshotId OFFERED = new SnapshotId(100, 1, NEW_LEADER, STATE_BYTES);

    private final SimDisk disk = new SimDisk();
    private final List<Group> groups = new ArrayList<>();
    private long nowNs;
    private final SnapshotThread thread = new SnapshotThread(
            new SnapshotPolicy(
                    1,
                    1_000_000,
                    Long.MAX_VALUE,
                    0,
                    CHUNK,
                    0,
                    WRITE_BYTES_PER_SECOND,
                    false,
                    0,
                    1024,
                    false,
                    10_000_000),
            SEND_BYTES_PER_SECOND,
            () -> nowNs,
            true);

    @AfterEach
    void close() {
        thread.onClose();
        CloseHelper.closeAll(groups);
    }

    @Test
    void shouldAskOnlyTheHostsOfTheGroupAgain() throws IOException {
        final Group group = new Group(false);

        group.work.messages().onSnapshotOffer(NEW_LEADER, 1, OFFERED, 1);
        runForSeconds(5);

        assertThat(group.askedIds).startsWith(NEW_LEADER, 2, NEW_LEADER, 2, NEW_LEADER);
    }

    @Test
    void shouldShareTheBandwidthForSending() throws IOException {
        for (int i = 0; i < 4; i++) {
            final Group group = new Group(true);
            group.work.messages().onSnapshotPull(2, group.store.latest().id(), 0, 60);
        }

        runForSeconds(1);

        assertThat(groups)
                .allSatisfy(group ->
                        assertThat(group.sentBytes).isBetween(SEND_BYTES_PER_SECOND / 5, SEND_BYTES_PER_SECOND / 3));
    }

    @Test
    void shouldShareTheBandwidthForWriting() throws IOException {
        final long aloneNs = writeSnapshots(1);

        assertThat(writeSnapshots(4)).isGreaterThan(3 * aloneNs);
    }

    @Test
    void shouldNotReceiveASnapshotIntoTheReserveOfAnotherGroup() throws IOException {
        final Group receiver = new Group(false);
        final long reservedBytes = new Group(true).store.latest().length();
        for (final int spareBytes : new int[] {STATE_BYTES / 2, 2 * STATE_BYTES}) {
            disk.limitTo(disk.usedBytes() + reservedBytes + spareBytes);

            receiver.work.messages().onSnapshotOffer(NEW_LEADER, 1, OFFERED, 1);
            runForSeconds(2);

            assertThat(receiver.askedIds.isEmpty()).isEqualTo(spareBytes < STATE_BYTES);
        }
    }

    @Test
    void shouldTakeAnEarlySnapshotOnlyWhenIdleWithALongLog() throws IOException {
        final Group group = new Group(false);
        group.applyEntries(EarlySnapshot.LEAST_ENTRIES - 100);
        assertThat(group.work.quietTicks()).isEqualTo(Long.MAX_VALUE);
        for (int i = 0; i < 3; i++) {
            nowNs += EarlySnapshot.IDLE_NS - 1;
            group.work.tick();
            group.applyEntries(100);
        }
        assertThat(group.work.quietTicks()).isEqualTo(EarlySnapshot.IDLE_NS / thread.policy.tickNs());
        assertThat(group.work.isUnderWay()).isFalse();
        runForSeconds(2);
        assertThat(group.store.latest()).isNull();

        nowNs += EarlySnapshot.IDLE_NS;
        group.work.tick();
        runForSeconds(5);

        assertThat(group.store.newestIndex()).isEqualTo(group.apply.appliedIndex());
        assertThat(group.work.quietTicks()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldIgnoreTheBandwidthWhenTheHostStops() throws IOException {
        final Group group = new Group(false);
        group.work.want(0);
        group.work.doWork();

        thread.lastSnapshots().take();
        IntStream.range(0, 20).forEach(cycle -> thread.doWork());

        assertThat(group.store.newestIndex()).isOne();
    }

    @Slow
    @Test
    void shouldNotWriteALargeStateAgainForFewEntries() throws IOException {
        final Group group = new Group(false);
        final int lengthBytes = 12_000 * EarlySnapshot.MOST_BYTES_PER_ENTRY;
        try (SnapshotWriter writer = SnapshotWriter.create(group.store, group.store.nextHead(1, 1, MEMBERS))) {
            writer.write(new UnsafeBuffer(new byte[lengthBytes]), 0, lengthBytes);
            writer.publish();
        }

        group.applyEntries(11_000);
        assertThat(group.work.quietTicks()).isEqualTo(Long.MAX_VALUE);
        group.applyEntries(2_000);
        assertThat(group.work.quietTicks()).isLessThan(Long.MAX_VALUE);
    }

    private long writeSnapshots(final int count) throws IOException {
        final long startNs = nowNs;
        for (int i = 0; i < count; i++) {
            new Group(false).work.want(0);
        }
        while (groups.stream().anyMatch(group -> group.store.latest() == null)) {
            step();
        }
        return nowNs - startNs;
    }

    private void runForSeconds(final int seconds) {
        IntStream.range(0, 1000 * seconds).forEach(millisecond -> step());
    }

    private void step() {
        nowNs += 1_000_000;
        groups.forEach(group -> group.work.doWork());
        thread.doWork();
    }

    /** A follower that has applied one entry, and its links to members that never answer. */
    private final class Group implements Transport {
        private final Path path = Path.of("/group-" + groups.size());
        private final DataDirectory directory = DataDirectory.open(disk, path, 7, 1, 1, LogFixture.CONFIG);
        private final SegmentedLog log = directory.openLog();
        private final SnapshotStore store = SnapshotStore.open(
                disk, path, directory.identity(), new SnapshotConfig(CHUNK, 2, SEND_BYTES_PER_SECOND), 0);
        private final EgressRing replies = new EgressRing(1 << 16);
        private final ApplyAgent apply = new ApplyAgent(
                log.newCursor(),
                new KvStateMachine(),
                new SessionTable(0),
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(0), 0),
                replies,
                0,
                1,
                1024);
        private final List<Integer> askedIds = new ArrayList<>();
        private final SnapshotWork work;
        private int sentBytes;

        Group(final boolean hasSnapshot) throws IOException {
            log.append(1, 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
            log.force();
            apply.onCommit(1);
            apply.doWork();
            if (hasSnapshot) {
                try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(1, 1, MEMBERS))) {
                    writer.write(new UnsafeBuffer(new byte[STATE_BYTES]), 0, STATE_BYTES);
                    writer.publish();
                }
            }
            final TermTable terms = new TermTable(0, 0);
            terms.append(1, 1);
            final Raft raft =
                    new Raft(RaftConfig.builder(1).build(), new RecoveredState(MEMBERS, 1, 0, terms, 1, 1, 0));
            final LogOrigin origin = directory.openOrigin(log, () -> 0);
            final LogSyncAgent sync =
                    new LogSyncAgent(log, directory.state(), SyncPolicy.EVERY_BATCH, () -> 0, () -> {});
            work = new SnapshotWork(
                    thread,
                    () -> IntStream.rangeClosed(1, 20).toArray(),
                    new LocalReplica(raft, new QueuedLog(log, sync), origin, store, apply),
                    replies,
                    () -> {});
            work.connect(
                    new SnapshotPublisher(this, 0), new PeerOrigins(1, raft.origins(), origin, () -> {}), () -> {});
            groups.add(this);
        }

        void applyEntries(final int count) {
            for (int i = 0; i < count; i++) {
                log.append(log.lastIndex() + 1, 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
                log.prepare();
            }
            log.force();
            apply.onCommit(log.lastIndex());
            while (apply.appliedIndex() < log.lastIndex()) {
                apply.doWork();
            }
            work.doWork();
        }

        @Override
        public boolean offer(
                final int peerId,
                final DirectBuffer message,
                final int offset,
                final int length,
                final ByteBuffer body) {
            if (PeerMessage.templateId(message, offset) == SnapshotPullDecoder.TEMPLATE_ID) {
                askedIds.add(peerId);
            }
            sentBytes += body.remaining();
            return isConnected(peerId);
        }

        @Override
        public int version(final int peerId) {
            return peerId == 2 || peerId == NEW_LEADER ? ProtocolVersions.SPOKEN.newest() : ProtocolVersions.NONE;
        }

        @Override
        public int doWork(final long timeNs) {
            return 0;
        }

        @Override
        public void close() {
            CloseHelper.closeAll(apply::onClose, log, directory);
        }
    }
}
