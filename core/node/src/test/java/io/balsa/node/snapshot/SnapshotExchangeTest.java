package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.sbe.peer.SnapshotEndedDecoder;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.pool.Permits;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotId;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what happens to a message if a node cannot accept it now. */
class SnapshotExchangeTest {
    private static final int PEER = 2;
    private static final int RIVAL = 3;
    private static final SnapshotId ID = new SnapshotId(100, 3, 1, 4096);

    private final SnapshotQueue toTransfer = new SnapshotQueue(SnapshotQueue.newPartPool());
    private final SnapshotQueue fromTransfer = new SnapshotQueue(SnapshotQueue.newPartPool());
    private final Queue queue = new Queue();
    private final Raft raft =
            new Raft(RaftConfig.builder(1).build(), RecoveredState.empty(Membership.ofVoters(1, PEER)));
    private final SnapshotStore store = SnapshotStore.open(
            new SimDisk(),
            Path.of("/data"),
            new StorageIdentity(7, 1, 1),
            SnapshotConfig.defaults(),
            SnapshotStore.NO_LOG);
    private final SnapshotExchange exchange =
            new SnapshotExchange(raft, store, toTransfer, fromTransfer, () -> {}, new Permits(1).newTicket(() -> {}));
    private final List<Integer> awaitedFrom = new ArrayList<>();
    /** Members whose log is not that of the leader. */
    private final List<Integer> strangers = new ArrayList<>();

    /** A transport that accepts as many messages as there is space for. */
    private static final class Queue implements Transport {
        private final List<Byte> sent = new ArrayList<>();
        private final List<Boolean> endings = new ArrayList<>();
        private final List<Integer> endingReceivers = new ArrayList<>();
        private int room;
        private boolean connected = true;
        private int version = ProtocolVersions.SPOKEN.newest();

        @Override
        public boolean offer(
                final int peerId,
                final DirectBuffer message,
                final int offset,
                final int length,
                final ByteBuffer body) {
            if (!connected || room == 0) {
                return false;
            }
            room--;
            if (PeerMessage.templateId(message, offset) == SnapshotEndedDecoder.TEMPLATE_ID) {
                endingReceivers.add(peerId);
                endings.add(new SnapshotEndedDecoder()
                        .wrap(message, offset + PeerMessage.BLOCK_OFFSET, SnapshotEndedDecoder.BLOCK_LENGTH, 0)
                        .flags()
                        .succeeded());
            } else if (body.hasRemaining()) {
                sent.add(body.get(body.position()));
            }
            return true;
        }

        @Override
        public int version(final int peerId) {
            return connected ? version : ProtocolVersions.NONE;
        }

        @Override
        public int doWork(final long nowNs) {
            return 0;
        }

        @Override
        public void close() {
            connected = false;
        }
    }

    @Test
    void shouldSendEachPartOnceAndInOrderWhenTheQueueIsFullSometimes() {
        connect(Installation.DONE);
        for (byte number = 1; number <= 5; number++) {
            offerPart(number);
        }
        assertThat(exchange.isPending()).isTrue();

        queue.room = 2;
        exchange.doWork();

        assertThat(queue.sent).containsExactly((byte) 1, (byte) 2);
        assertThat(exchange.isPending())
                .as("the duty cycle may sleep until the socket takes more")
                .isFalse();

        queue.room = 10;
        exchange.doWork();

        assertThat(queue.sent).containsExactly((byte) 1, (byte) 2, (byte) 3, (byte) 4, (byte) 5);
        assertThat(fromTransfer.isEmpty()).isTrue();
    }

    @Test
    void shouldDropPartsWhenThePeerIsDisconnected() {
        connect(Installation.DONE);
        offerPart((byte) 1);
        queue.close();

        exchange.doWork();

        assertThat(fromTransfer.isEmpty()).isTrue();
    }

    @Test
    void shouldInformTheSnapshotThreadWhenAMemberIsDisconnected() {
        connect(Installation.DONE);
        fromTransfer.offer(SnapshotQueue.Kind.PULL, PEER, ID, 0, 8);

        exchange.doWork();
        assertThat(toTransfer.isEmpty()).as("only its queue is full").isTrue();

        queue.close();
        exchange.doWork();

        final List<String> told = new ArrayList<>();
        toTransfer.poll((kind, nodeId, id, number, count, buffer, offset, length) -> told.add(kind + " " + nodeId), 10);
        assertThat(told).containsExactly("AWAY " + PEER);
        assertThat(fromTransfer.isEmpty()).isTrue();
    }

    /** The node already had a part of an older snapshot and completed that one. So there is no transfer for which it would have to wait. */
    @Test
    void shouldBecomeCandidateAgainAfterAnOlderSnapshotArrived() {
        connect(Installation.DONE);
        exchange.onSnapshotOffer(PEER, 3, ID, 80);
        assertThat(raft.status().isPromotable()).isFalse();

        fromTransfer.offer(SnapshotQueue.Kind.RECEIVED, PEER, new SnapshotId(80, 3, 1, 4096), 0, 0);
        exchange.doWork();

        assertThat(raft.status().isPromotable()).isTrue();
    }

    /** A transfer that began when this node was a follower has brought the snapshot. Its last entry has term 3. */
    @ParameterizedTest
    @CsvSource({"3, 99, 0", "2, 100, 0", "3, 100, 100"})
    void shouldOfferASnapshotOnlyWhenTheLogHasItsLastEntry(
            final long logTerm, final int lastIndex, final long offeredIndex) throws IOException {
        connect(Installation.DONE);
        queue.room = 10;
        raft.onAppendRequest(PEER, 3, 0, 0, logTerm, lastIndex, 50, 0);
        publish(100, 0);

        assertThat(exchange.offer(PEER, 4, 50, store.oldestIndex())).isEqualTo(offeredIndex);
    }

