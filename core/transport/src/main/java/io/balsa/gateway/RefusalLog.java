package io.balsa.gateway;

import io.balsa.monitoring.Logs;
import java.lang.System.Logger.Level;

/**
 * Logs why clients are rejected, with at most one line per interval. Otherwise, a client that keeps reconnecting could fill the disk.
 *
 * <p>Threading: the gateway's thread.
 */
final class RefusalLog {
    private static final System.Logger LOGGER = Logs.named("io.balsa.gateway.ClientGateway");
    private static final long INTERVAL_NS = 10_000_000_000L;

    private boolean loggedBefore;
    private long lastLoggedNs;
    private long suppressed;
    private long nowNs;

    void time(final long currentNs) {
        nowNs = currentNs;
    }

    void onRefused(final String text) {
        if (loggedBefore && nowNs - lastLoggedNs < INTERVAL_NS) {
            suppressed++;
            return;
        }
        LOGGER.log(
                Level.WARNING,
                "client refused: " + text + " (" + suppressed + " more refusals since the previous log message)");
        loggedBefore = true;
        lastLoggedNs = nowNs;
        suppressed = 0;
    }
}
