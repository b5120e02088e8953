package io.balsa.peers.jraft;

import io.balsa.bench.peers.balsa.BalsaPort;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import java.util.List;

/** Balsa with its state in RocksDB. */
public final class BalsaRocksSystem extends RocksSystem {
    /** Called by the service loader. */
    public BalsaRocksSystem() {}

    @Override
    public String name() {
        return "balsa-rocksdb";
    }

    @Override
    public String title() {
        return titleOf("Balsa");
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(BalsaRocksMachine.class, node);
    }

    @Override
    PeerClient open(final PeerSetup setup, final YcsbRequests requests) {
        return new BalsaPort(setup, YcsbRequests.KEY_LENGTH + requests.valueBytes(), requests);
    }
}
