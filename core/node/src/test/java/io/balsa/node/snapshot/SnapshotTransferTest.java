package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.snapshot.Checkpoints;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotId;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which member sends a snapshot, and what happens if it does not answer. Node 1 is the leader, and node 3 needs a snapshot. */
class SnapshotTransferTest {
    private static final long ELECTION_TIMEOUT_NS = 400_000_000L;
    private static final int CHUNK = SnapshotConfig.MIN_CHUNK_LENGTH;
    private static final int STATE_LENGTH = 40 * CHUNK;
    /** Length of the head, the chunks with their headers, and the end. */
    private static final int PARTS = 43;

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Time after which a member counts as silent. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int MOST_STEPS = 20_000;
    private static final Origin LEADERS = new Origin(0xbeef, 7, 2);

    private final List<Peer> peers = new ArrayList<>();
    private final List<String> served = new ArrayList<>();
    private long nowNs;
    private int silentId;
    /** Members that the node knows to be disconnected. */
    private int awayId;

    /** Number of members that were never started. Their ids follow those of the others. */
    private int unstartedCount;

    private int damagingId;
    private long leastIndex = 100;

    /** The snapshot thread of a node. The test simulates its network and its consensus thread. */
    private final class Peer {
        private final int id;
        private final SimDisk disk = new SimDisk();
        private final SimDisk logDisk = new SimDisk();
        private final DataDirectory directory =
                DataDirectory.open(logDisk, Path.of("/data"), 7, 1, 1, LogFixture.CONFIG);
        private final LogOrigin origin;
        private final SnapshotStore store;
        private final SnapshotQueue in = new SnapshotQueue(SnapshotQueue.newPartPool());
        private final SnapshotQueue out = new SnapshotQueue(SnapshotQueue.newPartPool());
        private final SnapshotTransfer transfer;
        private final List<String> ends = new ArrayList<>();

        private Peer(final int id, final boolean prefersFollowers) {
            this.id = id;
            try (SegmentedLog log = directory.openLog()) {
                origin = directory.openOrigin(log, () -> 0);
            }
            store = SnapshotStore.open(
                    disk,
                    Path.of("/data"),
                    new StorageIdentity(7, id, id),
                    new SnapshotConfig(CHUNK, 2, 1 << 20),
                    SnapshotStore.NO_LOG);
            final SnapshotPolicy policy = new SnapshotPolicy(
                    id, 0, 0, 0, 0, 0, 0, prefersFollowers, ELECTION_TIMEOUT_NS, 0, false, 10_000_000);
            final int[] nodeIds = IntStream.rangeClosed(1, 3 + unstartedCount).toArray();
            transfer = new SnapshotTransfer(
                    new SnapshotThread(policy, store.config().sendBytesPerSecond(), () -> nowNs, false),
                    () -> nodeIds,
                    store,
                    origin,
                    in,
                    out,
                    () -> {});
        }

        private SnapshotId take(final long index) throws IOException {
            try (SnapshotWriter writer =
                    SnapshotWriter.create(store, store.nextHead(index, 3, Membership.ofVoters(1, 2, 3)))) {
                writer.write(new UnsafeBuffer(new byte[STATE_LENGTH]), 0, STATE_LENGTH);
                return writer.publish().id();
            }
        }

        private long newestIndex() {
            final SnapshotFile newest = store.latest();
            return newest == null ? 0 : newest.head().index();
        }

        private void work() {
            transfer.doWork();
            out.poll(this::onMessage, 100);
        }

        private boolean onMessage(
                final SnapshotQueue.Kind kind,
                final int to,
                final SnapshotId snapshot,
                final long number,
                final int count,
                final ByteBuffer buffer,
                final int offset,
                final int length) {
            if (kind == SnapshotQueue.Kind.RECEIVED || kind == SnapshotQueue.Kind.FAILED) {
                ends.add(kind + " " + snapshot.index());
                return true;
            }
            if (kind == SnapshotQueue.Kind.PULL && (to == awayId || to > 3)) {
                return in.offer(SnapshotQueue.Kind.AWAY, to, SnapshotExchange.NO_SNAPSHOT, 0, 0);
            }
            if (kind == SnapshotQueue.Kind.DAMAGED || id == silentId || to == silentId) {
                return true;
            }
            if (kind == SnapshotQueue.Kind.PART) {
                served.add("node " + id + " index " + snapshot.index());
                final UnsafeBuffer part = new UnsafeBuffer(buffer, offset, length);
                if (id == damagingId) {
                    part.putByte(length / 2, (byte) ~part.getByte(length / 2));
                }
                peer(to).in.offerPart(id, snapshot, (int) number, part, 0, length);
            } else {
                peer(to).in.offer(kind, id, snapshot, number, count);
            }
            return true;
        }
    }

    @BeforeEach
    void startNodes() {
        start(false);
    }

