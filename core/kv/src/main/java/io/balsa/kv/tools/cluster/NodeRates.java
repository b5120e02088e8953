package io.balsa.kv.tools.cluster;

import io.balsa.client.StatusReport;
import io.balsa.monitoring.TimeDistribution;
import org.jspecify.annotations.Nullable;

/**
 * The rates of a node, such as commands per second, between two status reports.
 *
 * @param before earlier report
 * @param now newest report
 */
record NodeRates(StatusReport before, StatusReport now) {

    /** Returns the rates, or null if one of the two reports is missing, or if the node restarted between them. */
    static @Nullable NodeRates between(final @Nullable StatusReport before, final @Nullable StatusReport now) {
        return before == null || now == null || now.uptimeMs() <= before.uptimeMs() ? null : new NodeRates(before, now);
    }

    long commandsPerSecond() {
        return perSecond(now.commands() - before.commands());
    }

    long queriesPerSecond() {
        return perSecond(now.queries() - before.queries());
    }

    /** Returns the used processor time in percent of one processor. */
    long cpuPercent() {
        return perSecond(now.cpuNs() - before.cpuNs()) / 10_000_000;
    }

    TimeDistribution commitTimes() {
        return now.commitTimes().since(before.commitTimes());
    }

    TimeDistribution syncTimes() {
        return now.syncTimes().since(before.syncTimes());
    }

    private long perSecond(final long count) {
        // Measure the interval with the uptime that the node reports, not with the local clock. The uptime is exact
        // even if the answer arrived late.
        return Math.round(count * 1e3 / (now.uptimeMs() - before.uptimeMs()));
    }
}
