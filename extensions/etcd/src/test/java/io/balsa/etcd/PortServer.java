package io.balsa.etcd;

import io.balsa.kv.KvGateways;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.ranges.RangeServer;
import io.balsa.ranges.RangeSettings;
import io.balsa.rig.Ports;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.Spin;
import io.balsa.tls.TlsMode;
import io.balsa.tools.ServerOptions;
import io.balsa.tools.TestAuthority;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.agrona.CloseHelper;

/** A server of the {@link PortTable}, with one row of its settings. It is the only voter, and knows the address of a second node. */
final class PortServer implements AutoCloseable {
    static final long CLUSTER_ID = 7;

    final PortTable.Server kind;

    private final Map<PortTable.Port, Integer> ports = new EnumMap<>(PortTable.Port.class);
    private final Properties settings = new Properties();
    private final List<AutoCloseable> parts = new ArrayList<>();
    private int groupId;

    PortServer(final PortTable.Server kind, final List<String> words, final Path data, final TestAuthority authority) {
        this.kind = kind;
        for (final PortTable.Port port : PortTable.Port.values()) {
            ports.put(port, Ports.free());
        }
        settings.putAll(Map.of(
                "cluster.id",
                Long.toString(CLUSTER_ID),
                "node.id",
                "1",
                "members",
                "1=127.0.0.1:" + port(PortTable.Port.PEER) + ":" + port(PortTable.Port.CLIENT) + ",2=127.0.0.1:"
                        + Ports.free() + ":" + Ports.free(),
                "first.members",
                "1",
                "data.dir",
                NodeConfig.settingOf(data),
                "sync.policy",
                "NEVER",
                "segment.bytes",
                "4m",
                "monitoring.port",
                Integer.toString(port(PortTable.Port.MONITORING)),
                "etcd.port",
                Integer.toString(port(PortTable.Port.ETCD)),
                "etcd.metrics.urls",
                "http://0.0.0.0:" + port(PortTable.Port.ETCD_METRICS)));
        words.forEach(word -> add(word.split("="), authority));
        if (kind != PortTable.Server.KEY_VALUE_STORE) {
            settings.keySet().removeIf(key -> key.toString().startsWith(EtcdSettings.PREFIX));
        }
    }

    private void add(final String[] word, final TestAuthority authority) {
        switch (word[0]) {
            case "tls.mode" ->
                settings.putAll(
                        authority.node(TlsMode.valueOf(word[1]), CLUSTER_ID, 1).toProperties());
            case "etcd.tls" -> {
                final Properties files = authority
                        .issue(TlsMode.REQUIRED, "server", "-ext", "san=ip:127.0.0.1")
                        .toProperties();
                settings.put("etcd.tls.certificate", files.get("tls.certificate"));
                settings.put("etcd.tls.key", files.get("tls.key"));
            }
            case ServerTls.AUTHORITIES ->
                settings.put(word[0], authority.authorities().toString());
            default -> settings.put(word[0], word[1]);
        }
    }

    int port(final PortTable.Port port) {
        return ports.get(port);
    }

    /** Returns the id of a group that the server has. */
    int groupId() {
        return groupId;
    }

    boolean usesTls(final PortTable.Port port) {
        return settings.containsKey(port.isOfGateway() ? "etcd.tls.key" : "tls.key");
    }

    /** Does what {@code --check} does. */
    void check() {
        final Properties own = (Properties) settings.clone();
        final KvGateways gateways = KvGateways.of(own);
        gateways.check(ServerOptions.configOf(own, NodeConfig::fromProperties));
    }

    /** Founds the cluster alone and on loopback, where that needs no order and no wait. */
    void found() throws IOException {
        final Properties onLoopback = (Properties) settings.clone();
        onLoopback.remove("bind");
        onLoopback.setProperty("members", settings.getProperty("members").split(",", -1)[0]);
        start(onLoopback);
        close();
    }

    /** Starts the server as a program does that embeds it, and waits until it serves. */
    void start() throws IOException {
        start((Properties) settings.clone());
    }

    private void start(final Properties own) throws IOException {
        final KvGateways gateways = KvGateways.of(own);
        final NodeConfig config = NodeConfig.fromProperties(own);
        switch (kind) {
            case NODE -> awaitLeader(opened(RaftNode.launch(config, new Echo())));
            case HOST -> {
                final RaftHost host = opened(RaftHost.launch(config, id -> new Echo()));
                if (host.groups().length == 0) {
                    Spin.join(host.create(groupId, 1));
                }
            }
            case KEY_VALUE_STORE -> {
                final KvStateMachine store = new KvStateMachine();
                final RaftNode node = opened(RaftNode.launch(config, store));
                opened(gateways).start(node, store);
                awaitLeader(node);
            }
            case RANGE_STORE -> {
                final RangeServer server = opened(RangeServer.launch(config, RangeSettings.DEFAULTS));
                Spin.poll(() -> server.host().groups().length > 0);
                groupId = server.host().groups()[0];
            }
        }
    }

    private <T extends AutoCloseable> T opened(final T part) {
        parts.add(part);
        return part;
    }

    private static void awaitLeader(final RaftNode node) {
        Spin.poll(() -> node.appliedIndex() > 0);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(parts.reversed());
        parts.clear();
    }

    /** A service that has no rule of its own for administrators. */
    private static final class Echo implements TypedStateMachine<String, String, String> {
        @Override
        public Codecs<String, String, String> codecs() {
            return new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);
        }

        @Override
        public String apply(final String command, final CommittedCommand entry) {
            return command;
        }

        @Override
        public String query(final String query) {
            return query;
        }

        @Override
        public byte[] save() {
            return new byte[0];
        }

        @Override
        public void load(final byte[] state) {}
    }
}
