package io.balsa.node.replica.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.consensus.InvariantViolation;
import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.log.MemoryLogStore;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.Origin;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;
import io.balsa.snapshot.SnapshotId;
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

/** Node 3 has an empty disk. It hears two leaders whose logs come from different starts of the cluster. */
class PeerOriginsTest {
    private static final int GROUP = 7;
    private static final int OLD = 1;
    private static final int NEW = 2;
    private static final int EMPTY = 3;
    private static final long TERM = 4;
    private static final Origin OLD_ORIGIN = new Origin(0xaaaa, 1, 1);
    private static final Origin NEW_ORIGIN = new Origin(0xbbbb, 1, TERM);

    private final DataDirectory directory = DataDirectory.open(
            new SimDisk(),
            Path.of("/data"),
            42,
            EMPTY,
            5,
            new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES));
    private final SegmentedLog log = directory.openLog();
    private final Raft raft = new Raft(
            RaftConfig.builder(EMPTY).build(),
            new RecoveredState(Membership.ofVoters(OLD, NEW, EMPTY), 0, 0, new TermTable(), 0, 0, 0));
    private final PeerOrigins origins =
            new PeerOrigins(EMPTY, raft.origins(), directory.openOrigin(log, () -> 0), () -> {});
    private final PeerTranscript others = new PeerTranscript();
    private final PeerDispatcher dispatcher = new PeerDispatcher(
            raft,
            origins,
            log,
            others,
            others,
            StateHashHandler.NONE,
            AnnouncementHandler.NONE,
            GROUP,
            new NetworkCounters(),
            new PeerCodecs());

    private final MemoryLogStore newLog = new MemoryLogStore(16, 1024);
    private final CapturingTransport transport = new CapturingTransport();
    private final PeerPublisher publisher = new PeerPublisher(transport, newLog, GROUP, 4096);

    @AfterEach
    void close() {
        CloseHelper.closeAll(log, directory);
    }

    @Test
    void shouldIgnoreASecondLeaderOfTheTermWhenItsOriginDiffers() {
        connect(OLD, OLD_ORIGIN);
        connect(NEW, NEW_ORIGIN);
        heartbeat(OLD, TERM, 0);

        heartbeat(NEW, TERM, 0);
        appendFirstEntryOfNewLog();
        publisher.sendReadReply(EMPTY, TERM, 1, 1);
        receive(NEW);
        new SnapshotPublisher(transport, GROUP).sendOffer(EMPTY, TERM, new SnapshotId(9, TERM, 1, 100), 9);
        receive(NEW);

        assertThat(raft.leaderId()).isEqualTo(OLD);
        assertThat(log.lastIndex()).isZero();
        assertThat(others.lines())
                .noneMatch(line -> line.startsWith("snapshotOffer"))
                .contains("ignoredOffer from=2 term=4 index=9");
    }

    /** The node has timed out in between, so the second leader is the one whose entries it has. */
    @Test
    void shouldIgnoreASecondLeaderOfTheTermWhenOnlyTheFirstOneHasAnotherOrigin() {
        connect(OLD, OLD_ORIGIN);
        connect(NEW, NEW_ORIGIN);
        appendFirstEntryOfNewLog();
        forgetLeader();
        heartbeat(OLD, TERM, 0);
        dispatcher.onPeerDisconnected(OLD);

        heartbeat(NEW, TERM, 0);

        assertThat(raft.leaderId()).isEqualTo(OLD);
    }

    @Test
    void shouldFollowTheOtherLeaderWhenTheFirstOneIsSilent() {
        connect(OLD, OLD_ORIGIN);
        connect(NEW, NEW_ORIGIN);
        heartbeat(OLD, TERM, 0);
        forgetLeader();

        appendFirstEntryOfNewLog();

        assertThat(raft.leaderId()).isEqualTo(NEW);
        assertThat(log.lastIndex()).isOne();
    }

    @Test
    void shouldFollowTheOtherLeaderWhenItsTermIsHigher() {
        connect(OLD, OLD_ORIGIN);
        connect(NEW, NEW_ORIGIN);
        heartbeat(OLD, TERM - 1, 0);

        heartbeat(NEW, TERM, 0);

        assertThat(raft.leaderId()).isEqualTo(NEW);
    }

    @Test
    void shouldStopWhenTwoLeadersOfATermHaveTheSameOrigin() {
        connect(OLD, OLD_ORIGIN);
        connect(NEW, OLD_ORIGIN);
        heartbeat(OLD, TERM, 0);

        assertThatThrownBy(() -> heartbeat(NEW, TERM, 0))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("two leaders in one term");
    }

    /** The old leader remembers what the node's former disk has acknowledged. Its index is after the end of the node's log. */
    @Test
    void shouldNotCommitAnEntryForALeaderOfTheSameTermWithAnotherOrigin() {
        connect(OLD, OLD_ORIGIN);
        connect(NEW, NEW_ORIGIN);
        appendFirstEntryOfNewLog();
        forgetLeader();

        heartbeat(OLD, TERM, 50);

        assertThat(raft.commitIndex()).isZero();
        assertThat(raft.origins().isForeign(OLD)).isTrue();
    }

    @Test
    void shouldCampaignOnlyForALeaderThatHasItsCommittedOrigin() {
        connect(OLD, new Origin(0xcccc, 1, 1));
        connect(NEW, NEW_ORIGIN);
        appendFirstEntryOfNewLog();
        heartbeat(NEW, TERM, 1);

        raft.onTimeoutNow(OLD, TERM);
        assertThat(raft.term()).isEqualTo(TERM);

        raft.onTimeoutNow(NEW, TERM);
        assertThat(raft.term()).isEqualTo(TERM + 1);
    }

    @Test
    void shouldSendNothingBeforeTheOriginOnEachNewConnection() {
        final List<Integer> types = new ArrayList<>();
        final Transport recording = new Transport() {
            @Override
            public boolean offer(
                    final int peerId,
                    final DirectBuffer message,
                    final int offset,
                    final int length,
                    final ByteBuffer body) {
                return types.add(PeerMessage.templateId(message, offset));
            }

            @Override
            public int version(final int peerId) {
                return transport.version(peerId);
            }

            @Override
            public int doWork(final long nowNs) {
                return 0;
            }

            @Override
            public void close() {}
        };
        final PeerPublisher guarded =
                new PeerPublisher(origins.guard(recording, GROUP, new PeerCodecs()), newLog, GROUP, 4096);

        for (final int[] peerIds : new int[][] {{OLD}, {NEW}, {OLD, NEW}}) {
            IntStream.of(peerIds).forEach(origins::onConnection);
            for (final int peerId : peerIds) {
                types.clear();
                guarded.sendHeartbeat(peerId, TERM, 0, 0);
                guarded.sendHeartbeat(peerId, TERM, 0, 0);

                assertThat(types)
                        .containsExactly(
                                LogOriginDecoder.TEMPLATE_ID,
                                HeartbeatDecoder.TEMPLATE_ID,
                                HeartbeatDecoder.TEMPLATE_ID);
            }
        }
    }

    private void connect(final int peerId, final Origin origin) {
        dispatcher.onPeerConnected(peerId);
        origins.onReport(
                peerId, new OriginReport(origin.number(), origin.index(), origin.term(), origin.equals(OLD_ORIGIN), 0));
    }

    private void forgetLeader() {
        while (raft.leaderId() != 0) {
            raft.tick();
        }
    }

    private void heartbeat(final int from, final long term, final long commitIndex) {
        publisher.sendHeartbeat(EMPTY, term, commitIndex, 0);
        receive(from);
    }

    private void appendFirstEntryOfNewLog() {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[TermStart.LENGTH]);
        TermStart.encode(NEW_ORIGIN.number(), payload, 0);
        newLog.append(1, TERM, EntryType.NO_OP, payload, 0, TermStart.LENGTH);
        publisher.sendAppendRequest(EMPTY, TERM, 0, 0, TERM, 1, 0, 0);
        receive(NEW);
    }

    private void receive(final int from) {
        final UnsafeBuffer message = transport.message();
        assertThat(dispatcher.onFrame(from, message, 0, message.capacity())).isTrue();
    }
}
