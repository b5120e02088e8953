package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.Feed;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.util.List;

/** Balsa with the default settings of its server, except that it keeps a shorter log. */
public class BalsaSystem implements PeerSystem {
    /** The name of this system on the command line. */
    public static final String NAME = "balsa";

    /** The id of each cluster. */
    public static final long CLUSTER_ID = 1;

    static final int PEER_PORT = 0;
    /** The number of the client port of a node. */
    public static final int CLIENT_PORT = 1;

    static final int MONITORING_PORT = 2;

    /** The service loader calls this constructor. */
    public BalsaSystem() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return "Balsa";
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(BalsaNode.class, node);
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        final int machines = Math.max(setup.machines(), setup.groups());
        return setup.groups() > 0
                ? new GroupsPort(setup, commandBytes, tag -> (int) (tag % machines))
                : new BalsaPort(setup, commandBytes, new CountingMachine.Commands(commandBytes));
    }

    @Override
    public PeerSystem variant(final String variant) {
        if (!variant.equals(Feed.VARIANT)) {
            return PeerSystem.super.variant(variant);
        }
        final PeerSystem nodes = new BalsaSystem() {
            @Override
            public List<String> nodeCommand(final PeerSetup setup, final int node) {
                return setup.java(FeedMachine.class, node);
            }
        };
        return new Feed(
                nodes, (setup, bytes) -> new BalsaPort(setup, bytes, new CountingMachine.Commands(bytes), true));
    }

    /** Another build of Balsa. Its jar comes first on the class path of its nodes and its client. */
    public static final class Base extends BalsaSystem {
        /** The name of this system in plans and results. */
        public static final String NAME = "base";

        /** The service loader calls this constructor. */
        public Base() {}

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public String title() {
            return "Base";
        }
    }
}
