package io.balsa.simulation.story;

import static io.balsa.simulation.story.StoryCluster.MANY;
import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;
import static io.balsa.simulation.story.StoryNode.TIMEOUT_MS;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.IoFault;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.BoundedMemoryChecker;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.liveness.RestartChecker;
import io.balsa.simulation.safety.OriginChecker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Stories in which disks are copied, exchanged or returned, or fail at one operation. After each one, the cluster must agree again. */
final class DiskStories {
    private static final int[] ALL = {1, 2, 3, 4, 5};
    private static final int MAJORITY = 3;
    /** Time for several elections. */
    private static final int ELECTIONS_MS = 8 * TIMEOUT_MS;
    /** Each record of the file {@code peers} uses at least this many bytes. */
    private static final int PEER_RECORD_BYTES = 48;

    private DiskStories() {}

    /** Each node of a majority gets the disk of another one. None of them may start, and the owners can still use their disks. */
    static void nodesExchangeDisks(final StoryCluster cluster) {
        begin(cluster, 1);
        final List<Integer> ids = someIds(cluster, MAJORITY, StoryCluster.SIZE);
        final Map<Integer, SimDisk> disks = stop(cluster, ids);

        for (int i = 0; i < ids.size(); i++) {
            final int ownerId = ids.get((i + 1) % ids.size());
            final StoryNode node = cluster.node(ids.get(i));
            node.use(Objects.requireNonNull(disks.get(ownerId)), ownerId);
            SimViolation.require(
                    !tryStart(node), "a disk has one owner", "node=%d uses the disk of node=%d", ids.get(i), ownerId);
        }

        start(cluster, disks);
        agree(cluster, ids.get(0), ALL);
    }

    /**
     * Two clusters with the same id exchange the disks of a majority. In each mixture, the majority continues its own log, and the other
     * nodes keep theirs.
     */
    static void clustersExchangeDisks(final StoryCluster cluster) {
        final List<Integer> ids = someIds(cluster, StoryCluster.SIZE, StoryCluster.SIZE);
        final List<Integer> most = ids.subList(0, (int) cluster.random().between(MAJORITY, StoryCluster.SIZE - 1));
        final List<Integer> rest = ids.subList(most.size(), ids.size());
        begin(cluster, 1);
        final Map<Integer, SimDisk> firstMost = stop(cluster, most);
        final Map<Integer, SimDisk> firstRest = stop(cluster, rest);
        ids.forEach(id -> cluster.node(id).use(new SimDisk(), id));
        begin(cluster, ids.get(cluster.random().below(ids.size())));

        final Map<Integer, SimDisk> secondMost = stop(cluster, most);
        start(cluster, firstMost);
        continueWithout(cluster, most, rest);

        stop(cluster, most);
        final Map<Integer, SimDisk> secondRest = stop(cluster, rest);
        start(cluster, secondMost);
        start(cluster, firstRest);
        continueWithout(cluster, most, rest);

        stop(cluster, rest);
        start(cluster, secondRest);
        agree(cluster, most.get(0), ALL);
    }

    /** Lets a majority commit entries, while it is connected with nodes of another origin. */
    private static void continueWithout(
            final StoryCluster cluster, final List<Integer> most, final List<Integer> rest) {
        connectAll(cluster);
        cluster.pass(2 * TIMEOUT_MS);
        final int[] mostIds = most.stream().mapToInt(Integer::intValue).toArray();
        final int leaderId = most.get(0);
        cluster.elect(leaderId, ALL);
        acknowledge(cluster, leaderId, cluster.random().between(1, 20), mostIds);
        for (final int id : rest) {
            SimViolation.require(
                    cluster.node(id).raft().leaderId() != leaderId,
                    OriginChecker.ONE_LOG,
                    "node=%d follows a leader of another origin",
                    id);
        }
    }

    /**
     * Node 3 has the first entry of a new start of the cluster, which was never committed. That entry has a higher term than the old log. The
     * other nodes get their old disks back, and must not vote for node 3.
     */
    static void candidateHasAnotherOrigin(final StoryCluster cluster) {
        final List<Integer> oldIds = List.of(1, 2, 4, 5);
        cluster.start(1, 2, 4, 5);
        agree(cluster, 1, 2, 4, 5);
        final Map<Integer, SimDisk> old = stop(cluster, oldIds);
        oldIds.forEach(id -> cluster.node(id).use(new SimDisk(), id));
        cluster.start(2, 3, 4, 5);
        cluster.elect(2, 3, 4);
        cluster.node(2).stop();
        cluster.elect(3, 4, 5);
        stop(cluster, List.of(3, 4, 5));

        start(cluster, old);
        cluster.start(3);
        cluster.connectOnly(3, ALL);
        final long endNs = cluster.nowNs() + ELECTIONS_MS * 1_000_000L;
        cluster.await(
                "node 3 has asked for votes",
                () -> cluster.nowNs() >= endNs || cluster.node(3).isLeader());

        SimViolation.require(
                !cluster.node(3).isLeader(), "a leader is elected by its own", "node=3 leads nodes of another origin");
        agree(cluster, 1, 2, 4, 5);
    }

