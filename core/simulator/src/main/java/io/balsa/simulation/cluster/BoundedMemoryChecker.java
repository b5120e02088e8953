package io.balsa.simulation.cluster;

import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.settings.SimSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a node keeps is limited by its settings, however long it runs. This includes log entries, mapped memory, files, sessions
 * with their replies, and waiting messages.
 */
public final class BoundedMemoryChecker {
    public static final String PROPERTY = "bounded memory";

    /** During faults, a node may be too slow to clean up. */
    private static final int PATIENCE = 2;
    /** Messages from one node to another while both run. For a paused node, {@code SimQueue} limits the number. */
    private static final int MOST_MESSAGES = 50;
    /** Answers are kept in linked blocks. At most as many are kept as a session may have outstanding. */
    private static final int REPLY_BLOCK_BYTES = 64;
    /** LOCK, node.id, hard-state, catch-up, membership, peers, origin and log/marker. */
    private static final int FILES_OF_ONE_KIND = 8;
    /** Unfinished versions of node.id, log/marker and a snapshot. */
    private static final int UNFINISHED_FILES = 3;
    /** The snapshot that is being received, and the longest one of those started before. */
    private static final int PARTIAL_SNAPSHOTS = 2;

    private static final int OTHER_FILES = FILES_OF_ONE_KIND + UNFINISHED_FILES + PARTIAL_SNAPSHOTS;

    /** Two files each: the state, their unfinished versions, and the checkpoints that are kept, being written or being received. */
    private static final int STATE_FILES = 2 * (2 + SimSettings.SNAPSHOTS_RETAINED + 1 + PARTIAL_SNAPSHOTS);

    private final SimCluster cluster;

    public BoundedMemoryChecker(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Checks all nodes during the faults. */
    public void checkInStorm() {
        cluster.machines().forEach(machine -> check(machine, PATIENCE));
    }

    /** Checks all nodes after the calm, when they had time to clean up. */
    public void check() {
        for (final SimMachine machine : cluster.machines()) {
            check(machine, hasRefusedSnapshot(machine.node()) ? PATIENCE : 1);
            for (final SimMachine peer : cluster.machines()) {
                if (peer != machine) {
                    final int waiting = cluster.network().underWay(peer.nodeId(), machine.nodeId());
                    require(machine.nodeId(), "messages of node " + peer.nodeId(), waiting, MOST_MESSAGES);
                }
            }
        }
    }

    /** Returns whether a full or failing disk could not store a snapshot. The log then stays long until the next one. */
    private boolean hasRefusedSnapshot(final @Nullable SteppedNode node) {
        return cluster.effects().hasRefusedSnapshot()
                || (node != null && node.node().status().failedSnapshotIndex() > 0);
    }

    private void check(final SimMachine machine, final int patience) {
        final SteppedNode node = machine.node();
        if (node == null) {
            return;
        }
        final int nodeId = machine.nodeId();
        final SimSettings settings = cluster.settings();
        final long entries = node.raft().lastIndex() - node.raft().baseIndex();
        final long sessions = node.sessionCount();
        require(nodeId, "entries in the log", entries, patience * settings.mostLogEntries(nodeId));
        require(nodeId, "mapped bytes", node.node().status().logUsage().mappedBytes(), settings.mostMappedBytes());
        checkFiles(
                machine,
                patience,
                machine.disk().files().stream()
                        .filter(file -> !machine.diskTrouble().hasRefused(file))
                        .toList());
        require(nodeId, "sessions", sessions, settings.maxSessions());
        // The most recently used session keeps its answers even beyond the limit.
        final long ofOne = settings.load().window()
                * (REPLY_BLOCK_BYTES + 17L * settings.load().mostBytes() / 16);
        require(
                nodeId,
                "reply bytes",
                node.replyBytes(),
                Math.min(sessions * ofOne, Math.max(settings.load().mostReplyBytes(), ofOne)));
    }

    /**
     * The node keeps as many old segments for reuse as the log had. Files that a repair or a start moved aside are left to the operator.
     */
    private void checkFiles(final SimMachine machine, final int patience, final List<Path> files) {
        final int nodeId = machine.nodeId();
        final long segments = count(files, FileKind.SEGMENT);
        final long snapshots = count(files, FileKind.SNAPSHOT);
        final long others = files.stream()
                        .filter(file -> !file.toString().contains("damaged"))
                        .count()
                - segments
                - snapshots;
        require(nodeId, "segments", segments, 2L * patience * machine.mostSegments());
        require(nodeId, "snapshots", snapshots, SimSettings.SNAPSHOTS_RETAINED);
        require(nodeId, "other files", others, OTHER_FILES + (cluster.settings().hasStateOnDisk() ? STATE_FILES : 0));
    }

    private static long count(final List<Path> files, final FileKind kind) {
        return files.stream().filter(kind::includes).count();
    }

    /** Checks one number. */
    public static void require(final int nodeId, final String what, final long count, final long most) {
        if (count > most) {
            throw new SimViolation(PROPERTY, "node=" + nodeId + ", " + what + "=" + count + ", most=" + most);
        }
    }
}
