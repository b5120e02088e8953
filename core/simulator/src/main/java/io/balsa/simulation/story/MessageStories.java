package io.balsa.simulation.story;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.HeartbeatEncoder;
import io.balsa.codec.sbe.peer.IndexReportEncoder;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.network.PeerMessage;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.DurabilityChecker;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.story.StoryNode.Part;
import io.balsa.simulation.tcp.SimSockets;
import io.balsa.simulation.tcp.SimTcp;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** {@link Stories} in which a single message of a member is wrong or late. */
final class MessageStories {
    /** Time for an election and a commit, less than an election timeout. */
    private static final int TAKEOVER_MS = 2 * StoryCluster.MOMENT_MS;
    /** In this time, each node reports how much of the log it has, and a leader without a majority steps down. */
    private static final int TWO_TIMEOUTS_MS = 2 * StoryNode.TIMEOUT_MS + 20;

    private static final long DELAY_NS = 500_000_000L;

    private MessageStories() {}

    /** A leader with a bug sends the highest term there is. The cluster must still be able to elect another leader. */
    static void termIsAbsurd(final StoryCluster cluster) {
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);

        alterOnce(
                cluster,
                HeartbeatEncoder.TEMPLATE_ID,
                message -> new HeartbeatEncoder()
                        .wrap(message, PeerMessage.BLOCK_OFFSET)
                        .term(Long.MAX_VALUE));
        cluster.pass(TAKEOVER_MS);