    private void start(final boolean prefersFollowers) {
        peers.clear();
        for (int id = 1; id <= 3; id++) {
            peers.add(new Peer(id, prefersFollowers));
        }
    }

    @Test
    void shouldNotReceiveBeforeTheOriginIsDurable() throws IOException {
        final List<Runnable> writes = new ArrayList<>();
        peer(3).origin.writeWith(writes::add);
        peer(3).origin.onSnapshotAwaited(LEADERS);
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, peer(1).take(100), leastIndex, 0);

        peer(3).work();
        assertThat(peer(1).in.isEmpty()).as("no request for parts").isTrue();

        writes.forEach(Runnable::run);
        peer(3).work();
        assertThat(peer(1).in.isEmpty()).isFalse();
    }

    @Test
    void shouldFailEachOfferUntilTheOriginCanBeWritten() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(3).logDisk.lose(OriginMark.pathIn(Path.of("/data")));
        peer(3).logDisk.leaveRoom(0);
        for (int offer = 0; offer < 2; offer++) {
            peer(3).origin.onSnapshotAwaited(LEADERS);
            assertThat(offerAndRun(offered)).containsExactly("FAILED 100");
            assertThat(peer(3).transfer.takeLackOfRoom()).isTrue();
            peer(3).ends.clear();
        }
        assertThat(served).isEmpty();

        peer(3).logDisk.leaveRoom(1 << 20);
        peer(3).origin.onSnapshotAwaited(LEADERS);

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");
        assertThat(peer(3).directory.state().readOrigin()).isEqualTo(new OriginMark(LEADERS, true));
    }

    @Test
    void shouldGetTheSnapshotFromTheLeaderByDefault() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");

        assertThat(served).containsOnly("node 1 index 100");
        assertThat(peer(3).newestIndex()).isEqualTo(100);
    }

    @Test
    void shouldGetAnotherSnapshotFromAFollowerIfConfigured() throws IOException {
        start(true);
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 120");

        assertThat(served).containsOnly("node 2 index 120");
    }

    @Test
    void shouldAskTheLeaderWhenTheSnapshotsOfFollowersAreTooOld() throws IOException {
        start(true);
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(80);

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");

        assertThat(served).containsOnly("node 1 index 100");
    }

    @Test
    void shouldAskTheLeaderImmediatelyWhenTheFollowerIsDisconnected() throws IOException {
        start(true);
        final SnapshotId offered = peer(1).take(100);
        awayId = 2;

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");

        assertThat(nowNs).isLessThan(SILENCE_NS);
    }

    /** The settings can already contain the addresses of later members. */
    @Test
    void shouldFindTheLeaderBehindManyMembersThatAreNotStarted() throws IOException {
        unstartedCount = 30;
        start(true);
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(80);
        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");
        assertThat(nowNs).isLessThan(SILENCE_NS);
    }

    @Test
    void shouldAskAgainImmediatelyAfterAReconnect() throws IOException {
        start(true);
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);
        silentId = 2;
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, offered, leastIndex, 0);
        step();
        silentId = 0;
        peer(3).in.offer(SnapshotQueue.Kind.LEFT, 2, SnapshotExchange.NO_SNAPSHOT, 0, 0);

        runUntilEnded();

        assertThat(peer(3).ends).containsExactly("RECEIVED 120");
        assertThat(nowNs).isLessThan(SILENCE_NS);
    }

    @Test
    void shouldWaitForADisconnectedMemberThatHasTheRest() throws IOException {
        receiveSomeParts(peer(1).take(100));
        final SnapshotId newer = peer(2).take(120);
        awayId = 1;
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 2, newer, leastIndex, 0);
        for (int i = 0; i < 150; i++) {
            step();
        }
        awayId = 0;

        runUntilEnded();

        assertThat(peer(3).ends).containsExactly("RECEIVED 100");
        assertThat(served).containsOnly("node 1 index 100").hasSizeLessThan(PARTS - 15);
    }

    @Test
    void shouldAskAnotherMemberWhenTheLeaderIsSilent() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);
        silentId = 1;

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 120");
    }

    @Test
    void shouldAskAnotherMemberWhenPartsAreDamaged() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);
        damagingId = 1;

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 120");
    }

    @Test
    void shouldLetAnotherMemberAnswerWhenItsSnapshotCannotBeOpened() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);
        peer(1).disk.damage(Objects.requireNonNull(peer(1).store.latest()).path(), 100, new byte[] {-1, -1, -1, -1});

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 120");
    }

    @Test
    void shouldGiveUpWhenNoMemberHasASufficientSnapshot() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(80);
        silentId = 1;

        assertThat(offerAndRun(offered)).containsExactly("FAILED 100");
        assertThat(peer(3).newestIndex()).isZero();
    }

    /**
     * The leader makes a new offer as soon as it gets the result. Without a pause, both nodes would write many lines to their event logs.
     */
    @Test
    void shouldPauseWhenNoMemberCanSendTheSnapshot() {
        final long beganNs = nowNs;

        assertThat(offerAndRun(new SnapshotId(100, 3, 77, 1 << 20))).containsExactly("FAILED 100");

        assertThat(nowNs - beganNs).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void shouldContinueWhenTheSameSnapshotIsOfferedAgain() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        receiveSomeParts(offered);

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");

        assertThat(served).as("what had come is not sent again").hasSizeLessThan(PARTS - 15);
    }

    @Test
    void shouldNotChangeTheMemberWhenItsOwnDiskIsSlow() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, offered, leastIndex, 0);
        while (peer(3).ends.isEmpty()) {
            step();
            // The disk blocks for longer than a member may be silent: once with parts in the ring, and once with an
            // open request.
            nowNs += TimeUnit.SECONDS.toNanos(1);
            peer(3).work();
            nowNs += TimeUnit.SECONDS.toNanos(1);
        }

        assertThat(peer(3).ends).containsExactly("RECEIVED 100");
        assertThat(served).as("each part once").hasSize(PARTS).containsOnly("node 1 index 100");
    }

    @Test
    void shouldKeepReceivedPartsWhenTheLeaderIsSilentForSomeTime() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(2).take(120);
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, offered, leastIndex, 0);
        while (served.size() < 15) {
            step();
        }
        silentId = 1;
        for (int i = 0; i < 150; i++) {
            step();
        }
        silentId = 0;

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");
        assertThat(served).containsOnly("node 1 index 100");
    }

    @Test
    void shouldContinueTheOldSnapshotWhenANewerOneIsOfferedAfterAReconnect() throws IOException {
        receiveSomeParts(peer(1).take(100));
        final SnapshotId newer = peer(1).take(120);

        assertThat(offerAndRun(newer)).containsExactly("RECEIVED 100");

        assertThat(served).containsOnly("node 1 index 100").hasSizeLessThan(PARTS - 15);
    }

    @Test
    void shouldContinueTheOldSnapshotWhenANewLeaderOffersAnother() throws IOException {
        receiveSomeParts(peer(1).take(100));
        final SnapshotId newer = peer(2).take(120);
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 2, newer, leastIndex, 0);

        runUntilEnded();

        assertThat(peer(3).ends).containsExactly("RECEIVED 100");
        assertThat(served).containsOnly("node 1 index 100").hasSizeLessThan(PARTS - 15);
    }

    @Test
    void shouldStartAgainWhenTheLogNoLongerContinuesThePartlyReceivedSnapshot() throws IOException {
        receiveSomeParts(peer(1).take(100));
        final SnapshotId newer = peer(1).take(120);
        leastIndex = 101;

        assertThat(offerAndRun(newer)).containsExactly("RECEIVED 120");

        assertThat(served).containsOnly("node 1 index 120");
    }

    @Test
    void shouldChangeTheSnapshotWhenNoMemberHasTheRest() throws IOException {
        receiveSomeParts(peer(1).take(100));
        peer(1).take(120);
        final SnapshotId newest = peer(1).take(140);

        assertThat(offerAndRun(newest)).containsExactly("RECEIVED 140");

        assertThat(served).containsOnly("node 1 index 140");
    }

    @Test
    void shouldPauseAfterADiskErrorBeforeTheNextOffer() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        peer(3).disk.leaveRoom(20L * CHUNK);

        final long beganNs = nowNs;
        assertThat(offerAndRun(offered)).containsExactly("FAILED 100");
        assertThat(nowNs - beganNs).isGreaterThan(TimeUnit.SECONDS.toNanos(1));

        peer(3).disk.heal();
        peer(3).ends.clear();
        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");
    }

    /**
     * The node could not install the snapshot yet, for example because of missing space. The leader has taken another one in the meantime.
     */
    @Test
    void shouldNotReceiveASnapshotWhenItHasASufficientOne() throws IOException {
        offerAndRun(peer(1).take(100));
        served.clear();
        peer(3).ends.clear();

        final long beganNs = nowNs;
        assertThat(offerAndRun(peer(1).take(120))).containsExactly("RECEIVED 100");
        assertThat(nowNs - beganNs).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
        assertThat(served).isEmpty();

        leastIndex = 120;
        peer(3).ends.clear();
        assertThat(offerAndRun(peer(1).take(140))).containsExactly("RECEIVED 140");
    }

    @Test
    void shouldReceiveADamagedSnapshotAgain() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        offerAndRun(offered);
        final Path received = Objects.requireNonNull(peer(3).store.latest()).path();
        peer(3).disk.damage(received, 100, new byte[] {-1, -1, -1, -1});
        served.clear();
        peer(3).ends.clear();

        assertThat(offerAndRun(offered)).containsExactly("RECEIVED 100");

        assertThat(served).hasSize(PARTS);
        peer(3).store.newReader(Objects.requireNonNull(peer(3).store.latest())).close();
    }

    @Test
    void shouldAcceptTheOfferOfANewLeaderDuringThePause() throws IOException {
        final SnapshotId offered = peer(1).take(100);
        final SnapshotId newer = peer(2).take(120);
        peer(3).disk.leaveRoom(0);
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, offered, leastIndex, 0);
        for (int i = 0; i < 10; i++) {
            step();
        }
        peer(3).disk.heal();
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 2, newer, leastIndex, 0);

        runUntilEnded();

        assertThat(peer(3).ends).containsExactly("RECEIVED 120");
    }

    /**
     * The network stalls in the middle of a part, or brings the parts of a member that was asked earlier. New requests would overload it.
     */
    @Test
    void shouldAskNoOtherMemberWhilePartsAreOnTheirWay() throws IOException {
        silentId = 1;
        peer(2).take(100);
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, peer(1).take(100), leastIndex, 0);

        for (final int senderId : new int[] {1, 2, 2}) {
            peer(3).in.offer(SnapshotQueue.Kind.ARRIVING, senderId, SnapshotExchange.NO_SNAPSHOT, 0, 0);
            LongStream.range(0, 3 * SILENCE_NS / STEP_NS).forEach(i -> step());
        }
        assertThat(served).isEmpty();

        runUntilEnded();
        assertThat(peer(3).ends).containsExactly("RECEIVED 100");
    }

    @Test
    void shouldResumeFilesAfterABreakEvenIfTheSenderHasDeletedThem() throws IOException {
        receiveSomeParts(checkpoint(1, 100, "a", "b", "c"));
        checkpoint(1, 120, "d");

        assertThat(offerAndRun(checkpoint(1, 140, "e"))).containsExactly("RECEIVED 100");
        assertThat(served).hasSizeLessThan(2 * Checkpoints.PIECES);
    }

    @Test
    void shouldStayWithTheWriterOfItsFilesWhenLeaderAndSnapshotChange() throws IOException {
        receiveSomeParts(checkpoint(1, 100, "a", "b", "c"));
        checkpoint(1, 120, "a", "b", "c");

        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 2, checkpoint(2, 130, "a", "b", "c"), 110, 0);
        runUntilEnded();

        assertThat(peer(3).ends).containsExactly("RECEIVED 120");
        assertThat(served).hasSizeLessThan(3 * Checkpoints.PIECES);
    }

    @Test
    void shouldTakeTheFilesOfAnotherMemberWhenTheirWriterIsLost() throws IOException {
        receiveSomeParts(checkpoint(1, 100, "a", "b", "c"));
        awayId = 1;

        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 2, checkpoint(2, 130, "a", "b"), 100, 0);
        runUntilEnded();

        assertThat(peer(3).ends).containsExactly("RECEIVED 130");
        assertThat(peer(3).disk.list(Checkpoints.verifiedFolder(peer(3).store))).hasSize(2);
    }

    @Test
    void shouldSendFilesOnceAndWithinTheBandwidth() throws IOException {
        offerAndRun(checkpoint(1, 100, "a", "b", "c"));

        assertThat(served).hasSize(3 + 3 * Checkpoints.PIECES);
        assertThat(3e9 * Checkpoints.TABLE_LENGTH / nowNs).isLessThan(1 << 20);
    }

    private SnapshotId checkpoint(final int nodeId, final long index, final String... tables) throws IOException {
        return Checkpoints.take(peer(nodeId).store, index, tables).id();
    }

    /** The connection breaks during the transfer, and both nodes forget the requests. */
    private void receiveSomeParts(final SnapshotId offered) {
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, offered, leastIndex, 0);
        while (served.size() < 20) {
            step();
        }
        silentId = 1;
        runUntilEnded();
        assertThat(peer(3).ends).containsExactly("FAILED 100");
        peer(1).in.offer(SnapshotQueue.Kind.LEFT, 3, SnapshotExchange.NO_SNAPSHOT, 0, 0);
        silentId = 0;
        peer(3).ends.clear();
        served.clear();
    }

    private List<String> offerAndRun(final SnapshotId offered) {
        peer(3).in.offer(SnapshotQueue.Kind.RECEIVE, 1, offered, leastIndex, 0);
        runUntilEnded();
        return peer(3).ends;
    }

    private void runUntilEnded() {
        for (int i = 0; i < MOST_STEPS && peer(3).ends.isEmpty(); i++) {
            step();
        }
    }

    private void step() {
        peers.forEach(Peer::work);
        nowNs += STEP_NS;
    }

    private Peer peer(final int id) {
        return Objects.requireNonNull(peers.get(id - 1));
    }
}