    /**
     * Node 1 has the long log of an earlier start of the cluster, and reports it to the new node 5. The operator then empties node 1. It must
     * vote in the new cluster, although that log is shorter. It has lost no entry of the new log, so it need not wait for the stopped node 3.
     */
    static void survivorIsEmptied(final StoryCluster cluster) {
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        cluster.commit(1, MANY, 2, 3);
        stop(cluster, List.of(1, 2, 3));
        List.of(2, 3).forEach(id -> cluster.node(id).use(new SimDisk(), id));
        cluster.start(2, 3, 4);
        agree(cluster, 2, 3, 4);
        cluster.start(1, 5);
        cluster.connectOnly(5, 1);
        cluster.pass(2 * TIMEOUT_MS);
        agree(cluster, 2, 3, 4, 5);
        connectAll(cluster);

        stop(cluster, List.of(1, 3));
        cluster.pass(TIMEOUT_MS);
        start(cluster, Map.of(1, new SimDisk()));
        cluster.pass(TIMEOUT_MS);
        agree(cluster, 2, 1, 4, 5);

        stop(cluster, List.of(2));
        agree(cluster, 4, 1, 5);
    }

    /**
     * A majority gets old copies of its disks, one node after another. No leader may then lack an acknowledged entry.
     *
     * <p>The story stays just inside two limits, beyond which {@link LastCopyStory} continues. The nodes have had
     * time to report their newer entries. And fewer than a majority of the nodes start with a copy and hear from no
     * member with the newer log for an election timeout.
     */
    static void majorityGetsOldCopies(final StoryCluster cluster) {
        final SimRandom random = cluster.random();
        final List<Integer> ids = someIds(cluster, StoryCluster.SIZE, StoryCluster.SIZE);
        final List<Integer> copied = ids.subList(0, (int) random.between(MAJORITY, StoryCluster.SIZE - 1));
        final List<Integer> newer = ids.subList(copied.size(), ids.size());
        final int leaderId = ids.get(random.below(ids.size()));
        if (newer.contains(leaderId) && random.happens(0.5)) {
            cluster.node(leaderId).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        }
        begin(cluster, leaderId);
        final Map<Integer, SimDisk> copies = new HashMap<>();
        copied.forEach(id -> copies.put(id, afterPowerCut(cluster, id, Survival.ALL)));
        acknowledge(cluster, leaderId, random.between(1, random.happens(0.5) ? 3 : MANY), ALL);
        cluster.pass(2 * TIMEOUT_MS);
        final Map<Integer, SimDisk> newest = stop(cluster, copied);
        if (random.happens(0.5)) {
            start(cluster, stop(cluster, newer));
        }

        final int cutOffCount = random.below(MAJORITY);
        for (int i = 0; i < copied.size(); i++) {
            final int id = copied.get(i);
            newer.forEach(newerId -> hold(cluster, id, newerId, true));
            start(cluster, Map.of(id, Objects.requireNonNull(copies.get(id))));
            if (i >= cutOffCount) {
                cluster.pass(random.between(0, TIMEOUT_MS - MOMENT_MS));
                hold(cluster, id, newer.get(random.below(newer.size())), false);
            }
            cluster.pass(random.between(0, TIMEOUT_MS));
        }
        cluster.pass(ELECTIONS_MS);
        connectAll(cluster);
        cluster.pass(ELECTIONS_MS);

        stop(cluster, copied);
        start(cluster, newest);
        agree(cluster, newer.get(0), ALL);
    }

    /**
     * A majority gets copies that are so recent that no member recalls more. The leader has stepped down in the meantime, but it still knows
     * its commit index.
     */
    static void majorityGetsRecentCopies(final StoryCluster cluster) {
        final List<Integer> ids = someIds(cluster, StoryCluster.SIZE, StoryCluster.SIZE);
        final List<Integer> copied = ids.subList(0, (int) cluster.random().between(MAJORITY, StoryCluster.SIZE - 1));
        final int leaderId = ids.get(StoryCluster.SIZE - 1);
        begin(cluster, leaderId);
        final Map<Integer, SimDisk> copies = new HashMap<>();
        copied.forEach(id -> copies.put(id, afterPowerCut(cluster, id, Survival.ALL)));
        acknowledge(cluster, leaderId, cluster.random().between(1, 3), ALL);
        stop(cluster, copied);
        cluster.await("the leader steps down", () -> !cluster.node(leaderId).isLeader());

        start(cluster, copies);

        // Nodes that have just reported their entries notice the loss. Then there may be no leader, as with older
        // copies.
        cluster.pass(ELECTIONS_MS);
    }