        cluster.elect(2, 1, 3);
        cluster.commit(2, 1, 1, 3);
        SimViolation.require(!cluster.network().isAltering(), StoryCluster.PROPERTY, "no message is rejected");
    }

    /** A member with a bug reports that another one once had the highest index there is. The next election needs the vote of that node. */
    static void rememberedIndexIsAbsurd(final StoryCluster cluster) {
        alterOnce(
                cluster,
                IndexReportEncoder.TEMPLATE_ID,
                message -> new IndexReportEncoder()
                        .wrap(message, PeerMessage.BLOCK_OFFSET)
                        .rememberedIndex(Long.MAX_VALUE));
        cluster.start(1, 2, 3);

        cluster.elect(1, 2, 3);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);
        SimViolation.require(!cluster.network().isAltering(), StoryCluster.PROPERTY, "no message is rejected");
    }

    /** Changes the next message of a kind that node 1 sends, and gives it a valid checksum. */
    private static void alterOnce(
            final StoryCluster cluster, final int templateId, final Consumer<UnsafeBuffer> change) {
        final AtomicBoolean isDone = new AtomicBoolean();
        cluster.network().alter((message, from) -> {
            if (from == 1 && PeerMessage.templateId(message, 0) == templateId && !isDone.getAndSet(true)) {
                change.accept(message);
                WireFrame.seal(message, 0, message.capacity() - WireFrame.HEADER_LENGTH, 0, new FrameChecksum());
            }
        });
    }

    /**
     * Node 5 acknowledges an entry, returns with an old copy of its disk, and reports the loss on a new connection. Only then does the
     * acknowledgement arrive on the old connection. Apart from the leader, only node 2 has synced the entry.
     */
    static void acknowledgementOutlivesItsDisk(final StoryCluster cluster) {
        final StoryNode leader = cluster.node(1);
        final StoryNode forgetful = cluster.node(5);
        final SimTcp tcp = cluster.leadOverSockets(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        final SimDisk copy = forgetful.stop();
        // The node reports its new entries once per election timeout. The leader must remember them.
        forgetful.set(NodeSetting.ELECTION_TICKS, 15);
        forgetful.start();
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        cluster.pass(TWO_TIMEOUTS_MS);

        final SimSockets oldSockets = tcp.socketsOf(SimSettings.hostOf(5));
        final long arrivalNs = cluster.nowNs() + DELAY_NS;
        oldSockets.delayOutput(arrivalNs);
        cluster.node(3).pause(Part.SYNCS);
        cluster.node(4).pause(Part.SYNCS);
        cluster.append(1, 1);
        final long index = leader.raft().lastIndex();
        cluster.pass(TAKEOVER_MS);
        // The end of the connection arrives even later. A reset would discard the unread acknowledgement.
        oldSockets.delayOutput(arrivalNs + DELAY_NS);
        forgetful.restartWith(copy);
        cluster.await(
                "the leader knows of the loss",
                TWO_TIMEOUTS_MS,
                () -> leader.raft().progressAt(4).matchIndex() == 0);
        forgetful.pause(Part.SYNCS);
        cluster.await("the acknowledgement has arrived", () -> cluster.nowNs() > arrivalNs);
        cluster.pass(TAKEOVER_MS);

        SimViolation.require(
                leader.raft().commitIndex() < index,
                DurabilityChecker.PROPERTY,
                "node=1 commits an entry that two of five disks have: index=%d",
                index);
        cluster.node(3).resume();
        cluster.node(4).resume();
        forgetful.resume();
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /**
     * The request to take over reaches node 4 late, when nodes 1 to 3 have committed more entries. Node 3 has just started with an old copy
     * of its disk. Node 4 asks for its vote a moment before the leader can tell it about the loss.
     */
    static void transferMeetsAnOldCopy(final StoryCluster cluster) {
        final StoryNode leader = cluster.node(1);
        final StoryNode target = cluster.node(4);
        target.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        // Otherwise the commit index in the leader's report would keep node 4 from winning.
        target.neverSync();
        cluster.start(1, 2, 3, 4, 5);
        final long term = cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        cluster.pass(TAKEOVER_MS);
        final SimDisk copy = cluster.node(3).stop();
        cluster.start(3);
        cluster.connectOnly(1, 2, 3);
        final CompletableFuture<?> transfer = leader.running().node().transferLeadership(4);
        cluster.await("the leader gives up the transfer", transfer::isCompletedExceptionally);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);
        cluster.pass(TWO_TIMEOUTS_MS);

        cluster.connectOnly(4, 5);
        cluster.node(3).restartWith(copy);
        cluster.connectOnly(4, 3, 5);
        cluster.network().hold(1, 4, false);
        cluster.await("node 4 campaigns", TAKEOVER_MS, () -> target.raft().term() > term);
        cluster.pass(TAKEOVER_MS);
        cluster.network().hold(1, 3, false);
        cluster.pass(TWO_TIMEOUTS_MS);

        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /**
     * Node 5 learns in a new term that its entries are committed, and loses power before that term is durable. A former leader then replaces
     * these entries. Node 5 has never acknowledged them in the new term, so it has lost nothing, and must count toward a majority.
     */
    static void formerLeaderReplacesCommittedEntries(final StoryCluster cluster) {
        final StoryNode former = cluster.node(2);
        final StoryNode slow = cluster.node(5);
        former.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        cluster.connectOnly(1, 5);
        cluster.append(1, cluster.random().between(2, 10));
        final long index = cluster.node(1).raft().lastIndex();
        cluster.await("node 5 has the entries", () -> slow.raft().persistedIndex() == index);
        cluster.node(1).stop();
        slow.stop();

        cluster.connectOnly(2, 3, 4);
        cluster.await(
                "node 2 has its votes",
                () -> IntStream.of(3, 4).allMatch(id -> cluster.node(id).raft().votedFor() == 2));
        IntStream.of(3, 4).forEach(id -> cluster.network().hold(2, id, true));
        cluster.await("node 2 leads", former::isLeader);
        former.pause(Part.DUTY_CYCLE);
        cluster.start(1);
        cluster.elect(1, 3, 4, 5);
        cluster.commit(1, 1, 3, 4);

        slow.start();
        slow.pause(Part.SYNCS);
        cluster.await("node 5 knows of the commit", () -> slow.raft().commitIndex() >= index);
        cluster.pass(TWO_TIMEOUTS_MS);
        cluster.connectOnly(2, 5);
        slow.restartWith(slow.disk().afterPowerCut(Survival.FORCED_ONLY, new Random(0)));
        slow.resume();
        former.resume();
        cluster.await("node 2 replaces the entries", () -> slow.raft().lastIndex() < index);
        former.stop();
        cluster.node(4).stop();

        cluster.connectOnly(1, 3, 5);
        cluster.pass(TWO_TIMEOUTS_MS);
        cluster.elect(1, 3, 5);
        cluster.commit(1, 1, 3, 5);
    }
}
