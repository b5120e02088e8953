package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Like {@link SettingChangeTest}, for the settings that need real threads, sockets or files. */
class RunningSettingChangeTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final long CLUSTER_ID = 42;
    private static final int COMMANDS = 12;

    /** All cases share the certificates, because each one takes a process. */
    @TempDir
    private static Path certificates;

    @TempDir
    private Path folder;

    private final Member[] members = LocalCluster.membersOnFreePorts(ALL.size());
    private final Map<Integer, RaftNode> nodes = new TreeMap<>();
    private final Map<Integer, FillingMachine> machines = new TreeMap<>();

    /** A change, and the keys that get other values. */
    enum Change {
        INLINE_SYNC("threading.mode"),
        NO_THREADS("threading.mode"),
        TLS_OFFERED("tls.mode", "tls.certificate", "tls.key", "tls.authorities"),
        TLS_REQUIRED("tls.mode"),
        RENEWED_CERTIFICATE("tls.certificate", "tls.key"),
        SECOND_AUTHORITY("tls.authorities"),
        MOVED_DIRECTORY("data.dir");

        final List<String> keys;

        Change(final String... keys) {
            this.keys = List.of(keys);
        }
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(nodes.values());
        nodes.clear();
    }

    @Thorough
    @ParameterizedTest
    @EnumSource
    void shouldStoreTheSameAfterAChange(final Change change) throws IOException {
        ALL.forEach(nodeId -> start(usual(change, nodeId).build()));
        write();
        final long first = commonHash();

        Objects.requireNonNull(nodes.remove(2)).close();
        final NodeConfig second = changed(change, 2);
        start(second);
        assertThat(commonHash()).isEqualTo(first);
        write();
        lead(2);
        write();
        final long last = commonHash();

        stop();
        for (final int nodeId : ALL) {
            start(nodeId == 2 ? second : changed(change, nodeId));
        }
        assertThat(commonHash()).isEqualTo(last);
        write();
        assertThat(commonHash()).isNotEqualTo(last);
    }

    private NodeConfig.Builder usual(final Change change, final int nodeId) {
        final NodeConfig.Builder config = SmallNode.config()
                .clusterId(CLUSTER_ID)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(folder.resolve("node-" + nodeId))
                .set(NodeSetting.SNAPSHOT_ENTRIES, 30)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 10);
        return switch (change) {
            case TLS_REQUIRED -> config.tls(authority("first").node(TlsMode.OPTIONAL, CLUSTER_ID, nodeId));
            case RENEWED_CERTIFICATE, SECOND_AUTHORITY ->
                config.tls(authority("first").node(TlsMode.REQUIRED, CLUSTER_ID, nodeId));
            default -> config;
        };
    }

    /** Prepares the files of a stopped node for a change, and returns its new settings. */
    private NodeConfig changed(final Change change, final int nodeId) throws IOException {
        final NodeConfig before = usual(change, nodeId).build();
        final NodeConfig.Builder config = usual(change, nodeId);
        switch (change) {
            case INLINE_SYNC -> config.threadingMode(ThreadingMode.SHARED_INLINE_SYNC);
            case NO_THREADS -> config.threadingMode(ThreadingMode.INVOKER);
            case TLS_OFFERED -> config.tls(authority("first").node(TlsMode.OPTIONAL, CLUSTER_ID, nodeId));
            case TLS_REQUIRED -> config.tls(authority("first").node(TlsMode.REQUIRED, CLUSTER_ID, nodeId));
            case RENEWED_CERTIFICATE -> {
                final String name = "san=uri:" + NodeCertificate.name(CLUSTER_ID, nodeId);
                config.tls(authority("first").issue(TlsMode.REQUIRED, "renewed-" + nodeId, "-ext", name));
            }
            case SECOND_AUTHORITY -> {
                final String both = Files.readString(authority("second").authorities())
                        + Files.readString(authority("first").authorities());
                final Path file = Files.writeString(folder.resolve("authorities-" + nodeId), both);
                final Properties tls = before.tls().toProperties();
                tls.setProperty("tls.authorities", file.toString());
                config.properties(tls);
            }
            case MOVED_DIRECTORY ->
                config.dataDirectory(Files.move(before.dataDirectory(), folder.resolve("moved-" + nodeId)));
        }
        final NodeConfig after = config.build();
        assertThat(SettingChangeTest.changedKeys(before, after)).containsExactlyInAnyOrderElementsOf(change.keys);
        return after;
    }

    private static TestAuthority authority(final String name) {
        return new TestAuthority(certificates.resolve(name));
    }

    private void start(final NodeConfig config) {
        final FillingMachine machine = new FillingMachine(0);
        machines.put(config.nodeId(), machine);
        nodes.put(config.nodeId(), RaftNode.launch(config, machine));
    }

    /** Sends commands through each node. */
    private void write() {
        for (final RaftNode node : nodes.values()) {
            for (int i = 1; i <= COMMANDS; i++) {
                final UnsafeBuffer command = new UnsafeBuffer(new byte[Integer.BYTES]);
                command.putInt(0, 100 * i);
                final CompletableFuture<byte[]> response = node.submit(command.byteArray());
                await(response::isDone);
                assertThat(Spin.join(response)).hasSize(100 * i);
            }
        }
    }

    /** Waits until all nodes have applied all commands. Returns the hash of the state machines, which must be the same on all. */
    private long commonHash() {
        await(() -> {
            final long index = leader().status().lastIndex();
            return nodes.values().stream().allMatch(node -> node.appliedIndex() >= index);
        });
        final List<Long> hashes =
                machines.values().stream().map(FillingMachine::stateHash).toList();
        assertThat(hashes).containsOnly(hashes.get(0));
        return hashes.get(0);
    }

    private void lead(final int nodeId) {
        for (RaftNode leader = leader(); leader.config().nodeId() != nodeId; leader = leader()) {
            await(leader.transferLeadership(nodeId)::isDone);
        }
    }

    private RaftNode leader() {
        final List<RaftNode> leaders = new ArrayList<>();
        await(() -> leaders.addAll(nodes.values().stream()
                .filter(node -> node.status().leaderId() == node.config().nodeId())
                .toList()));
        return leaders.get(0);
    }

    /** Waits for a condition, and runs the nodes that have no threads. */
    private void await(final BooleanSupplier condition) {
        Spin.until(() -> {
            for (final RaftNode node : nodes.values()) {
                assertThat(node.failure()).isNull();
                if (node.config().threadingMode() == ThreadingMode.INVOKER) {
                    node.doWork();
                }
            }
            return condition.getAsBoolean();
        });
    }
}
