package io.balsa.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.gateway.GatewayConfig;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Nodes with real gateways on the loopback interface. Instead of consensus, all nodes share one list: every command that the leader accepts
 * is committed at once.
 *
 * <p>The test's thread steps everything; nothing else happens in between. Sessions are part of the shared state, as in a real cluster, so
 * repeated commands are answered but not applied again.
 */
public final class FakeCluster implements AutoCloseable {
    public static final long CLUSTER_ID = 77;

    private final Map<Integer, FakeNode> nodes = new HashMap<>();
    private final Map<Integer, String> addresses = new HashMap<>();

    /** Every command that was applied, in order. */
    public final List<String> applied = new ArrayList<>();

    /** Replies by session and sequence. */
    public final Map<Long, Map<Long, String>> sessions = new HashMap<>();

    long lastIndex;
    int leaderId;
    long term;

    /** Starts nodes 1 to {@code size} with node 1 as the leader. */
    public FakeCluster(final int size) {
        this(size, 1);
    }

    FakeCluster(final int size, final int leaderId) {
        for (int id = 1; id <= size; id++) {
            addresses.put(id, "127.0.0.1:" + Ports.free());
        }
        for (int id = 1; id <= size; id++) {
            start(id);
        }
        elect(leaderId);
    }

    public void start(final int id) {
        nodes.put(id, new FakeNode(this, id, addresses));
        node(id).tellLeader(leaderId);
    }

    /** Returns the settings that a node is started with. */
    public GatewayConfig.Builder config(final int id) {
        return FakeNode.config(id, addresses);
    }

    /** Starts a node of another cluster at the address of a node of this cluster. */
    void replaceByStranger(final int id) {
        replace(id, FakeNode.config(CLUSTER_ID + 1, id, addresses).build());
    }

    /** Restarts a node with other settings. */
    public void replace(final int id, final GatewayConfig config) {
        kill(id);
        nodes.put(id, new FakeNode(this, id, config));
        node(id).tellLeader(leaderId);
    }

    public FakeNode node(final int id) {
        final FakeNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("no such node: " + id);
        }
        return node;
    }

    public String address(final int id) {
        return addresses.getOrDefault(id, "");
    }

    String members() {
        final List<String> all = new ArrayList<>();
        for (int id = 1; id <= addresses.size(); id++) {
            all.add(address(id));
        }
        return String.join(",", all);
    }

    /** Makes a node the leader, 0 for none, and notifies all nodes. */
    public void elect(final int id) {
        leaderId = id;
        term++;
        nodes.values().forEach(node -> node.tellLeader(id));
    }

    /** Stops a node as if its process had ended: its connections break. */
    void kill(final int id) {
        node(id).close();
        nodes.remove(id);
    }

    public void step() {
        nodes.values().forEach(FakeNode::step);
    }

    /** Steps until the condition holds. */
    public void runUntil(final BooleanSupplier condition) {
        runUntil(() -> {}, condition);
    }

    /** Steps the cluster and the other given parts until the condition holds. */
    public void runUntil(final Runnable other, final BooleanSupplier condition) {
        Spin.stepUntil(
                () -> {
                    step();
                    other.run();
                },
                condition);
    }

    /** Applies a command once; returns its reply, or null if the session is unknown. */
    @Nullable
    String apply(final long sessionId, final long sequence, final String command) {
        final Map<Long, String> replies = sessions.get(sessionId);
        if (replies == null) {
            return null;
        }
        return replies.computeIfAbsent(sequence, key -> {
            lastIndex++;
            applied.add(command);
            return "applied " + command;
        });
    }

    public long openSession() {
        lastIndex++;
        sessions.put(lastIndex, new HashMap<>());
        return lastIndex;
    }

    public static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }

    @Override
    public void close() {
        nodes.values().forEach(FakeNode::close);
        nodes.clear();
    }
}
