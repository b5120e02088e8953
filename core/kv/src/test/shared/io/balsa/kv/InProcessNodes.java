package io.balsa.kv;

import io.balsa.client.ClientConfig;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.SmallNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** Runs nodes of the key-value store in this process, in a folder with the layout of {@code scripts/cluster}. */
public final class InProcessNodes implements AutoCloseable {
    private final Path folder;
    private final long clusterId;
    private final List<Member> members;
    private final List<RaftNode> nodes = new ArrayList<>();

    /** Starts a node for each member. */
    public InProcessNodes(final Path folder, final long clusterId, final int size) {
        this(folder, clusterId, size, (nodeId, config) -> {});
    }

    /** @param settings changes the settings of the node with an id */
    public InProcessNodes(
            final Path folder,
            final long clusterId,
            final int size,
            final BiConsumer<Integer, NodeConfig.Builder> settings) {
        this.folder = folder;
        this.clusterId = clusterId;
        members = onFreePorts(size);
        for (final Member member : members) {
            final NodeConfig.Builder config = config(member);
            settings.accept(member.nodeId(), config);
            nodes.add(RaftNode.launch(config.build(), new KvStateMachine()));
        }
    }

    private NodeConfig.Builder config(final Member self) {
        return SmallNode.config()
                .clusterId(clusterId)
                .nodeId(self.nodeId())
                .members(members.toArray(Member[]::new))
                .dataDirectory(dataDirectory(folder, self.nodeId()));
    }

    public static Path dataDirectory(final Path folder, final int nodeId) {
        return NodeProcess.dataDirectory(ClusterProcesses.nodeFolder(folder, nodeId));
    }

    public List<Member> members() {
        return members;
    }

    public RaftNode node(final int nodeId) {
        return nodes.get(nodeId - 1);
    }

    /** Stops these nodes, and then starts them again. */
    public void restart(final int... nodeIds) {
        IntStream.of(nodeIds).forEach(id -> node(id).close());
        IntStream.of(nodeIds)
                .forEach(id -> nodes.set(id - 1, RaftNode.launch(node(id).config(), new KvStateMachine())));
    }

    /** Starts a node again with wrong peer ports for all members. Clients can then reach the node, but the other nodes cannot. */
    public void restartCutOff(final int nodeId) {
        node(nodeId).close();
        final Member[] wrong = members.stream()
                .map(member -> new Member(member.nodeId(), member.host(), Ports.free(), member.clientPort()))
                .toArray(Member[]::new);
        final NodeConfig config = SmallNode.config()
                .clusterId(clusterId)
                .nodeId(nodeId)
                .members(wrong)
                .dataDirectory(dataDirectory(folder, nodeId))
                .build();
        nodes.set(nodeId - 1, RaftNode.launch(config, new KvStateMachine()));
    }

    public KvClient connect() {
        return KvClient.connect(ClientConfig.of(clientAddresses()));
    }

    public String clientAddresses() {
        return members.stream().map(Member::clientAddress).collect(Collectors.joining(","));
    }

    /** Returns the leader's id, 0 if there is none. */
    public int leaderId() {
        for (final RaftNode node : nodes) {
            if (node.status().leaderId() == node.config().nodeId()) {
                return node.config().nodeId();
            }
        }
        return 0;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(nodes);
    }

    public static List<Member> onFreePorts(final int size) {
        final List<Member> members = new ArrayList<>();
        for (int nodeId = 1; nodeId <= size; nodeId++) {
            members.add(new Member(nodeId, "127.0.0.1", Ports.free(), Ports.free()));
        }
        return members;
    }
}
