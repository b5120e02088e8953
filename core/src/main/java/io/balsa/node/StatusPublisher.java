package io.balsa.node;

import io.balsa.apply.ApplyAgent;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.consensus.Raft;
import io.balsa.log.LogOrigin;
import io.balsa.log.LogStore;
import io.balsa.log.LogSyncAgent;
import io.balsa.log.LogUsage;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.node.snapshot.SnapshotWork;

/**
 * Publishes the progress of the core, the log and the state machine. Other threads read this progress from {@link NodeStatus}, and clients
 * get it in a status reply.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class StatusPublisher {
    private final NodeStatus status;
    private final Raft raft;
    private final LogStore log;
    private final LogOrigin origin;
    private final LogSyncAgent sync;
    private final ApplyAgent apply;
    private final SnapshotWork snapshots;

    StatusPublisher(
            final NodeStatus status,
            final Raft raft,
            final LogStore log,
            final LogOrigin origin,
            final LogSyncAgent sync,
            final ApplyAgent apply,
            final SnapshotWork snapshots) {
        this.status = status;
        this.raft = raft;
        this.log = log;
        this.origin = origin;
        this.sync = sync;
        this.apply = apply;
        this.snapshots = snapshots;
    }

    /** Called at the end of each cycle. */
    void update() {
        status.update(origin);
        status.update(raft);
        status.update(apply, snapshots);
        status.update(sync);
    }

    void tick(final long nowNs, final boolean rejectsWrites) {
        status.tick(nowNs, raft.status().leaderCommitIndex(), apply.appliedIndex(), rejectsWrites);
    }

    /** Publishes that the node has stopped. */
    void close() {
        status.onStopped();
    }

    /** Adds the current values to a reply. They may be newer than those of the last {@link #update}. */
    void fill(final StatusReplyEncoder reply) {
        final LogUsage usage = status.logUsage();
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            reply.syncTimes(bucket, sync.syncTimes().count(bucket));
        }
        reply.role(NodeRole.get((short) raft.role().ordinal()))
                .leaderId(raft.leaderId())
                .term(raft.term())
                .needsTwoZones(raft.membership().needsTwoZones() ? 1 : 0)
                .voterCount(Long.bitCount(raft.membership().incomingMask()))
                .witnessCount(Long.bitCount(
                        raft.membership().incomingMask() & raft.membership().witnessMask()))
                .logOrigin(origin.get().number())
                .firstIndex(log.firstIndex())
                .lastIndex(raft.lastIndex())
                .commitIndex(raft.commitIndex())
                .appliedIndex(apply.appliedIndex())
                .snapshotIndex(snapshots.newestIndex())
                .failedSnapshotIndex(snapshots.failedIndex())
                .commandVersion(status.commandVersion())
                .stateAgeNs(status.stateAgeNs())
                .commands(apply.commandCount())
                .queries(apply.queryCount())
                .syncs(sync.syncCount())
                .slowSyncs(sync.slowSyncCount())
                .slowSyncNs(sync.slowSyncNs())
                .mappedBytes(usage.mappedBytes())
                .offHeapBytes(usage.offHeapBytes() + apply.reservedReplyBytes())
                .processId(ProcessHandle.current().pid())
                .uptimeMs(status.uptimeMs())
                .cpuNs(status.cpuNs())
                .allocatedBytes(status.allocatedBytes())
                .gcCount(status.gcCount());
    }
}
