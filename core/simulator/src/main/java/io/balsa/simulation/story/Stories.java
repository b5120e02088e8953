package io.balsa.simulation.story;

import static io.balsa.simulation.story.StoryCluster.MANY;
import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.IndexReportEncoder;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.disk.SimDisk;
import io.balsa.network.PeerMessage;
import io.balsa.node.NodeSetting;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.safety.ElectionSafetyChecker;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.story.StoryNode.Part;
import io.balsa.simulation.tcp.SimSocket;
import io.balsa.simulation.tcp.SimSockets;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Orders of events that need too many coincidences for random faults. After each one, the cluster must agree again. */
final class Stories {
    /** Three times as many as a node has places for handshakes. */
    private static final int GUESTS = 48;
    /** A ClientHello of TLS 1.3 without a key. A server needs no certificate to answer it: it asks for a key, and waits. */
    private static final String CLIENT_HELLO = "160301004c" + "01000048" + "0303" + "00".repeat(32) + "00" + "00021301"
            + "0100" + "001d" + "002b0003020304" + "000a000400020017" + "000d000400020403" + "003300020000";

    private Stories() {}

    /** A leader gets a copy of its disk from before its election. Its voters must not elect it in the same term again. */
    static void oldCopyAsksItsVoters(final StoryCluster cluster) {
        final SimDisk copy = copyFirstLeader(cluster);
        final long term = cluster.elect(1, 2, 3);
        cluster.node(1).restartWith(copy);

        SimViolation.require(
                cluster.elect(1, 2, 3) > term, ElectionSafetyChecker.PROPERTY, "node=1 leads term=%d twice", term);

        cluster.connectOnly(1, 2, 3, 4, 5);
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /**
     * Only node 2 gets the entries of a leader. With an old copy of its disk, that leader wins the same term with nodes 4 and 5. Node 2
     * has not acknowledged its entries yet, and has more of them than the second leader commits.
     *
     * @param hasSuccessor whether node 4 is the leader when node 2 returns
     */
    static void termHasTwoLeaders(final StoryCluster cluster, final boolean hasSuccessor) {
        final StoryNode first = cluster.node(1);
        final StoryNode minority = cluster.node(2);
        final SimDisk copy = copyFirstLeader(cluster);
        final long term = cluster.elect(1, 2, 3);
        cluster.node(3).pause(Part.DUTY_CYCLE);
        cluster.pass(MOMENT_MS);
        minority.pause(Part.SYNCS);
        cluster.append(1, cluster.random().between(10, 20));
        cluster.await(
                "node 2 has the entries",
                () -> minority.raft().lastIndex() == first.raft().lastIndex());
        minority.pause(Part.DUTY_CYCLE);
        first.restartWith(copy);
        SimViolation.require(cluster.elect(1, 4, 5) == term, StoryCluster.PROPERTY, "the term has one leader");
        cluster.commit(1, cluster.random().between(1, 9), 4, 5);
        if (hasSuccessor) {
            cluster.elect(4, 1, 5);
            // A late vote request would tell node 2 a commit index. It would then have applied its entries, and stop.
            minority.stop();
            minority.start();
        }
        final int leaderId = hasSuccessor ? 4 : 1;

        cluster.network().hold(2, leaderId, false);
        minority.resume();
        cluster.node(3).resume();
        cluster.pass(MOMENT_MS);

        cluster.connectOnly(leaderId, 1, 2, 3, 4, 5);
        cluster.commit(leaderId, 1, 1, 2, 3, 4, 5);
    }

    /** Lets node 1 lead an idle cluster, and restarts it. Returns a copy of its disk with all entries that the others know of. */
    private static SimDisk copyFirstLeader(final StoryCluster cluster) {
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        final SimDisk copy = cluster.node(1).stop();
        cluster.start(1);
        return copy;
    }

    /** Two starts of a cluster have leaders of the same term. Node 5 follows the old leader just when the offer of the new one arrives. */
    static void rivalOffersASnapshot(final StoryCluster cluster) {
        final StoryNode old = cluster.node(1);
        final StoryNode late = cluster.node(5);
        old.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        cluster.commit(1, MANY, 2, 3);
        old.pause(Part.DUTY_CYCLE);
        cluster.node(2).restartWith(new SimDisk());
        cluster.node(3).restartWith(new SimDisk());
        cluster.start(4);
        cluster.elect(2, 3, 4, 5);
        cluster.commit(2, MANY, 3, 4);

        late.start();
        cluster.await("node 5 follows the new leader", () -> late.raft().leaderId() == 2);
        cluster.network().hold(2, 5, true);
        cluster.await(
                "the offer is on its way",
                () -> cluster.node(2).raft().progressAt(4).state() == ProgressState.SNAPSHOT);
        cluster.await("node 5 has no leader", () -> late.raft().leaderId() == 0);
        old.resume();
        cluster.network().hold(1, 5, false);
        cluster.await("node 5 follows the old leader", () -> late.raft().leaderId() == 1);
        cluster.network().hold(2, 5, false);
        cluster.pass(MOMENT_MS);
        old.stop();

        cluster.commit(2, 1, 3, 4, 5);
    }

    /**
     * Node 1 accepts the offer of a snapshot, but its snapshot thread is slow. Meanwhile it gets the entries from another leader, becomes
     * leader, and is replaced without knowing it. The transfer then brings a snapshot beyond its log, and node 5 needs a snapshot.
     */
    static void leaderGetsALaterSnapshot(final StoryCluster cluster) {
        final StoryNode stale = cluster.node(1);
        final StoryNode source = cluster.node(2);
        stale.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.node(3).set(NodeSetting.LOG_TAIL_ENTRIES, 4 * MANY);
        cluster.start(2, 3, 4);
        cluster.elect(2, 1, 3, 4);
        cluster.commit(2, MANY, 3, 4);
        stale.pause(Part.SNAPSHOTS);
        stale.start();
        cluster.await("node 1 awaits a snapshot", () -> stale.raft().pendingSnapshotIndex() > 0);
        cluster.elect(3, 1, 2, 4);
        cluster.commit(3, 1, 1, 2, 4);
        cluster.elect(1, 2, 3, 4);
        cluster.commit(1, 1, 2, 3, 4);
        stale.pause(Part.DUTY_CYCLE);
        final long laterTerm = cluster.elect(3, 2, 4);
        cluster.commit(3, MANY, 2, 4);
        // While node 2 syncs a new term, it sends parts of snapshots, but does not tell node 1 about that term.
        source.pause(Part.SYNCS);
        cluster.connectOnly(4, 2, 3);
        cluster.await("node 2 syncs a term", () -> source.raft().term() > laterTerm);

        cluster.connectOnly(1, 2, 5);
        stale.resume();
        cluster.await(
                "the leader has a later snapshot",
                () -> stale.isLeader() && stale.snapshotIndex() > stale.raft().lastIndex());
        cluster.start(5);
        cluster.await("the leader steps down", () -> !stale.isLeader());

        source.resume();
        cluster.elect(3, 1, 2, 4, 5);
        cluster.commit(3, 1, 1, 2, 4, 5);
    }

    /** Node 5 accepts the offer of a leader that is then replaced. It gets a snapshot beyond the log of that leader from node 2. */
    static void followerGetsALaterSnapshot(final StoryCluster cluster) {
        final StoryNode stale = cluster.node(1);
        final StoryNode source = cluster.node(2);
        final StoryNode late = cluster.node(5);
        stale.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        late.set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, 1);
        cluster.start(1, 2, 3, 4);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, MANY, 2, 3, 4);
        late.pause(Part.SNAPSHOTS);
        late.start();
        cluster.await("node 5 awaits a snapshot", () -> late.raft().pendingSnapshotIndex() > 0);
        late.pause(Part.DUTY_CYCLE);
        stale.pause(Part.DUTY_CYCLE);
        final long laterTerm = cluster.elect(3, 2, 4);
        cluster.commit(3, MANY, 2, 4);
        source.pause(Part.SYNCS);
        cluster.connectOnly(4, 2, 3);
        cluster.await("node 2 syncs a term", () -> source.raft().term() > laterTerm);

