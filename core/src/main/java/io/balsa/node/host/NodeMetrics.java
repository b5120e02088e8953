package io.balsa.node.host;

import io.balsa.apply.ApplyThread;
import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.ServiceCall;
import io.balsa.client.GatewayCounters;
import io.balsa.client.Impairment;
import io.balsa.client.request.WaitReason;
import io.balsa.consensus.Role;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.TimeHistogram;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.node.NodeStatus;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.NodeCounters;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.PublishedStatus.Figure;
import io.balsa.statemachine.StateMemory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Lists the metrics of a node, with their names and help texts. All exporters use this list.
 *
 * <p>Threading: any thread may read the listed metrics.
 */
public final class NodeMetrics {
    private static final double NS_PER_SECOND = 1e9;

    private final List<Metric> all = new ArrayList<>();

    private final Host host;

    private NodeMetrics(final Host host) {
        this.host = host;
    }

    static List<Metric> ofNode(
            final Host host, final NodeStatus status, final Replica replica, final NodeArchive archive) {
        final NodeMetrics metrics = new NodeMetrics(host);
        metrics.addCluster(status, replica.status(), replica.counters());
        metrics.addRequests(replica.applier()::commandCount, replica.applier()::queryCount);
        metrics.addService(replica.applier()::exceptionCount, replica.applier()::missedEventCount);
        metrics.addStorage(() -> Stream.of(replica));
        metrics.addSnapshots(status);
        metrics.addArchive(archive);
        return metrics.complete(status);
    }

    /** Returns the metrics of a host with groups. They are sums, so their number does not grow with the groups. */
    static List<Metric> ofGroups(final Host host, final NodeStatus process, final Groups groups) {
        final NodeMetrics metrics = new NodeMetrics(host);
        final List<CallScratch> threads = Stream.concat(
                        host.loops().stream()
                                .map(loop -> loop.services().applyMemory().scratch()),
                        host.applyThreads().stream().map(ApplyThread::scratch))
                .toList();
        metrics.addGroups(groups);
        metrics.addGroupProblems(groups);
        metrics.addRequests(sum(threads, CallScratch::commandCount), sum(threads, CallScratch::queryCount));
        metrics.addService(() -> groups.total(Groups.Total.EXCEPTIONS), () -> groups.total(Groups.Total.MISSED_EVENTS));
        metrics.addStorage(groups::running);
        return metrics.complete(process);
    }

    private List<Metric> complete(final NodeStatus process) {
        addClients(host.clientPort().counters());
        all.addAll(host.loops().get(0).services().applyMemory().waits().metrics("balsa_wait_", WaitReason.OF_NODE));
        addPeers(host.networkCounters());
        addProcess(process);
        return new CopyOnWriteArrayList<>(all);
    }

    /** Adds the metrics of a service to a list of this class. One bad line would make Prometheus reject the whole page. */
    public static synchronized void addTo(final List<Metric> metrics, final List<Metric> added) {
        final Set<String> names =
                new HashSet<>(metrics.stream().map(Metric::name).toList());
        for (final Metric metric : added) {
            if (!metric.name().matches("[a-zA-Z_]\\w*")
                    || !metric.help().matches("[^\\\\\\n]*")
                    || !names.add(metric.name())) {
                throw new IllegalArgumentException("bad metric: name=" + metric.name()
                        + "; use a new name of letters, digits and _, and one line of help without a backslash");
            }
        }
        metrics.addAll(added);
    }

    private void addGroups(final Groups groups) {
        gauge(
                "balsa_groups",
                "Groups that have a replica on this host.",
                () -> groups.all().count());
        gauge(
                "balsa_groups_failed",
                "Groups whose replica has stopped after an error. The event log says why.",
                () -> groups.all().filter(group -> group.failure() != null).count());
        gauge(
                "balsa_groups_awake",
                "Groups that do not rest, and so use processor time.",
                sum(groups.loops(), GroupLoop::awakeCount));
        counter(
                "balsa_group_turns_total",
                "How often a loop has run the steps of a replica.",
                sum(groups.loops(), loop -> loop.replicas().turnCount()));
        counter(
                "balsa_group_core_inputs_total",
                "Messages and syncs that only the consensus core of a replica has handled, without a turn.",
                sum(groups.loops(), loop -> loop.replicas().drainCount()));
        count("balsa_groups_led", "Groups that this host leads.", groups, HostedGroup::leads);
        counter(
                "balsa_group_elections_won_total",
                "How often this host has become the leader of a group.",
                () -> groups.total(Groups.Total.ELECTIONS));
        counter(
                "balsa_channels_shed_total",
                "How often a client had to send its requests again, because too many were waiting for one group.",
                sum(groups.loops(), GroupLoop::shedCount));
        gauge(
                "balsa_log_collecting",
                "Shared logs whose older part is being freed.",
                sum(groups.loops(), loop -> loop.log().isCollecting() ? 1 : 0));
        counter(
                "balsa_log_collections_total",
                "How often the older part of a shared log was freed.",
                sum(groups.loops(), loop -> loop.log().collections()));
    }

