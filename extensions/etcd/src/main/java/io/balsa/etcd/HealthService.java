package io.balsa.etcd;

import io.balsa.etcd.MaintenanceMessages.AlarmMember;
import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.call.Status;
import io.balsa.node.RaftNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Answers probes: {@code /health}, {@code /livez}, {@code /readyz}, {@code /version}, and the service {@code grpc.health.v1.Health}. No
 * probe needs a login.
 *
 * <p>Threading: any thread.
 */
final class HealthService {
    private static final String NAME = "grpc.health.v1.Health/";
    private static final String LOCAL_READ = "serializable_read";
    private static final String LINEARIZABLE_READ = "linearizable_read";
    private static final String CORRUPTION = "data_corruption";
    private static final String NON_LEARNER = "non_learner";
    /** etcd has no such check, so it is listed only if it has something to report. */
    private static final String WRITES = "writes";

    private static final int MOST_BLOCKED_S = 10;

    enum ServingStatus {
        UNKNOWN,
        SERVING,
        NOT_SERVING,
        SERVICE_UNKNOWN
    }

    record HealthCheckRequest(String service) {}

    record HealthCheckResponse(ServingStatus status) {}

    private final RaftNode node;
    private final NodeStoreAccess store;
    private final Alarms alarms;

    HealthService(final RaftNode node, final NodeStoreAccess store, final Alarms alarms) {
        this.node = node;
        this.store = store;
        this.alarms = alarms;
    }

