package io.balsa.node.groups;

import static io.balsa.node.host.NodePages.OK;
import static io.balsa.node.host.NodePages.UNAVAILABLE;

import io.balsa.client.Impairment;
import io.balsa.monitoring.HttpPage;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.host.BlockedCalls;
import io.balsa.node.host.Host;
import io.balsa.node.host.NodePages;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Creates the pages of the monitoring port for a host with groups. One bad group does not fail {@code /livez}, because a restart of the
 * host would harm all the others.
 *
 * <pre>
 *   /livez     status 200 while the host runs, no loop or listener hangs, and not all apply threads do
 *   /readyz    status 200 if also no loop or listener is blocked, at least half of the groups run and know a leader, and {@link Readiness} agrees
 * </pre>
 *
 * <p>{@code Stalls} adds the check that each loop makes progress.
 *
 * <p>Threading: the thread of the port.
 */
record GroupPages(Host host, Groups groups, Readiness readiness, List<Metric> metrics) {
    Map<String, Supplier<HttpPage>> all() {
        return Map.of("/metrics", this::metricsPage, "/livez", this::live, "/readyz", () -> ready(Readiness::await));
    }

    private HttpPage metricsPage() {
        return new HttpPage(
                OK, MetricsText.MEDIA_TYPE, MetricsText.of(host.config().nodeId(), metrics));
    }

    private HttpPage live() {
        final Throwable reason = host.dutyCycle().stopReason();
        if (reason != null) {
            return HttpPage.plain(UNAVAILABLE, "the host has stopped: reason=" + reason);
        }
        int freeThreads = host.applyThreads().size();
        for (final BlockedCalls watch : host.watches()) {
            final HttpPage page = NodePages.callPage(host.config(), watch);
            if (page.status() != OK && (!watch.hasApplyThread() || --freeThreads == 0)) {
                return page;
            }
        }
        return HttpPage.plain(OK, "ok");
    }

    private String obstacles() {
        final List<String> reasons = groups.running()
                .map(group -> group.status().whyNoWrites())
                .filter(reason -> !reason.isEmpty())
                .toList();
        return reasons.isEmpty()
                ? ""
                : ", with failing writes=" + reasons.size() + ": " + String.join("; ", new TreeSet<>(reasons));
    }

    HttpPage ready(final Consumer<CompletableFuture<Void>> waiter) {
        final HttpPage live = live();
        if (live.status() != OK) {
            return live;
        }
        for (final BlockedCalls watch : host.watches()) {
            final long blockedNs = watch.blockedNs();
            if (!watch.hasApplyThread() && blockedNs > host.timing().electionTimeoutNs()) {
                return NodePages.blockedPage(watch, blockedNs);
            }
        }
        final String lack = readiness.whyNot(waiter);
        final long lost = readiness.lostIds().count();
        final long count = groups.all().filter(group -> !group.isOutsider()).count() + lost;
        final long failed =
                groups.all().filter(group -> group.failure() != null).count();
        final long leaderless = groups.all().filter(HostedGroup::lacksLeader).count() + lost;
        final long quarantined = groups.all()
                .filter(group -> group.published.isQuarantined() && !group.lacksLeader())
                .count();
        final String counts = ": groups=" + count + ", without leader=" + leaderless + ", failed=" + failed
                + (quarantined == 0 ? "" : ", " + Impairment.Cause.DIFFERENT_STATE.text() + "=" + quarantined)
                + obstacles();
        if (2 * (failed + leaderless + quarantined) > count) {
            return HttpPage.plain(UNAVAILABLE, "most groups cannot serve clients" + counts);
        }
        return lack == null ? HttpPage.plain(OK, "ok" + counts) : HttpPage.plain(UNAVAILABLE, lack);
    }
}