    private void addGroupProblems(final Groups groups) {
        gauge(
                "balsa_groups_without_leader",
                "Groups of which this host is a member, but knows no leader. Includes those whose replicas have all stopped.",
                () -> groups.all()
                        .filter(group -> group.lacksLeader() || group.hasStoppedEverywhere())
                        .count());
        gauge(
                "balsa_groups_lacking_voter",
                "Groups that this host leads, and of which a voter is stopped, missing or silent.",
                () -> groups.all()
                        .filter(group -> group.status().role() == Role.LEADER
                                && group.failure() == null
                                && group.lacksVoter(host.config().nodeId()))
                        .count());
        count(
                "balsa_groups_rejecting_writes",
                "Groups that this host leads, and whose writes fail. /readyz says why.",
                groups,
                replica -> replica.status().failsWrites());
        final Supplier<Stream<Impairment>> impairments =
                () -> groups.all().flatMap(group -> Stream.ofNullable(group.impairment()));
        gauge(
                "balsa_groups_impaired",
                "Replicas on this host that cannot serve; the status names the causes.",
                () -> impairments.get().count());
        addImpairments(impairments);
        count(
                "balsa_groups_state_differs",
                "Groups in which the state of another member differs from that of this host.",
                groups,
                replica -> replica.counters().differentStates() > 0);
        count(
                "balsa_groups_snapshot_failed",
                "Groups whose last snapshot has failed. The event log says why.",
                groups,
                replica -> replica.status().get(Figure.FAILED_SNAPSHOT_INDEX)
                        > replica.status().get(Figure.SNAPSHOT_INDEX));
    }

    private void count(final String name, final String help, final Groups groups, final Predicate<Replica> test) {
        gauge(name, help, () -> groups.running().filter(test).count());
    }

    private static <T> DoubleSupplier sum(final List<T> items, final ToLongFunction<T> value) {
        return () -> items.stream().mapToLong(value).sum();
    }

    private void addCluster(final NodeStatus status, final PublishedStatus published, final NodeCounters counters) {
        gauge(
                "balsa_is_leader",
                "1 if this node is the leader, otherwise 0. The sum over all nodes of a cluster is normally 1.",
                () -> status.role() == Role.LEADER ? 1 : 0);
        gauge(
                "balsa_leader_id",
                "Id of the leader that this node knows, 0 for none. Without a leader, the cluster accepts no writes.",
                status::leaderId);
        gauge("balsa_term", "Current term. Each election starts a new one.", status::term);
        counter(
                "balsa_role_changes_total",
                "How often the role, the term or the leader of this node has changed. Frequent changes mean that the"
                        + " leader or the network is too slow.",
                counters::roleChanges);
        counter(
                "balsa_elections_won_total",
                "How often this node has become the leader since its start.",
                counters::termsLed);
        gauge(
                "balsa_voters",
                "Number of members that vote. A majority of them must run.",
                () -> status.membership().voters().length);
        gauge("balsa_last_index", "Index of the last entry in the log of this node.", status::lastIndex);
        gauge(
                "balsa_commit_index",
                "Index of the last entry that this node knows to be committed.",
                status::commitIndex);
        gauge("balsa_applied_index", "Index of the last entry applied to the state machine.", status::appliedIndex);
        gauge(
                "balsa_state_age_seconds",
                "Time since this node was last up to date, with all committed entries applied."
                        + " A few milliseconds are normal."
                        + " It grows while the node catches up, and while it knows no leader.",
                () -> status.stateAgeNs() / NS_PER_SECOND);
        gauge(
                "balsa_state_differs",
                "Number of members whose state differs from the state of this node, although both have applied the same"
                        + " entries. It is normally 0. The event log says at which entries the difference began.",
                counters::differentStates);
        gauge(
                "balsa_state_compared_index",
                "Last index at which the state of this node was compared with that of another member, 0 for none. It"
                        + " stays 0 if the state machine has no hash, or if computing the hash is too slow.",
                counters::comparedIndex);
        gauge(
                "balsa_writes_rejected",
                "1 while the writes of this leader fail, for example because the store or a disk is full. /readyz says why.",
                () -> published.failsWrites() ? 1 : 0);
        addImpairments(() -> Stream.ofNullable(status.impairment()));
    }

