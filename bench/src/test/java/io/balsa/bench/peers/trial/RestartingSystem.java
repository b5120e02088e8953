package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.EventNotes;
import io.balsa.bench.peers.system.EventSystem;
import io.balsa.bench.peers.system.Nodes;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import java.io.IOException;
import java.util.List;

/** Balsa's nodes, which all restart at each event. */
public final class RestartingSystem implements EventSystem {
    static final String NAME = "restarting";

    private final BalsaSystem balsa = new BalsaSystem();
    private int restarts;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return NAME;
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return balsa.nodeCommand(setup, node);
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return balsa.connect(setup, commandBytes);
    }

    @Override
    public void cause(final String event, final Nodes nodes, final EventNotes notes) throws IOException {
        final long startNs = System.nanoTime();
        nodes.killAll();
        nodes.startAll();
        connect(nodes.setup(), 16).close();
        notes.countSince(startNs);
        notes.fact(event, ++restarts);
    }
}
