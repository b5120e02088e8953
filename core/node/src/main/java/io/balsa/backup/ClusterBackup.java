package io.balsa.backup;

import io.balsa.client.ClientException;
import io.balsa.client.HostCalls;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.SnapshotPromise;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.HostLayout;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a running cluster. The backup contains every write that was acknowledged before the backup started. This class is internal.
 *
 * <p>One node writes a snapshot; if it fails, the next one does. The file is copied from the node's data directory, or over its client port if
 * the node is on another machine. The cluster keeps serving its clients.
 *
 * <p>Threading: one owner; blocks.
 */
public final class ClusterBackup {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final long TELL_INTERVAL_NS = 2_000_000_000L;

    /** A node whose state differs from most others comes last. A snapshot on a follower does not slow down clients. */
    private static final Comparator<Source> BEST_FIRST = Comparator.comparingInt(Source::differingCount)
            .thenComparing(source -> !source.isLocal())
            .thenComparing(source -> source.status().role() == NodeRole.LEADER);

    /** A node that answers and has the state. */
    private record Source(String address, StatusReport status, boolean isLocal) {
        int differingCount() {
            return status.stateDifference().members();
        }
    }

    private final ToolEnvironment tools = ToolEnvironment.current();
    private final Disk disk;
    private final Function<String, StatusProbe> probes;
    private final Consumer<String> notes;
    private final @Nullable Integer groupId;
    private final Duration leaderTimeout;

    /**
     * @param probes opens a probe for an address, with the credentials of the user who requests the snapshot
     * @param groupId the group on hosts with many groups, otherwise null
     * @param leaderTimeout for how long the nodes may know no leader
     */
    public ClusterBackup(
            final Disk disk,
            final Function<String, StatusProbe> probes,
            final Consumer<String> notes,
            final @Nullable Integer groupId,
            final Duration leaderTimeout) {
        this.disk = disk;
        this.probes = probes;
        this.notes = notes;
        this.groupId = groupId;
        this.leaderTimeout = leaderTimeout;
    }

    /**
     * Creates the backup.
     *
     * @param addresses client addresses of the nodes, as {@code host:port,host:port}
     * @param to the backup file to create; must not exist
     * @param timeout time limit for each of two steps: the node gets the commit index from the leader, and then it writes its snapshot
     * @throws ClientException when no node gives a snapshot, or one does not complete it in time
     */
    public SnapshotFile create(
            final String addresses,
            final Path to,
            final UnaryOperator<SnapshotHead> headOfCopy,
            final Duration timeout) {
        final List<Source> sources = sources(addresses.split(",", -1));
        final Deque<Source> left = new ArrayDeque<>(sources);
        final long leaderDeadlineNs = tools.nanoTime() + leaderTimeout.toNanos();
        while (true) {
            final long startNs = tools.nanoTime();
            try {
                final SnapshotPromise promise = askForSnapshot(left, timeout, leaderDeadlineNs);
                final SnapshotFile copy = copy(promise, to, headOfCopy, timeout);
                warnOfDifferences(sources, promise.nodeId());
                return copy;
            } catch (final ClientException | StorageException e) {
                final Source failed = left.removeFirst();
                if (left.isEmpty()
                        || (e instanceof StorageException storage && !storage.isDamage())
                        || tools.nanoTime() - startNs >= timeout.toNanos()
                        || Thread.currentThread().isInterrupted()
                        || disk.exists(to)) {
                    throw e;
                }
                notes.accept("warning: node " + failed.status().nodeId()
                        + " gives no snapshot, so another node is asked: " + e.getMessage());
            }
        }
    }

    private void warnOfDifferences(final List<Source> sources, final int writerId) {
        if (sources.stream().anyMatch(source -> source.differingCount() > 0)) {
            final Map<Integer, Integer> counts = new TreeMap<>();
            sources.forEach(source -> counts.put(source.status().nodeId(), source.differingCount()));
            notes.accept("warning: the states of the replicas differ, and the backup has that of node " + writerId
                    + ": "
                    + (groupId == null ? "" : "groupId=" + groupId + ", ") + "members that differ from each node="
                    + counts + "; replace the replica that differs from most others");
        }
    }

    private SnapshotFile copy(
            final SnapshotPromise promise,
            final Path to,
            final UnaryOperator<SnapshotHead> headOfCopy,
            final Duration timeout) {
        final StatusReport status;
        try (StatusProbe probe = probe(promise.address())) {
            status = await(probe, promise, timeout);
        }
        final Path local = localDirectory(status);
        final SnapshotFile copy = local != null
                ? copyNewest(local, to, headOfCopy)
                : SnapshotCopy.copy(
                        disk,
                        SnapshotReader.of(
                                disk, RemoteFile.openNewest(promise.address(), probe(promise.address()), timeout)),
                        to,
                        headOfCopy,
                        progress());
        if (copy.head().index() < promise.index()) {
            throw new ClientException("the newest snapshot in the node's directory is older than the snapshot"
                    + " that the node reported: dir="
                    + status.dataDirectory() + ", expected index=" + promise.index() + " or later, found index="
                    + copy.head().index() + ", backup=" + to + "; do not rely on this backup");
        }
        return copy;
    }

    private StatusProbe probe(final String address) {
        final StatusProbe probe = probes.apply(address);
        if (groupId != null) {
            probe.group(groupId);
        }
        return probe;
    }