    /**
     * Nodes that never sync lose their newest entries. The only node that syncs reports these entries, but never becomes leader. The others
     * must continue without them.
     */
    static void unsyncedMajorityLosesPower(final StoryCluster cluster) {
        final List<Integer> unsynced = List.of(1, 2, 3, 4);
        unsynced.forEach(id -> cluster.node(id).neverSync());
        begin(cluster, 1);
        final Map<Integer, SimDisk> left = new HashMap<>();
        unsynced.forEach(id -> left.put(id, afterPowerCut(cluster, id, Survival.ALL)));
        cluster.commit(1, cluster.random().between(2, 5), ALL);
        stop(cluster, unsynced);
        cluster.pass(2 * TIMEOUT_MS);

        start(cluster, left);
        cluster.pass(TIMEOUT_MS / 2);
        cluster.node(5).stop();

        cluster.elect(1, 2, 3, 4);
    }

    /** One snapshot replaces a long log. The node may keep only as many old files for reuse as the short log has. */
    static void longLogIsCompacted(final StoryCluster cluster) {
        final StoryNode node = cluster.node(5);
        node.set(NodeSetting.SNAPSHOT_ENTRIES, 600);
        begin(cluster, 1);
        while (node.raft().baseIndex() == 0) {
            cluster.commit(1, 20, ALL);
        }

        cluster.pass(TIMEOUT_MS);

        final long segments = node.running().node().status().logUsage().segments();
        final long files =
                node.disk().files().stream().filter(FileKind.SEGMENT::includes).count();
        BoundedMemoryChecker.require(5, "segments", files, 2 * (segments + 1));
    }

    /** The sync of a received snapshot fails, and so does its deletion. The node continues that file, and then loses power. */
    static void receivedSnapshotIsNotSynced(final StoryCluster cluster) {
        final StoryNode late = cluster.node(5);
        final SimDisk disk = late.disk();
        final Set<IoFault> faults = EnumSet.noneOf(IoFault.class);
        cluster.start(1, 2, 3, 4);
        cluster.elect(1, ALL);
        acknowledge(cluster, 1, MANY, 2, 3, 4);
        disk.failForceIf(FileKind.PARTIAL_SNAPSHOT::includes);
        disk.whenRefusing((fault, path) -> {
            faults.add(fault);
            disk.failWriteIf(FileKind.PARTIAL_SNAPSHOT::includes);
        });
        late.start();
        cluster.await("the deletion fails", () -> faults.contains(IoFault.WRITE));
        disk.heal();
        acknowledge(cluster, 1, cluster.random().between(1, 20), ALL);

        final SimDisk left = afterPowerCut(cluster, 5, Survival.FORCED_ONLY);
        late.stop();
        start(cluster, Map.of(5, left));

        acknowledge(cluster, 1, 1, ALL);
    }

    /** The directory of a follower has no room for the name of its next segment. The follower must wait, and continue when there is room. */
    static void nextSegmentGetsNoName(final StoryCluster cluster) {
        final SimDisk disk = cluster.node(5).disk();
        final List<Path> refused = new ArrayList<>();
        begin(cluster, 1);
        disk.failWriteIf(path -> path.toString().endsWith(".log") && !disk.exists(path));
        disk.whenRefusing((fault, path) -> refused.add(path));

        acknowledge(cluster, 1, cluster.random().between(MANY, 2 * MANY), 2, 3, 4);

        SimViolation.require(!refused.isEmpty(), StoryCluster.PROPERTY, "node 5 needs no other segment");
        disk.heal();
        acknowledge(cluster, 1, 1, ALL);
    }

    /** After a power cut, each node finds a damaged record in its file {@code peers}. The nodes must start without that record. */
    static void recordOfAPeerIsDamaged(final StoryCluster cluster) {
        begin(cluster, 1);
        cluster.pass(2 * TIMEOUT_MS);
        final Map<Integer, SimDisk> disks = new HashMap<>();
        for (final int id : ALL) {
            final SimDisk disk = afterPowerCut(cluster, id, Survival.ANY);
            final Path file = disk.files().stream()
                    .filter(FileKind.PEERS::includes)
                    .findFirst()
                    .orElseThrow();
            final int position = cluster.random().below(PEER_RECORD_BYTES);
            disk.damage(file, position, new byte[] {(byte) ~disk.contentOf(file)[position]});
            disks.put(id, disk);
        }
        IntStream.of(ALL).forEach(id -> cluster.node(id).stop());

        start(cluster, disks);

        agree(cluster, 2, ALL);
    }

