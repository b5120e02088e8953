package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.util.List;
import java.util.concurrent.Semaphore;

/** An adapter that starts a thread, as clients do, and then misses a class. */
public final class BrokenSystem implements PeerSystem {
    static final String NAME = "broken";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        new Thread(new Semaphore(0)::acquireUninterruptibly).start();
        throw new NoClassDefFoundError("org/example/Client");
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        throw new UnsupportedOperationException();
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        throw new UnsupportedOperationException();
    }
}