    private void addImpairments(final Supplier<Stream<Impairment>> current) {
        gauge(
                "balsa_impaired_seconds",
                "Time for which a replica has been unable to serve, 0 if it can; on a host, the longest such time.",
                () -> current.get().mapToLong(Impairment::durationMs).max().orElse(0) / 1e3);
        gauge(
                "balsa_quarantined_replicas",
                "Replicas that answer no client, because their state differs from that of the other members. Replace them.",
                () -> current.get()
                        .filter(impairment -> impairment.cause() == Impairment.Cause.DIFFERENT_STATE)
                        .count());
    }

    private void addRequests(final DoubleSupplier commands, final DoubleSupplier queries) {
        counter("balsa_commands_total", "Commands applied to the state machine of this node.", commands);
        counter("balsa_queries_total", "Queries answered by this node.", queries);
        times(
                "balsa_queue_seconds",
                "Upper bound on the time that requests waited before this node processed them. High values mean that"
                        + " the node is overloaded, or that its thread is blocked, for example by garbage collection.",
                Loop::queueTimes);
        times(
                "balsa_commit_seconds",
                "Time from when the leader starts to process a command until a majority of the voters has stored it.",
                loop -> loop.services().stageTimes().times().commitTimes());
        times(
                "balsa_apply_seconds",
                "Time from the commit of an entry until it is applied to the state machine, measured for one entry at a"
                        + " time. High values mean that the state machine is slow.",
                loop -> loop.services().stageTimes().times().applyTimes());
    }

    private void addService(final DoubleSupplier exceptions, final DoubleSupplier missedEvents) {
        counter("balsa_events_missed_total", "Events that this node has reported to clients as missed.", missedEvents);
        counter(
                "balsa_apply_exceptions_total",
                "Exceptions that the state machine has thrown for commands, timers and sessions. A rejected command counts"
                        + " only if another exception caused the rejection.",
                exceptions);
        gauge(
                "balsa_blocked_seconds",
                "Time for which the running call to the service has blocked this node, 0 if less than 0.1 seconds.",
                () -> host.watches().stream()
                                .mapToLong(BlockedCalls::blockedNs)
                                .max()
                                .orElse(0)
                        / NS_PER_SECOND);
        for (final ServiceCall kind : ServiceCall.values()) {
            counter(
                    "balsa_blocked_" + kind.name().toLowerCase(Locale.ROOT) + "_seconds_total",
                    "Time for which calls of " + kind.methods()
                            + " have blocked this node. Only calls of more than 0.1 seconds count.",
                    () -> host.watches().stream()
                                    .mapToLong(watch -> watch.totalNs(kind))
                                    .sum()
                            / NS_PER_SECOND);
        }
    }

    private void addStorage(final Supplier<Stream<Replica>> replicas) {
        final LongSupplier freeDiskBytes =
                host.environment().disk().freeBytes(host.config().dataDirectory());
        times(
                "balsa_sync_seconds",
                "Duration of one sync of the log to the disk. Each write waits for the syncs of a majority.",
                loop -> loop.syncAgent().syncTimes());
        gauge(
                "balsa_log_bytes",
                "Size of all log files on the disk.",
                sum(host.loops(), loop -> loop.storage().files().usage().fileBytes()));
        counter(
                "balsa_log_loaded_bytes_total",
                "Bytes of the log that were read from the disk, because old entries were needed and not in memory.",
                sum(host.loops(), loop -> loop.segmentAgent().loadedBytes()));
        gauge(
                "balsa_disk_free_bytes",
                "Free space on the file system of the data directory.",
                freeDiskBytes::getAsLong);
        gauge(
                "balsa_state_memory_free_bytes",
                "Memory outside the Java heap that the state can still use. When it is used up, the leader rejects"
                        + " writes that need more.",
                () -> replicas.get()
                        .mapToLong(replica -> replica.status().freeStateBytes())
                        .min()
                        .orElseGet(StateMemory::freeBytes));
    }

    private void addSnapshots(final NodeStatus status) {
        gauge(
                "balsa_snapshot_index",
                "Index of the last entry in the newest snapshot, 0 for none.",
                status::snapshotIndex);
        gauge(
                "balsa_snapshot_failed",
                "1 if the last snapshot has failed. The event log says why. The log grows until a snapshot succeeds.",
                () -> status.failedSnapshotIndex() > status.snapshotIndex() ? 1 : 0);
    }

