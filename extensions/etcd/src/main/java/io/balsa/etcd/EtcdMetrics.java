package io.balsa.etcd;

import io.balsa.etcd.call.Status;
import io.balsa.kv.KvStateMachine;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The page {@code /metrics}: the metrics that etcd's alerts read, followed by Balsa's own. The former have no label {@code node_id}, because
 * those alerts add up the members by dropping only the label {@code instance}.
 *
 * <p>Threading: any thread.
 */
record EtcdMetrics(
        RaftNode node,
        KvStateMachine state,
        NodeStoreAccess store,
        Alarms alarms,
        LeaderAbsence leaders,
        MemberProbes members,
        List<ApiMethod<?, ?>> methods) {
    /** These calls wait for other clients. Their times would fire etcd's alert for slow calls. */
    private static final List<String> WAITING = List.of("v3lockpb.Lock/Lock", "v3electionpb.Election/Campaign");

    private static final Path PROCESS_STATUS = Path.of("/proc/self/status");
    private static final Pattern RESIDENT_KIB = Pattern.compile("VmRSS:\\s*(\\d+) kB");
    /** etcd's names for metrics of the node. */
    private static final Map<String, String> ALIASES = Map.of(
            "balsa_is_leader", "etcd_server_is_leader",
            "balsa_commit_index", "etcd_server_proposals_committed_total",
            "balsa_applied_index", "etcd_server_proposals_applied_total",
            "balsa_sync_seconds", "etcd_disk_wal_fsync_duration_seconds",
            "balsa_apply_seconds", "etcd_disk_backend_commit_duration_seconds",
            "balsa_peer_sent_bytes_total", "etcd_network_peer_sent_bytes_total",
            "balsa_peer_received_bytes_total", "etcd_network_peer_received_bytes_total",
            "balsa_cpu_seconds_total", "process_cpu_seconds_total");
    /** The status codes of gRPC as Go spells them, by their numbers. */
    private static final List<String> CODES =
            List.of(("OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied"
                            + " ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss"
                            + " Unauthenticated")
                    .split(" ", -1));

    /** Returns the current value of one of the node's own gauges. */
    static double gauge(final RaftNode node, final String name) {
        final Metric found = node.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
        return ((Metric.Gauge) found).value().getAsDouble();
    }

    HttpPage page() {
        final StringBuilder text = new StringBuilder(1 << 17);
        appendServer(text);
        appendAliases(text);
        appendPeers(text);
        appendCalls(text);
        appendResidentMemory(text);
        text.append(MetricsText.of(node.config().nodeId(), node.metrics()));
        return new HttpPage(HttpResponseStatus.OK, MetricsText.MEDIA_TYPE, HttpPage.utf8(text.toString()));
    }

    private void appendServer(final StringBuilder text) {
        final NodeStatus status = node.status();
        final long sizeBytes = state.room().sizeBytes();
        append(text, "etcd_server_has_leader", "1 if this node knows a leader.", status.leaderId() == 0 ? 0 : 1);
        append(
                text,
                "etcd_server_is_learner",
                "1 if this node is a learner.",
                status.membership().isLearner(node.config().nodeId()) ? 1 : 0);
        append(text, "etcd_server_leader_changes_seen_total", "Terms with a known leader.", leaders.leaderChanges());
        append(text, "etcd_server_proposals_failed_total", "Writes that failed or timed out.", store.failedCommands());
        append(
                text,
                "etcd_server_proposals_pending",
                "Log entries that are not applied yet.",
                Math.max(0, status.lastIndex() - status.appliedIndex()));
        append(text, "etcd_server_quota_backend_bytes", "Size at which puts are rejected.", alarms.capacityBytes());
        append(text, "etcd_mvcc_db_total_size_in_bytes", "Memory of the records and their history.", sizeBytes);
        append(text, "etcd_mvcc_db_total_size_in_use_in_bytes", "The same: the store needs no defrag.", sizeBytes);
        append(text, "etcd_debugging_mvcc_current_revision", "Newest applied revision.", state.revision());
        append(
                text,
                "etcd_debugging_mvcc_compact_revision",
                "Revision of the last compaction.",
                state.compactedRevision());
        MetricsText.appendHead(text, "etcd_server_version", "The version that clients see.", "gauge");
        MetricsText.append(text, "etcd_server_version", "server_version=\"" + MaintenanceService.VERSION + "\"", 1);
    }

    private void appendAliases(final StringBuilder text) {
        for (final Metric metric : node.metrics()) {
            final String name = ALIASES.get(metric.name());
            if (name != null) {
                MetricsText.append(text, name, "", metric);
            }
        }
    }

    private void appendPeers(final StringBuilder text) {
        final String failures = "etcd_network_peer_sent_failures_total";
        MetricsText.appendHead(text, failures, "Probes that a member has not answered.", "counter");
        members.peers()
                .forEach(peer -> MetricsText.append(
                        text, failures, labels(peer), peer.failures().doubleValue()));
        final String times = "etcd_network_peer_round_trip_time_seconds";
        MetricsText.appendHead(text, times, "Time until a member has answered a probe.", "histogram");
        members.peers()
                .forEach(peer -> MetricsText.append(
                        text, times, labels(peer), peer.roundTrips().read()));
    }

    /** Lists all codes of a method that was called. Prometheus would miss the first errors of a series that starts above 0. */
    private void appendCalls(final StringBuilder text) {
        final Map<String, CallCounts> used = new TreeMap<>();
        methods.stream()
                .filter(method -> method.counts().started() > 0)
                .forEach(method -> used.put(labels(method), method.counts()));
        final String started = "grpc_server_started_total";
        MetricsText.appendHead(text, started, "Calls that have started.", "counter");
        used.forEach((labels, counts) -> MetricsText.append(text, started, labels, (double) counts.started()));
        final String handled = "grpc_server_handled_total";
        MetricsText.appendHead(text, handled, "Calls that have ended.", "counter");
        for (final Status.Code code : Status.Code.values()) {
            final String label = "grpc_code=\"" + CODES.get(code.value()) + "\",";
            used.forEach((labels, counts) ->
                    MetricsText.append(text, handled, label + labels, (double) counts.handled(code)));
        }
        final String times = "grpc_server_handling_seconds";
        MetricsText.appendHead(text, times, "Time from the start of a call to its end.", "histogram");
        methods.stream()
                .filter(method -> WAITING.contains(method.name()))
                .forEach(method -> used.remove(labels(method)));
        used.forEach((labels, counts) -> MetricsText.append(text, times, labels, counts.times()));
    }

    private static String labels(final MemberProbes.Peer peer) {
        return "To=\"" + Integer.toHexString(peer.member().nodeId()) + "\"";
    }

    private static String labels(final ApiMethod<?, ?> method) {
        final String[] name = method.name().split("/", 2);
        final String type = method.kind().name().toLowerCase(Locale.ROOT);
        return "grpc_method=\"" + name[1] + "\",grpc_service=\"" + name[0] + "\",grpc_type=\"" + type + "\"";
    }

    /** {@code etcdctl check datascale} needs this metric. */
    private static void appendResidentMemory(final StringBuilder text) {
        try {
            final Matcher found = RESIDENT_KIB.matcher(Files.readString(PROCESS_STATUS, StandardCharsets.ISO_8859_1));
            if (found.find()) {
                append(
                        text,
                        "process_resident_memory_bytes",
                        "Memory of the process that is in RAM.",
                        Long.parseLong(found.group(1)) * 1024);
            }
        } catch (final IOException e) {
            // Only Linux has this file.
        }
    }

    private static void append(final StringBuilder text, final String name, final String help, final long value) {
        MetricsText.appendHead(text, name, help, name.endsWith("_total") ? "counter" : "gauge");
        MetricsText.append(text, name, "", (double) value);
    }
}
