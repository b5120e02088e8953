package io.balsa.network.tcp;

import io.balsa.monitoring.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * Logs the connections with one member. If connections repeatedly end for the same reason, only the first two
 * disconnects are logged. Without this limit, the messages could fill the disk, because two incompatible nodes try to connect several times
 * per second.
 *
 * <p>Threading: the transport's thread.
 */
final class ConnectionLog {
    private static final Logger LOGGER = Logs.named("io.balsa.network");
    /** A connection that lasts this long is stable. */
    private static final long STEADY_NS = TimeUnit.SECONDS.toNanos(10);

    private final int peerId;
    private String lastReason = "";
    /** Number of consecutive disconnects that had the same reason, counted from the last stable connection. */
    private int sameLosses;

    private boolean isSteady;

    ConnectionLog(final int peerId) {
        this.peerId = peerId;
    }

    void onConnected(final int version, final SocketChannel channel) {
        isSteady = false;
        if (sameLosses <= 1) {
            report(version, channel);
        }
    }

    /** Called regularly while a connection is open. {@code ns} is the time since it was opened. */
    void onHeld(final long ns, final int version, final SocketChannel channel) {
        if (!isSteady && ns >= STEADY_NS) {
            isSteady = true;
            if (sameLosses > 1) {
                report(version, channel);
            }
            sameLosses = 0;
            lastReason = "";
        }
    }

    void onDisconnected(final String reason) {
        sameLosses = reason.equals(lastReason) ? sameLosses + 1 : 1;
        lastReason = reason;
        if (sameLosses <= 2) {
            LOGGER.log(
                    Level.INFO,
                    "disconnected: peer=" + peerId + ", reason=" + reason
                            + (sameLosses == 2 ? "; not logged again until a connection is stable" : ""));
        }
    }

    private void report(final int version, final SocketChannel channel) {
        LOGGER.log(
                Level.INFO,
                () -> "connected: peer=" + peerId + ", version=" + version + ", address="
                        + PeerSockets.remoteAddress(channel));
    }
}
