package io.balsa.simulation.story;

import io.balsa.consensus.RaftStatus;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.state.ConflictMark;
import io.balsa.node.replica.LaterMembers;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Nodes 1 and 2 get old copies or empty disks, and commit another history. Node 3 has the last copy of the first one, and must take nothing
 * from them. At the end, an operator puts the right disks back.
 *
 * <p>The seed chooses the terms and the lengths of both histories, whether their logs are compacted, and how node 3 was away.
 *
 * <p>Threading: one thread.
 */
final class LastCopyStory {
    private static final String PROPERTY = "the last copy survives";
    private static final int KEPT = 3;
    private static final int ENTRY_BYTES = 2_000;
    /** After this time, the commit mark is synced. */
    private static final int SYNCED_MS = 6_000;

    private enum Absence {
        PAUSE,
        STOP,
        KILL,
        POWER_CUT
    }

    private final StoryCluster cluster;
    private final SimRandom random;
    private final StoryNode kept;
    private final List<StoryNode> rivals;

    private LastCopyStory(final StoryCluster cluster) {
        this.cluster = cluster;
        random = cluster.random();
        kept = cluster.node(KEPT);
        rivals = List.of(cluster.node(1), cluster.node(2));
    }

    static void play(final StoryCluster cluster) {
        new LastCopyStory(cluster).play();
    }

    private void play() {
        IntStream.rangeClosed(1, StoryCluster.SIZE)
                .forEach(id -> cluster.node(id).firstMembers(1, 2, KEPT));
        // Nodes 4 and 5 are no members, but a first election would wait for them.
        cluster.start(1, 2, KEPT, 4, 5);
        cluster.commit(awaitLeader(), 1, 1, 2, KEPT);
        IntStream.of(4, 5).forEach(id -> cluster.node(id).stop());
        final boolean areEmptied = random.happens(0.15);
        final List<SimDisk> old = rivals.stream()
                .map(rival -> areEmptied ? new SimDisk() : copyOf(rival, Survival.ALL))
                .toList();
        if (random.happens(0.5)) {
            write(1, 2, KEPT);
        } else {
            writeTerms(random.between(1, 2), 1, 2, KEPT);
        }
        final long index = kept.raft().commitIndex();
        final Absence absence = Absence.values()[random.below(Absence.values().length)];
        leave(absence);

        final List<SimDisk> newest = exchange(old, true);
        writeTerms(random.happens(0.2) ? 8 : random.between(1, 3), 1, 2);
        kept.resume();
        if (absence != Absence.PAUSE) {
            kept.start();
        }
        meet(index);

        if (kept.isContradicted() || areEmptied) {
            putBack(newest, index);
        }
    }

    private void writeTerms(final long count, final int... nodeIds) {
        for (int i = 0; i < count; i++) {
            IntStream.of(nodeIds).forEach(id -> cluster.node(id).stop());
            cluster.start(nodeIds);
            write(nodeIds);
        }
    }

    private void write(final int... nodeIds) {
        final int leaderId = awaitLeader();
        cluster.append(leaderId, random.below(random.happens(0.5) ? 5 : 4 * StoryNode.SNAPSHOT_ENTRIES), ENTRY_BYTES);
        cluster.commit(leaderId, 1, nodeIds);
    }

    private int awaitLeader() {
        cluster.await("a node leads", 2 * LaterMembers.MAX_WAIT_MS, () -> leaderId() != 0);
        return leaderId();
    }

    private int leaderId() {
        return IntStream.rangeClosed(1, KEPT)
                .filter(id -> cluster.node(id).isLeader())
                .findFirst()
                .orElse(0);
    }

    private void leave(final Absence absence) {
        switch (absence) {
            case PAUSE -> kept.pause(StoryNode.Part.DUTY_CYCLE);
            case STOP -> {
                kept.stop();
                kept.use(copyOf(kept, Survival.FORCED_ONLY), KEPT);
            }
            case KILL -> {
                cluster.pass(2 * StoryNode.TIMEOUT_MS);
                crash(Survival.ALL);
            }
            case POWER_CUT -> {
                cluster.pass(SYNCED_MS);
                crash(Survival.FORCED_ONLY);
            }
        }
    }

    private void crash(final Survival survival) {
        final SimDisk left = copyOf(kept, survival);
        kept.stop();
        kept.use(left, KEPT);
    }

    private static SimDisk copyOf(final StoryNode node, final Survival survival) {
        return node.disk().afterPowerCut(survival, new Random(0));
    }

    /** Restarts the rivals with other disks, and returns their former ones. */
    private List<SimDisk> exchange(final List<SimDisk> disks, final boolean isForked) {
        final List<SimDisk> former = rivals.stream().map(StoryNode::stop).toList();
        for (int i = 0; i < rivals.size(); i++) {
            rivals.get(i).use(disks.get(i), i + 1);
            rivals.get(i).expectConflicts(isForked, isForked);
            rivals.get(i).start();
        }
        kept.expectConflicts(isForked, false);
        return former;
    }

    /** The rivals may also notice their loss and elect nobody, or elect node 3 and stop. */
    private void meet(final long index) {
        final RaftStatus raft = kept.raft();
        final long term = raft.termAt(index);
        boolean hasLed = false;
        for (int ms = 0; ms < 10 * StoryNode.TIMEOUT_MS && !kept.isContradicted(); ms++) {
            cluster.pass(1);
            hasLed |= kept.isLeader();
            SimViolation.require(
                    raft.pendingSnapshotIndex() == 0
                            && raft.commitIndex() <= index
                            && (hasLed || raft.lastIndex() == index)
                            && raft.termAt(index) == term,
                    PROPERTY,
                    "node 3 follows the other history: committed=%s",
                    index);
        }
    }

    private void putBack(final List<SimDisk> newest, final long index) {
        final boolean isContradicted = kept.isContradicted();
        crash(Survival.FORCED_ONLY);
        final Path mark = kept.config().dataDirectory().resolve(ConflictMark.NAME);
        SimViolation.require(kept.disk().exists(mark) == isContradicted, PROPERTY, "the conflict is not durable");
        if (isContradicted) {
            kept.disk().lose(mark);
        }
        exchange(newest, false);
        kept.start();
        cluster.await(
                "all nodes continue the first history",
                () -> IntStream.rangeClosed(1, KEPT)
                        .allMatch(id -> cluster.node(id).running().appliedIndex() > index));
    }
}
