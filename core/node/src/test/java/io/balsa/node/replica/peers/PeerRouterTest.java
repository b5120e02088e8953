package io.balsa.node.replica.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.consensus.Taken;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.MemoryLogStore;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.host.PartSettings;
import io.balsa.snapshot.SnapshotId;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PeerRouterTest {
    private static final long TICK_NS = 10_000_000;
    private static final Membership BOTH = Membership.ofVoters(1, 2);

    private Side one = new Side(1);
    private Side two = new Side(2);
    private int lastSerial;

    @Test
    void shouldPassMessagesOnlyBetweenTheReplicasOfOneLink() {
        Seeds.forEach(PeerRouterTest.class, 200, seed -> {
            final Random random = new Random(seed);
            one = new Side(1);
            two = new Side(2);
            connect();
            for (int step = 0; step < 300; step++) {
                disturb(random.nextBoolean() ? one : two, random.nextInt(2), random);
            }
            one.isFull = false;
            two.isFull = false;
            run(5);

            for (final Side side : List.of(one, two)) {
                side.groups.forEach((groupId, group) -> {
                    final Group other = side.other().groups.get(groupId);
                    assertThat(group.isOpen).isEqualTo(other != null);
                    assertThat(group.peerSerial).isEqualTo(other == null ? 0 : other.serial);
                });
                assertThat(side.failures).isEmpty();
            }
        });
    }

    private void disturb(final Side side, final int groupId, final Random random) {
        switch (random.nextInt(16)) {
            case 0 -> {
                if (side.groups.containsKey(groupId)) {
                    side.groups.remove(groupId).links.close();
                } else {
                    side.add(groupId);
                }
            }
            case 1 -> side.isFull = random.nextInt(3) == 0;
            case 2 -> {
                if (random.nextInt(8) == 0) {
                    connect();
                }
            }
            case 3, 4, 5 -> side.tick();
            case 6, 7 -> side.groups.values().forEach(Group::answer);
            default -> side.deliver(2);
        }
    }

    @Test
    void shouldPaceTheLinksOfANewConnection() {
        addOnBoth(3 * PeerRouter.LINKS_PER_TICK);
        connect();

        one.tick();
        assertThat(one.queue).hasSize(PeerRouter.LINKS_PER_TICK);
        run(5);
        assertThat(two.groups.values()).allMatch(group -> group.peerSerial != 0);
    }

    @Slow
    @Test
    void shouldKeepARecoveredReplicaOutOfElectionsWhileAReportMayBeInTheBacklog() {
        final int electionTicks = (int) NodeSetting.ELECTION_TICKS.defaultValue();
        IntStream.range(0, (electionTicks + 10) * PeerRouter.LINKS_PER_TICK).forEach(one::add);
        two.add(0);
        one.router.onRecovering(one.groups.size());
        one.router.onRecovered();
        connect();
        one.router.onPeerConnected(3);

        run(2 * electionTicks);

        assertThat(one.groups.get(0).ask(true)).isFalse();
        assertThat(two.groups.get(0).ask(true)).isTrue();
        run(15);
        assertThat(one.groups.get(0).isAsked).isFalse();
        assertThat(one.groups.get(0).ask(true)).isTrue();
        two.groups.get(0).ask(true);
        run(1);
        assertThat(one.groups.get(0).isAsked).isTrue();
    }

    @Test
    void shouldNotAwaitTheReportOfAHostWithoutTheGroupWhileOtherGroupsStillOpen() {
        one.router.onRecovering(2 * PeerRouter.LINKS_PER_TICK);
        connect();
        one.add(0);
        assertThat(one.router.awaitsReport(one.groups.get(0).links)).isTrue();

        run(3);
        assertThat(one.router.awaitsReport(one.groups.get(0).links)).isFalse();
        assertThat(one.queue).isEmpty();
        assertThat(two.queue).isEmpty();
    }

    @Slow
    @Test
    void shouldAnnounceEachCommitOnceAndInTimeHoweverManyWait() {
        addOnBoth(10_000);
        one.groups.values().forEach(group -> group.links.onCommitOwed());
        one.groups.values().forEach(group -> group.links.onCommitOwed());

        one.tick();
        assertThat(one.groups.values().stream().filter(group -> group.announcements > 0))
                .hasSizeBetween(1, 100);
        run(Bulletins.LONGEST_COMMIT_TICKS);
        assertThat(one.groups.values()).allMatch(group -> group.announcements == 1);
    }

    @Test
    void shouldStartElectionsInTurn() {
        link(2 * PeerRouter.ELECTIONS_PER_TICK);
        final Set<Group> admitted = new HashSet<>();

        for (int tick = 1; tick <= 2; tick++) {
            one.groups.values().stream().filter(group -> group.ask(true)).forEach(admitted::add);
            assertThat(admitted).hasSize(tick * PeerRouter.ELECTIONS_PER_TICK);
            assertThat(one.groups.values()).allMatch(group -> group.ask(false));
            one.groups.values().forEach(group -> group.links.endTurn(BOTH));
            one.tick();
        }
    }

    @Test
    void shouldBeginWaitingElectionsWithDifferentGroupsOnEachHost() {
        link(5 * PeerRouter.ELECTIONS_PER_TICK);

        assertThat(one.nextElections())
                .hasSize(PeerRouter.ELECTIONS_PER_TICK)
                .doesNotContainAnyElementsOf(two.nextElections());
    }

    @Test
    void shouldSpendNoElectionOnAReplicaThatHasFoundALeader() {
        link(5 * PeerRouter.ELECTIONS_PER_TICK);
        one.groups.forEach((id, group) -> group.isCandidate = id % 3 == 0);

        assertThat(one.nextElections()).hasSize(PeerRouter.ELECTIONS_PER_TICK).allMatch(id -> id % 3 == 0);
    }

    @Test
    void shouldGiveEachGroupAnElectionWhileOthersKeepFailing() {
        link(5 * PeerRouter.ELECTIONS_PER_TICK);
        final Set<Integer> served = new HashSet<>();

        for (int tick = 0; tick < 10; tick++) {
            served.addAll(one.nextElections());
        }

        assertThat(served).hasSize(one.groups.size());
    }

    @Test
    void shouldLeaveRoomForOthersWhenAGroupFloods() {
        link(3);
        final int longBytes = PeerHost.SHORT_QUEUE_BYTES;
        final Group flooding = one.groups.get(0);
        final Group waiting = one.groups.get(1);

        assertThat(flooding.sendBody(longBytes)).isTrue();
        assertThat(flooding.sendBody(8)).isFalse();
        assertThat(one.groups.get(2).sendBody(PeerHost.SHORT_BODY_BYTES)).isTrue();
        assertThat(waiting.sendBody(longBytes)).isFalse();
        assertThat(waiting.ask(false)).isTrue();
        // This publisher has no log: a group that waits for its turn must not read entries.
        assertThat(new PeerPublisher(waiting.links, null, waiting.links.groupId, 1000)
                        .sendAppendRequest(waiting.side.peerId, 1, 0, 0, 1, 1, 0, 0))
                .isEqualTo(Taken.NOTHING);

        waiting.isReady = false;
        one.queue.clear();
        one.tick();
        assertThat(waiting.isReady).isTrue();
        assertThat(flooding.sendBody(longBytes)).isTrue();
        assertThat(flooding.sendBody(longBytes)).isFalse();
        assertThat(waiting.sendBody(longBytes)).isTrue();
    }

    @Test
    void shouldWakeReplicasOnlyWhenBeatsStopOrReturn() {
        link(1);
        final Group group = one.groups.get(0);
        group.isReady = false;
        run(100);
        one.nowNs += 1000 * TICK_NS;
        run(2);
        assertThat(group.isReady).isFalse();

        for (final boolean isSilent : new boolean[] {true, false}) {
            group.isReady = false;
            two.isFull = isSilent;
            run(50);
            assertThat(group.isReady).isTrue();
            assertThat(group.links.presentMask(BOTH)).isEqualTo(isSilent ? 0 : 2);
        }
    }

    @Test
    void shouldKeepTheConnectionWhenAReplicaFails() {
        link(2);

        one.groups.get(0).publisher.sendHeartbeat(2, 0, 0, 0);
        run(2);

        assertThat(two.failures).hasSize(1);
        assertThat(one.groups.get(0).isOpen).isFalse();
        assertThat(one.groups.get(1).isOpen).isTrue();
    }

    private void addOnBoth(final int count) {
        for (int groupId = 0; groupId < count; groupId++) {
            one.add(groupId);
            two.add(groupId);
        }
    }

    private void link(final int count) {
        addOnBoth(count);
        connect();
        run(5);
    }

    private void connect() {
        for (final Side side : List.of(one, two)) {
            side.queue.clear();
            side.router.onPeerDisconnected(side.peerId);
            side.router.onPeerConnected(side.peerId);
        }
    }

    private void run(final int ticks) {
        for (int i = 0; i < ticks; i++) {
            for (final Side side : List.of(one, two)) {
                side.tick();
                side.deliver(Integer.MAX_VALUE);
            }
        }
    }

    /** A host with its end of the connection. */
    private final class Side implements Transport {
        private final Queue<UnsafeBuffer> queue = new ArrayDeque<>();
        private final Map<Integer, Group> groups = new TreeMap<>();
        private final List<Throwable> failures = new ArrayList<>();
        private final MemoryLogStore log = new MemoryLogStore(16, 1024);
        private final int peerId;
        private final PeerRouter router;
        private boolean isFull;
        private long nowNs;

        Side(final int id) {
            peerId = 3 - id;
            final NodeConfig config = NodeConfig.builder()
                    .clusterId(1)
                    .nodeId(id)
                    .members(new Member(id, "127.0.0.1", 1, 2))
                    .dataDirectory(Path.of("unused"))
                    .build();
            router = new PeerRouter(
                    PartSettings.timing(config),
                    id,
                    AnnouncementHandler.NONE,
                    new NetworkCounters(),
                    (error, groupId) -> {
                        failures.add(error);
                        groups.get(groupId).links.leave();
                    });
            router.connect(this, nowNs);
        }

        Side other() {
            return peerId == 1 ? one : two;
        }

        void add(final int groupId) {
            groups.put(groupId, new Group(this, groupId));
        }

        void tick() {
            nowNs += TICK_NS;
            router.doWork(nowNs);
            groups.values().forEach(Group::report);
        }

        /** Lets all groups ask for an election, and returns those that the next tick wakes for it. */
        List<Integer> nextElections() {
            for (final Group group : groups.values()) {
                group.links.endTurn(BOTH);
                group.ask(true);
                group.isReady = false;
            }
            tick();
            return groups.keySet().stream().filter(id -> groups.get(id).isReady).toList();
        }

        void deliver(final int most) {
            for (int i = 0; i < most && !queue.isEmpty(); i++) {
                final UnsafeBuffer frame = queue.remove();
                assertThat(other().router.onFrame(other().peerId, frame, 0, frame.capacity()))
                        .isTrue();
            }
        }

        @Override
        public boolean offer(
                final int to, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[length + body.remaining()]);
            frame.putBytes(0, message, offset, length);
            return to != peerId || (!isFull && queue.add(frame));
        }

        @Override
        public int queuedBytes(final int to) {
            return queue.stream().mapToInt(UnsafeBuffer::capacity).sum();
        }

        @Override
        public int version(final int to) {
            return ProtocolVersions.SPOKEN.newest();
        }

        @Override
        public int doWork(final long timeNs) {
            return 0;
        }

        @Override
        public void close() {}
    }

    /** A replica whose report names itself, and whose heartbeats also name the replica that they are meant for. */
    private final class Group implements Peers.Listener {
        private final long serial = ++lastSerial;
        private final Side side;
        private final ReplicaLinks links;
        private final PeerPublisher publisher;
        private long peerSerial;
        private int announcements;
        private boolean isOpen;
        private boolean hasReported;
        private boolean isReady;
        private boolean isAsked;
        private boolean isCandidate = true;

        Group(final Side side, final int groupId) {
            this.side = side;
            links = side.router.newLinks(groupId);
            links.listen(this);
            publisher = new PeerPublisher(links, side.log, groupId, 1, links.codecs());
        }

        void report() {
            hasReported = hasReported || publisher.sendIndexReport(side.peerId, serial, 0, 0);
        }

        void answer() {
            publisher.sendHeartbeat(side.peerId, serial, peerSerial, 0);
        }

        boolean ask(final boolean preVote) {
            return publisher.sendVoteRequest(side.peerId, 1, preVote, false, 0, 0, 0, 0, 0);
        }

        boolean sendBody(final int length) {
            return new SnapshotPublisher(links, links.groupId)
                    .sendPart(side.peerId, new SnapshotId(1, 1, 1, 1), 0, ByteBuffer.allocate(length));
        }

        @Override
        public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
            final int block = offset + PeerMessage.BLOCK_OFFSET;
            assertThat(isOpen).isTrue();
            if (PeerMessage.templateId(buffer, offset) == IndexReportDecoder.TEMPLATE_ID) {
                assertThat(peerSerial).as("one report per link").isZero();
                peerSerial = buffer.getLong(block + IndexReportDecoder.heldIndexEncodingOffset());
            } else if (PeerMessage.templateId(buffer, offset) == VoteRequestDecoder.TEMPLATE_ID) {
                isAsked = true;
            } else {
                assertThat(buffer.getLong(block + HeartbeatDecoder.termEncodingOffset()))
                        .as("sender")
                        .isEqualTo(peerSerial);
                assertThat(buffer.getLong(block + HeartbeatDecoder.commitIndexEncodingOffset()))
                        .as("receiver")
                        .isIn(0L, serial);
            }
            return true;
        }

        @Override
        public void onPeerConnected(final int peerId) {
            assertThat(isOpen).isFalse();
            isOpen = true;
            report();
        }

        @Override
        public void onPeerDisconnected(final int peerId) {
            assertThat(isOpen).isTrue();
            isOpen = false;
            hasReported = false;
            peerSerial = 0;
        }

        @Override
        public void onNews() {
            isReady = true;
        }

        @Override
        public void onTurn() {
            isReady = true;
        }

        @Override
        public boolean isCandidate() {
            return isCandidate;
        }

        @Override
        public boolean isChosen() {
            return links.chosenCandidate(BOTH, side.other().peerId) == side.other().peerId;
        }

        @Override
        public boolean tryAnnounceCommit() {
            announcements++;
            return true;
        }

        @Override
        public boolean tryReport() {
            return true;
        }
    }
}