        cluster.connectOnly(5, 1, 2);
        stale.resume();
        late.resume();
        cluster.await(
                "the follower has a later snapshot",
                () -> stale.isLeader() && late.raft().lastIndex() > stale.raft().lastIndex());
        cluster.await("the leader steps down", () -> !stale.isLeader());

        source.resume();
        cluster.elect(3, 1, 2, 4, 5);
        cluster.commit(3, 1, 1, 2, 4, 5);
    }

    /**
     * Figure 8 of the paper: node 1 commits its entries of an earlier term, and node 2 still leads a term in between. Node 5 has these
     * entries, and learns of their commit only from a snapshot. Node 2 then sends it another entry for the same index.
     */
    static void snapshotConflictsWithAReplacedLeader(final StoryCluster cluster) {
        final StoryNode replaced = cluster.node(2);
        final StoryNode source = cluster.node(3);
        final StoryNode late = cluster.node(5);
        replaced.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        // The snapshot must end before the entry of the later term.
        source.set(NodeSetting.APPLY_BATCH, 1);
        // The answer to a vote request would tell node 5 the later term.
        late.set(NodeSetting.ELECTION_TICKS, 10 * StoryNode.PATIENT_TICKS);
        late.set(NodeSetting.SNAPSHOT_ENTRIES, 4 * MANY);
        IntStream.of(1, 5).forEach(id -> cluster.node(id).set(NodeSetting.LOG_TAIL_ENTRIES, 4 * MANY));
        cluster.start(1, 2, 3, 4);
        cluster.elect(3, 1, 2, 4, 5);
        cluster.commit(3, 3 * StoryNode.SNAPSHOT_ENTRIES / 2, 1, 2, 4);
        late.pause(Part.SNAPSHOTS);
        late.start();
        cluster.await("node 5 awaits a snapshot", () -> late.raft().pendingSnapshotIndex() > 0);
        cluster.connectOnly(1, 2, 3, 4);
        cluster.await("node 3 steps down", () -> !source.isLeader());
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, 1, 2, 3, 4, 5);
        cluster.connectOnly(1, 5);
        cluster.append(1, StoryNode.SNAPSHOT_ENTRIES);
        final long index = cluster.node(1).raft().lastIndex();
        cluster.await("node 5 has the entries", () -> late.raft().persistedIndex() == index);
        cluster.node(1).stop();

        cluster.connectOnly(2, 3, 4);
        cluster.await(
                "node 2 has its votes",
                () -> IntStream.of(3, 4).allMatch(id -> cluster.node(id).raft().votedFor() == 2));
        IntStream.of(3, 4).forEach(id -> cluster.network().hold(2, id, true));
        cluster.await("node 2 leads", replaced::isLeader);
        replaced.pause(Part.DUTY_CYCLE);
        cluster.start(1);
        cluster.elect(1, 3, 4);
        cluster.commit(1, 1, 3, 4);
        cluster.await(
                "node 3 has a snapshot of the entries",
                () -> source.snapshotIndex() > replaced.raft().lastIndex());

        cluster.connectOnly(5, 3);
        late.resume();
        // An installation would remove the entries of the snapshot from the log. A start keeps them.
        cluster.await(
                "node 5 stores the snapshot", () -> late.disk().files().stream().anyMatch(FileKind.SNAPSHOT::includes));
        late.stop();
        cluster.connectOnly(5, 2);
        late.start();
        SimViolation.require(
                late.raft().commitIndex() > replaced.raft().lastIndex(),
                StoryCluster.PROPERTY,
                "node 5 does not know of the commit");
        replaced.resume();
        cluster.await("node 5 follows node 2", () -> late.raft().leaderId() == 2);
        cluster.await("node 2 steps down", () -> !replaced.isLeader());

        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /** One of two voters comes back with an empty disk. Each majority needs it, so the leader alone must vouch for the log. */
    static void oneOfTwoVotersIsEmptied(final StoryCluster cluster) {
        cluster.node(1).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        final CompletableFuture<?> removal = beginToRemoveThree(cluster);
        cluster.await("the nodes are removed", removal::isDone);
        removal.join();
        cluster.connectOnly(1, 2);
        cluster.commit(1, cluster.random().between(1, 20), 2);

        cluster.node(2).restartWith(new SimDisk());

        cluster.commit(1, 1, 2);
    }

    /** An operator ends a joint membership in the one duty cycle before the leader would do so. Both requests must get a result. */
    static void jointMembershipIsLeftOnRequest(final StoryCluster cluster) {
        final StoryNode leader = cluster.node(1);
        final CompletableFuture<?> removal = beginToRemoveThree(cluster);
        leader.pause(Part.DUTY_CYCLE);
        cluster.await("the membership is joint", () -> {
            leader.running().doSyncWork();
            leader.running().doConsensusWork();
            return leader.raft().membership().isJoint();
        });

        final CompletableFuture<?> leave = leader.running().node().changeMembership(MembershipChange.leaveJoint());
        leader.resume();

        cluster.await("both requests have a result", () -> removal.isDone() && leave.isDone());
        CompletableFuture.allOf(removal, leave).join();
    }

    /** Lets node 1 lead, and asks it to keep only node 2. */
    private static CompletableFuture<?> beginToRemoveThree(final StoryCluster cluster) {
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        final MembershipChange change =
                MembershipChange.builder().remove(3).remove(4).remove(5).build();
        return cluster.node(1).running().node().changeMembership(change);
    }

    /** A leader wrongly believes that node 5 is a witness, and sends it entries without payloads. */
    static void nodeIsTakenForAWitness(final StoryCluster cluster) {
        cluster.network().alter((message, from) -> {
            if (from == 5 && PeerMessage.templateId(message, 0) == IndexReportEncoder.TEMPLATE_ID) {
                new IndexReportEncoder()
                        .wrap(message, PeerMessage.BLOCK_OFFSET)
                        .commandVersion(ReplicaConfig.WITNESS_VERSION);
                WireFrame.seal(message, 0, message.capacity() - WireFrame.HEADER_LENGTH, 0, new FrameChecksum());
            }
        });
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);

        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);

        SimViolation.require(!cluster.network().isAltering(), StoryCluster.PROPERTY, "no message is rejected");
    }

    /** Connections to the peer port stop after their first TLS message. A member must get through before its own attempt times out. */
    static void handshakesStall(final StoryCluster cluster) {
        final SimSockets sockets = cluster.useSockets(optionalTls()).join("10.0.3.1", () -> {});
        cluster.start(1);
        final List<SimSocket> guests = new ArrayList<>();
        for (int i = 0; i < GUESTS; i++) {
            guests.add(sockets.openSocketChannel());
            guests.get(i).connect(new InetSocketAddress(SimSettings.hostOf(1), StoryNode.PEER_PORT));
        }
        cluster.pass(MOMENT_MS);
        try {
            for (final SimSocket guest : guests) {
                guest.finishConnect();
                guest.write(ByteBuffer.wrap(HexFormat.of().parseHex(CLIENT_HELLO)));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }

        cluster.start(2);

        cluster.await(
                "node 2 is connected", 4_000, () -> cluster.node(1).running().isConnected(2));
    }

    private static TlsConfig optionalTls() {
        try {
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return TlsConfig.ofContext(TlsMode.OPTIONAL, context);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
