package io.balsa.simulation.story;

import static io.balsa.simulation.story.StoryCluster.MANY;
import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.FrameChecksum;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.segment.CutTail;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.OfflineDirectory;
import io.balsa.simulation.cluster.OperatorRequests;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.snapshot.SnapshotCopy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;

/** {@link Stories} in which an operator edits settings, takes a backup, reads the status, or looks after a log. */
final class OperatorStories {
    private static final String NAMES_THE_MISTAKE = "a refusal says what to do";
    private static final String PAYLOAD_IS_NO_ENTRY = "a payload is never taken for an entry";

    private static final List<String> TYPOS = List.of("3000000000", "99999999999999999999", "-1", "1;2", "1O", "");

    private static final Path BACKUP = Path.of("/backups/daily");
    private static final Pattern ADVICE = Pattern.compile("file=(\\S+); .*delete it");

    /** Term and index of an entry of a much longer log. */
    private static final long FAR = 1L << 40;
    /** With this length, the header and the end of an entry are in different sectors. */
    private static final int PAYLOAD_BYTES = 1 << 10;
    /** So many power cuts almost always include one that loses the header of an entry and keeps its end. */
    private static final int POWER_CUTS = 16;

    private OperatorStories() {}

    /** An operator mistypes each setting of a stopped node in turn. A refusal must be one line that shows the mistake. */
    static void settingsAreMistyped(final StoryCluster cluster) {
        begin(cluster, 1);
        final StoryNode node = cluster.node(3);
        node.stop();

        for (final String key : new TreeSet<>(node.config().toProperties().stringPropertyNames())) {
            final Properties edited = node.config().toProperties();
            final String typo = TYPOS.get(cluster.random().below(TYPOS.size()));
            edited.setProperty(key, typo);
            try {
                NodeConfig.fromProperties(edited);
            } catch (final RuntimeException e) {
                // The launcher prints the message of this type, and the stack trace of any other.
                final boolean isOneLine = e instanceof IllegalArgumentException
                        && e.toString().lines().count() == 1;
                final boolean showsIt =
                        e.toString().contains(key) || e.toString().contains(typo);
                SimViolation.require(isOneLine && showsIt, NAMES_THE_MISTAKE, "%s=%s: %s", key, typo, e);
            }
        }

        node.start();
        cluster.commit(1, 1, 2, 3);
    }

    /** A power cut interrupts a backup, at each operation in turn. The operator repeats it, and does only what a refusal says. */
    static void backupIsInterrupted(final StoryCluster cluster) {
        begin(cluster, MANY);
        final Random random = new Random(cluster.random().nextLong());
        final SimDisk original = cluster.node(3).stop();
        original.createDirectory(Objects.requireNonNull(BACKUP.getParent()));
        final Path snapshot = Objects.requireNonNull(SnapshotCopy.newest(original, SimSettings.directoryOf(3)));

        boolean isComplete = false;
        for (int operation = 1; !isComplete; operation++) {
            final SimDisk disk = original.afterPowerCut(Survival.ALL, random);
            disk.cutPowerAfter(operation);
            try {
                SnapshotCopy.copy(disk, snapshot, BACKUP, bytes -> {});
                isComplete = true;
            } catch (final SimDisk.PowerCut cut) {
                final SimDisk left = disk.afterPowerCut(Survival.ANY, random);
                if (!left.exists(BACKUP)) {
                    repeatBackup(left, snapshot);
                }
                SnapshotCopy.verify(left, BACKUP, bytes -> {});
            }
        }
    }

    private static void repeatBackup(final SimDisk disk, final Path snapshot) {
        try {
            SnapshotCopy.copy(disk, snapshot, BACKUP, bytes -> {});
        } catch (final StorageException refusal) {
            final Matcher advice = ADVICE.matcher(refusal.toString());
            SimViolation.require(advice.find(), NAMES_THE_MISTAKE, "%s", refusal);
            disk.lose(Path.of(advice.group(1)));
            SnapshotCopy.copy(disk, snapshot, BACKUP, bytes -> {});
        }
    }

