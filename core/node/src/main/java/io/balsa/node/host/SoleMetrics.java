package io.balsa.node.host;

import io.balsa.consensus.Role;
import io.balsa.monitoring.Metric;
import io.balsa.node.NodeStatus;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.NodeCounters;
import io.balsa.node.status.PublishedStatus;
import java.util.List;
import java.util.stream.Stream;

/** Lists the metrics of a node with one group. */
final class SoleMetrics {
    private static final double NS_PER_SECOND = 1e9;

    private final NodeMetrics metrics;

    private SoleMetrics(final NodeMetrics metrics) {
        this.metrics = metrics;
    }

    static List<Metric> of(final Host host, final NodeStatus status, final Replica replica, final NodeArchive archive) {
        final NodeMetrics metrics = new NodeMetrics(host);
        final SoleMetrics own = new SoleMetrics(metrics);
        own.addCluster(status, replica.status(), replica.counters());
        metrics.addRequests(replica.applier()::commandCount, replica.applier()::queryCount);
        metrics.addService(replica.applier()::exceptionCount, replica.applier()::missedEventCount);
        metrics.addStorage(() -> Stream.of(replica));
        own.addSnapshots(status);
        own.addArchive(archive);
        return metrics.complete(status);
    }

    private void addCluster(final NodeStatus status, final PublishedStatus published, final NodeCounters counters) {
        metrics.gauge(
                "balsa_is_leader",
                "1 if this node is the leader, otherwise 0. The sum over all nodes of a cluster is normally 1.",
                () -> status.role() == Role.LEADER ? 1 : 0);
        metrics.gauge(
                "balsa_leader_id",
                "Id of the leader that this node knows, 0 for none. Without a leader, the cluster accepts no writes.",
                status::leaderId);
        metrics.gauge("balsa_term", "Current term. Each election starts a new one.", status::term);
        metrics.counter(
                "balsa_role_changes_total",
                "How often the role, the term or the leader of this node has changed. Frequent changes mean that the"
                        + " leader or the network is too slow.",
                counters::roleChanges);
        metrics.counter(
                "balsa_elections_won_total",
                "How often this node has become the leader since its start.",
                counters::termsLed);
        metrics.gauge(
                "balsa_voters",
                "Number of members that vote. A majority of them must run.",
                () -> status.membership().voters().length);
        metrics.gauge("balsa_last_index", "Index of the last entry in the log of this node.", status::lastIndex);
        metrics.gauge(
                "balsa_commit_index",
                "Index of the last entry that this node knows to be committed.",
                status::commitIndex);
        metrics.gauge(
                "balsa_applied_index", "Index of the last entry applied to the state machine.", status::appliedIndex);
        metrics.gauge(
                "balsa_state_age_seconds",
                "Time since this node was last up to date, with all committed entries applied."
                        + " A few milliseconds are normal."
                        + " It grows while the node catches up, and while it knows no leader.",
                () -> status.stateAgeNs() / NS_PER_SECOND);
        metrics.gauge(
                "balsa_state_differs",
                "Number of members whose state differs from the state of this node, although both have applied the same"
                        + " entries. It is normally 0. The event log says at which entries the difference began.",
                counters::differentStates);
        metrics.gauge(
                "balsa_state_compared_index",
                "Last index at which the state of this node was compared with that of another member, 0 for none. It"
                        + " stays 0 if the state machine has no hash, or if computing the hash is too slow.",
                counters::comparedIndex);
        metrics.gauge(
                "balsa_writes_rejected",
                "1 while the writes of this leader fail, for example because the store or a disk is full. /readyz says why.",
                () -> published.failsWrites() ? 1 : 0);
        metrics.addImpairments(() -> Stream.ofNullable(status.impairment()));
    }

    private void addSnapshots(final NodeStatus status) {
        metrics.gauge(
                "balsa_snapshot_index",
                "Index of the last entry in the newest snapshot, 0 for none.",
                status::snapshotIndex);
        metrics.gauge(
                "balsa_snapshot_failed",
                "1 if the last snapshot has failed. The event log says why. The log grows until a snapshot succeeds.",
                () -> status.failedSnapshotIndex() > status.snapshotIndex() ? 1 : 0);
    }

    private void addArchive(final NodeArchive archive) {
        metrics.gauge(
                "balsa_archive_failed",
                "1 while the node cannot write to archive.dir. The event log says why."
                        + " The node keeps working without the archive.",
                () -> archive.hasFailed() ? 1 : 0);
        metrics.gauge(
                "balsa_archive_lag_seconds",
                "Time since the archive was last up to date, with all entries that this node had applied."
                        + " Less than a second is normal. It is 0 if archive.dir is not set.",
                () -> archive.lagNs() / NS_PER_SECOND);
        metrics.counter(
                "balsa_archive_gaps_total",
                "Gaps in the archive. A gap arises if entries are deleted from the log before they are archived."
                        + " The archive cannot restore the state to a point in time within such a gap.",
                archive::gapCount);
        metrics.gauge("balsa_archive_bytes", "Size of the files of this node in archive.dir.", archive::bytes);
    }
}