    private void publish(final long index, final int commandVersion) throws IOException {
        final SnapshotHead head = store.nextHead(index, 3, Membership.ofVoters(1, PEER));
        try (SnapshotWriter writer = SnapshotWriter.create(store, head.with(0, commandVersion))) {
            writer.publish();
        }
    }

    /** Until the leader knows the result, it keeps its whole log for this node. */
    @Test
    void shouldInformTheLeaderWhenASnapshotCannotBeInstalled() throws IOException {
        connect(Installation.REFUSED);
        publish(100, 0);
        queue.room = 10;
        raft.onHeartbeat(PEER, 3, 0, 0);
        exchange.onSnapshotOffer(PEER, 3, ID, 80);
        fromTransfer.offer(SnapshotQueue.Kind.RECEIVED, PEER, ID, 0, 0);

        exchange.doWork();

        assertThat(fromTransfer.isEmpty()).isTrue();
        assertThat(raft.status().isPromotable()).isTrue();
        assertThat(queue.endings).containsExactly(false);
    }

    /** Two starts of a cluster can have leaders of the same term. The node may follow the first one again later. */
    @Test
    void shouldReportTheEndToTheLeaderThatMadeTheOffer() {
        connect(Installation.DONE);
        queue.room = 10;
        exchange.onSnapshotOffer(PEER, 3, ID, 80);
        raft.forgetLeader();
        raft.onHeartbeat(RIVAL, 3, 0, 0);
        fromTransfer.offer(SnapshotQueue.Kind.FAILED, PEER, ID, 0, 0);

        exchange.doWork();

        assertThat(queue.endingReceivers).containsExactly(PEER);
    }

    @Test
    void shouldAnswerAnIgnoredOfferWhileAnotherTransferContinues() {
        connect(Installation.DONE);
        exchange.onSnapshotOffer(PEER, 3, ID, 80);
        exchange.onIgnoredOffer(RIVAL, 3, ID);
        exchange.doWork();
        queue.room = 10;

        exchange.doWork();
        assertThat(queue.endingReceivers).containsExactly(RIVAL);
        assertThat(raft.status().isPromotable()).isFalse();

        fromTransfer.offer(SnapshotQueue.Kind.RECEIVED, PEER, ID, 0, 0);
        exchange.doWork();
        assertThat(queue.endingReceivers).containsExactly(RIVAL, PEER);
        assertThat(queue.endings).containsExactly(false, true);
    }

    @Test
    void shouldGiveUpAnAnswerWhenTheTermOfTheOfferHasEnded() {
        connect(Installation.DONE);
        exchange.onIgnoredOffer(RIVAL, 3, ID);
        raft.onHeartbeat(PEER, 4, 0, 0);
        queue.room = 10;

        exchange.doWork();

        assertThat(queue.endings).isEmpty();
    }

    @Test
    void shouldNameTheLeaderOfAReceivedSnapshot() {
        connect(Installation.DONE);

        exchange.onSnapshotOffer(PEER, 3, ID, 80);
        exchange.onSnapshotOffer(PEER, 2, ID, 80);

        assertThat(awaitedFrom).containsExactly(PEER);
    }

    /**
     * The leader may still have a snapshot that is older than its log, and this node may have the same one. It would then never get a newer
     * one.
     */
    @Test
    void shouldNotRequestASnapshotThatIsOlderThanItsState() {
        connect(Installation.DONE);
        raft.onAppendRequest(PEER, 3, 0, 0, 3, 90, 90, 0);

        exchange.onSnapshotOffer(PEER, 3, ID, 80);

        final List<Long> leastIndexes = new ArrayList<>();
        toTransfer.poll((kind, nodeId, id, number, count, buffer, offset, length) -> leastIndexes.add(number), 10);
        assertThat(leastIndexes).containsExactly(91L);
    }

    @Test
    void shouldReceiveNoSnapshotOfAnotherLog() {
        connect(Installation.DONE);
        strangers.add(3);
        final UnsafeBuffer part = new UnsafeBuffer(new byte[SnapshotConfig.MIN_CHUNK_LENGTH]);

        for (int memberId = PEER; memberId <= 3; memberId++) {
            exchange.onSnapshotGone(memberId, ID);
            exchange.onSnapshotPart(memberId, ID, 0, part, 0, part.capacity());
        }

        final List<String> told = new ArrayList<>();
        toTransfer.poll(
                (kind, nodeId, id, number, count, buffer, offset, length) ->
                        told.add(kind + " " + nodeId + " " + id.index()),
                10);
        assertThat(told).containsExactly("GONE 2 100", "PART 2 100", "GONE 3 0");
    }

    private void connect(final Installation installation) {
        exchange.connect(
                new SnapshotPublisher(queue, 0), file -> installation, () -> {}, awaitedFrom::add, strangers::contains);
    }

    private void offerPart(final byte number) {
        final UnsafeBuffer part = new UnsafeBuffer(new byte[SnapshotConfig.MIN_CHUNK_LENGTH]);
        part.putByte(0, number);
        assertThat(fromTransfer.offerPart(PEER, ID, number, part, 0, part.capacity()))
                .isTrue();
    }
}