    /**
     * A power cut tears a single entry whose payload contains an entry of another log. The start must not warn of lost entries.
     *
     * <p>Recovery tries every offset, and only the range of possible indexes rules this payload out. The same range saves hours of checksums
     * in a large segment, which cost no simulated time.
     */
    static void tornEntryContainsAnother(final StoryCluster cluster) {
        begin(cluster, 1);
        final StoryNode node = cluster.node(3);
        final Random random = new Random(cluster.random().nextLong());
        final List<SimDisk> disks = new ArrayList<>();
        node.disk().duringForce(file -> {
            while (FileKind.SEGMENT.includes(file) && disks.size() < POWER_CUTS) {
                disks.add(node.disk().afterPowerCut(Survival.ANY, random));
            }
        });

        commitEntryOfAnotherLog(cluster);

        SimViolation.require(!disks.isEmpty(), StoryCluster.PROPERTY, "node 3 syncs no segment");
        for (final SimDisk disk : disks) {
            final CutTail cut = new OfflineDirectory(disk, node.config()).cutTail();
            SimViolation.require(cut == null || !cut.heldEntries(), PAYLOAD_IS_NO_ENTRY, "%s", String.valueOf(cut));
        }
    }

    /** Like {@link #tornEntryContainsAnother}, but the entry is damaged. After a repair, the node must catch up and vote again. */
    static void damagedEntryContainsAnother(final StoryCluster cluster) {
        begin(cluster, 1);
        final StoryNode node = cluster.node(3);
        commitEntryOfAnotherLog(cluster);
        final long index = node.raft().lastIndex();
        final SimDisk disk = node.stop();
        damage(disk, index);

        final long mustCatchUpTo =
                new OfflineDirectory(disk, node.config()).repair().mustCatchUpTo();

        SimViolation.require(mustCatchUpTo == index, PAYLOAD_IS_NO_ENTRY, "last=%d, awaited=%d", index, mustCatchUpTo);
        node.use(disk, 3);
        cluster.start(3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, 1, 2, 3, 4, 5);
        cluster.pass(2 * StoryNode.TIMEOUT_MS);
        cluster.elect(2, 3, 4);
    }

    /** An operator reads the status of the leader as soon as a request is answered. The status must already show the change. */
    static void statusIsReadAfterAnAnswer(final StoryCluster cluster) {
        begin(cluster, 1);
        final RaftNode leader = cluster.node(1).running().node();
        final CompletableFuture<?> removal =
                leader.changeMembership(MembershipChange.builder().remove(5).build());
        cluster.await("node 5 is removed", removal::isDone);

        final CompletableFuture<Membership> members = leader.changeMembership(
                        MembershipChange.builder().addLearner(5).build())
                .thenApply(done -> leader.status().membership());
        cluster.await("node 5 is added", members::isDone);
        SimViolation.require(
                members.join().isLearner(5), OperatorRequests.PROPERTY, "the status lacks node 5: %s", members.join());

        cluster.network().hold(2, 3, false);
        cluster.network().hold(3, 2, false);
        final CompletableFuture<Integer> leaderId =
                leader.transferLeadership(2).thenApply(done -> leader.status().leaderId());
        cluster.await("node 2 takes over", leaderId::isDone);
        SimViolation.require(
                leaderId.join() == 2, OperatorRequests.PROPERTY, "the status shows leaderId=%d", leaderId.join());
    }

    /** Changes the type of an entry in the first segment. */
    private static void damage(final SimDisk disk, final long index) {
        final Path segment = disk.files().stream()
                .filter(FileKind.SEGMENT::includes)
                .findFirst()
                .orElseThrow();
        final UnsafeBuffer bytes = new UnsafeBuffer(disk.contentOf(segment));
        final FrameChecksum checksum = new FrameChecksum();
        int at = 0;
        while (EntryFrame.index(bytes, at) != index
                || !EntryFrame.isValid(bytes, at, bytes.capacity() - at, checksum)) {
            at += EntryFrame.ALIGNMENT;
        }
        disk.damage(segment, at + EntryFrame.TYPE_OFFSET, new byte[] {-1});
    }

    private static void commitEntryOfAnotherLog(final StoryCluster cluster) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_BYTES]);
        final int offset = PAYLOAD_BYTES - EntryFrame.alignedLength(0);
        EntryFrame.putHeader(payload, offset, 0, FAR, FAR, EntryType.SESSION_CLOSE);
        EntryFrame.seal(payload, offset, new FrameChecksum());
        cluster.append(1, 1, payload);
        cluster.commit(1, 0, 2, 3);
    }

    /** Lets node 1 commit entries with nodes 2 and 3, and waits for their syncs. */
    private static void begin(final StoryCluster cluster, final int leastEntries) {
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        cluster.commit(1, leastEntries + cluster.random().below(20), 2, 3);
        cluster.pass(MOMENT_MS);
    }
}
