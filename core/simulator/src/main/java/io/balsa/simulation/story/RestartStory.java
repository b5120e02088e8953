package io.balsa.simulation.story;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ReadMode;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.story.StoryNode.Part;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.TimedStateMachine;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/** Node 1 answers local queries, and starts again with less than it has served. A client asks it all the time. */
final class RestartStory {
    private static final String PROPERTY = "a node serves no older state than before";
    /** Too few for a snapshot, so that a start begins with an empty state. */
    private static final int ENTRIES = StoryNode.SNAPSHOT_ENTRIES / 3;

    private final StoryCluster cluster;
    private final StoryClients clients;
    private final StoryNode node;
    private long servedIndex;
    private long answerCount;
    private long oldIndex = -1;

    private RestartStory(final StoryCluster cluster) {
        this.cluster = cluster;
        clients = new StoryClients(cluster);
        node = cluster.node(1);
        node.use(Machine::new);
        node.set(NodeSetting.APPLY_BATCH, 1);
        node.set(NodeSetting.APPLY_BEFORE_PERSIST, 1);
        cluster.start(1, 2, 3, 4, 5);
    }

    static void withItsDisk(final StoryCluster cluster) {
        final RestartStory story = new RestartStory(cluster);
        story.serveAsFollower();
        story.restartWith(story.node.disk());
    }

    static void withAnEmptyDisk(final StoryCluster cluster) {
        final RestartStory story = new RestartStory(cluster);
        story.serveAsFollower();
        story.restartWith(new SimDisk());
    }

    static void withAnOldCopy(final StoryCluster cluster) {
        final RestartStory story = new RestartStory(cluster);
        story.serveAsFollower();
        final SimDisk copy = story.node.stop();
        story.node.start();
        cluster.commit(2, ENTRIES, 1, 3, 4, 5);
        story.awaitAnswer();
        story.restartWith(copy);
    }

    /** The leader has applied entries that only the others have stored. The next leader does not know yet that they are committed. */
    static void withoutItsLastEntries(final StoryCluster cluster) {
        final RestartStory story = new RestartStory(cluster);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, ENTRIES, 2, 3, 4, 5);
        story.node.pause(Part.SYNCS);
        others().forEach(id -> cluster.node(id).pause(Part.SYNCS));
        cluster.append(1, 1);
        final long index = story.node.raft().lastIndex();
        cluster.await(
                "the others have the entry",
                () -> others().allMatch(id -> cluster.node(id).raft().lastIndex() == index));
        others().forEach(id -> {
            cluster.network().hold(1, id, true);
            cluster.node(id).resume();
        });
        cluster.await("node 1 applies it", () -> story.node.running().appliedIndex() == index);
        story.awaitAnswer();
        final SimDisk afterCut = story.node.disk().afterPowerCut(Survival.FORCED_ONLY, new Random(0));
        story.node.resume();
        story.node.restartWith(afterCut);

        cluster.elect(2, 3, 4, 5);
        others().forEach(id -> cluster.node(id).pause(Part.SYNCS));
        cluster.connectOnly(2, 1, 3, 4, 5);
        story.askUntil(
                "node 1 has applied what node 2 reports",
                () -> story.node.running().appliedIndex() == index - 1);
        story.askFor(StoryCluster.MOMENT_MS);
        others().forEach(id -> cluster.node(id).resume());
        story.awaitAnswer();
    }

    private static IntStream others() {
        return IntStream.rangeClosed(2, StoryCluster.SIZE);
    }

    private void serveAsFollower() {
        cluster.elect(2, 1, 3, 4, 5);
        cluster.commit(2, ENTRIES, 1, 3, 4, 5);
        awaitAnswer();
    }

    private void restartWith(final SimDisk disk) {
        cluster.connectOnly(2, 3, 4, 5);
        node.restartWith(disk);
        askFor(4 * StoryNode.TIMEOUT_MS);

        cluster.elect(2, 3, 4, 5);
        cluster.connectOnly(2, 1, 3, 4, 5);
        awaitAnswer();

        // The proof must not wait for a query, and must outlast the leader.
        node.restartWith(node.disk());
        cluster.commit(2, 1, 1, 3, 4, 5);
        cluster.connectOnly(2, 3, 4, 5);
        cluster.await("node 1 has no leader", () -> node.raft().leaderId() == 0);
        awaitAnswer();
    }

    private void awaitAnswer() {
        final long before = answerCount;
        askUntil("node 1 answers a local query", () -> answerCount > before);
    }

    private void askFor(final long ms) {
        final long endNs = cluster.nowNs() + 1_000_000 * ms;
        askUntil("the time is over", () -> cluster.nowNs() >= endNs);
    }

    private void askUntil(final String what, final BooleanSupplier condition) {
        final BalsaClient client = clients.openInside(1, ClientConfig.builder());
        final CompletableFuture<?>[] answer = {CompletableFuture.completedFuture(null)};
        cluster.await(what, () -> {
            SimViolation.require(oldIndex < 0, PROPERTY, "index=%d, served before=%d", oldIndex, servedIndex);
            if (answer[0].isDone()) {
                answer[0] = client.queryAsync(new byte[1], ReadMode.LOCAL);
            }
            return condition.getAsBoolean();
        });
    }

    private final class Machine implements TimedStateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            // The applied index is the whole state.
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            final long index = node.running().appliedIndex();
            oldIndex = index < servedIndex ? index : oldIndex;
            servedIndex = Math.max(servedIndex, index);
            answerCount++;
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            // No timer is started.
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }
}
