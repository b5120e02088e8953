package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.rig.network.DatagramRelay;
import io.balsa.rig.network.Relay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** The relays behind {@link PeerSetup#linkPort}, for TCP and UDP. They run until this process ends. Threading: one thread. */
final class NodeLinks {
    private final List<LongConsumer> relays = new ArrayList<>();

    NodeLinks(final PeerSetup setup) throws IOException {
        for (int node = 0; setup.hasRelays() && node < setup.nodes(); node++) {
            for (int number = 0; number < PeerSetup.PORTS_PER_NODE; number++) {
                final int link = setup.linkPort(node, number);
                final int port = setup.port(node, number);
                relays.add(Relay.start(PeerSetup.HOST, link, port, 0)::delayNs);
                relays.add(new DatagramRelay(PeerSetup.HOST, link, port)::delayNs);
            }
        }
    }

    void delayMs(final double delayMs) {
        relays.forEach(relay -> relay.accept(Math.round(delayMs * 1e6)));
    }
}
