package io.balsa.peers.ratis;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;

/** The adapter for Apache Ratis. The id of a node is its number. */
public final class RatisSystem implements PeerSystem {
    static final int PORT = 0;

    /** Limit for the outstanding commands of all clients together. By default, a client has 100 and a leader 4,096. */
    static final int MAX_OUTSTANDING = 1 << 14;

    /** Called by the service loader. */
    public RatisSystem() {}

    static RaftGroup group(final PeerSetup setup, final int number) {
        return RaftGroup.valueOf(
                RaftGroupId.valueOf(new UUID(0, number + 1L)),
                IntStream.range(0, setup.nodes())
                        .mapToObj(node -> RaftPeer.newBuilder()
                                .setId(Integer.toString(node))
                                .setAddress(setup.host(node) + ":" + setup.linkPort(node, PORT))
                                .setClientAddress(setup.address(node, PORT))
                                .setAdminAddress(setup.address(node, PORT))
                                .build())
                        .toList());
    }

    @Override
    public String name() {
        return "ratis";
    }

    @Override
    public String title() {
        return "Apache Ratis " + RaftServer.class.getPackage().getImplementationVersion();
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(RatisNode.class, node);
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return new RatisClient(setup, commandBytes);
    }
}
