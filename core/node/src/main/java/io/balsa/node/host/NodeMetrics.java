package io.balsa.node.host;

import io.balsa.apply.call.ServiceCall;
import io.balsa.client.Impairment;
import io.balsa.client.request.WaitReason;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.TimeHistogram;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.node.NodeStatus;
import io.balsa.node.replica.Replica;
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
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Lists the metrics that nodes and hosts have in common, with their names and help texts. {@code SoleMetrics} and {@code GroupMetrics}
 * add their own. All exporters use this list.
 *
 * <p>Threading: any thread may read the listed metrics.
 */
public final class NodeMetrics {
    private static final double NS_PER_SECOND = 1e9;

    private final List<Metric> all = new ArrayList<>();

    private final Host host;

    public NodeMetrics(final Host host) {
        this.host = host;
    }

    public List<Metric> complete(final NodeStatus process) {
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

    public static <T> DoubleSupplier sum(final List<T> items, final ToLongFunction<T> value) {
        return () -> items.stream().mapToLong(value).sum();
    }

    public void addImpairments(final Supplier<Stream<Impairment>> current) {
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

    public void addRequests(final DoubleSupplier commands, final DoubleSupplier queries) {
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

    public void addService(final DoubleSupplier exceptions, final DoubleSupplier missedEvents) {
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

    public void addStorage(final Supplier<Stream<Replica>> replicas) {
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

    public void counter(final String name, final String help, final DoubleSupplier value) {
        all.add(new Metric.Counter(name, help, value));
    }

    public void gauge(final String name, final String help, final DoubleSupplier value) {
        all.add(new Metric.Gauge(name, help, value));
    }

    private void times(final String name, final String help, final Function<Loop, TimeHistogram> histogram) {
        all.add(new Metric.Times(
                name,
                help,
                TimeHistogram.sumOf(host.loops().stream().map(histogram).toList())));
    }
}
