package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.FreePorts;
import io.balsa.kv.KvStateMachine;
import io.balsa.log.SyncPolicy;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.BiFunction;

/** A node of the key-value store with the gateway, in this process. */
final class GatewayNode implements AutoCloseable {
    /** Depends on the process, because two test processes may run at the same time. */
    private static final int FIRST_PORT =
            24_000 + (int) (ProcessHandle.current().pid() % 100) * 20;

    private final KvStateMachine store = new KvStateMachine();
    private final RaftNode node;
    private final EtcdGateway.Running gateway;

    private GatewayNode(
            final NodeConfig config,
            final Properties settings,
            final BiFunction<NodeConfig, KvStateMachine, RaftNode> launcher) {
        node = launcher.apply(config, store);
        settings.putIfAbsent("etcd.port", "0");
        gateway = (EtcdGateway.Running) new EtcdGateway().start(node, store, settings);
    }

    /** Starts a new cluster with this number of nodes. */
    static List<GatewayNode> cluster(final Path folder, final int size) {
        return cluster(folder, size, new Properties(), RaftNode::launch);
    }

    static List<GatewayNode> cluster(
            final Path folder,
            final int size,
            final Properties settings,
            final BiFunction<NodeConfig, KvStateMachine, RaftNode> launcher) {
        final List<Integer> ports = FreePorts.find(FIRST_PORT, 2 * size);
        final Member[] members = new Member[size];
        for (int i = 0; i < size; i++) {
            members[i] = new Member(i + 1, "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1));
        }
        final List<GatewayNode> nodes = new ArrayList<>();
        for (final Member member : members) {
            final NodeConfig config = NodeConfig.builder()
                    .properties(new EtcdGateway().nodeDefaults(new Properties()))
                    .clusterId(1)
                    .nodeId(member.nodeId())
                    .members(members)
                    .dataDirectory(folder.resolve("node-" + member.nodeId()))
                    .syncPolicy(SyncPolicy.NEVER)
                    .set(NodeSetting.SEGMENT_BYTES, 4 << 20)
                    .build();
            nodes.add(new GatewayNode(config, settings, launcher));
        }
        return nodes;
    }

    /** Returns the settings of a node that activates no newer command version. */
    static NodeConfig upTo(final int commandVersion, final NodeConfig config) {
        return NodeConfig.builder()
                .properties(config.toProperties())
                .set(NodeSetting.MAX_COMMAND_VERSION, commandVersion)
                .build();
    }

    static GatewayNode start(final Path folder) {
        return cluster(folder, 1).get(0);
    }

    /** @param settings further settings of the gateway */
    static GatewayNode start(final Path folder, final Properties settings) {
        return cluster(folder, 1, settings, RaftNode::launch).get(0);
    }

    /** Starts this closed node again, with other settings of the gateway and the node settings that follow from them. */
    GatewayNode restart(final Properties settings) {
        return restart(settings, RaftNode::launch);
    }

    GatewayNode restart(final Properties settings, final BiFunction<NodeConfig, KvStateMachine, RaftNode> launcher) {
        final NodeConfig config = NodeConfig.builder()
                .properties(node.config().toProperties())
                .properties(new EtcdGateway().nodeDefaults(settings))
                .build();
        return new GatewayNode(config, settings, launcher);
    }

    /** Returns the port for clients of etcd. */
    int port() {
        return gateway.port();
    }

    /** Returns another source of changes, which takes the store's notices from the gateway's own source. */
    ClientWatches watchesThrough(final StoreAccess access) {
        return new ClientWatches(node, store, new ClientAccess(access, store, System::currentTimeMillis));
    }

    /** Returns the status and the text of a page. */
    String get(final String path) {
        return http(port(), path, "GET", "");
    }

    /** Calls a method as JSON, and returns the status and the answer. Apostrophes stand for quotation marks. */
    String post(final String path, final String json) {
        return http(port(), "/v3/" + path, "POST", json.replace('\'', '"'));
    }

    String post(final String path, final String json, final String token) {
        return http(port(), "/v3/" + path, "POST", json.replace('\'', '"'), "Authorization: " + token + "\r\n");
    }

    /** Returns the status and the body, or {@code "closed"}. */
    static String http(
            final int port, final String path, final String method, final String body, final String... headers) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write((method + " " + path + " HTTP/1.0\r\n" + String.join("", headers) + "Content-Length: "
                                    + body.length() + "\r\n\r\n" + body)
                            .getBytes(UTF_8));
            final String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return response.isEmpty() ? "closed" : response.replaceFirst("(?s)\\S+ (\\d+ ).*?\r\n\r\n", "$1");
        } catch (final IOException e) {
            return "closed";
        }
    }

    KvStateMachine store() {
        return store;
    }

    List<ApiMethod<?, ?>> methods() {
        return gateway.methods();
    }

    RaftNode node() {
        return node;
    }

    @Override
    public void close() {
        gateway.close();
        node.close();
    }
}