    /** As in etcd, these methods show only that the port serves. A client would otherwise avoid all nodes during an election. */
    static List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(
                        NAME + "Check",
                        "/" + NAME + "Check",
                        HealthCheckRequest.class,
                        HealthCheckResponse.class,
                        (call, request) -> request.service().isEmpty()
                                ? CompletableFuture.completedFuture(new HealthCheckResponse(ServingStatus.SERVING))
                                : CompletableFuture.failedFuture(Status.NOT_FOUND
                                        .withDescription("unknown service")
                                        .asRuntimeException())),
                ApiMethod.streaming(
                        NAME + "Watch",
                        CallKind.SERVER_STREAM,
                        "/" + NAME + "Watch",
                        HealthCheckRequest.class,
                        HealthCheckResponse.class,
                        HealthWatch::new));
    }

    private record HealthWatch(ApiCall<HealthCheckResponse> call) implements ApiCall.Listener<HealthCheckRequest> {
        @Override
        public void onRequest(final HealthCheckRequest request) {
            call.send(new HealthCheckResponse(
                    request.service().isEmpty() ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN));
        }

        @Override
        public void onLastRequest() {
            // The stream stays open until the port stops serving.
        }
    }

    /** Returns the pages by their paths. */
    Map<String, HttpPage.Source> pages() {
        final Map<String, HttpPage.Source> pages = new HashMap<>();
        pages.put("/health", this::health);
        pages.put(
                "/version",
                query -> CompletableFuture.completedFuture(
                        HttpPage.json("{\"etcdserver\":\"" + MaintenanceService.VERSION + "\",\"etcdcluster\":\""
                                + MaintenanceService.VERSION.replaceAll("\\d+$", "0") + "\"}")));
        Map.of(
                        "/livez",
                        List.of(LOCAL_READ),
                        "/readyz",
                        List.of(CORRUPTION, LOCAL_READ, LINEARIZABLE_READ, NON_LEARNER, WRITES))
                .forEach((path, checks) -> {
                    pages.put(path, query -> report(checks, query));
                    checks.forEach(check -> pages.put(path + "/" + check, query -> report(List.of(check), query)));
                });
        return pages;
    }

    private CompletableFuture<HttpPage> health(final Map<String, List<String>> query) {
        final boolean isLocal = query.getOrDefault("serializable", List.of()).contains("true");
        for (final AlarmMember alarm : alarms.known()) {
            if (!isExcluded(alarm.alarm().name(), query)) {
                return CompletableFuture.completedFuture(healthPage("ALARM " + alarm.alarm()));
            }
        }
        if (!isLocal && node.status().leaderId() == 0) {
            return CompletableFuture.completedFuture(healthPage("RAFT NO LEADER"));
        }
        return problem(isLocal ? LOCAL_READ : LINEARIZABLE_READ).thenCompose(problem -> {
            if (!problem.isEmpty() || isLocal) {
                return CompletableFuture.completedFuture(healthPage(problem.isEmpty() ? "" : "RANGE ERROR:" + problem));
            }
            final String obstacle =
                    isExcluded("NOSPACE", query) ? "" : node.status().whyNoWrites();
            return problem(WRITES)
                    .thenApply(missing -> missing.isEmpty() ? obstacle : missing)
                    .thenApply(reason -> healthPage(reason.isEmpty() ? "" : "WRITE ERROR:" + reason));
        });
    }

    private static HttpPage healthPage(final String reason) {
        return new HttpPage(
                reason.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                HttpPage.JSON,
                HttpPage.utf8("{\"health\":\"" + reason.isEmpty() + "\",\"reason\":" + HttpPage.quoted(reason) + "}"));
    }

    private CompletableFuture<HttpPage> report(final List<String> checks, final Map<String, List<String>> query) {
        CompletableFuture<String> lines = CompletableFuture.completedFuture("");
        for (final String check : checks) {
            if (!isExcluded(check, query)) {
                lines = lines.thenCombine(problem(check), (before, problem) -> before + line(check, problem));
            }
        }
        final boolean isVerbose = query.containsKey("verbose");
        return lines.thenApply(text -> text.contains("[-]")
                ? HttpPage.text(HttpResponseStatus.SERVICE_UNAVAILABLE, text)
                : HttpPage.text(HttpResponseStatus.OK, (isVerbose || text.contains("[!]") ? text : "") + "ok"));
    }

    private String line(final String check, final String problem) {
        if (!problem.isEmpty()) {
            return "[-]" + check + " failed: " + problem + "\n";
        }
        if (!check.equals(WRITES)) {
            return "[+]" + check + " ok\n";
        }
        // As in etcd, a full node stays ready: clients must reach it to read, and to make room.
        final String obstacle = node.status().whyNoWrites();
        return obstacle.isEmpty() ? "" : "[!]writes fail: " + obstacle + "\n";
    }

    private static boolean isExcluded(final String name, final Map<String, List<String>> query) {
        return query.getOrDefault("exclude", List.of()).contains(name);
    }

    /** Returns why a check fails, or an empty text. */
    private CompletableFuture<String> problem(final String check) {
        if (check.equals(CORRUPTION)) {
            return CompletableFuture.completedFuture(alarms.isCorrupt() ? "alarm activated: CORRUPT" : "");
        }
        if (check.equals(NON_LEARNER)) {
            return CompletableFuture.completedFuture(
                    node.status().membership().isVoter(node.config().nodeId()) ? "" : "not supported for learner");
        }
        if (check.equals(WRITES)) {
            // The linearizable read reports a missing leader.
            return node.status().leaderId() == 0 ? CompletableFuture.completedFuture("") : store.whyNoHistory();
        }
        if (check.equals(LOCAL_READ)) {
            // A real read could wait for a leader, because a restarted node does not trust its rights yet. Another
            // restart would not help.
            final boolean isStuck =
                    node.failure() != null || EtcdMetrics.gauge(node, "balsa_blocked_seconds") > MOST_BLOCKED_S;
            return CompletableFuture.completedFuture(isStuck ? "the node is blocked, or has stopped" : "");
        }
        if (node.status().leaderId() == 0) {
            return CompletableFuture.completedFuture(
                    String.valueOf(EtcdError.NO_LEADER.status().description()));
        }
        return store.catchUp()
                .handle((done, failure) -> failure == null
                        ? ""
                        : String.valueOf(EtcdError.statusOf(failure).description()));
    }
}
