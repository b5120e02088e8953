package io.balsa.node.host;

import io.balsa.monitoring.HttpPage;
import io.balsa.node.NodeSetting;
import io.balsa.node.snapshot.ViewCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fails the probes of a node or a host while one of its loops makes no progress, whatever the cause. It reads only the times that the threads
 * publish, so it needs no help from a thread that hangs. A resting loop still begins several cycles a second.
 *
 * <p>Threading: the thread of the monitoring port.
 */
public record Stalls(Host host) {
    /** Returns the pages, with this check added to the probes. */
    public Map<String, Supplier<HttpPage>> addTo(final Map<String, Supplier<HttpPage>> pages) {
        final Map<String, Supplier<HttpPage>> all = new HashMap<>(pages);
        all.replaceAll((path, page) -> path.equals("/metrics") ? page : () -> check(page.get()));
        return all;
    }

    private HttpPage check(final HttpPage page) {
        final String stall = page.status() == NodePages.OK ? find() : null;
        return stall == null ? page : HttpPage.plain(NodePages.UNAVAILABLE, stall);
    }

    private @Nullable String find() {
        final long nowNs = host.environment().clock().nanoTime();
        final long cycleLimitNs = NodePages.hangingNs(host.config());
        final long stallNs = Math.max(cycleLimitNs, settingNs(NodeSetting.APPLY_STALL_MS));
        final ViewCalls snapshots = host.loops().get(0).services().snapshots().viewCalls();
        if (snapshots.silentNs(nowNs) > stallNs) {
            return "the service makes no progress with a snapshot: ms=" + ms(snapshots.silentNs(nowNs));
        }
        final boolean isCycleInSnapshot = !PartSettings.hasDiskThreads(host.config()) && snapshots.isRunning();
        for (int number = 0; number < host.loops().size(); number++) {
            final Loop loop = host.loops().get(number);
            final long cycleNs = since(loop.dutyCycle().cycleStartNs(), nowNs);
            if (cycleNs > cycleLimitNs && !isCycleInSnapshot) {
                return "a duty cycle makes no progress: loop=" + number + ", ms=" + ms(cycleNs);
            }
            final long syncNs = since(loop.syncAgent().syncStartNs(), nowNs);
            if (syncNs > Math.max(stallNs, settingNs(NodeSetting.SYNC_STALL_MS))) {
                return "a sync of the log does not end: loop=" + number + ", ms=" + ms(syncNs);
            }
        }
        return null;
    }

    private long settingNs(final NodeSetting setting) {
        return TimeUnit.MILLISECONDS.toNanos(host.config().get(setting));
    }

    /** @param startNs 0 if nothing has started */
    private static long since(final long startNs, final long nowNs) {
        return startNs == 0 ? 0 : nowNs - startNs;
    }

    private static long ms(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }
}
