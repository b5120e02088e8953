package io.balsa.bench.peers.balsa;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.peers.system.PeerSetup;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;

/**
 * What the metrics of all hosts say about the collectors of their shared logs.
 *
 * @param isCollecting whether a round is running on any host
 * @param fewestRounds the ended rounds of the host that has the fewest
 * @param allRounds the ended rounds of all hosts together
 */
public record CollectorState(boolean isCollecting, long fewestRounds, long allRounds) {
    private static final int TIMEOUT_MS = 30_000;

    /** Asks each host. */
    public static CollectorState read(final PeerSetup setup) throws IOException {
        boolean isCollecting = false;
        long fewestRounds = Long.MAX_VALUE;
        long allRounds = 0;
        for (int node = 0; node < setup.nodes(); node++) {
            final String metrics = metrics(setup.address(node, BalsaSystem.MONITORING_PORT));
            final long rounds = value(metrics, "balsa_log_collections_total");
            isCollecting |= value(metrics, "balsa_log_collecting") > 0;
            fewestRounds = Math.min(fewestRounds, rounds);
            allRounds += rounds;
        }
        return new CollectorState(isCollecting, fewestRounds, allRounds);
    }

    private static String metrics(final String address) throws IOException {
        final URLConnection page =
                URI.create("http://" + address + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        page.setConnectTimeout(TIMEOUT_MS);
        page.setReadTimeout(TIMEOUT_MS);
        try (InputStream text = page.getInputStream()) {
            return new String(text.readAllBytes(), UTF_8);
        }
    }

    private static long value(final String metrics, final String name) throws IOException {
        final String line = metrics.lines()
                .filter(each -> each.startsWith(name))
                .findFirst()
                .orElseThrow(() -> new IOException("a host lacks a metric: name=" + name));
        return (long) Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }
}