    private void addArchive(final NodeArchive archive) {
        gauge(
                "balsa_archive_failed",
                "1 while the node cannot write to archive.dir. The event log says why."
                        + " The node keeps working without the archive.",
                () -> archive.hasFailed() ? 1 : 0);
        gauge(
                "balsa_archive_lag_seconds",
                "Time since the archive was last up to date, with all entries that this node had applied."
                        + " Less than a second is normal. It is 0 if archive.dir is not set.",
                () -> archive.lagNs() / NS_PER_SECOND);
        counter(
                "balsa_archive_gaps_total",
                "Gaps in the archive. A gap arises if entries are deleted from the log before they are archived."
                        + " The archive cannot restore the state to a point in time within such a gap.",
                archive::gapCount);
        gauge("balsa_archive_bytes", "Size of the files of this node in archive.dir.", archive::bytes);
    }

    private void addClients(final GatewayCounters clients) {
        gauge("balsa_client_connections", "Open client connections.", clients::connections);
        counter(
                "balsa_client_connections_rejected_total",
                "Client connections that this node has rejected, because the cluster or the version was wrong, or"
                        + " because connection.max was reached.",
                clients::refused);
        counter(
                "balsa_client_connections_broken_total",
                "Client connections that this node has closed, because the client was silent, did not read its answers"
                        + " or sent invalid data.",
                () -> clients.timeouts() + clients.slowReaders() + clients.badFrames());
        counter(
                "balsa_client_waits_total",
                "How often a client connection had to wait because the node had no room for more requests.",
                clients::backPressure);
    }

    private void addPeers(final NetworkCounters peers) {
        gauge(
                "balsa_peer_connections",
                "Open connections to other members. Normally there is one connection to each of them.",
                () -> peers.get(NetworkCounter.CONNECTIONS_OPENED) - peers.get(NetworkCounter.CONNECTIONS_LOST));
        counter(
                "balsa_peer_connections_lost_total",
                "How often a connection to another member has ended, for any reason.",
                () -> peers.get(NetworkCounter.CONNECTIONS_LOST));
        counter(
                "balsa_peer_sent_bytes_total",
                "Bytes sent to other members.",
                () -> peers.get(NetworkCounter.BYTES_SENT));
        counter(
                "balsa_peer_received_bytes_total",
                "Bytes received from other members.",
                () -> peers.get(NetworkCounter.BYTES_RECEIVED));
        counter(
                "balsa_peer_waits_total",
                "Messages that had to wait because another member did not read fast enough.",
                () -> peers.get(NetworkCounter.BACK_PRESSURED));
        counter(
                "balsa_peer_errors_total",
                "Damaged messages and rejected connections on the peer port. They come from a wrong configuration, or"
                        + " from programs that are not Balsa.",
                () -> peers.get(NetworkCounter.BAD_MESSAGES)
                        + peers.get(NetworkCounter.BAD_HANDSHAKES)
                        + peers.get(NetworkCounter.HANDSHAKES_REFUSED)
                        + peers.get(NetworkCounter.REFUSED_BY_PEER));
    }

    private void addProcess(final NodeStatus status) {
        gauge("balsa_uptime_seconds", "Time since the start of this node.", () -> status.uptimeMs() / 1e3);
        gauge(
                "balsa_certificate_expiry_timestamp_seconds",
                "When the certificate in use or its authority expires, in seconds since 1970; 0 without TLS.",
                host.config().tls()::expirySeconds);
        counter(
                "balsa_cpu_seconds_total",
                "Processor time that the whole process has used.",
                () -> status.cpuNs() / NS_PER_SECOND);
        counter(
                "balsa_log_lines_dropped_total",
                "Lines of the event log that the process has dropped, because its output was blocked, too slow or failing.",
                Logs::droppedCount);
        counter("balsa_gc_total", "Garbage collections in the process.", status::gcCount);
        counter(
                "balsa_allocated_bytes_total",
                "Memory on the Java heap that the threads of this node have allocated."
                        + " It grows very little in normal operation.",
                status::allocatedBytes);
    }

    private void counter(final String name, final String help, final DoubleSupplier value) {
        all.add(new Metric.Counter(name, help, value));
    }

    private void gauge(final String name, final String help, final DoubleSupplier value) {
        all.add(new Metric.Gauge(name, help, value));
    }

    private void times(final String name, final String help, final Function<Loop, TimeHistogram> histogram) {
        all.add(new Metric.Times(
                name,
                help,
                TimeHistogram.sumOf(host.loops().stream().map(histogram).toList())));
    }
}
