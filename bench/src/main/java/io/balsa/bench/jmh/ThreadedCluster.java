package io.balsa.bench.jmh;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.codec.EntryFrame;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A cluster of complete nodes in this process. The nodes run on threads of their own, as in a service. A client reaches them
 * through memory or through sockets.
 *
 * <p>Threading: one owner.
 */
final class ThreadedCluster implements AutoCloseable {
    /** Maximum number of clients; enough for every benchmark. */
    private static final int MOST_CLIENTS = 1_024;

    private static final int FIRST_PORT = 17_600;
    private static final int SEGMENT_BYTES = 4 << 20;
    /** Memory for the events of all sessions. The size is as small as possible, so that the nodes soon reuse the same memory. */
    private static final int SESSION_BYTES = MOST_CLIENTS * Events.MAX_LENGTH;

    private static final String HOST = "127.0.0.1";

    /** A strong reference, so that the logger is not garbage-collected and keeps its level. */
    private static final Logger EVENTS = Logger.getLogger("io.balsa");

    private final TemporaryFolder folder;
    private final List<RaftNode> nodes = new ArrayList<>();
    private final Member[] members;

    /**
     * Starts the nodes. If the state machine supports snapshots, they limit the size of the log.
     *
     * @param folder folder for the data of the nodes; this cluster deletes it
     * @param size number of members
     * @param commandBytes typical size of a command
     */
    ThreadedCluster(
            final TemporaryFolder folder, final int size, final int commandBytes, final Supplier<StateMachine> machines)
            throws IOException {
        this.folder = folder;
        members = members(size);
        configs(folder, members, commandBytes).forEach(config -> nodes.add(RaftNode.launch(config, machines.get())));
    }

    /** Returns members with free ports. */
    static Member[] members(final int size) throws IOException {
        final List<Integer> ports = FreePorts.find(FIRST_PORT, 2 * size);
        return IntStream.range(0, size)
                .mapToObj(i -> new Member(i + 1, HOST, ports.get(2 * i), ports.get(2 * i + 1)))
                .toArray(Member[]::new);
    }

    /** Returns the settings of each member, and limits their output to warnings. */
    static List<NodeConfig> configs(final TemporaryFolder folder, final Member[] members, final int commandBytes) {
        EVENTS.setLevel(Level.WARNING);
        return Stream.of(members)
                .map(member -> NodeConfig.builder()
                        .clusterId(1)
                        .nodeId(member.nodeId())
                        .members(members)
                        .dataDirectory(folder.path().resolve("node-" + member.nodeId()))
                        .set(NodeSetting.MAX_CONNECTIONS, MOST_CLIENTS)
                        .set(NodeSetting.SESSION_REPLY_BYTES, SESSION_BYTES)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 4 * SEGMENT_BYTES / EntryFrame.alignedLength(commandBytes))
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                        .set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                        .build())
                .toList();
    }

    /** A comparison stops this process for minutes, while requests are outstanding. They must not time out meanwhile. */
    static ClientConfig.Builder patientClient() {
        return ClientConfig.builder().requestTimeout(Duration.ofDays(1));
    }

    /** Returns the settings of a client. The caller may change them. */
    ClientConfig.Builder clientConfig(final ClientWay way) {
        final ClientConfig.Builder config = patientClient();
        if (way == ClientWay.MEMORY) {
            nodes.forEach(config::node);
        } else {
            for (final Member member : members) {
                config.members(member.clientAddress());
            }
        }
        return config;
    }

    /** Stops the nodes and deletes their files. */
    @Override
    public void close() throws IOException {
        CloseHelper.closeAll(nodes);
        folder.close();
    }
}