    private StatusReport await(final StatusProbe probe, final SnapshotPromise promise, final Duration timeout) {
        final long startNs = tools.nanoTime();
        long toldNs = startNs;
        while (true) {
            final StatusReport status = probe.ask(PROBE_TIMEOUT);
            if (status.snapshotIndex() >= promise.index()) {
                return status;
            }
            if (status.failedSnapshotIndex() >= promise.index()) {
                throw new ClientException("the node could not write its snapshot: node=" + promise.nodeId()
                        + ", address=" + promise.address()
                        + "; the node's log shows the cause, such as a full disk; fix the cause and try again");
            }
            final long nowNs = tools.nanoTime();
            if (nowNs - startNs >= timeout.toNanos()) {
                throw new ClientException("no snapshot within " + timeout.toSeconds() + " s: node="
                        + promise.nodeId() + ", address=" + promise.address() + ", expected index=" + promise.index()
                        + " or later, found index=" + status.snapshotIndex()
                        + "; raise --timeout");
            }
            if (nowNs - toldNs >= TELL_INTERVAL_NS) {
                toldNs = nowNs;
                notes.accept("node " + promise.nodeId() + " is writing a snapshot of index " + promise.index()
                        + " or later, " + (nowNs - startNs) / 1_000_000_000L + " s ...");
            }
            HostCalls.pause(RemoteFile.POLL_MS);
        }
    }

    /** Returns the nodes to ask, best first. */
    private List<Source> sources(final String[] addresses) {
        final List<Source> sources = new ArrayList<>();
        final List<String> problems = new ArrayList<>();
        for (final String address : addresses) {
            final StatusProbe probe = probe(address);
            try (probe) {
                final StatusReport status = probe.ask(PROBE_TIMEOUT);
                if (status.isWitness()) {
                    problems.add("the node is a witness, which stores no data: address=" + address);
                } else {
                    sources.add(0, new Source(address, status, localDirectory(status) != null));
                }
            } catch (final ClientException e) {
                problems.add(e.getMessage());
            }
            if (groupId == null && probe.hasGroups()) {
                throw new IllegalArgumentException(
                        "the host has many groups: address=" + address + "; add --group ID or --all-groups");
            }
        }
        if (sources.isEmpty()) {
            throw new ClientException("no node answers: " + String.join("; ", problems)
                    + "; give the client address of a running node with --at");
        }
        sources.sort(BEST_FIRST);
        return sources;
    }

    /**
     * Returns the directory of a replica if it is on this machine, otherwise null. Checks the cluster id and node id in the directory,
     * because a different node on this machine may use the same path.
     */
    private @Nullable Path localDirectory(final StatusReport status) {
        final Path directory = Path.of(status.dataDirectory());
        if (!disk.isDirectory(directory)) {
            return null;
        }
        try {
            final StorageIdentity found = groupId == null
                    ? DirectoryInspector.identityOf(disk, directory)
                    : HostLayout.read(disk, directory).identity();
            if (found.clusterId() != status.clusterId() || found.nodeId() != status.nodeId()) {
                return null;
            }
            if (groupId == null) {
                return directory;
            }
            // A small snapshot is a record of the shared log, which the host must read.
            final Path folder = HostLayout.read(disk, directory).directoryOf(groupId);
            final Path newest = SnapshotCopy.newest(disk, folder);
            return newest != null && SnapshotCopy.describe(disk, newest).head().index() >= status.snapshotIndex()
                    ? folder
                    : null;
        } catch (final StorageException e) {
            // The cluster id and node id cannot be read, so do not treat this directory as the node's.
            return null;
        }
    }

    /**
     * Asks one node after the other for a snapshot, until one accepts. The request fails on a follower that cannot get the commit index
     * from its leader. Afterwards, the node that was asked last is the first in the queue.
     */
    private SnapshotPromise askForSnapshot(
            final Deque<Source> nodes, final Duration timeout, final long leaderDeadlineNs) {
        // A node that hangs must not use up the time while another one could answer.
        final Duration patience = nodes.size() > 1 && timeout.compareTo(PROBE_TIMEOUT) > 0 ? PROBE_TIMEOUT : timeout;
        while (true) {
            final Source node = nodes.getFirst();
            try (StatusProbe probe = probe(node.address())) {
                return new SnapshotPromise(node.address(), node.status().nodeId(), probe.askForSnapshot(patience));
            } catch (final RequestRejectedException e) {
                throw e;
            } catch (final ClientException e) {
                if (tools.nanoTime() - leaderDeadlineNs >= 0) {
                    throw e;
                }
                // Wait and retry: the cluster may have no leader for a moment, for example during an election.
                HostCalls.pause(RemoteFile.POLL_MS);
                nodes.addLast(nodes.removeFirst());
            }
        }
    }

    private SnapshotFile copyNewest(final Path directory, final Path to, final UnaryOperator<SnapshotHead> headOfCopy) {
        while (true) {
            final Path newest = SnapshotCopy.newest(disk, directory);
            if (newest == null) {
                throw new ClientException("no snapshot in the node's directory: dir=" + directory);
            }
            try {
                return SnapshotCopy.copy(disk, SnapshotReader.open(disk, newest), to, headOfCopy, progress());
            } catch (final StorageException e) {
                if (disk.exists(newest)) {
                    throw e;
                }
                // Retry: the node replaced the snapshot with a newer one before this process could open the file.
            }
        }
    }

    private ReadingProgress progress() {
        return new ReadingProgress(notes);
    }
}