    /**
     * Node 5 starts with a copy that was made while it ran. The log in that copy has uncommitted entries. The file {@code membership} was
     * copied later, and names a committed entry that has replaced one of them.
     */
    static void filesAreCopiedAtDifferentTimes(final StoryCluster cluster) {
        final StoryNode copied = cluster.node(5);
        begin(cluster, 1);
        cluster.connectOnly(1, 5);
        cluster.append(1, cluster.random().between(5, 20));
        final long index = cluster.node(1).raft().lastIndex();
        cluster.await("node 5 has the entries", () -> copied.raft().persistedIndex() == index);
        cluster.node(1).stop();
        final SimDisk copy = afterPowerCut(cluster, 5, Survival.ALL);
        cluster.elect(2, 3, 4, 5);
        cluster.commit(2, 0, 3, 4, 5);
        final CompletableFuture<?> unused = cluster.node(2)
                .running()
                .node()
                .changeMembership(MembershipChange.builder().remove(1).build());
        cluster.await("node 1 is removed", () -> !copied.raft().membership().isVoter(1));
        copied.disk().files().stream()
                .filter(FileKind.MEMBERSHIP::includes)
                .forEach(file -> copy.replace(file, copied.disk().contentOf(file)));

        copied.restartWith(copy);

        acknowledge(cluster, 2, 1, 3, 4, 5);
    }

    /** Starts all nodes, and lets them commit some entries. Afterwards each node is connected with all others. */
    private static void begin(final StoryCluster cluster, final int leaderId) {
        cluster.start(ALL);
        agree(cluster, leaderId, ALL);
        connectAll(cluster);
    }

    /** Lets a node become leader, and commit some entries on the given nodes. */
    private static void agree(final StoryCluster cluster, final int leaderId, final int... nodeIds) {
        cluster.elect(leaderId, nodeIds);
        acknowledge(cluster, leaderId, cluster.random().between(1, 20), nodeIds);
    }

    /** Commits entries. Each later leader of that origin must have them. */
    private static void acknowledge(
            final StoryCluster cluster, final int leaderId, final long count, final int... nodeIds) {
        cluster.commit(leaderId, count, nodeIds);
        cluster.checker().onAcknowledged(cluster.node(leaderId).running());
    }

    /** Returns the ids of a random number of nodes, in random order. */
    private static List<Integer> someIds(final StoryCluster cluster, final int least, final int most) {
        final List<Integer> ids = new ArrayList<>();
        for (final int id : ALL) {
            ids.add(cluster.random().below(ids.size() + 1), id);
        }
        return ids.subList(0, (int) cluster.random().between(least, most));
    }

    /** Stops nodes, and returns their disks by id. */
    private static Map<Integer, SimDisk> stop(final StoryCluster cluster, final List<Integer> nodeIds) {
        final Map<Integer, SimDisk> disks = new HashMap<>();
        nodeIds.forEach(id -> disks.put(id, cluster.node(id).stop()));
        return disks;
    }

    private static void start(final StoryCluster cluster, final Map<Integer, SimDisk> disks) {
        disks.forEach((id, disk) -> {
            cluster.node(id).use(disk, id);
            try {
                cluster.start(id);
            } catch (final StorageException e) {
                throw new SimViolation(RestartChecker.PROPERTY, "node=" + id + " does not start: " + e.getMessage(), e);
            }
        });
    }

    private static boolean tryStart(final StoryNode node) {
        try {
            node.start();
            return true;
        } catch (final StorageException refusal) {
            return false;
        }
    }

    /** Returns what a power cut would leave of the disk of a running node. */
    private static SimDisk afterPowerCut(final StoryCluster cluster, final int nodeId, final Survival survival) {
        return cluster.node(nodeId)
                .disk()
                .afterPowerCut(survival, new Random(cluster.random().nextLong()));
    }

    private static void connectAll(final StoryCluster cluster) {
        IntStream.of(ALL).forEach(from -> IntStream.of(ALL).forEach(to -> hold(cluster, from, to, false)));
    }

    private static void hold(final StoryCluster cluster, final int oneId, final int otherId, final boolean holds) {
        cluster.network().hold(oneId, otherId, holds);
        cluster.network().hold(otherId, oneId, holds);
    }
}
