package io.balsa.peers.ranges;

import io.balsa.bench.peers.balsa.BalsaNode;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.ranges.RangeServer;
import io.balsa.ranges.RangeSettings;
import java.io.IOException;
import java.lang.System.Logger.Level;

/** Main class of the process of one host. It has the store's default settings, except those that follow from the sizes of the run. */
final class RangesNode {
    private static final System.Logger LOG = System.getLogger(RangesNode.class.getName());

    /** With the default size, all accounts would be in one range. This size gives about eight ranges, and more under load. */
    private static final long SPLIT_BYTES_PER_ACCOUNT = 10;

    private static final long LEAST_SPLIT_BYTES = 1 << 10;

    private RangesNode() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final PeerSetup setup = PeerSetup.parse(arguments);
        final RangeServer server = RangeServer.launch(
                BalsaNode.member(setup, Integer.parseInt(arguments[0])).build(), settings(setup));
        server.host().awaitStop();
        LOG.log(Level.ERROR, "stopped: " + server.host().failure());
        System.exit(1);
    }

    /** Of a limited memory, RocksDB and the heap get a quarter each. The rest is for the JVM, the buffers and the page cache. */
    static int quarterMegabytes(final PeerSetup setup) {
        return setup.memoryMegabytes() / 4;
    }

    static RangeSettings settings(final PeerSetup setup) {
        final RangeSettings defaults = RangeSettings.DEFAULTS;
        final long forAccounts = Math.max(LEAST_SPLIT_BYTES, setup.accounts() * SPLIT_BYTES_PER_ACCOUNT);
        return new RangeSettings(
                setup.memoryMegabytes() == 0 ? defaults.memoryBytes() : (long) quarterMegabytes(setup) << 20,
                setup.accounts() == 0 ? defaults.splitBytes() : Math.min(defaults.splitBytes(), forAccounts),
                defaults.splitRate(),
                defaults.quietMs());
    }
}
