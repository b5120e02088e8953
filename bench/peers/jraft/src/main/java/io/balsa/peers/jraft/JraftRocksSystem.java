package io.balsa.peers.jraft;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import java.util.List;

/** SOFAJRaft with its state in RocksDB. */
public final class JraftRocksSystem extends RocksSystem {
    /** Called by the service loader. */
    public JraftRocksSystem() {}

    @Override
    public String name() {
        return "jraft-rocksdb";
    }

    @Override
    public String title() {
        return titleOf(new JraftSystem().title());
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(JraftRocksMachine.class, node);
    }

    @Override
    PeerClient open(final PeerSetup setup, final YcsbRequests requests) {
        return new JraftClient(setup, requests);
    }
}
