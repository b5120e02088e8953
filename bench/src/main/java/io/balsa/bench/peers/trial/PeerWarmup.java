package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Warms up the nodes and the clients of any system, until their compilers and the rate have settled. Threading: one thread. */
final class PeerWarmup {
    private final NodeProcesses nodes;
    private final double seconds;
    private @Nullable WarmupRecord result;

    /** @param seconds shortest length of the first part of the warm-up; later parts find most code compiled */
    PeerWarmup(final NodeProcesses nodes, final double seconds) {
        this.nodes = nodes;
        this.seconds = seconds;
    }

    /**
     * Warms up the loads that can share their clients. Each slice has all of them, because the compiler works again when the load changes.
     */
    void run(final List<PeerLoad> loads, final List<PeerClient> clients) {
        final Warmup warmup = new Warmup(result == null ? seconds : seconds / 2, 0, nodes.useWithClient());
        final List<ReusedPort> ports = LoadMeter.ports(clients);
        while (!warmup.isOver()) {
            double rates = 0;
            for (final PeerLoad load : loads) {
                rates += LoadMeter.send(load, ports, warmup.sliceSeconds() / loads.size());
            }
            warmup.onSlice(rates, nodes.useWithClient());
        }
        if (result == null || warmup.result().remark() != null) {
            result = warmup.result();
        }
    }

    /** Returns the first part of the warm-up, which began with cold code, or a part that did not settle; null if none has run. */
    @Nullable WarmupRecord result() {
        return result;
    }
}
