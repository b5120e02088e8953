package io.balsa.node.host;

import io.balsa.client.Impairment;
import io.balsa.client.hosts.FoundingDesk;
import io.balsa.monitoring.HttpPage;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the pages of the monitoring port.
 *
 * <pre>
 *   /metrics   all metrics, for Prometheus
 *   /livez     status 200 while the node runs, and no call to its service hangs; otherwise the node needs a restart
 *   /readyz    status 200 while the node can serve clients: it is not blocked, it knows a leader, and its state is up to date
 * </pre>
 *
 * <p>{@link Stalls} adds the check that the loop makes progress.
 *
 * <p>Threading: the thread of the port.
 */
public final class NodePages {
    public static final int OK = 200;
    public static final int UNAVAILABLE = 503;
    /** A call to the service counts as hanging after this time, unless an election takes longer. */
    private static final long HANGING_NS = TimeUnit.SECONDS.toNanos(10);

    private final NodeConfig config;
    private final PublishedStatus status;
    private final BlockedCalls blocked;
    private final LongSupplier unansweredTicks;
    private final Supplier<@Nullable Throwable> failure;
    private final FoundingDesk founding;
    private final List<Metric> metrics;

    /** @param failure returns the error that has stopped the node, or null */
    public NodePages(
            final NodeConfig config,
            final PublishedStatus status,
            final BlockedCalls blocked,
            final LongSupplier unansweredTicks,
            final Supplier<@Nullable Throwable> failure,
            final FoundingDesk founding,
            final List<Metric> metrics) {
        this.config = config;
        this.status = status;
        this.blocked = blocked;
        this.unansweredTicks = unansweredTicks;
        this.failure = failure;
        this.founding = founding;
        this.metrics = metrics;
    }

    public Map<String, Supplier<HttpPage>> all() {
        return Map.of("/metrics", this::metrics, "/livez", this::live, "/readyz", this::ready);
    }

    private HttpPage metrics() {
        return new HttpPage(OK, MetricsText.MEDIA_TYPE, MetricsText.of(config.nodeId(), metrics));
    }

    private HttpPage live() {
        final Throwable reason = failure.get();
        if (reason != null) {
            return HttpPage.plain(UNAVAILABLE, "the node has stopped: reason=" + reason);
        }
        final long unansweredMs = unansweredTicks.getAsLong() * config.get(NodeSetting.TICK_MS);
        if (unansweredMs > config.get(NodeSetting.APPLY_STALL_MS)) {
            return HttpPage.plain(UNAVAILABLE, "the service finishes no late answer to a query: ms=" + unansweredMs);
        }
        return callPage(config, blocked);
    }

    /** Returns an error if the call that one thread has made to the service hangs. */
    public static HttpPage callPage(final NodeConfig config, final BlockedCalls blocked) {
        final long blockedNs = blocked.blockedNs();
        final long hangingNs = blocked.hasApplyThread()
                ? TimeUnit.MILLISECONDS.toNanos(config.get(NodeSetting.APPLY_STALL_MS))
                : HANGING_NS;
        return blockedNs > Math.max(hangingNs, longestElectionNs(config))
                ? blockedPage(blocked, blockedNs)
                : HttpPage.plain(OK, "ok");
    }

    /** Returns after which time a duty cycle counts as hanging. */
    static long hangingNs(final NodeConfig config) {
        return Math.max(HANGING_NS, longestElectionNs(config));
    }

    public static HttpPage blockedPage(final BlockedCalls blocked, final long blockedNs) {
        return HttpPage.plain(
                UNAVAILABLE,
                "the node is blocked by its service: call=" + blocked.kind().methods() + ", ms="
                        + TimeUnit.NANOSECONDS.toMillis(blockedNs));
    }

    private HttpPage ready() {
        if (failure.get() != null) {
            return live();
        }
        final long blockedNs = blocked.blockedNs();
        if (blockedNs > PartSettings.timing(config).electionTimeoutNs()) {
            return blockedPage(blocked, blockedNs);
        }
        if (status.isQuarantined()) {
            return HttpPage.plain(
                    UNAVAILABLE,
                    "the node is " + Impairment.Cause.DIFFERENT_STATE.text()
                            + "; see docs/operate/failures.md#replicas-that-differ");
        }
        if (status.get(Figure.LEADER_ID) == 0) {
            final String reason = founding.status().reason();
            return HttpPage.plain(
                    UNAVAILABLE,
                    "the node knows no leader: term=" + status.get(Figure.TERM)
                            + (reason.isEmpty() ? "" : "; " + reason));
        }
        if (isRejoining(status)) {
            return HttpPage.plain(
                    UNAVAILABLE,
                    "the node is new or has lost entries, and does not vote before it has caught up: appliedIndex="
                            + status.get(Figure.APPLIED_INDEX) + "; if this lasts, start all other voters");
        }
        if (!hasCaughtUp(config, status)) {
            return HttpPage.plain(
                    UNAVAILABLE,
                    "the node is catching up: appliedIndex=" + status.get(Figure.APPLIED_INDEX) + ", commitIndex="
                            + status.get(Figure.COMMIT_INDEX) + ", state age="
                            + TimeUnit.NANOSECONDS.toMillis(status.stateAgeNs()) + " ms");
        }
        // The node stays ready: clients must reach it to read, and to make room.
        final String obstacle = status.whyNoWrites();
        return HttpPage.plain(OK, obstacle.isEmpty() ? "ok" : "ok for reads, but writes fail: " + obstacle);
    }

    /** Returns whether a replica could stand in for another one: its state is up to date, and no loss keeps it from voting. */
    public static boolean hasCaughtUp(final NodeConfig config, final PublishedStatus status) {
        return status.isUpToDate(longestElectionNs(config)) && !isRejoining(status);
    }

    public static boolean isRejoining(final PublishedStatus status) {
        final Impairment impairment = status.impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.REJOIN;
    }

    /**
     * Returns the longest election timeout. A node reports "ready" only if its state is no older than this timeout. So a ready node
     * normally delays a commit no longer than an election would (dissertation, 4.2.1).
     */
    private static long longestElectionNs(final NodeConfig config) {
        return 2 * PartSettings.timing(config).electionTimeoutNs();
    }
}
